import ArgumentParser
import Verification

// The commands that check that a seed always gives the same trace.

struct DeterminismCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "determinism",
    abstract:
      "Check that a seed gives the same trace in one process, with one process per node, and without fused multiply-add (FMA)."
  )

  @OptionGroup var unit: UnitOptions
  @Option(help: "The number of runs in all.") var runs: Int = 1_000

  func validate() throws {
    if runs < 1 { throw ValidationError("--runs must be at least 1, not \(runs)") }
  }

  func run() throws { try Verifier.verifyDeterminism(unit.suite(), unit.announceSeed(), runs: runs) }
}

struct DigestsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "digests",
    abstract: "Print the solution's trace digests, to compare them between commits, compilers or machines.",
    discussion: "Uses 20 seeds per scenario unless you set --seeds.")

  @OptionGroup var unit: UnitOptions
  @OptionGroup var scenarios: ScenarioOption
  @OptionGroup var seeds: SeedCountOption
  @Flag(help: "Run each node in its own process.") var apart: Bool = false
  @Option(help: ArgumentHelp("Run this build of the solution.", valueName: "file"), completion: .file())
  var program: String?

  func run() throws {
    var verifier = Verifier(selecting: scenarios, seeds)
    verifier.apart = apart
    try verifier.printDigests(unit.suite(), unit.announceSeed(), program: program)
  }
}
