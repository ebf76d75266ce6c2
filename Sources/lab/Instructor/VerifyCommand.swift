import ArgumentParser
import Curriculum
import Foundation
import Intake
import Languages
import Platform
import TerminalOutput
import Verification

struct VerifyCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify",
    abstract: "Test the course itself: solutions must pass and mutants must be caught.",
    discussion: """
      Needs an instructor's installation, or a checkout of the course's repository. For the options that \
      maintain the built-in weeks, type: lab verify --help-hidden
      """)

  @Argument(help: "The week or exercise.") var week = "week1"
  @OptionGroup var code: LanguageOption
  @Option(
    name: .customLong("private"),
    help: ArgumentHelp("Add the private scenarios in this file.", valueName: "file"))
  var privateScenarios: String?
  @Flag(help: "Run this folder's exercises from now on, although it looks like a student's submission.")
  var trust: Bool = false
  @OptionGroup(title: "Single checks") var checks: VerifyChecks
  @OptionGroup(title: "How much to run") var part: VerifySelection
  @OptionGroup(title: "For maintainers", visibility: .hidden) var maintenance: VerifyMaintenance

  /// The checks besides that the solution or the other designs pass.
  private var otherChecks: Int {
    maintenance.checkCount
      + [checks.mutants, checks.shortcuts, checks.steps, checks.generate != nil].count { $0 }
  }

  private var hasOtherCheck: Bool { otherChecks > 0 }

  private var usesPatches: Bool {
    checks.mutants || checks.variants || checks.shortcuts || checks.steps || maintenance.usesPatches
  }

  /// Whether all that is asked for goes by `--scenarios`. Any other check would pass them over.
  private var heedsScenarios: Bool {
    let runsPlainMutants = checks.mutants && !maintenance.write && !maintenance.explore
    return otherChecks == maintenance.countUsingScenarios + [runsPlainMutants, checks.steps].count { $0 }
  }

  func validate() throws {
    if maintenance.explore, checks.soak || maintenance.digests || otherChecks > (checks.mutants ? 1 : 0) {
      throw ValidationError("--explore can be combined only with --mutants and --variants")
    }
    if checks.soak, hasOtherCheck {
      throw ValidationError(
        "--soak can be combined only with --variants. Run the other check as a separate command")
    }
    if maintenance.digests, checks.soak || checks.variants || hasOtherCheck {
      throw ValidationError("--digests cannot be combined with a check. Run that as a separate command")
    }
    if part.only != nil || maintenance.shard != nil, !usesPatches {
      throw ValidationError(
        "--only and --shard select patches, so add --mutants, --variants, --shortcuts or --steps. To select stages, use "
          + "--scenarios"
      )
    }
    if !part.scenarioNames.isEmpty, !heedsScenarios {
      throw ValidationError(
        "--scenarios needs --mutants, --soak, --digests, --smaller-runs, --step-rules, --steps, --hunts, --variants or --gaps --write, or no check at all"
      )
    }
    if checks.steps, part.seeds != nil {
      throw ValidationError("--steps does not take --seeds. For few seeds, add --quick")
    }
    if part.quick, !checks.steps { throw ValidationError("--quick needs --steps") }
    if maintenance.mistakes, !checks.mutants { throw ValidationError("--mistakes needs --mutants") }
    if let language = code.language, language.id != ProgrammingLanguages.standard.id,
      maintenance.needsStandardLanguage
    {
      throw ValidationError(
        "this check needs the \(ProgrammingLanguages.standard.name) mutants, so leave out --\(language.id)")
    }
    if let count = checks.generate, count < 1 {
      throw ValidationError("--generate must be at least 1, not \(count)")
    }
    if let seeds = part.seeds, seeds < 1 { throw ValidationError("--seeds must be at least 1, not \(seeds)") }
  }

  func run() throws {
    Lab.trustFolder(ofExercise: week, evenIfSubmitted: trust)
    var suite = try code.applied(to: Lab.suite(week))
    try suite.requireRunnable()
    if let privateScenarios {
      suite = try PrivateScenarios(reading: privateScenarios, course: Lab.suites).added(to: suite)
    }
    let base = try Lab.parse(seed: part.seed) ?? UInt64.random(in: .min ... .max)
    Screen.note("seed \(Screen.seed(base))")
    let verifier = makeVerifier()
    if maintenance.design != nil { _ = try verifier.designs(of: suite) }
    if suite.exercise != nil {
      guard !maintenance.needsBuiltInWeek else {
        throw UsageError("this check does not work in an exercise. See: lab read exercises")
      }
      for replacement in Lab.replacedExercises where replacement.winner == suite.week {
        Screen.say(
          "\(suite.week) replaces the built-in exercise \(replacement.installed) in your course, because both use the name \(replacement.sharedName)."
        )
      }
      let languages = Verifier.languages(of: suite, chosen: code.language)
      try verifier.requireUsableFiles(ofExercise: suite, in: languages)
      guard
        hasOtherCheck || checks.variants || checks.soak || maintenance.digests || maintenance.design != nil
      else {
        return try verifier.verifyExercise(suite, in: languages, base)
      }
      suite = suite.written(in: languages[0])
      Screen.note("This runs only the chosen check. For all of them: lab verify \(suite.week)")
    }
    try runChecks(of: suite, with: verifier, base)
  }

  private func makeVerifier() -> Verifier {
    var verifier = Verifier()
    verifier.variants = checks.variants
    (verifier.only, verifier.scenarioNames, verifier.seeds) = (part.only, part.scenarioNames, part.seeds)
    (verifier.write, verifier.apart, verifier.runs) = (maintenance.write, maintenance.apart, maintenance.runs)
    (verifier.design, verifier.mistakes, verifier.shard) = (
      maintenance.design, maintenance.mistakes, maintenance.shard
    )
    return verifier
  }

  private func runChecks(of suite: Suite, with verifier: Verifier, _ base: UInt64) throws {
    if maintenance.explore { return try verifier.verifyExploration(suite, base, onMutants: checks.mutants) }
    if checks.soak { return try verifier.verifySoak(suite, base) }
    if maintenance.digests { return try verifier.printDigests(suite, base, program: maintenance.program) }
    if checks.mutants { try verifier.verifyMutants(suite, base) }
    if checks.shortcuts {
      try verifier.verifyShortcuts(suite, in: code.language.map { [$0] } ?? suite.languages, base)
    }
    if checks.steps {
      let languages =
        suite.exercise == nil ? [suite.language] : Verifier.languages(of: suite, chosen: code.language)
      try verifier.verifySteps(suite, in: languages, base, isQuick: part.quick)
    }
    if checks.variants, !maintenance.stepRules { try verifier.verifyVariants(suite, base) }
    if let count = checks.generate { try verifier.verifyGeneratedMutants(suite, base, count: count) }
    try maintenance.runChecks(of: suite, with: verifier, base)
    if !checks.variants && !hasOtherCheck {
      try Verifier.verifySolution(
        suite, base, design: verifier.designs(of: suite).first, only: part.scenarioNames, seeds: part.seeds,
        isApart: maintenance.apart, showsCoverage: true)
    }
  }
}
