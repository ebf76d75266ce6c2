import Foundation
import Platform

/// The executable that runs the engine beside a program that speaks JSON lines.
package enum BridgeProgram {
  /// Its name beside a built `lab`, and among an installed one's libraries.
  package static let fileName: String = "labbridge"

  /// The one that was built or installed with this `lab`.
  package static func file() throws -> URL {
    let installed = InstallLayout.current.libraries.appendingPathComponent(fileName)
    let built = CurrentProcess.executable.deletingLastPathComponent().appendingPathComponent(fileName)
    guard let found = [installed, built].first(where: { FileManager.default.fileExists(atPath: $0.path) })
    else { throw LabError(translatable: "\(installed.path) is missing. Install lab again") }
    return found
  }

  /// Copies it into a course folder, because the sandbox's user may be unable to read `lab`'s folder.
  static func install(in course: any Workspace) throws {
    let source = try file()
    let status = try FileStatus(atPath: source.path)
    try course.refresh(
      course.hidden.appendingPathComponent("bridge"), version: "\(status.size) \(status.modified)"
    ) { try FileManager.default.copyProgram(at: source, to: $0.appendingPathComponent(fileName)) }
  }

  /// The copy in the course folder that has this engine.
  static func file(besideEngine folder: URL) -> URL {
    folder.deletingLastPathComponent().appendingPathComponent("bridge/" + fileName)
  }
}
