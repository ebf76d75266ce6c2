import ArgumentParser
import CourseFolder
import Curriculum
import Exercises
import ModelChecker
import Platform
import Runner
import StudentCommands
import TerminalOutput
import TestReports

struct ExploreCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "explore", abstract: "Check every order of events in a small cluster, within bounds.",
    discussion: """
      Searches breadth-first for a run that breaks a safety rule. It gives no points. Each bound counts the steps of one \
      run, and the defaults depend on the plan. See: lab read explore

      Exit codes: 0 complete, 1 violated, 4 not exercised, 5 stopped.
      """)

  @Argument(help: "A stage, such as 1A, or a project. By default, the project of the current folder.")
  var stage: String?
  @Option(help: "Only this plan of the stage.") var plan: String?
  @Option(help: "In Raft, timeouts of nodes that are not leader.") var elections: Int?
  @Option(help: "In Raft, timeouts of leaders.") var heartbeats: Int?
  @Option(help: "Timeouts, in all other stages and in projects.") var timeouts: Int?
  @Option(help: "Client requests.") var requests: Int?
  @Option(help: "Messages from the faulty node.") var lies: Int?
  @Option(help: "Crashes, each with a restart.") var crashes: Int?
  @Option(help: "Duplicated messages.") var duplicates: Int?
  @Option(help: "In a project, the number of nodes.") var nodes: Int?
  @Option(help: "In a project, the seed from which the workload chooses the requests.") var seed: String?
  @Option(help: "Stop a plan at this many states.") var maxStates: Int = StageExplorer.defaultMaxStates
  @Option(help: ArgumentHelp("Stop a plan at this much memory.", valueName: "MiB")) var maxMemory: Int =
    StageExplorer.defaultMaxMebibytes
  @Flag(help: "Print one JSON document on standard output; all else goes to standard error.") var json: Bool =
    false

  private var bounds: [SearchBound: Int] {
    let all: [SearchBound: Int?] = [
      .elections: elections, .heartbeats: heartbeats, .timeouts: timeouts, .requests: requests, .lies: lies,
      .crashes: crashes, .duplicates: duplicates,
    ]
    return all.compactMapValues(\.self)
  }

  func validate() throws {
    let limits: [(String, Int?, ClosedRange<Int>)] =
      SearchBound.allCases.map { ($0.rawValue, bounds[$0], 0...100) }
      + [
        ("nodes", nodes, 1...64), ("max-states", maxStates, 1...2_000_000_000),
        ("max-memory", maxMemory, 1...10_000_000),
      ]
    for case (let name, let value?, let range) in limits where !range.contains(value) {
      throw ValidationError(
        translating: "\("--" + name) must be from \(range.lowerBound) to \(range.upperBound), not \(value)")
    }
  }

  func run() throws {
    let course = try Lab.context.openCourse()
    let (suite, stage) = try target(in: course)
    guard suite.kind == .project || nodes == nil && seed == nil else {
      throw UsageError("--nodes and --seed are only for projects")
    }
    var run = ExploreRun(stage: stage, of: suite, in: course)
    (run.planName, run.bounds, run.nodes) = (plan, bounds, nodes)
    (run.maxStates, run.maxMebibytes) = (maxStates, maxMemory)
    run.seed = try Lab.parse(seed: seed) ?? run.seed
    Interrupt.catchAll()
    let report = try run.perform(on: TestScreen(on: json ? .error : .output))
    if json { try Screen.write(try report.json(), to: .output) }
    switch report.outcome {
    case .complete: return
    case .violated: throw ExitCodes.failed
    case .notExercised: throw ExitCodes.nothingRun
    case .stopped: throw ExitCodes.code(for: .undecided)
    }
  }

  private func target(in course: Course) throws -> (Suite, stage: String) {
    if let project = try Lab.context.project(in: course, named: stage) { return (project, project.week) }
    let known = Lab.topics.suites.flatMap(\.stages).filter { $0.exploration != nil }.map(\.id)
    guard let name = stage?.prefix(while: { $0 != "." }).uppercased(), known.contains(name),
      let week = Lab.topics.suite(withStage: name)?.week
    else {
      throw UsageError(
        "lab explore needs a project, or one of these stages: \(known.joined(separator: ", "))")
    }
    return (try Lab.context.suite(in: course, named: week), name)
  }
}
