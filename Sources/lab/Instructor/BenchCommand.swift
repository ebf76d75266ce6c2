import ArgumentParser
import Projects
import Verification
import Weeks

struct BenchCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "bench",
    abstract: "Measure how fast week 1's solution runs, and how long a student waits for lab test.")

  @Option(help: "The number of runs (11 virtual seconds each) with all nodes in one process.") var runs = 300
  @Option(help: "The number of runs (11 virtual seconds each) with one process per node.") var apartRuns = 15
  @Flag(help: "Measure only the engine, and not lab explore, projects or what a student waits for.")
  var engineOnly = false

  func validate() throws {
    guard runs > 0, apartRuns > 0 else {
      throw ValidationError("--runs and --apart-runs must be at least 1")
    }
  }

  func run() throws {
    if !engineOnly { try Benchmark.explore("new-leader", of: Suites.week1) }
    try Benchmark.run(
      Suites.raftLoad, commands: Suites.raftLoadCommands, of: Suites.week1,
      project: engineOnly ? nil : .project(named: "own"), runs: runs, apartRuns: apartRuns)
    if !engineOnly { try StudentWait.run(of: Suites.week1) }
  }
}
