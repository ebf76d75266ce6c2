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

  /// Links it against the engine in a folder of libraries, because a second copy of LabKit would add 1 MB to the archive.
  ///
  /// - Returns: False if this `lab` has no list of the bridge's object files, as when it is installed.
  package static func link(in libraries: URL) throws -> Bool {
    let list = try file().appendingPathExtension("product").appendingPathComponent("Objects.LinkFileList")
    guard let paths = try? String(contentsOf: list, encoding: .utf8).split(separator: "\n") else {
      return false
    }
    let objects = paths.filter { !$0.contains("LabKit.build") && !$0.contains("LabKit.swiftmodule") }
      .map { $0.trimmingCharacters(in: ["'"]) }
    let options = ["--defsym=main=\(fileName)_main", "--strip-debug", "--gc-sections", "-rpath=$ORIGIN"]
    return try Tool.run(
      [
        Toolchain.current().usersCompiler.path, "-no-toolchain-stdlib-rpath", "-L", libraries.path,
        "-lLabKit",
      ]
        + options.flatMap { ["-Xlinker", $0] } + objects + [
          "-o", libraries.appendingPathComponent(fileName).path,
        ],
      printingTo: nil)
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
