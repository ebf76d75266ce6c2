import ArgumentParser
import Curriculum
import Exercises
import Grader
import Languages
import Platform
import Projects
import Runner
import StudentCommands
import Submissions
import TerminalOutput
import TestReports

struct RerunCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "rerun", abstract: "Build a submitted project and run its own scenarios, in the sandbox.",
    discussion: """
      A project checks itself, so a pass means only as much as its checks do. It earns no points, and nothing is \
      recorded. See: lab read final-projects
      """)

  @Argument(help: "The archive that lab submit wrote, or a project's folder.") var submission: String
  @Option(help: "The first seed, hexadecimal.") var seed: String?
  @Option(help: "How many seeds each scenario runs, whatever the project says.") var seeds: Int = 100
  @Flag(help: "Print the document of lab test --json; all else goes to standard error.") var json: Bool =
    false
  @Flag(help: "Run without a sandbox. Use this only for code that you trust.") var unsandboxed: Bool = false

  func validate() throws {
    guard (1...100_000).contains(seeds) else {
      throw ValidationError("--seeds takes a number from 1 to 100000")
    }
  }

  /// The name that `lab submit` put into the file's name, if it is still there.
  private var name: String {
    submission.firstMatch(of: /([\w-]{1,40})-submission[^\/]*$/).map { String($0.output.1) } ?? "project"
  }

  func run() throws {
    Lab.topics.useExercises(beside: nil)
    let seed = try Lab.parse(seed: seed) ?? .random(in: .min ... .max)
    let project = Suite.project(named: "project")
    let sources: GradedSources
    do {
      sources = try SubmissionOpener(for: project, course: Lab.topics.suites, isSandboxed: !unsandboxed)
        .sources(
          at: submission)
    } catch {
      throw UsageError("\(submission) \(error)")
    }
    if !unsandboxed { try GradingRun.requireSandbox() }
    Screen.note("building the submission …")
    let bench = try GradingBench.shared(for: project.written(in: sources.language), isSandboxed: !unsandboxed)
    try bench.prepare()
    let limits = GradingLimits(seeds: seeds / 5, language: sources.language)
    let report = try bench.withProgram(of: sources.files) { program in
      let runner = SuiteRunner(
        program: program.path, baseSeed: seed,
        mode: .rerun(isSandboxed: bench.isSandboxed, limits: limits))
      return try Rerun.perform(
        Suite.project(named: name).written(in: sources.language).loaded(by: runner), with: runner,
        seeds: seeds,
        on: TestScreen(on: json ? .error : .output))
    }
    if json { try Screen.write(try report.json(), to: .output) }
    if report.outcome != .passed { throw ExitCodes.code(for: report.outcome) }
  }
}
