import ArgumentParser
import Builds
import Curriculum
import Demonstrations
import Exercises
import Foundation
import Languages
import Platform
import StudentCommands
import TerminalOutput
import Weeks

struct DemoCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "demo", abstract: "Show a failure, its explanation, the fix and the pass.",
    discussion: """
      It works in a temporary folder. An instructor's lab shows a bug in Raft, and the student archive a bug in week 0.

      --class and --folder need an instructor's lab. See: lab read instructor-guide, and lab read teaching
      """)

  @OptionGroup var programming: LanguageOption
  @Option(
    name: .customLong("class"),
    help: ArgumentHelp(
      "Write a new folder with a small invented class, to try grading.", valueName: "folder"))
  var sampleClass: String?
  @Option(help: "Write a new course folder with a topic's solution, and run nothing.") var folder: String?
  @Option(help: "With --folder: the topic. By default, week1.") var week: String?
  @Option(help: "With --folder: add this bug to the solution.") var mutant: String?
  @Option(help: "With --folder: the language of handouts and messages, en or ko.") var language: String?

  func run() throws {
    guard folder == nil || sampleClass == nil else { throw UsageError("use either --class or --folder") }
    if let folder { return try writeLecture(into: folder) }
    guard week == nil, mutant == nil, language == nil else {
      throw UsageError("--week, --mutant and --language need --folder")
    }
    if let sampleClass { return try writeClass(into: sampleClass) }
    let hasSolutions = SolutionCourse.isAvailable
    let suite = try inLanguage(hasSolutions ? Suites.core[0] : Suites.all[0])
    let demo =
      try hasSolutions
      ? BugDemo(suite, mutant: "vote-not-persisted", caughtBy: "1C.votes") : BugDemo(introduction: suite)
    let outcome = try demo.run()
    let flag = suite.language.id == ProgrammingLanguages.standard.id ? "" : " --\(suite.language.id)"
    Screen.say(
      "To begin the course, type in an empty folder: lab start \(Lab.context.studentSettings.firstUnit + flag)"
    )
    if hasSolutions { Screen.say("To try grading on an invented class: lab demo --class sample") }
    if outcome != .passed { throw ExitCodes.code(for: outcome) }
  }

  /// The week in the selected language, or else in the first one that is installed.
  private func inLanguage(_ suite: Suite, prefersInterpreted: Bool = false) throws -> Suite {
    try programming.language?.requireNoBridge(for: "demo")
    if programming.language != nil { return try programming.choice.applied(to: suite) }
    let preferred = prefersInterpreted ? suite.languages.filter(\.isInterpreted) : []
    return (preferred + suite.languages).first { (try? $0.tools()) != nil }.map(suite.written) ?? suite
  }

  private func newFolder(_ path: String, option: String) throws -> URL {
    guard !path.isEmpty else { throw UsageError("\(option) needs a folder") }
    guard !FileManager.default.fileExists(atPath: path) else {
      throw UsageError("\(path) exists. Name a new folder with \(option)")
    }
    return URL(fileURLWithPath: path)
  }

  private func writeLecture(into path: String) throws {
    let suite = try programming.choice.applied(to: Lab.topics.suite(week ?? Suites.core[0].week))
    let code = try SolutionCopy(of: suite, mutant: mutant)
    _ = try code.writeCourse(to: newFolder(path, option: "--folder"), language: Lab.language(language))
    Screen.say("\(path)/\(suite.week)/ has the solution of every stage, so do not share it.")
    if let mutant {
      Screen.say("It has the bug \(mutant). To fix that, type there: patch -R -p1 < bug.patch")
    }
  }

  private func writeClass(into path: String) throws {
    // Submissions that need no compiler are graded sooner.
    let suite = try inLanguage(Suites.core[0], prefersInterpreted: true)
    let sample = SampleClass(raft: suite, in: Suites.core)
    try sample.write(to: newFolder(path, option: "--class"))
    Screen.say(
      "Wrote \(path): a class whose hw1, Raft's leader election in \(suite.language.name), is over.\n")
    for line in sample.overview { Screen.say(verbatim: line) }
    Screen.say(
      """

      The submissions contain the solution of \(suite.week), so do not share them. To grade them:

        cd \(path.asShellWord)
        lab grade submissions/ --assignment hw1 --roster class.csv
        lab gradebook

      The guide continues from there: lab read instructor-guide
      """)
  }
}
