import ArgumentParser
import Verification

// The commands that check what a suite catches and what it accepts.

struct MutantsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "mutants",
    abstract:
      "Run the mutants as lab verify does, and check the diagrams and tables that were made from their runs.")

  @OptionGroup var unit: UnitOptions
  @OptionGroup var design: DesignOption
  @OptionGroup var patches: PatchOptions
  @OptionGroup var scenarios: ScenarioOption
  @OptionGroup var seeds: SeedCountOption
  @Option(help: "The number of runs per mutant, each with a different base seed.") var runs: Int = 1
  @Flag(help: "Only the mutants that make one of the handouts' common mistakes.") var mistakes: Bool = false
  @Flag(help: "Record which requirements the mutants break.") var write: Bool = false

  func validate() throws {
    if runs < 1 { throw ValidationError("--runs must be at least 1, not \(runs)") }
    if write, !scenarios.scenarios.isEmpty { throw ValidationError("--write does not take --scenarios") }
  }

  func run() throws {
    let suite = try mistakes || write ? unit.swiftWeek() : unit.suite()
    let verifier = Verifier(selecting: design, patches, scenarios, seeds)
    let mutants = try mistakes ? verifier.plantedMistakes(of: suite) : verifier.mutants(of: suite)
    let records = try MutantRecords(of: suite, isWriting: write)
    try verifier.verifyMutants(mutants, of: suite, unit.announceSeed(), runs: runs) {
      try records.problems(with: $0, catches: $1, runner: $2)
    }
  }
}

struct GapsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "gaps",
    abstract: "List the requirements and the handouts' common mistakes that lack a mutant.")

  @OptionGroup var unit: UnitOptions
  @Flag(help: "First search the mutants for runs that break requirements, and record those.")
  var write: Bool = false
  @OptionGroup var design: DesignOption
  @OptionGroup var patches: PatchOptions
  @OptionGroup var scenarios: ScenarioOption
  @OptionGroup var seeds: SeedCountOption

  func validate() throws {
    let isNarrowed =
      design.design != nil || patches.isSet || !scenarios.scenarios.isEmpty || seeds.seeds != nil
    if isNarrowed, !write { throw ValidationError("these options narrow the search, so add --write") }
  }

  func run() throws {
    try Verifier(selecting: design, patches, scenarios, seeds)
      .verifyGaps(unit.swiftWeek(), unit.announceSeed(), write: write)
  }
}

struct MarginsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "margins",
    abstract: "Print each bound next to the worst value measured for the solution and the variants.")

  @OptionGroup var unit: UnitOptions
  @OptionGroup var design: DesignOption
  @OptionGroup var patches: PatchOptions
  @OptionGroup var scenarios: ScenarioOption
  @OptionGroup var seeds: SeedCountOption

  func run() throws {
    try Verifier(selecting: design, patches, scenarios, seeds).verifyMargins(unit.week(), unit.announceSeed())
  }
}

struct ShrunkRunsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "shrunk-runs",
    abstract: "Check that the solution passes shrunk runs, in which random steps are left out.")

  @OptionGroup var unit: UnitOptions
  @OptionGroup var scenarios: ScenarioOption
  @OptionGroup var seeds: SeedCountOption

  func run() throws {
    try Verifier(selecting: scenarios, seeds).verifySmallerRuns(unit.suite(), unit.announceSeed())
  }
}

struct ExploreCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "explore", abstract: "Check that the plans of lab explore are complete on the solution.")

  @OptionGroup var unit: UnitOptions
  @Flag(help: "Instead, count the mutants that the plans find.") var mutants: Bool = false
  @Flag(help: "Instead, check that no variant violates a plan.") var variants: Bool = false
  @OptionGroup var design: DesignOption
  @OptionGroup var patches: PatchOptions
  @OptionGroup var scenarios: ScenarioOption

  func validate() throws {
    if patches.isSet, !mutants, !variants {
      throw ValidationError("--only and --shard select patches, so add --mutants or --variants")
    }
  }

  func run() throws {
    var verifier = Verifier(selecting: design, patches, scenarios)
    verifier.variants = variants
    try verifier.verifyExploration(unit.week(), unit.announceSeed(), onMutants: mutants)
  }
}

struct HuntsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "hunts",
    abstract: "Check that lab hunt finds three different bugs in each design and core stage.")

  @OptionGroup var unit: UnitOptions
  @OptionGroup var design: DesignOption
  @OptionGroup var scenarios: ScenarioOption

  func run() throws {
    try Verifier(selecting: design, scenarios).verifyHunts(unit.week(), unit.announceSeed())
  }
}
