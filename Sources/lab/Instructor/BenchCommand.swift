import ArgumentParser
import Verification
import Weeks

struct BenchCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "bench", abstract: "Print how fast week 1's solution runs, together and apart.")

  @Option(help: "Runs of 11 virtual seconds, together.") var runs = 300
  @Option(help: "Runs of 11 virtual seconds, apart.") var apartRuns = 15

  func validate() throws {
    guard runs > 0, apartRuns > 0 else {
      throw ValidationError("--runs and --apart-runs take numbers from 1 on")
    }
  }

  func run() throws {
    try Benchmark.run(
      Suites.raftLoad, commands: Suites.raftLoadCommands, of: Suites.week1, runs: runs, apartRuns: apartRuns)
  }
}
