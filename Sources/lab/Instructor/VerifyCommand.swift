import ArgumentParser
import Foundation
import Reports
import Runner
import Verification

struct VerifyCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify", abstract: "The course checks itself: solutions pass, planted bugs are caught.",
    discussion: "Needs an instructor's installation, or a checkout of the course's repository.")

  @Argument(help: "The week.") var week = "week1"
  @Flag(help: "Run the planted bugs: each must be caught.") var mutants = false
  @Flag(help: "Run the correct other designs: each must pass.") var variants = false
  @Flag(help: "Run the same seeds together, apart and without FMA, 1,000 times or --runs.") var determinism =
    false
  @Flag(help: "Shrink a failing run of each planted bug and print how far.") var shrinking = false
  @Flag(help: "Leave steps out of the solution's runs, as shrinking does: none of these runs may blame it.")
  var smallerRuns = false
  @Flag(help: "Compare the pictures behind the handouts' mistakes with what the planted bugs do now.")
  var pictures = false
  @Flag(help: "Say of which planted bugs it is not known how they fail; lab diagnose goes by that.")
  var signatures = false
  @Flag(help: "With --pictures and --signatures: make those anew that are out of date or missing.")
  var write = false
  @Flag(help: "Print every bound beside the worst that a correct design needed.") var margins = false
  @Flag(help: "Run 10,000 seeds a scenario, or --seeds: the solution, or with --variants the other designs.")
  var soak = false
  @Option(help: "Runs of each mutant, from different base seeds.") var runs = 1
  @Option(help: "How many seeds each scenario runs; fewer where one run takes long.") var seeds: Int?
  @Option(help: "The base seed, hexadecimal.") var seed: String?
  @Option(help: "Only the patches whose names hold this.") var only: String?
  @Option(
    name: .customLong("scenarios"), parsing: .upToNextOption,
    help: ArgumentHelp("With --soak or --smaller-runs: only these stages and scenarios.", valueName: "name")
  ) var scenarioNames: [String] = []
  @Option(help: ArgumentHelp("Only one part of the patches: the third of four is 3/4.", valueName: "part"))
  var shard: Shard?
  @Flag(help: "Give each node a process of its own.") var apart = false

  /// Whether more is asked for than that the solution or the other designs pass.
  private var hasOtherCheck: Bool {
    mutants || determinism || margins || shrinking || smallerRuns || pictures || signatures
  }

  private var usesPatches: Bool { mutants || variants || margins || shrinking || pictures || signatures }

  /// Whether all that is asked for goes by `--scenarios`. Any other check would pass them over.
  private var heedsScenarios: Bool { soak || (smallerRuns && !usesPatches && !determinism) }

  func validate() throws {
    if soak, hasOtherCheck {
      throw ValidationError(
        "--soak runs the solution, or --variants. Type the other check as a command of its own")
    }
    if only != nil || shard != nil, !usesPatches {
      throw ValidationError(
        "--only and --shard choose among patches: type --mutants or --variants too. Stages are chosen with --scenarios"
      )
    }
    if !scenarioNames.isEmpty, !heedsScenarios {
      throw ValidationError("--scenarios goes with --soak, or with --smaller-runs alone")
    }
    if runs < 1 { throw ValidationError("--runs takes a number from 1 on, not \(runs)") }
    if let seeds, seeds < 1 { throw ValidationError("--seeds takes a number from 1 on, not \(seeds)") }
  }

  func run() throws {
    let suite = try Lab.suite(week)
    let base = try Lab.parse(seed: seed) ?? UInt64.random(in: .min ... .max)
    Screen.note("seed \(Screen.seed(base))")
    var verifier = Verifier()
    (verifier.variants, verifier.write, verifier.apart) = (variants, write, apart)
    (verifier.runs, verifier.seeds) = (runs, seeds)
    (verifier.only, verifier.scenarioNames, verifier.shard) = (only, scenarioNames, shard)
    if soak { return try verifier.verifySoak(suite, base) }
    if mutants { try verifier.verifyMutants(suite, base) }
    if variants { try verifier.verifyVariants(suite, base) }
    if determinism { try Verifier.verifyDeterminism(suite, base, runs: runs > 1 ? runs : 1_000) }
    if margins { try verifier.verifyMargins(suite, base) }
    if shrinking { try verifier.verifyShrinking(suite, base) }
    if smallerRuns { try verifier.verifySmallerRuns(suite, base) }
    if pictures { try verifier.verifyPictures(suite, base) }
    if signatures { try verifier.verifySignatures(suite, base) }
    if !variants && !hasOtherCheck {
      try Verifier.verifySolution(suite, base, seeds: seeds, isApart: apart)
    }
  }
}

struct DemoCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "demo", abstract: "From nothing to a verdict: Week 1's solution through its suite.")

  func run() throws {
    let base = UInt64.random(in: .min ... .max)
    Screen.note("seed \(Screen.seed(base))")
    try Verifier.verifySolution(try Lab.suite("week1"), base)
  }
}

extension Shard: ExpressibleByArgument {}
