import Curriculum
import Foundation
import GradebookDatabase
import Intake
import Platform
import Rosters

/// One private archive of everything that a class needs. Unpacking it is the restore.
package struct ClassBackup {
  /// The first member of every backup.
  package static let noteName: String = "lab-backup.txt"

  private let gradebook: Gradebook

  /// Prepares the backup of a gradebook and the files beside it.
  package init(of gradebook: Gradebook) { self.gradebook = gradebook }

  /// Writes the archive, and returns the names at its top level. An earlier one is replaced only by a complete one.
  package func write(to output: URL) throws -> [String] {
    let files = FileManager.default
    let staging = files.temporaryDirectory.appendingPathComponent("lab-backup-\(UUID())")
    defer { try? files.removeItem(at: staging) }
    Interrupt.beforeEnding { try? FileManager.default.removeItem(at: staging) }
    try NotWritable.writing(staging) { try FileSystem.makePrivateFolderWithParents(staging.path) }
    let names = try copyEverything(to: staging)
    let members = try files.contentsOfDirectory(atPath: staging.path).sorted()
    try Data(note.utf8).write(to: staging.appendingPathComponent(Self.noteName))
    try FileSystem.replacePrivately(output, isDurable: true) { draft in
      Interrupt.beforeEnding { try? FileManager.default.removeItem(at: draft) }
      let options = ["--create", "--gzip", "--mode=u+rw,go=", "--owner=0", "--group=0", "--numeric-owner"]
      try Tool.output(
        of: ["tar"] + options + ["--file", draft.path, "--directory", staging.path, "--", Self.noteName]
          + members)
    }
    return names
  }

  /// The gradebook is copied before the receipts, so it has no upload that they lack. A restore reconciles the other direction.
  private func copyEverything(to staging: URL) throws -> [String] {
    func copyDatabase(as name: String, _ backUp: (String) throws -> Void) throws {
      let path = staging.appendingPathComponent(name).path
      try FileSystem.makePrivateFolderWithParents(path.parentPath)
      try backUp(path)
      // Unpacking this replaces the journal of a killed process, which SQLite would otherwise apply to the restored file.
      FileSystem.makePrivateFile(path + "-journal")
    }
    let name = (gradebook.file as NSString).lastPathComponent
    try copyDatabase(as: name, gradebook.backUp)
    let workshop = try WorkshopFolder.existing(beside: gradebook)
    if let workshop { try copyDatabase(as: WorkshopFolder.databasePath, workshop.store.backUp) }
    let others = try Set(
      [SettingsFile.name, PrivateScenarios.fileName, IssuedCode.fileName, ExerciseFolder.parentName]
        + tables()
    )
    .sorted().filter(exists)
    for path in try others + serverFiles() {
      let source = URL(fileURLWithPath: gradebook.pathBeside(path)).resolvingSymlinksInPath()
      let target = staging.appendingPathComponent(path)
      try FileManager.default.copySources(at: source, to: target)
      let modified = Date(timeIntervalSince1970: TimeInterval(try FileStatus(atPath: source.path).modified))
      try FileManager.default.setAttributes([.modificationDate: modified], ofItemAtPath: target.path)
    }
    return [name] + others + (workshop == nil ? [] : [WorkshopFolder.name + "/"])
  }

  private func exists(_ name: String) -> Bool {
    FileManager.default.fileExists(atPath: gradebook.pathBeside(name))
  }

  /// The rosters, times and marks that were read from the gradebook's folder or below it.
  private func tables() throws -> [String] {
    try gradebook.inputs().filter { !$0.digest.isEmpty }.compactMap { table in
      // The folder may have moved since, so the longest end of the recorded path that is in it counts.
      let parts = table.path.split(separator: "/")
      return parts.indices.lazy.map { parts[$0...].joined(separator: "/") }.first(where: exists)
    }
  }

  /// The uploads and the catch-up code, without the temporary files of a running server.
  private func serverFiles() throws -> [String] {
    try ["uploads", "catch-up"].map { WorkshopFolder.name + "/" + $0 }.filter(exists).flatMap { folder in
      try FileManager.default.subpathsOfDirectory(atPath: gradebook.pathBeside(folder))
        .filter { $0.hasSuffix(".tar.gz") || $0.hasSuffix(".tar.gz.json") }.map { folder + "/" + $0 }
    }
  }

  private var note: String {
    """
    This is a backup of a class from \(Date().formatted(.iso8601)). Keep it private.
    To restore it, stop lab serve, and unpack it in the class's folder or in an empty one.
    See: lab read backups

    """
  }
}
