import ArgumentParser
import ModelChecker
import Projects
import Weeks

struct BenchCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "bench",
    abstract: "Measure how fast week 1's solution runs, and how long a student waits for lab test.")

  @Option(help: "The number of runs (11 virtual seconds each) with all nodes in one process.") var runs = 300
  @Option(help: "The number of runs (11 virtual seconds each) with one process per node.") var apartRuns = 15
  @Flag(help: "Measure only the engine, and not lab explore, projects or what a student waits for.")
  var engineOnly = false
  @Option(help: "The number of seeds per scenario in lab test. By default, as many as a student runs.")
  var seeds: Int?
  @Option(help: "Stop lab explore at this many states.") var maxStates: Int = StageExplorer.defaultMaxStates

  func validate() throws {
    guard runs > 0, apartRuns > 0, seeds ?? 1 > 0, maxStates > 0 else {
      throw ValidationError("--runs, --apart-runs, --seeds and --max-states must be at least 1")
    }
  }

  func run() throws {
    if !engineOnly { try Benchmark.explore("new-leader", of: Suites.week1, maxStates: maxStates) }
    try Benchmark.run(
      Suites.raftLoad, commands: Suites.raftLoadCommands, of: Suites.week1,
      project: engineOnly ? nil : .project(named: "own"), runs: runs, apartRuns: apartRuns)
    if !engineOnly { try StudentWait.run(of: Suites.week1, seeds: seeds) }
  }
}
