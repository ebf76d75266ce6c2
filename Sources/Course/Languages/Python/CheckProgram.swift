import Foundation
import LabKit
import Platform
import Runner

/// An exercise's checks and provided nodes, which are in Python whatever language the student uses.
package enum CheckProgram {
  /// The language of the checks, and of the starter that has the contract.
  package static let language: any ProgrammingLanguage = PythonLanguage()
  /// The file that makes a folder an exercise.
  package static let mainFile: String = "checks.py"
  /// The checks that only the grader has.
  package static let privateFile: String = "private_checks.py"
  /// The provided nodes.
  package static let providedFile: String = "provided.py"

  /// A digest of the Python and Go libraries, which take part in verdicts and are not in `lab`'s executable.
  package static func librariesDigest() throws -> UInt64 {
    try Mixing.combine(PythonLanguage.sourcesDigest.get(), GoLanguage.sourcesDigest.get())
  }

  /// How to start an interpreter that has labkit, for code that is not a student's.
  static func launch() throws -> ProgramLaunch {
    var launch = try PythonLanguage().launch(
      engine: EngineLibrary.fileOutsideCourse.get(), usesRandomHashing: false)
    launch.environment["PYTHONPATH"] = try PythonLanguage.sources().path
    // Compiling the libraries would be half of each start, and their own folder may be read-only.
    let version = String(try PythonLanguage.sourcesDigest.get(), radix: 16)
    if let cache = InstallLayout.cacheFolder("checks/bytecode-" + version) {
      launch.host = .interpreter(launch.interpreter.filter { $0 != "-B" })
      launch.environment["PYTHONPYCACHEPREFIX"] = cache.path
    }
    return launch
  }

  /// Starts the process that answers `lab`'s questions. It runs as the user, and never imports a student's code.
  package static func start() throws -> ChildProcess {
    let launch = try launch()
    var limits = ChildProcess.Limits()
    // The process limits each check itself, so that it can name the line.
    limits.handlerCPUMilliseconds = .max
    return try ChildProcess(
      executable: PythonLanguage.sources().appendingPathComponent("labchecks").path,
      interpreter: launch.interpreter, environment: launch.environment, limits: limits)
  }
}
