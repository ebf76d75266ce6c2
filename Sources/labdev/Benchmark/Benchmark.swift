import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import ModelChecker
import Platform
import Runner
import StudentCommands
import TerminalOutput

/// Measures how fast the engine runs a solution, in-process and with a process per node.
package enum Benchmark {
  /// Prints the figures of `labdev bench`. One run of `load` submits `commands` commands.
  package static func run(
    _ load: Scenario, commands: Int, of suite: Suite, project: Suite?, runs: Int, apartRuns: Int
  ) throws {
    let course = try SolutionCourse.make(suite)
    let program = try WeekBuild(suite, in: course, .release).build()
    let together = try WorldBenchmark(
      load, program: program, runtime: ProgrammingLanguages.standard, seeds: runs, isApart: false)
    let apart = try WorldBenchmark(
      load, program: program, runtime: ProgrammingLanguages.standard, seeds: apartRuns, isApart: true,
      echoes: true)

    let operations = runs * commands
    Screen.say(
      "5 nodes, 20 commands per second, logs of 0 to \(commands) entries, "
        + "\(Self.ratio(together.persists, operations)) persists per command; optimised build")
    let both = together.programProcessorSeconds + together.labProcessorSeconds
    Self.row(
      "engine", together.calls, per: together.programProcessorSeconds,
      "handler calls per second of the program's processor time, full trace, \(together.calls) "
        + "calls")
    Self.row(
      "lab test", together.calls, per: both,
      "calls per second of both processes' processor time, every property checked; "
        + "\(Int(Double(together.virtualMilliseconds) / 1_000 / both)) virtual seconds per second")
    if let project {
      let repository = try SolutionCourse.repository()
      let wrapped = [
        suite.solutionFolder(in: repository).appendingPathComponent(
          suite.language.layout.moduleFolders(of: suite)[0]),
        repository.appendingPathComponent("Tests/Benchmarks/\(suite.week)"),
      ]
      for (name, sources, meaning) in [
        ("project", wrapped, "the same nodes and load as a project, with an invariant"),
        ("lab new", [], "the project that lab new writes, with its faults and client requests"),
      ] {
        let own = try measure(project, sources: sources, runs: runs)
        let ratio =
          Double(own.calls) / own.programProcessorSeconds
          / (Double(together.calls) / together.programProcessorSeconds)
        row(
          name, own.calls, per: own.programProcessorSeconds,
          "calls per second, \(rounded(ratio)) of engine: \(meaning)")
      }
    }
    Self.row(
      "apart", apart.calls, per: apart.wallSeconds, "calls per second of wall time, \(apart.calls) calls")
    Self.row(
      "echo", apart.echoes, per: apart.echoSeconds,
      "round trips per second of wall time, frames of \(apart.frameBytes / max(1, apart.frames)) "
        + "bytes, interleaved with the process-per-node runs")
    let wall = Double(apart.calls) / apart.wallSeconds / (Double(apart.echoes) / apart.echoSeconds)
    let processor =
      Double(apart.calls) / (apart.programProcessorSeconds + apart.labProcessorSeconds)
      / (Double(apart.echoes) / apart.echoProcessorSeconds)
    Screen.say(
      "\(Screen.pad(verbatim: "apart/echo", 11)) \(Self.rounded(wall)) by wall time, \(Self.rounded(processor)) by processor time"
    )
  }

  /// Prints the speed and the memory of `lab explore` in one plan, on the solution. Call it first, while the heap is small.
  package static func explore(_ name: String, of suite: Suite, maxStates: Int) throws {
    let runner = try WeekBuild(suite, in: SolutionCourse.make(suite), .release).runner(seed: 1)
    for var explorer in suite.stages.compactMap({ StageExplorer($0, in: suite, runner: runner) }) {
      guard var plan = explorer.exploration.plans.first(where: { $0.name == name }) else { continue }
      // In a small search, the memory that `lab` needs anyway would dominate.
      plan.search.bounds[.duplicates] = 1
      explorer.maxStates = maxStates
      let result = try explorer.explore(plan)
      row(
        "explore", result.states, per: Double(result.milliseconds) / 1_000,
        "states per second of wall time in the plan \(name) with a duplicate: \(result.states) states, \(result.handlerCalls) handler calls, "
          + "\(result.residentBytes / max(1, result.states)) bytes of resident memory per state")
    }
  }

  /// The files in the folders `sources`, if there are any, replace the new project's code.
  private static func measure(_ project: Suite, sources: [URL], runs: Int) throws -> WorldBenchmark {
    let course = Course(
      folder: FileManager.default.temporaryDirectory.appendingPathComponent("lab-bench-\(UUID())"))
    defer { try? FileManager.default.removeItem(at: course.folder) }
    try course.create()
    _ = try Course.start(project, in: course.folder)
    let module = course.folder(of: project).appendingPathComponent(
      project.language.layout.moduleFolders(of: project)[0])
    if !sources.isEmpty { try FileManager.default.makeEmptyFolder(at: module) }
    for folder in sources { try FileManager.default.copySources(at: folder, to: module) }
    let program = try WeekBuild(project, in: course, .release).build()
    let suite = try project.loaded(by: SuiteRunner(program: program, baseSeed: 1))
    return try WorldBenchmark(
      suite.stages[0].scenarios[0], program: program, runtime: ProgrammingLanguages.standard, seeds: runs,
      isApart: false)
  }

  private static func row(_ name: String, _ count: Int, per seconds: Double, _ words: String) {
    Screen.say("\(Screen.pad(verbatim: name, 11)) \(Int(Double(count) / max(0.001, seconds))) \(words)")
  }

  private static func ratio(_ count: Int, _ other: Int) -> String {
    rounded(Double(count) / Double(max(1, other)))
  }

  private static func rounded(_ number: Double) -> String { String(format: "%.2f", number) }
}
