import Foundation
import Platform

/// The parts of the repository that `lab demo`, `lab verify` and `lab diagnose` read.
struct InstructorFiles {
  private static let names: [String] = ["Labs", "Solutions", "Tests"]

  let repository: URL

  /// The files and folders that are copied.
  var parts: [URL] { Self.names.map { repository.appendingPathComponent($0) } }

  /// Copies them into a folder that only this user can read, because other users of the machine may be students.
  func copy(to layout: InstallLayout) throws {
    FileSystem.makePrivateFolder(layout.instructorFiles.path)
    for part in parts {
      try FileManager.default.copySources(
        at: part, to: layout.instructorFiles.appendingPathComponent(part.lastPathComponent))
    }
  }
}
