import CourseFiles
import Foundation
import Platform

/// The private folder that sets up a shared server: the files of `Labs/Server`, the student archive and `class.json`.
package struct ServerFolder {
  private static let dataName: String = "class.json"

  private let path: String

  /// Creates a writer. Throws unless the folder is new, empty, or was written by an earlier run.
  package init(at path: String) throws(UsageError) {
    try OutputFolder.check(path, option: "--server", earlierFiles: [Self.dataName, "setup"])
    self.path = path
  }

  /// Writes the folder, or brings it up to date.
  package func write(_ serverClass: ServerClass, archive: InstallArchive) throws {
    let files = FileManager.default
    let folder = URL(fileURLWithPath: path)
    FileSystem.makePrivateFolder(path)
    // The join codes are passwords.
    try files.setAttributes([.posixPermissions: 0o700], ofItemAtPath: path)
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    let data = folder.appendingPathComponent(Self.dataName)
    try encoder.encode(serverClass).write(to: data, options: .atomic)
    try files.setAttributes([.posixPermissions: 0o600], ofItemAtPath: data.path)
    let sources = try CourseFiles.folder().appendingPathComponent("Server")
    for name in try files.contentsOfDirectory(atPath: sources.path) {
      let target = folder.appendingPathComponent(name)
      try? files.removeItem(at: target)
      try files.copySources(at: sources.appendingPathComponent(name), to: target)
    }
    try files.setAttributes([.posixPermissions: 0o755], ofItemAtPath: path + "/setup")
    try archive.write(to: folder.appendingPathComponent("lab.tar.gz"))
  }
}
