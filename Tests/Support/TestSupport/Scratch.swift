import Foundation
import Testing

/// Temporary folders and scripts. They are removed when the suite ends.
package enum Scratch {
  /// A new, empty folder.
  package static func folder() throws -> URL {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-empty-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    return folder
  }

  /// Writes a shell script into a folder of its own.
  package static func script(named name: String, _ body: String) throws -> URL {
    let file = try folder().appendingPathComponent("bin/\(name)")
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    // Through another process, because a file that this one holds open for writing cannot be started.
    try "#!/bin/sh\n\(body)\n".write(toFile: file.path + ".txt", atomically: true, encoding: .utf8)
    try #require(
      try LabProcess.shell("install -m 755 \(name).txt \(name)", in: file.deletingLastPathComponent()).status
        == 0)
    return file
  }
}
