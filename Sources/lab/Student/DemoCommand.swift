import ArgumentParser
import Foundation
import Reports
import Runner
import Sessions
import Verification
import Weeks

struct DemoCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "demo", abstract: "Show lab at work, in a temporary folder.",
    discussion: """
      With the student archive, it runs week 0: first with a bug, to show a failure, and then with the fix. \
      An instructor's lab builds week 1's solution and runs its test suite.
      """)

  func run() throws {
    if (try? SolutionCourse.repository()) == nil,
      let introduction = Suites.all.first(where: { $0.kind == .introduction })
    {
      return try walk(through: introduction)
    }
    let base = UInt64.random(in: .min ... .max)
    Screen.note("seed \(Screen.seed(base))")
    try Verifier.verifySolution(Suites.core[0], base)
  }

  private func walk(through suite: Suite) throws {
    let course = Course(
      folder: FileManager.default.temporaryDirectory.appendingPathComponent("lab-demo-\(UUID())"))
    _ = try Course.start(suite, in: course.folder)
    // The first stage needs only the handout's first edit.
    try Walkthrough(Handout(suite, .english).week()).edits.first?.apply(in: course.folder(of: suite))
    // The bug is in provided code, so that its fix is not an answer to the exercise.
    try changePendingKey(from: "lastID", to: "lastID - 1").apply(in: course.folder(of: suite))
    let fix = changePendingKey(from: "lastID - 1", to: "lastID")
    Screen.say("This is \(suite.week), \"\(suite.title)\", with a bug added for this demo.\n")
    _ = try test(suite, in: course)
    Screen.say("\nThe fix, in \(fix.path):\n\n\(fix.lines.joined(separator: "\n"))\n")
    try fix.apply(in: course.folder(of: suite))
    let outcome = try test(suite, in: course)
    Screen.say(
      "\nThe demo's course folder, with the failure's diagram, is \(course.folder.path). You can delete it.")
    Screen.say("To do this yourself, type in an empty folder: lab start \(suite.week)")
    if outcome != .passed { throw ExitCodes.code(for: outcome) }
  }

  /// An edit of the key under which the client stores a request.
  private func changePendingKey(from old: String, to new: String) -> Walkthrough.Edit {
    let diff = """
      ```diff
      # Sources/Cafe/Client.swift
      -    pending[\(old)] = Pending(message: message, token: token)
      +    pending[\(new)] = Pending(message: message, token: token)
      ```
      """
    return Walkthrough(diff).edits[0]
  }

  /// Runs `lab test` for the first stage, as a student would.
  private func test(_ suite: Suite, in course: Course) throws -> Outcome {
    var run = TestRun(course: course, suite: suite)
    run.names = suite.stages.prefix(1).map(\.id)
    return try run.perform(on: TestScreen()).outcome
  }
}
