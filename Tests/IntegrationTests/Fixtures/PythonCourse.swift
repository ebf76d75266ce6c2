import Curriculum
import Foundation
import TestSupport
import Testing
import Weeks

/// A course folder with a week that was started in Python.
struct PythonCourse {
  let folder: URL
  let week: URL

  init(_ name: String, isSolved: Bool = true, language: String = "en") throws {
    folder = try Scratch.folder()
    week = folder.appendingPathComponent(name)
    let started = try LabProcess.run("start", name, "--python", "--language", language, in: folder)
    try #require(started.status == 0, "\(started.errors)")
    guard isSolved else { return }
    let suite = try #require(Suites.all.first { $0.week == name })
    try #require(
      try shell("cp -r '\(LabProcess.repository.path)/Solutions/Python/\(suite.folder)/src' .").status == 0)
  }

  func lab(_ arguments: String...) throws -> LabProcess.Result {
    try LabProcess(arguments, in: folder).wait()
  }

  /// Runs a line in the week's folder.
  func shell(_ line: String) throws -> LabProcess.Result {
    try LabProcess.shell(line, in: week, environment: ["PYTHONDONTWRITEBYTECODE": "1"])
  }

  /// Inserts a statement before the first line that contains `text`, and returns its place as screens show it.
  @discardableResult func insert(_ statement: String, before text: String, in path: String) throws -> String {
    let file = week.appendingPathComponent(path)
    var lines = try String(contentsOf: file, encoding: .utf8).components(separatedBy: "\n")
    let index = try #require(lines.firstIndex { $0.contains(text) })
    lines.insert(lines[index].prefix { $0 == " " } + statement, at: index)
    try lines.joined(separator: "\n").write(to: file, atomically: true, encoding: .utf8)
    return "\(week.lastPathComponent)/\(path):\(index + 1)"
  }

  /// Applies the patches of some of a stage's steps.
  func complete(_ stage: String, steps: ClosedRange<Int>) throws {
    for step in steps {
      let patch =
        "'\(LabProcess.repository.path)'/Solutions/Steps/python/\(stage)/\(String(format: "%02d", step))-*"
      try #require(try shell("GIT_CEILING_DIRECTORIES='\(folder.path)' git apply \(patch)").status == 0)
    }
  }
}
