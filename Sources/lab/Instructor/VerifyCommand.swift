import ArgumentParser
import Curriculum
import Exercises
import Foundation
import Intake
import Languages
import Platform
import TerminalOutput
import Verification
import Weeks

struct VerifyCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify",
    abstract: "Test the course itself: solutions must pass and mutants must be caught.",
    discussion: """
      Needs an instructor's installation. An exercise that you name here is trusted: its checks run with your \
      permissions, now and in other commands. The exit code is 5 if an exercise has no errors, but warnings.
      """)

  @Argument(help: "The topic, such as week1 or the name of your exercise.") var week = "week1"
  @OptionGroup var code: LanguageOption
  @Option(
    name: .customLong("private"),
    help: ArgumentHelp("Add the private scenarios in this file.", valueName: "file"))
  var privateScenarios: String?
  @Flag(
    help: "Run the checks of all exercises in this folder from now on, and not only those of the named one.")
  var trust: Bool = false
  @Flag(help: "Run each node of the solution in its own process, as lab grade does.") var apart: Bool = false
  @OptionGroup(title: "Single checks") var checks: VerifyChecks
  @OptionGroup(title: "How much to run") var part: VerifySelection

  /// The checks besides that the solution or the other designs pass.
  private var hasOtherCheck: Bool {
    checks.mutants || checks.shortcuts || checks.steps || checks.generate != nil
  }

  private var usesPatches: Bool { checks.mutants || checks.variants || checks.shortcuts || checks.steps }

  func validate() throws {
    if checks.soak, hasOtherCheck {
      throw ValidationError(
        "--soak can be combined only with --variants. Run the other check as a separate command")
    }
    if part.only != nil || part.shard != nil, !usesPatches {
      throw ValidationError(
        "--only and --shard select patches, so add --mutants, --variants, --shortcuts or --steps. To select stages, use "
          + "--scenarios"
      )
    }
    if !part.scenarioNames.isEmpty, checks.shortcuts || checks.generate != nil {
      throw ValidationError("--scenarios needs --mutants, --variants, --steps or --soak, or no check at all")
    }
    if apart, usesPatches || hasOtherCheck, !checks.soak {
      throw ValidationError("--apart needs --soak, or no check at all")
    }
    if checks.steps, part.seeds != nil {
      throw ValidationError("--steps does not take --seeds. For few seeds, add --quick")
    }
    if part.quick, !checks.steps { throw ValidationError("--quick needs --steps") }
    if let count = checks.generate, count < 1 {
      throw ValidationError("--generate must be at least 1, not \(count)")
    }
    if let seeds = part.seeds, seeds < 1 { throw ValidationError("--seeds must be at least 1, not \(seeds)") }
  }

  func run() throws {
    try Lab.topics.trustExercises { folder in
      if trust {
        try folder.trustAllExercises()
      } else {
        try folder.trustExercise(named: week, beside: Suites.all)
      }
    }
    var suite = try code.choice.applied(to: Lab.topics.suite(week))
    try suite.requireRunnable()
    if let privateScenarios {
      suite = try PrivateScenarios(reading: privateScenarios, course: Lab.topics.suites).added(to: suite)
    }
    let base = try Lab.parse(seed: part.seed) ?? UInt64.random(in: .min ... .max)
    Screen.note("seed \(Screen.seed(base))")
    let verifier = makeVerifier()
    if part.design != nil { _ = try verifier.designs(of: suite) }
    if suite.exercise != nil {
      for replacement in Lab.topics.replacedExercises where replacement.winner == suite.week {
        Screen.say(
          "\(suite.week) replaces the built-in exercise \(replacement.installed) in your course, because both use the name \(replacement.sharedName)."
        )
      }
      let languages = Verifier.languages(of: suite, chosen: code.language)
      try verifier.requireUsableFiles(ofExercise: suite, in: languages)
      guard
        hasOtherCheck || checks.variants || checks.soak || part.design != nil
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
    verifier.design = part.design
    verifier.shard = part.shard
    verifier.apart = apart
    return verifier
  }

  private func runChecks(of suite: Suite, with verifier: Verifier, _ base: UInt64) throws {
    if checks.soak { return try verifier.verifySoak(suite, base) }
    if checks.mutants { try verifier.verifyMutants(verifier.mutants(of: suite), of: suite, base) }
    if checks.shortcuts {
      try verifier.verifyShortcuts(suite, in: code.language.map { [$0] } ?? suite.languages, base)
    }
    if checks.steps {
      try suite.language.requireNoBridge(for: "verify", "--steps")
      let languages =
        suite.exercise == nil ? [suite.language] : Verifier.languages(of: suite, chosen: code.language)
      try verifier.verifySteps(suite, in: languages.filter { $0.base == nil }, base, isQuick: part.quick)
    }
    if checks.variants { try verifier.verifyVariants(suite, base) }
    if let count = checks.generate {
      try suite.language.requireNoBridge(for: "verify", "--generate")
      try verifier.verifyGeneratedMutants(suite, base, count: count)
    }
    if !checks.variants && !hasOtherCheck {
      try Verifier.verifySolution(
        suite, base, design: verifier.designs(of: suite).first, only: part.scenarioNames, seeds: part.seeds,
        isApart: apart, showsCoverage: true)
    }
  }
}
