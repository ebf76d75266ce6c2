import Foundation
import Platform

/// The CPython that runs students' nodes.
struct PythonInterpreter: Decodable, Sendable {
  /// The real executable, without any launcher or virtual environment.
  let executable: String
  /// The folder with its `lib`.
  let prefix: String
  let version: String

  private static let variable: String = "LAB_PYTHON"

  /// The one that `LAB_PYTHON` names, or else the first that is new enough.
  static func current() throws -> PythonInterpreter { try found.get() }

  private static let found: Result<PythonInterpreter, any Error> = Result {
    if let named = ProcessInfo.processInfo.environment[variable], !named.isEmpty {
      guard let interpreter = PythonInterpreter(command: named) else {
        throw LabError(
          doctorFinding:
            "\(variable) is \(named), which is not CPython 3.10 or newer with ctypes, or is a free-threaded build"
        )
      }
      return interpreter
    }
    // Nodes need no packages, and the system's interpreter is the one that the sandbox's user can read.
    let commands = ["/usr/bin/python3", "python3"] + (10...20).reversed().map { "python3.\($0)" }
    // The wheel's launcher names the interpreter that it was installed with, which may be on no PATH.
    let fallback = ProcessInfo.processInfo.environment["LAB_FALLBACK_PYTHON"]
    for command in commands + [fallback].compactMap(\.self) {
      if let interpreter = PythonInterpreter(command: command) { return interpreter }
    }
    throw LabError(
      doctorFinding: "there is no Python 3.10 or newer. Install it, or set \(variable) to its path")
  }

  private init?(command: String) {
    guard let script = try? PythonLanguage.sources().appendingPathComponent("labbuild/interpreter.py"),
      let answer = try? Tool.output(of: [command, "-I", "-S", script.path]),
      let interpreter = try? JSONDecoder().decode(Self.self, from: Data(answer.utf8))
    else { return nil }
    self = interpreter
  }
}
