import Foundation
import Platform

/// Folders that are expensive to fill, and that all processes of a test run share.
package enum Fixture {
  /// Where they are. `Tests/run` gives each suite a temporary folder of its own, and names this one in `LAB_FIXTURES`.
  package static let root: URL =
    ProcessInfo.processInfo.environment["LAB_FIXTURES"].map { URL(fileURLWithPath: $0) }
    ?? FileManager.default.temporaryDirectory

  /// The folder with this name. The first test that asks for it fills it, and the others wait.
  package static func folder(named name: String, fill: (URL) throws -> Void) throws -> URL {
    let folder = root.appendingPathComponent("fixture-\(name)")
    let mark = folder.appendingPathExtension("done")
    try FileLock.holding(folder.path + ".lock") {
      guard !FileManager.default.fileExists(atPath: mark.path) else { return }
      try FileManager.default.makeEmptyFolder(at: folder)
      try fill(folder)
      try Data().write(to: mark)
    }
    return folder
  }
}
