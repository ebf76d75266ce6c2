import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import StudentCommands
import TerminalOutput
import TestReports

/// `lab demo`: a temporary course folder with a bug, tested before and after its fix.
package struct BugDemo {
  /// The same in every demo, so that the manual can show its screen.
  private static let seed: UInt64 = 0x77

  private let suite: Suite
  private let course: Course
  /// The stage or scenario that catches the bug.
  private let tested: String
  private let fix: Walkthrough.Edit

  /// Prepares a week's reference solution with a mutant whose patch has a single hunk.
  package init(_ suite: Suite, mutant: String, caughtBy scenario: String) throws {
    let code = try SolutionCopy(of: suite, mutant: mutant)
    guard let patch = code.patch, let path = patch.paths.first else {
      throw LabError("the mutant \(mutant) changes no file")
    }
    let hunk = try String(contentsOf: patch.file, encoding: .utf8).split(separator: "\n")
      .drop { !$0.hasPrefix("@@") }.dropFirst()
    let reversed: [Character: String] = ["-": "+", "+": "-"]
    fix = Walkthrough.Edit(
      path: path, lines: hunk.map { ($0.first.flatMap { reversed[$0] } ?? " ") + $0.dropFirst() })
    self.suite = suite
    course = try code.writeCourse(to: Self.newFolder())
    tested = scenario
  }

  /// Prepares the introduction's first stage, which needs no reference solution.
  package init(introduction suite: Suite) throws {
    self.suite = suite
    course = Course(folder: Self.newFolder())
    tested = suite.stages[0].id
    _ = try Course.start(suite, in: course.folder)
    for edit in try Walkthrough(Handout(suite, .english).part(suite.stages[0])).edits {
      try edit.apply(in: course.folder(of: suite))
    }
    // The bug is in provided code, so that its fix is not an answer to the exercise.
    fix = try Self.addBug(to: suite, in: course.folder(of: suite))
  }

  /// Shows the failure, applies the fix, and returns the outcome of the second test.
  ///
  /// If the first test has no verdict, there is nothing to fix, and its outcome is returned.
  package func run() throws -> Outcome {
    Language.select(names: suite.codeNames)
    Screen.say("This is \(suite.week), \"\(suite.title)\", with a bug added for this demo.\n")
    let outcomeWithBug = try test()
    guard outcomeWithBug != .passed else { throw LabError("\(tested) did not catch the demo's bug") }
    guard outcomeWithBug == .failed else { return outcomeWithBug }
    Screen.say("\nThe fix, in \(fix.path):\n\n\(fix.lines.joined(separator: "\n"))\n")
    try fix.apply(in: course.folder(of: suite))
    let outcome = try test()
    Screen.say(
      "\nThe demo's course folder, with the failure's diagram, is \(course.folder.path). You can delete it.")
    return outcome
  }

  private static func newFolder() -> URL {
    FileManager.default.temporaryDirectory.appendingPathComponent("lab-demo-\(UUID())")
  }

  /// Makes the client store a request under the wrong key, and returns the fix.
  private static func addBug(to suite: Suite, in week: URL) throws -> Walkthrough.Edit {
    for path in try SourceFiles.all(in: week) where suite.language.layout.isStudentSource(path, of: suite) {
      let lines = try String(contentsOf: week.appendingPathComponent(path), encoding: .utf8).components(
        separatedBy: "\n")
      guard let line = lines.first(where: { $0.contains(/pending\[.+\] =\s/) }) else { continue }
      let wrong = line.replacing("] = ", with: " - 1] = ")
      try Walkthrough.Edit(path: path, lines: ["-" + line, "+" + wrong]).apply(in: week)
      return Walkthrough.Edit(path: path, lines: ["-" + wrong, "+" + line])
    }
    throw LabError("the starter of \(suite.week) lacks the line that the demo changes")
  }

  /// Runs `lab test`, as a student would.
  private func test() throws -> Outcome {
    Screen.say(Screen.paint("$ lab test \(tested)", .bold))
    var run = TestRun(course: course, suite: suite)
    run.names = [tested]
    run.baseSeed = Self.seed
    run.showsCodeInPage = suite.kind == .introduction
    return try run.perform(on: TestScreen()).outcome
  }
}
