import Foundation
import TestSupport
import Testing

/// A class with the exercise `ids`, as `lab new --exercise` writes it. Its stage is IA, with 10 points.
struct NewExercise {
  static let server = "src/ids/server.py"
  static let solution = "solution/python/" + server

  static let contract = "starter/python/src/ids/contract.py"

  let term: Term

  init(options: String = "") throws {
    term = Term(in: try Scratch.folder())
    try term.lab("new ids --exercise " + options)
    try term.write("results: at_once\nweeks: {ids: {seeds: 3}}\n", to: "course.yaml")
    try FixedSeeds.installKeys(in: term.folder, exercises: ["ids"])
  }

  func read(_ path: String) throws -> String { try term.read("exercises/ids/" + path) }

  func write(_ text: String, to path: String) throws { try term.write(text, to: "exercises/ids/" + path) }

  func replace(_ old: String, with new: String, in path: String = "checks.py") throws {
    try #require(try read(path).contains(old))
    try write(read(path).replacing(old, with: new), to: path)
  }

  /// Writes the solution into a folder, with statements at the start of `handle`.
  func solve(in folder: String, adding code: String = "") throws {
    try term.write(read("starter/python/src/ids/contract.py"), to: folder + "/src/ids/contract.py")
    let statements = (code + "\nself.count += 1").replacing("\n", with: "\n        ")
    try term.write(
      read(Self.solution).replacing("self.count += 1", with: statements), to: folder + "/" + Self.server)
  }

  /// Runs a line in the class's folder, and returns what it printed as one line.
  @discardableResult
  func run(_ line: String, status: Int32 = 0, sourceLocation: SourceLocation = #_sourceLocation) throws
    -> String
  {
    let folder = LabProcess.executable.deletingLastPathComponent().path
    let result = try LabProcess.shell("PATH='\(folder)':$PATH; " + line, in: term.folder)
    #expect(result.status == status, "\(line): \(result.screen)", sourceLocation: sourceLocation)
    return result.screen
  }

  /// By student, the points or else the state.
  func grades() throws -> [String: String] {
    try run("lab gradebook --week ids --export json grades.json")
    let students = try #require(try Document(term.read("grades.json")).top["students"] as? [[String: Any]])
    return students.reduce(into: [:]) { grades, student in
      let week = (student["weeks"] as? [[String: Any]])?.first ?? [:]
      grades[student["student"] as? String ?? ""] =
        (week["points"] as? Double).map { "\($0)" } ?? week["state"] as? String
    }
  }
}
