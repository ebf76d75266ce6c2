import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import TerminalOutput
import TestReports

/// Checks the course itself: solutions and variants must pass, and mutants must be caught.
///
/// Each check prints what it finds. The properties are `lab verify`'s options of the same names.
package struct Verifier: Sendable {
  package var variants = false
  package var seeds: Int?
  package var only: String?
  package var scenarioNames: [String] = []
  package var shard: Shard?
  package var apart = false
  package var design: String?

  /// Creates a verifier with the default options.
  package init() {}

  package static func verifySolution(
    _ suite: Suite, _ base: UInt64, design: Design? = nil, only: [String] = [], seeds: Int? = nil,
    isApart: Bool = false, showsCoverage: Bool = false
  ) throws {
    let failures = try runSolution(
      suite, base, design: design, only: only, seeds: seeds, isApart: isApart, showsCoverage: showsCoverage
    ).results.filter { $0.outcome != .passed }
    for result in failures { Screen.say(failure(result)) }
    if !failures.isEmpty { throw VerificationFailure() }
  }

  /// Runs a solution, and prints its scenarios and points.
  static func runSolution(
    _ suite: Suite, _ base: UInt64, design: Design? = nil, only: [String], seeds: Int?, isApart: Bool,
    showsCoverage: Bool = false
  ) throws -> (results: [ScenarioResult], runner: SuiteRunner) {
    let selection = try suite.selection(only)
    let course =
      try design.map { try CourseProgram(design: $0).course(of: suite) } ?? SolutionCourse.make(suite)
    Screen.note("building \(suite.week)'s solution")
    let program = try WeekBuild(suite, in: course, .release).build()
    try Canary.check(suite, program: program, baseSeed: base)
    let started = ContinuousClock.now
    let screen = TestScreen()
    let mode = RunMode.verification(
      isApart: isApart, hasFreshBoots: isApart, keeping: showsCoverage ? .coverage : nil)
    let runner = SuiteRunner(program: program, baseSeed: base, mode: mode) { screen.progress.advance(to: $0) }
    let session = SuiteSession(suite: suite, runner: runner, only: only, seeds: seeds, runsAll: true) {
      screen.show($0)
    }
    let results = try session.run()
    let wall = Int((ContinuousClock.now - started) / .milliseconds(1))
    func points(isBonus: Bool) -> Int {
      results.filter { $0.stage.isBonus == isBonus }.reduce(0) { $0 + $1.points }
    }
    func maxPoints(isBonus: Bool) -> Int {
      selection.filter { $0.stage.isBonus == isBonus }.flatMap(\.scenarios).reduce(0) { $0 + $1.points }
    }
    let sum = Screen.points(
      points(isBonus: false), of: maxPoints(isBonus: false), bonus: points(isBonus: true),
      of: maxPoints(isBonus: true))
    if showsCoverage {
      let lines = CoverageReport(suite, results.flatMap(\.scenarios)).lines
      Screen.say(verbatim: "\n" + lines.joined(separator: "\n"))
    }
    Screen.say("\n\(sum) in \(Screen.seconds(wall))")
    return (results.flatMap(\.scenarios), runner)
  }

  /// The error to throw for a scenario that could not be judged.
  static func error(_ message: Text, endingWith result: ScenarioResult) -> any Error {
    result.isAuthorsMistake ? UsageError(message) : LabError(translatable: message)
  }

  /// What broke in a scenario, with the seed that brings it back.
  package static func failure(_ result: ScenarioResult) -> Text {
    let seed = result.failingSeed.map(Screen.seed) ?? "-"
    return "\(result.scenario.id) \(result.outcomeText), seed \(seed): \(result.message ?? "")"
  }

  /// The scenarios that were asked for, of the stages that a patch is for: these are all unless it names some.
  package func scenarios(for patch: URL?, _ suite: Suite) throws -> [Scenario] {
    let asked = try suite.selection(scenarioNames).flatMap(\.scenarios)
    guard let patch = try patch.map(UnifiedPatch.init), let stages = patch.stages else { return asked }
    return try stages.flatMap { id in
      guard let stage = suite.stages.first(where: { $0.id == id }) else {
        throw LabError("\(patch.stagesLocation): \(suite.week) has no stage \(id)")
      }
      return stage.scenarios.filter { asked.map(\.id).contains($0.id) }
    }
  }

  /// To optimise takes longer than a few seeds do without it.
  package var configuration: WeekBuild.Configuration { seeds.map { $0 <= 20 } ?? false ? .debug : .release }

  package func verifyVariants(_ suite: Suite, _ base: UInt64) throws {
    var rejected = 0
    let covering = try variants(of: suite).filter { try !scenarios(for: $0.patch, suite).isEmpty }
    guard !covering.isEmpty else {
      throw UsageError("none of these variants covers \(scenarioNames.joined(separator: " "))")
    }
    try PatchBench.forEach(covering, of: suite) { variant, course in
      let runner = try WeekBuild(suite, in: course, configuration).runner(seed: base)
      return try SuiteSession(suite: suite, runner: runner, seeds: seeds, runsAll: true).run(
        scenarios(for: variant.patch, suite))
    } tell: { variant, results in
      let (name, failed) = (variant.name, results.filter { $0.outcome != .passed })
      let missed = results.filter { $0.scenario.situation != nil && $0.seedsReached == 0 }.map(\.scenario.id)
      let note = missed.isEmpty ? "" : " (situation not reached: \(missed.joined(separator: " ")))"
      if failed.isEmpty { return Screen.say("✔ \(name)\(note)") }
      rejected += 1
      for result in failed { Screen.say("✘ \(name): \(Self.failure(result))") }
    }
    if rejected > 0 { throw VerificationFailure() }
  }
}

/// No check failed, but an exercise was not shown to be sound. The reasons have been printed.
package struct VerificationUndecided: Error {}

/// A check did not pass, and has printed why.
package struct VerificationFailure: Error {
  /// Creates the error.
  package init() {}
}
