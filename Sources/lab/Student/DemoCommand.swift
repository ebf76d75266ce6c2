import ArgumentParser
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import ReferenceSolutions
import Runner
import StudentCommands
import TerminalOutput
import TestReports
import Verification
import Weeks

struct DemoCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "demo", abstract: "Show lab at work, in a temporary folder.",
    discussion: """
      With the student archive, it runs week 0: first with a bug, to show a failure, and then with the fix. \
      An instructor's lab builds week 1's solution and runs its test suite. With --folder, it writes a course folder \
      for a lecture instead. See: lab read teaching
      """)

  @OptionGroup var programming: LanguageOption
  @Option(help: "Write a new course folder with a week's solution, and run nothing.") var folder: String?
  @Option(help: "With --folder: the week. By default, week1.") var week: String?
  @Option(help: "With --folder: add this bug to the solution.") var mutant: String?
  @Option(help: "With --folder: the language of handouts and messages, en or ko.") var language: String?

  func run() throws {
    if let folder { return try writeLecture(into: folder) }
    guard week == nil, mutant == nil, language == nil else {
      throw UsageError("--week, --mutant and --language need --folder")
    }
    if (try? SolutionCourse.repository()) == nil,
      let introduction = Suites.all.first(where: { $0.kind == .introduction })
    {
      return try walk(through: inLanguage(introduction))
    }
    let base = UInt64.random(in: .min ... .max)
    Screen.note("seed \(Screen.seed(base))")
    try Verifier.verifySolution(inLanguage(Suites.core[0]), base)
  }

  /// The week in the selected language, or else in the first one that is installed.
  private func inLanguage(_ suite: Suite) throws -> Suite {
    if programming.language != nil { return try programming.applied(to: suite) }
    return suite.languages.first { (try? $0.tools()) != nil }.map(suite.written) ?? suite
  }

  private func walk(through suite: Suite) throws {
    Language.select(names: suite.codeNames)
    let course = Course(
      folder: FileManager.default.temporaryDirectory.appendingPathComponent("lab-demo-\(UUID())"))
    _ = try Course.start(suite, in: course.folder)
    for edit in try Walkthrough(Handout(suite, .english).part(suite.stages[0])).edits {
      try edit.apply(in: course.folder(of: suite))
    }
    // The bug is in provided code, so that its fix is not an answer to the exercise.
    let fix = try addBug(to: suite, in: course.folder(of: suite))
    Screen.say("This is \(suite.week), \"\(suite.title)\", with a bug added for this demo.\n")
    _ = try test(suite, in: course)
    Screen.say("\nThe fix, in \(fix.path):\n\n\(fix.lines.joined(separator: "\n"))\n")
    try fix.apply(in: course.folder(of: suite))
    let outcome = try test(suite, in: course)
    Screen.say(
      "\nThe demo's course folder, with the failure's diagram, is \(course.folder.path). You can delete it.")
    let flag = suite.language.id == ProgrammingLanguages.standard.id ? "" : " --\(suite.language.id)"
    Screen.say("To do this yourself, type in an empty folder: lab start \(suite.week + flag)")
    if outcome != .passed { throw ExitCodes.code(for: outcome) }
  }

  /// Makes the client store a request under the wrong key, and returns the fix.
  private func addBug(to suite: Suite, in week: URL) throws -> Walkthrough.Edit {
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

  /// Runs `lab test` for the first stage, as a student would.
  private func test(_ suite: Suite, in course: Course) throws -> Outcome {
    var run = TestRun(course: course, suite: suite)
    run.names = suite.stages.prefix(1).map(\.id)
    return try run.perform(on: TestScreen()).outcome
  }
}
