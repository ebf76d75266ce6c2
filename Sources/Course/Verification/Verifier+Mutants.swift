import Builds
import Checkers
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import TerminalOutput

extension Verifier {
  /// A mutant's first failing scenario with one base seed, and the time from the first scenario on.
  package typealias Catch = (result: ScenarioResult, wallMilliseconds: Int, base: UInt64)

  /// Runs each planted bug as a student's `lab test` would, and prints what caught it, after how many seeds and seconds. A
  /// bug of one stage alone, as its patch may say, is left to that stage.
  ///
  /// - Parameters:
  ///   - runs: The number of base seeds that must each catch a mutant.
  ///   - audit: Returns further problems with a mutant, while its program is built. Workers call it concurrently.
  package func verifyMutants(
    _ mutants: [CourseProgram], of suite: Suite, _ base: UInt64, runs: Int = 1,
    audit: @escaping @Sendable (CourseProgram, [Catch], SuiteRunner) throws -> [String] = { _, _, _ in [] }
  ) throws {
    var survivors = 0
    var unlisted: Set<String> = []
    var problems: [String] = []
    var warnings: [String] = []
    let mutants = try mutants.filter { try !scenarios(for: $0.patch, suite).isEmpty }
    guard !mutants.isEmpty else {
      throw UsageError("none of these mutants is for \(scenarioNames.joined(separator: " "))")
    }
    let layout = TableLayout(widths: [mutants.map(\.name.count).reduce(34, max), 7, 15, 12, 15])
    Screen.say(
      verbatim: layout.line(["mutant", "caught", "by", "seeds, most", "seconds, most", "what broke"]))
    try PatchBench.forEach(mutants, of: suite) { mutant, course in
      guard let patch = mutant.patch else { throw LabError("\(mutant.name) is not a mutant") }
      var runner = try WeekBuild(suite, in: course).runner(seed: base)
      let scenarios = try ordered(scenarios(for: patch, suite), for: patch)
      let started = SuspendingClock.now
      let catches = try (0..<runs).compactMap { run in
        // An optimised build comes to the same, and pays where the runs that remain would take long.
        if run > 0, started.duration(to: .now) / run * (runs - run) > .seconds(45) {
          runner = try WeekBuild(suite, in: course, .release).runner(seed: base)
        }
        return try firstCatch(
          scenarios, of: suite, runner.seeded(SuiteRunner.seed(run, base: base)))
      }
      let evidence = catches.first.flatMap { first in
        suite.exercise.map { _ in
          MutantEvidence(after: first.result, in: scenarios, runner.seeded(first.base))
        }
      }
      return (catches: catches, problems: try audit(mutant, catches, runner), evidence: evidence)
    } tell: { mutant, found in
      warnings += found.evidence?.warnings(about: mutant.name) ?? []
      problems += found.problems
      if found.catches.count < runs { survivors += 1 }
      let cited = found.catches.compactMap(\.result.requirement)
      unlisted.formUnion(Set(cited.map(\.id)).subtracting(suite.requirements.map(\.id)))
      let broken = found.catches.first.map { $0.result.requirement?.title ?? $0.result.outcome.words }
      let cells = [
        mutant.name, "\(found.catches.count)/\(runs)",
        Set(found.catches.map(\.result.scenario.id)).sorted().joined(separator: " "),
        Self.medianAndMost(found.catches.map(\.result.seedsRun)) { "\($0)" },
        Self.medianAndMost(found.catches.map(\.wallMilliseconds), Screen.seconds), broken?.english ?? "",
      ]
      Screen.say(verbatim: layout.line(cells))
    }
    for warning in warnings { Screen.warn(Text(verbatim: warning)) }
    let scope = scenarioNames.isEmpty ? "" : " in \(scenarioNames.joined(separator: " "))"
    Screen.say(survivors == 0 ? "\nevery mutant is caught\(scope)" : "\n\(survivors) mutants survive\(scope)")
    for id in unlisted.sorted() {
      Screen.say("✘ a violation cites \(id), which is not among the requirements of \(suite.week)'s suite")
    }
    for problem in problems { Screen.say(verbatim: "✘ " + problem) }
    if survivors + unlisted.count + problems.count > 0 { throw VerificationFailure() }
  }

  /// The scenario that is expected to find the bug comes first: whatever `lab test` would say before, it would come to that
  /// one.
  package func ordered(_ scenarios: [Scenario], for patch: URL) throws -> [Scenario] {
    let patch = try UnifiedPatch(file: patch)
    guard let expected = patch.expectedCatcher else { return scenarios }
    let first = scenarios.filter { $0.id == expected }
    guard !first.isEmpty || !scenarioNames.isEmpty else {
      throw LabError("\(patch.catcherLocation): the patch's stages have no scenario \(expected)")
    }
    return first + scenarios.filter { $0.id != expected }
  }

  /// The first scenario that fails.
  ///
  /// - Throws: A `LabError` if the suite could not judge: that catches nobody.
  package func firstCatch(_ scenarios: [Scenario], of suite: Suite, _ runner: SuiteRunner) throws -> Catch? {
    var session = SuiteSession(
      suite: suite, runner: runner, only: scenarios.map(\.id), seeds: seeds, runsAll: true)
    session.endsAfter = { $0.outcome != .passed && $0.outcome != .notExercised }
    let results = try session.run(scenarios)
    guard let result = results.last, session.endsAfter(result) else { return nil }
    if result.outcome == .labError {
      throw Self.error(Self.failure(result), endingWith: result)
    }
    try requireSameAgain(result, runner)
    return (result, results.reduce(0) { $0 + $1.wallMilliseconds }, runner.baseSeed)
  }

  /// What a student is shown is the run once more, with all that can be kept of it: that must break in the same way.
  private func requireSameAgain(_ result: ScenarioResult, _ runner: SuiteRunner) throws {
    guard result.outcome == .failed, !result.scenario.isScattered, let seed = result.failingSeed else {
      return
    }
    let again = runner.replay(result.scenario, seed: seed, recorded: result.outcome)
    guard again.outcome != result.outcome || again.message != result.message else { return }
    throw LabError(
      "\(result.scenario.id), seed \(Screen.seed(seed)): "
        + "\((result.message ?? result.outcome.words).english)\nReplaying the run with recording gives a "
        + "different result: \((again.message ?? again.outcome.words).english)")
  }

  private static func medianAndMost(_ values: [Int], _ words: (Int) -> String) -> String {
    guard let most = values.max() else { return "" }
    let median = values.sorted()[(values.count - 1) / 2]
    return values.count == 1 ? words(most) : "\(words(median)), \(words(most))"
  }
}
