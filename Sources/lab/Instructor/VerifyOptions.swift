import ArgumentParser
import Runner

/// The options of `lab verify` that choose one check instead of the usual ones.
struct VerifyChecks: ParsableArguments {
  @Flag(help: "Run the mutants (a solution with one deliberate bug). Each must be caught.") var mutants:
    Bool = false
  @Flag(help: "Run the variants (alternative correct designs). Each must pass.") var variants: Bool = false
  @Flag(
    help:
      "Run the shortcuts (programs that skip a stage's subject). Each must stay within its limit of points.")
  var shortcuts: Bool = false
  @Flag(
    help:
      "Check that each step of lab next fails before its patch, passes after it, and fails with its mutant.")
  var steps: Bool = false
  @Option(
    help: ArgumentHelp(
      "Generate this many mutants from the designs at random, and list those that survive.",
      valueName: "count"))
  var generate: Int?
  @Flag(
    help: ArgumentHelp(
      "Run the solution (or, with --variants, the variants) on 10,000 seeds per scenario, unless "
        + "you set --seeds."))
  var soak: Bool = false
}

/// The options of `lab verify` that limit or repeat a run.
struct VerifySelection: ParsableArguments {
  @Option(
    name: .customLong("scenarios"), parsing: .upToNextOption,
    help: ArgumentHelp("Only these stages and scenarios.", valueName: "name")
  ) var scenarioNames: [String] = []
  @Option(help: "Only the patches whose names contain this text, or one of several with commas between.")
  var only: String?
  @Option(
    help: ArgumentHelp("Only this design: reference, or the name of another solution.", valueName: "name"))
  var design: String?
  @Option(help: ArgumentHelp("Only one shard of the patches: 3/4 is the third of four.", valueName: "part"))
  var shard: Shard?
  @Option(help: "The number of seeds per scenario. Slow scenarios run fewer.") var seeds: Int?
  @Flag(help: "With --steps: run only a few seeds of the checks that should pass.") var quick: Bool = false
  @Option(help: "The base seed, in hexadecimal.") var seed: String?
}

extension Shard: ExpressibleByArgument {}
