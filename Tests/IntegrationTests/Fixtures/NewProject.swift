import Foundation
import TestSupport
import Testing

/// A project as `lab new` writes it into an empty folder.
struct NewProject {
  let folder: URL
  let isPython: Bool

  var checks: String { isPython ? "src/app/checks.py" : "Sources/App/Checks.swift" }
  var server: String { isPython ? "src/app/server.py" : "Sources/App/Server.swift" }

  init(_ name: String = "demo", isPython: Bool, language: String = "en") throws {
    let course = try Scratch.folder()
    (folder, self.isPython) = (course.appendingPathComponent(name), isPython)
    let result = try LabProcess(
      ["new", name, "--language", language] + (isPython ? ["--python"] : []), in: course
    ).wait()
    try #require(result.status == 0, "\(result.errors)")
  }

  func lab(_ arguments: String...) throws -> LabProcess.Result {
    try LabProcess(arguments, in: folder).wait()
  }

  func write(_ text: String, to path: String) throws {
    try Data(text.utf8).write(to: folder.appendingPathComponent(path))
  }

  func replace(_ old: String, with new: String, in path: String) throws {
    let text = try String(contentsOf: folder.appendingPathComponent(path), encoding: .utf8)
    try #require(text.contains(old))
    try write(text.replacing(old, with: new, maxReplacements: 1), to: path)
  }

  /// Adds statements at the end of the function that makes the project.
  func declare(swift: String = "", python: String) throws {
    let code = (isPython ? python : swift) + "\nreturn project"
    try replace("return project", with: code.replacing("\n", with: "\n    "), in: checks)
  }

  func forgetToPersist() throws { try replace("context.persist", with: isPython ? "#" : "//", in: server) }

  /// The scenarios of a run, by the last part of their ids.
  func results(seeds: Int = 30) throws -> [String: (outcome: String, message: String)] {
    let run = try lab("test", "--json", "--seed", "1", "--seeds", "\(seeds)", "--shrink-for", "0s")
    let scenarios = try Document(run.output).scenarios
    try #require(!scenarios.isEmpty, "\(run.errors)")
    return scenarios.reduce(into: [:]) { all, scenario in
      let name = (scenario["id"] as? String)?.components(separatedBy: ".").last ?? ""
      all[name] = (scenario["outcome"] as? String ?? "", scenario["violation"] as? String ?? "")
    }
  }
}

extension LabProcess.Result {
  /// All that was printed, without line breaks.
  var screen: String { (output + errors).split(whereSeparator: \.isWhitespace).joined(separator: " ") }
}
