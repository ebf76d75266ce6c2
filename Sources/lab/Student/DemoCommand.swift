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
    let edits = try Walkthrough(Handout(suite, .english).week()).edits
    guard let fix = edits.last else { return }
    for edit in edits.dropLast() { try edit.apply(in: course.folder(of: suite)) }
    Screen.say("This is \(suite.week), \"\(suite.title)\", with one bug left.\n")
    _ = try test(suite, in: course)
    Screen.say("\nThe fix, in \(fix.path):\n\n\(fix.lines.joined(separator: "\n"))\n")
    try fix.apply(in: course.folder(of: suite))
    let outcome = try test(suite, in: course)
    Screen.say(
      "\nThe demo's course folder, with the failure's diagram, is \(course.folder.path). You can delete it.")
    Screen.say("To do this yourself, type in an empty folder: lab start \(suite.week)")
    if outcome != .passed { throw ExitCodes.code(for: outcome) }
  }

  /// Runs `lab test` as a student would.
  private func test(_ suite: Suite, in course: Course) throws -> Outcome {
    try TestRun(course: course, suite: suite).perform(on: TestScreen()).outcome
  }
}
