import CourseFolder
import Foundation
import Platform
import ProgressDatabase

extension SourceHistory {
  /// What a restore did.
  package struct Restoration: Codable {
    /// The number of the version that has the files from before.
    package let undo: Int64
    /// The paths of the files that were replaced or added.
    package let written: [String]
    /// The paths of the files that the version did not have.
    package let removed: [String]
  }

  /// Makes the unit's source files these ones, or only the one with a path; nil if they are already.
  ///
  /// The present files are stored first, and all new ones are written before any is replaced. So a full disk changes
  /// nothing, and after a kill, each file is in one of two stored versions.
  package func restore(_ files: [String: Data], only path: String? = nil) throws -> Restoration? {
    try FileLock.holding(course.hidden.appendingPathComponent("restore.lock").path) {
      removeDrafts(of: interruptedRestoration)
      let present = try presentFiles()
      let wanted = path == nil ? files : present.merging(files.filter { $0.key == path }) { $1 }
      guard wanted != present else { return nil }
      let changed = wanted.filter { present[$0.key] != $0.value }
      for path in changed.keys.sorted() { try requireReplaceable(path) }
      // Trimming could remove the version that an interrupted restore needs again.
      let undo = try store.storeSources(present, week: week, isTested: false, trimmingTo: nil)

      let removed = present.keys.filter { wanted[$0] == nil }.sorted()
      let restoration = Restoration(undo: undo, written: changed.keys.sorted(), removed: removed)
      try Course.writeWhole(JSONEncoder().encode(restoration), to: journal)
      defer { removeDrafts(of: restoration) }
      for (path, content) in changed { try writeDraft(content, of: path) }
      for path in changed.keys {
        let file = folder.appendingPathComponent(path)
        try NotWritable.writing(file) { try FileSystem.rename(draft(of: path).path, to: file.path) }
      }
      for file in removed.map(folder.appendingPathComponent) {
        try NotWritable.writing(file) { try FileManager.default.removeItem(at: file) }
      }
      return restoration
    }
  }

  /// Says so if a restore was killed before it had replaced all files.
  package var interruptionWarning: Text? {
    interruptedRestoration.map {
      "lab restore was interrupted, so \(week)/ may mix two versions. Repeat it, or go back: lab restore \($0.undo)"
    }
  }

  /// It exists while a restore changes files.
  private var journal: URL { course.hidden.appendingPathComponent("restoring-\(week).json") }

  private var interruptedRestoration: Restoration? {
    try? JSONDecoder().decode(Restoration.self, from: Data(contentsOf: journal))
  }

  private func removeDrafts(of restoration: Restoration?) {
    for file in (restoration?.written ?? []).map(draft) + [journal] {
      try? FileManager.default.removeItem(at: file)
    }
  }

  /// The history has only regular files in real folders, so it could not bring anything else back.
  private func requireReplaceable(_ path: String) throws {
    let names = path.split(separator: "/")
    for count in 1...names.count {
      let place = names.prefix(count).joined(separator: "/")
      guard let status = try? FileStatus(atPath: folder.path + "/" + place) else { return }
      guard count == names.count ? status.isRegularFile : status.isFolder else {
        throw UsageError(
          "\(shownPath(place)) is a symbolic link, or another kind of file than before. Nothing was changed. Move it away, and run the command again"
        )
      }
    }
  }

  /// A hidden file beside the real one, so that no build reads it, and renaming it needs no space.
  private func draft(of path: String) -> URL {
    let file = folder.appendingPathComponent(path)
    return file.deletingLastPathComponent().appendingPathComponent(".\(file.lastPathComponent).restoring")
  }

  private func writeDraft(_ content: Data, of path: String) throws {
    let files = FileManager.default
    let file = folder.appendingPathComponent(path)
    try NotWritable.writing(file) {
      try files.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try? files.removeItem(at: draft(of: path))
      try content.write(to: draft(of: path), options: .withoutOverwriting)
      guard let status = try? FileStatus(atPath: file.path) else { return }
      try files.setAttributes([.posixPermissions: status.mode & 0o777], ofItemAtPath: draft(of: path).path)
    }
  }
}
