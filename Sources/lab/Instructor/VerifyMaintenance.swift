import ArgumentParser
import Curriculum
import Foundation
import Runner
import Verification

/// The options of `lab verify` for the maintainers of the built-in weeks.
struct VerifyMaintenance: ParsableArguments {
  @Option(
    help: ArgumentHelp("Only this design: reference, or a folder in Tests/Designs/WEEK.", valueName: "name"))
  var design: String?
  @Option(help: "The number of runs per mutant, each with a different base seed.") var runs: Int = 1
  @Option(help: ArgumentHelp("Only one shard of the patches: 3/4 is the third of four.", valueName: "part"))
  var shard: Shard?
  @Flag(help: "Run each node in its own process.") var apart: Bool = false
  @Flag(
    help: ArgumentHelp(
      "Check that a seed gives the same trace in one process, with one process per node, and "
        + "without fused multiply-add (FMA). Uses 1,000 runs unless you set --runs.")) var determinism: Bool =
      false
  @Flag(
    help: ArgumentHelp(
      "Print the solution's trace digests, to compare them between compilers or machines. Uses 20 seeds "
        + "per scenario unless you set --seeds."))
  var digests: Bool = false
  @Option(
    help: ArgumentHelp("With --digests: run this build of the solution.", valueName: "file"),
    completion: .file())
  var program: String?
  @Flag(help: "Shrink a failing run of each mutant and print the sizes before and after.") var shrinking:
    Bool = false
  @Flag(help: "Count the mutants whose failure screen shows the cause, and what each clue adds to that.")
  var screens: Bool = false
  @Option(
    help: ArgumentHelp(
      "With --screens: save the screens here, and reuse the runs saved there.", valueName: "folder"),
    completion: .directory)
  var output: String?
  @Flag(help: "Check that the solution passes shrunk runs, in which random steps are left out.")
  var smallerRuns: Bool = false
  @Flag(
    help:
      "Check that the designs (or, with --variants, the variants) break no step rule. Uses 100 seeds per scenario unless you set --seeds."
  )
  var stepRules: Bool = false
  @Flag(help: "Check that the diagrams of the handouts' common mistakes still match the mutants' runs.")
  var pictures: Bool = false
  @Flag(help: "Check that every mutant has a failure signature, which lab diagnose needs.")
  var signatures: Bool = false
  @Flag(help: "List the requirements and the handouts' common mistakes that lack a mutant.")
  var gaps: Bool = false
  @Flag(help: "Check that lab hunt finds three different bugs in each design and core stage.")
  var hunts: Bool = false
  @Flag(help: "With --mutants: only those that make one of the handouts' common mistakes.")
  var mistakes: Bool = false
  @Flag(
    help: ArgumentHelp(
      "With --pictures or --signatures: regenerate those that are missing or out of date. With --mutants or "
        + "--gaps: record which requirements the mutants break."))
  var write: Bool = false
  @Flag(help: "Run the plans of lab explore on the solution or, with --mutants or --variants, on those.")
  var explore: Bool = false
  @Flag(help: "Print each bound next to the worst value measured for the solution and the variants.")
  var margins: Bool = false

  /// How many of the checks are chosen that run one after the other.
  var checkCount: Int {
    [
      determinism, margins, shrinking, screens, smallerRuns, pictures, signatures, gaps, hunts, stepRules,
    ].count { $0 }
  }

  /// How many of those respect `--scenarios`.
  var countUsingScenarios: Int { [smallerRuns, stepRules, hunts, gaps && write].count { $0 } }

  var usesPatches: Bool { margins || shrinking || screens || pictures || signatures || gaps && write }

  var needsStandardLanguage: Bool { pictures || signatures || gaps || mistakes || write }

  var needsBuiltInWeek: Bool {
    [explore, pictures, signatures, gaps, hunts, stepRules, mistakes, margins].contains(true)
  }

  func validate() throws {
    if program != nil, !digests { throw ValidationError("--program needs --digests") }
    if output != nil, !screens { throw ValidationError("--output needs --screens") }
    if design != nil, digests || determinism || smallerRuns || pictures || signatures {
      throw ValidationError("this check uses only the reference solution, so leave out --design")
    }
    if runs < 1 { throw ValidationError("--runs must be at least 1, not \(runs)") }
  }

  /// Runs the checks that `checkCount` counts.
  func runChecks(of suite: Suite, with verifier: Verifier, _ base: UInt64) throws {
    if stepRules { try verifier.verifyStepRules(suite, base) }
    if determinism { try Verifier.verifyDeterminism(suite, base, runs: runs > 1 ? runs : 1_000) }
    if margins { try verifier.verifyMargins(suite, base) }
    if shrinking { try verifier.verifyShrinking(suite, base) }
    if screens { try verifier.verifyScreens(suite, base, savingTo: output.map { URL(fileURLWithPath: $0) }) }
    if smallerRuns { try verifier.verifySmallerRuns(suite, base) }
    if pictures { try verifier.verifyPictures(suite, base) }
    if signatures { try verifier.verifySignatures(suite, base) }
    if hunts { try verifier.verifyHunts(suite, base) }
    if gaps { try verifier.verifyGaps(suite, base) }
  }
}

extension Shard: ExpressibleByArgument {}
