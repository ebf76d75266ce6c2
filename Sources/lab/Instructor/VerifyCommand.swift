import ArgumentParser
import Curriculum
import Foundation
import Intake
import Languages
import Platform
import Runner
import TerminalOutput
import Verification

struct VerifyCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify",
    abstract: "Test the course itself: solutions must pass and mutants must be caught.",
    discussion: "Needs an instructor's installation, or a checkout of the course's repository.")

  @Argument(help: "The week or exercise.") var week = "week1"
  @Flag(help: "Run the mutants (a solution with one deliberate bug). Each must be caught.") var mutants =
    false
  @Flag(help: "Run the variants (alternative correct designs). Each must pass.") var variants = false
  @Flag(
    help:
      "Run the shortcuts (programs that skip a stage's subject). Each must stay within its limit of points.")
  var shortcuts: Bool = false
  @Flag(
    help: ArgumentHelp(
      "Check that a seed gives the same trace in one process, with one process per node, and "
        + "without fused multiply-add (FMA). Uses 1,000 runs unless you set --runs.")) var determinism =
    false
  @Flag(
    help: ArgumentHelp(
      "Print the solution's trace digests, to compare them between compilers or machines. Uses 20 seeds "
        + "per scenario unless you set --seeds."))
  var digests = false
  @Option(
    help: ArgumentHelp("With --digests: run this build of the solution.", valueName: "file"),
    completion: .file())
  var program: String?
  @Flag(help: "Shrink a failing run of each mutant and print the sizes before and after.") var shrinking =
    false
  @Flag(help: "Count the mutants whose failure screen shows the cause, and what each clue adds to that.")
  var screens = false
  @Option(
    help: ArgumentHelp(
      "With --screens: save the screens here, and reuse the runs saved there.", valueName: "folder"),
    completion: .directory)
  var output: String?
  @Flag(help: "Check that the solution passes shrunk runs, in which random steps are left out.")
  var smallerRuns = false
  @Flag(
    help:
      "Check that the designs (or, with --variants, the variants) break no step rule. Uses 100 seeds per scenario unless you set --seeds."
  )
  var stepRules: Bool = false
  @Flag(help: "With --python: check that each step of lab next fails before its patch, and passes after it.")
  var steps: Bool = false
  @Flag(help: "With --steps: run only a few seeds of the checks that should pass.") var quick: Bool = false
  @Flag(help: "Check that the diagrams of the handouts' common mistakes still match the mutants' runs.")
  var pictures = false
  @Flag(help: "Check that every mutant has a failure signature, which lab diagnose needs.")
  var signatures = false
  @Flag(help: "List the requirements and the handouts' common mistakes that lack a mutant.")
  var gaps: Bool = false
  @Flag(help: "Check that lab hunt finds three different bugs in each design and core stage.")
  var hunts: Bool = false
  @Flag(help: "With --mutants: only those that make one of the handouts' common mistakes.")
  var mistakes: Bool = false
  @Option(
    help: ArgumentHelp("Only this design: reference, or a folder in Tests/Designs/WEEK.", valueName: "name"))
  var design: String?
  @Flag(
    help: ArgumentHelp(
      "With --pictures or --signatures: regenerate those that are missing or out of date. With --mutants or "
        + "--gaps: record which requirements the mutants break."))
  var write = false
  @Flag(help: "Run the plans of lab explore on the solution or, with --mutants or --variants, on those.")
  var explore: Bool = false
  @Flag(help: "Print each bound next to the worst value measured for the solution and the variants.")
  var margins = false
  @Flag(
    help: ArgumentHelp(
      "Run the solution (or, with --variants, the variants) on 10,000 seeds per scenario, unless "
        + "you set --seeds."))
  var soak = false
  @Option(
    help: ArgumentHelp(
      "Generate this many mutants from the designs at random, and list those that survive.",
      valueName: "count"))
  var generate: Int?
  @Option(help: "The number of runs per mutant, each with a different base seed.") var runs = 1
  @Option(help: "The number of seeds per scenario. Slow scenarios run fewer.") var seeds: Int?
  @Option(help: "The base seed, in hexadecimal.") var seed: String?
  @Option(help: "Only the patches whose names contain this text, or one of several with commas between.")
  var only: String?
  @Option(
    name: .customLong("scenarios"), parsing: .upToNextOption,
    help: ArgumentHelp(
      "Alone, or with --mutants, --soak, --digests, --variants, --smaller-runs, --step-rules, --steps, --hunts or --gaps: only these stages and scenarios.",
      valueName: "name")
  ) var scenarioNames: [String] = []
  @Option(help: ArgumentHelp("Only one shard of the patches: 3/4 is the third of four.", valueName: "part"))
  var shard: Shard?
  @Flag(help: "Run each node in its own process.") var apart = false
  @Flag(help: "Run this folder's exercises from now on, although it looks like a student's submission.")
  var trust: Bool = false
  @OptionGroup var code: LanguageOption

  /// The checks besides that the solution or the other designs pass.
  private var otherChecks: Int {
    [
      mutants, determinism, margins, shrinking, screens, smallerRuns, pictures, signatures, gaps, hunts,
      stepRules, steps, shortcuts,
      generate != nil,
    ].count { $0 }
  }

  private var hasOtherCheck: Bool { otherChecks > 0 }

  private var usesPatches: Bool {
    mutants || variants || shortcuts || margins || shrinking || screens || pictures || signatures
      || gaps && write
  }

  /// Whether all that is asked for goes by `--scenarios`. Any other check would pass them over.
  private var heedsScenarios: Bool {
    otherChecks
      == [mutants && !write && !explore, smallerRuns, stepRules, steps, hunts, gaps && write].count { $0 }
  }

  @Option(
    name: .customLong("private"),
    help: ArgumentHelp("Add the private scenarios in this file.", valueName: "file"))
  var privateScenarios: String?

  func validate() throws {
    if explore, soak || digests || otherChecks > (mutants ? 1 : 0) {
      throw ValidationError("--explore can be combined only with --mutants and --variants")
    }
    if soak, hasOtherCheck {
      throw ValidationError(
        "--soak can be combined only with --variants. Run the other check as a separate command")
    }
    if digests, soak || variants || hasOtherCheck {
      throw ValidationError("--digests cannot be combined with a check. Run that as a separate command")
    }
    if program != nil, !digests { throw ValidationError("--program needs --digests") }
    if only != nil || shard != nil, !usesPatches {
      throw ValidationError(
        "--only and --shard select patches, so add --mutants, --variants or --shortcuts. To select stages, use "
          + "--scenarios"
      )
    }
    if !scenarioNames.isEmpty, !heedsScenarios {
      throw ValidationError(
        "--scenarios needs --mutants, --soak, --digests, --smaller-runs, --step-rules, --steps, --hunts, --variants or --gaps --write, or no check at all"
      )
    }
    if output != nil, !screens { throw ValidationError("--output needs --screens") }
    if quick, !steps { throw ValidationError("--quick needs --steps") }
    if steps, seeds != nil || design != nil {
      throw ValidationError("--steps takes neither --seeds nor --design. For few seeds, add --quick")
    }
    if mistakes, !mutants { throw ValidationError("--mistakes needs --mutants") }
    if design != nil, digests || determinism || smallerRuns || pictures || signatures {
      throw ValidationError("this check uses only the reference solution, so leave out --design")
    }
    if let language = code.language, language.id != ProgrammingLanguages.standard.id,
      pictures || signatures || gaps || mistakes || write
    {
      throw ValidationError(
        "this check needs the \(ProgrammingLanguages.standard.name) mutants, so leave out --\(language.id)")
    }
    if runs < 1 { throw ValidationError("--runs must be at least 1, not \(runs)") }
    if let generate, generate < 1 { throw ValidationError("--generate must be at least 1, not \(generate)") }
    if let seeds, seeds < 1 { throw ValidationError("--seeds must be at least 1, not \(seeds)") }
  }

  func run() throws {
    Lab.trustFolder(ofExercise: week, evenIfSubmitted: trust)
    var suite = try code.applied(to: Lab.suite(week))
    try suite.requireRunnable()
    if let privateScenarios {
      suite = try PrivateScenarios(reading: privateScenarios, course: Lab.suites).added(to: suite)
    }
    let base = try Lab.parse(seed: seed) ?? UInt64.random(in: .min ... .max)
    Screen.note("seed \(Screen.seed(base))")
    var verifier = Verifier()
    (verifier.variants, verifier.write, verifier.apart) = (variants, write, apart)
    (verifier.runs, verifier.seeds) = (runs, seeds)
    (verifier.only, verifier.scenarioNames, verifier.shard) = (only, scenarioNames, shard)
    (verifier.design, verifier.mistakes) = (design, mistakes)
    if design != nil { _ = try verifier.designs(of: suite) }
    if suite.exercise != nil {
      guard ![explore, pictures, signatures, gaps, hunts, steps, stepRules, mistakes, margins].contains(true)
      else {
        throw UsageError("this check does not work in an exercise. See: lab read exercises")
      }
      let languages = Verifier.languages(of: suite, chosen: code.language)
      try verifier.requireUsableFiles(ofExercise: suite, in: languages)
      guard hasOtherCheck || variants || soak || digests || design != nil else {
        return try verifier.verifyExercise(suite, in: languages, base)
      }
      suite = suite.written(in: languages[0])
      Screen.note("This runs only the chosen check. For all of them: lab verify \(suite.week)")
    }
    if explore { return try verifier.verifyExploration(suite, base, onMutants: mutants) }
    if soak { return try verifier.verifySoak(suite, base) }
    if digests { return try verifier.printDigests(suite, base, program: program) }
    if mutants { try verifier.verifyMutants(suite, base) }
    if shortcuts {
      try verifier.verifyShortcuts(suite, in: code.language.map { [$0] } ?? suite.languages, base)
    }
    if stepRules { try verifier.verifyStepRules(suite, base) }
    if steps { try verifier.verifySteps(suite, base, isQuick: quick) }
    if variants, !stepRules { try verifier.verifyVariants(suite, base) }
    if let generate { try verifier.verifyGeneratedMutants(suite, base, count: generate) }
    if determinism { try Verifier.verifyDeterminism(suite, base, runs: runs > 1 ? runs : 1_000) }
    if margins { try verifier.verifyMargins(suite, base) }
    if shrinking { try verifier.verifyShrinking(suite, base) }
    if screens { try verifier.verifyScreens(suite, base, savingTo: output.map { URL(fileURLWithPath: $0) }) }
    if smallerRuns { try verifier.verifySmallerRuns(suite, base) }
    if pictures { try verifier.verifyPictures(suite, base) }
    if signatures { try verifier.verifySignatures(suite, base) }
    if hunts { try verifier.verifyHunts(suite, base) }
    if gaps { try verifier.verifyGaps(suite, base) }
    if !variants && !hasOtherCheck {
      try Verifier.verifySolution(
        suite, base, design: verifier.designs(of: suite).first, only: scenarioNames, seeds: seeds,
        isApart: apart, showsCoverage: true)
    }
  }
}

extension Shard: ExpressibleByArgument {}
