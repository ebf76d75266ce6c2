import Foundation
import GRDB
import Platform

/// The data that releases wrote. Where none is named, it is the first. Three releases had version 0.1.0, so their folders also name the commit.
package enum ReleasedData {
  package static let folder: URL = LabProcess.repository.appendingPathComponent(
    "Tests/LabTests/Releases/0.1.0-330e7f4")

  /// A copy of the instructor's folder: a gradebook, its settings and its roster.
  package static func instructorFolder(of release: String = "0.1.0-330e7f4") throws -> URL {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-release-\(UUID())")
    try FileManager.default.copySources(
      at: Self.folder.deletingLastPathComponent().appendingPathComponent(release + "/gradebook"), to: folder)
    return folder
  }

  /// Makes a database like one whose writer was killed before any checkpoint: all of its content is in the write-ahead log.
  package static func moveIntoLog(_ file: String) throws {
    let origin = try Scratch.folder().appendingPathComponent("origin.sqlite").path
    let writer = try DatabaseQueue(path: origin)
    try writer.inDatabase { try $0.execute(sql: "PRAGMA journal_mode = WAL; PRAGMA wal_autocheckpoint = 0") }
    try DatabaseQueue(path: file).backup(to: writer)
    for ending in ["", "-wal"] {
      try Data(contentsOf: URL(filePath: origin + ending)).write(to: URL(filePath: file + ending))
    }
    try writer.close()
    let size = try FileStatus(atPath: file).size
    precondition(size <= 4_096, "the file has only its header")
  }
}
