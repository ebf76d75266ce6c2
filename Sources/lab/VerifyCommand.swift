import ArgumentParser
import Foundation
import Reports
import Runner

struct VerifyCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify", abstract: "The course checks itself: solutions pass, planted bugs are caught.",
    discussion: "Needs a checkout of the course's repository.")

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
    if soak { return try verifySoak(suite, base) }
    if mutants { try verifyMutants(suite, base) }
    if variants { try verifyVariants(suite, base) }
    if determinism { try Self.verifyDeterminism(suite, base, runs: runs > 1 ? runs : 1_000) }
    if margins { try verifyMargins(suite, base) }
    if shrinking { try verifyShrinking(suite, base) }
    if smallerRuns { try verifySmallerRuns(suite, base) }
    if pictures { try verifyPictures(suite, base) }
    if signatures { try verifySignatures(suite, base) }
    if !variants && !hasOtherCheck {
      try Self.verifySolution(suite, base, seeds: seeds, isApart: apart)
    }
  }

  static func verifySolution(_ suite: Suite, _ base: UInt64, seeds: Int? = nil, isApart: Bool = false) throws
  {
    let course = try SolutionCourse.make(suite)
    Screen.note("building \(suite.week)'s solution")
    let program = try SwiftBuild(suite, in: course, .release).build()
    try Canary.check(suite, program: program, baseSeed: base)
    let started = ContinuousClock.now
    var runner = SuiteRunner(program: program, baseSeed: base)
    runner.isApart = isApart
    let screen = TestScreen()
    runner.seedEnded = { screen.progress.advance(to: $0) }
    let session = SuiteSession(suite: suite, runner: runner, seeds: seeds, runsAll: true) { screen.show($0) }
    let results = try session.run()
    let wall = Int((ContinuousClock.now - started) / .milliseconds(1))
    func points(isBonus: Bool) -> Int {
      results.filter { $0.stage.isBonus == isBonus }.reduce(0) { $0 + $1.points }
    }
    let sum = Screen.points(
      points(isBonus: false), of: suite.maxPoints, bonus: points(isBonus: true), of: suite.maxBonusPoints)
    Screen.say("\n\(sum) in \(Screen.seconds(wall))")
    for result in results.flatMap(\.scenarios) where result.outcome != .passed {
      Screen.say(failure(result))
    }
    if results.contains(where: { $0.outcome != .passed }) { throw ExitCode(1) }
  }

  /// What broke in a scenario, with the seed that brings it back.
  static func failure(_ result: ScenarioResult) -> String {
    let seed = result.failingSeed.map(Screen.seed) ?? "-"
    return "\(result.scenario.id) \(result.outcome.words), seed \(seed): \(result.message ?? "")"
  }

  func patches(_ folder: String, _ suite: Suite) throws -> [URL] {
    let place = try SolutionCourse.repository().appendingPathComponent("Tests/\(folder)/\(suite.week)")
    let found = try Course.sourceFiles(in: place).filter { $0.hasSuffix(".patch") }
    let named = found.filter { only.map($0.contains) ?? true }
    if let only, named.isEmpty {
      throw LabError("no patch in \(place.path) has \"\(only)\" in its name; --only takes a part of one")
    }
    let chosen = shard?.part(of: named) ?? named
    guard !chosen.isEmpty else { throw LabError("there are no such patches in \(place.path)") }
    return chosen.map { place.appendingPathComponent($0) }
  }

  /// The scenarios that were asked for, of the stages that a patch is for: these are all unless it names some.
  func scenarios(for patch: URL?, _ suite: Suite) throws -> [Scenario] {
    let asked = try suite.selection(scenarioNames).flatMap(\.scenarios)
    guard let patch, let stages = try UnifiedPatch(file: patch).stages else { return asked }
    return try stages.flatMap { id in
      guard let stage = suite.stages.first(where: { $0.id == id }) else {
        throw LabError("\(patch.path) is for stage \(id), and \(suite.week) has none of that name")
      }
      return stage.scenarios.filter { asked.map(\.id).contains($0.id) }
    }
  }

  private func verifyVariants(_ suite: Suite, _ base: UInt64) throws {
    // To optimise takes longer than a few seeds do without it.
    let configuration: SwiftBuild.Configuration = seeds.map { $0 <= 20 } ?? false ? .debug : .release
    var rejected = 0
    try PatchBench.forEach(patches("Variants", suite), of: suite) { patch, course in
      let program = try SwiftBuild(suite, in: course, configuration).build()
      let runner = SuiteRunner(program: program, baseSeed: base)
      return try scenarios(for: patch, suite)
        .map { runner.run($0, seeds: seeds.map($0.seeds(whereOthersRun:))) }
        .filter { $0.outcome != .passed }
    } tell: { patch, failed in
      let name = patch.deletingPathExtension().lastPathComponent
      if failed.isEmpty { return Screen.say("✔ \(name)") }
      rejected += 1
      for result in failed { Screen.say("✘ \(name): \(Self.failure(result))") }
    }
    if rejected > 0 { throw ExitCode(1) }
  }
}

struct DemoCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "demo", abstract: "From nothing to a verdict: Week 1's solution through its suite.")

  func run() throws {
    let base = UInt64.random(in: .min ... .max)
    Screen.note("seed \(Screen.seed(base))")
    try VerifyCommand.verifySolution(try Lab.suite("week1"), base)
  }
}
