import Builds
import CourseFolder
import Curriculum
import Languages
import Localization
import Platform
import Runner

/// Runs the checks of a stage's steps, to find the first that does not pass.
package struct StepChecker {
  /// Why a step does not pass.
  package enum Failure {
    case scenario(ScenarioResult)
    case visibleTest(name: String, message: Text)
    case missingTest(name: String)
  }

  /// A step, and why it does not pass.
  package typealias Finding = (step: StageStep, failure: Failure)

  /// What happens during a check.
  enum Event {
    case began(Scenario, seeds: Int)
    /// The first seeds of every step pass, and the others follow.
    case firstSeedsPassed
    /// A scenario has passed with all its seeds.
    case passed(ScenarioResult)
  }

  /// Checks use fixed seeds, so that the same code is always on the same step.
  package static let baseSeed: UInt64 = 1

  /// The steps before this one passed on earlier code. They run only their first seeds, unless one of them fails.
  package var reachedStep: Int = 1
  /// By scenario, the seed that failed last time. It runs before all others.
  var earlierFailures: [String: UInt64] = [:]
  /// The ids of the scenarios that have passed with all seeds on these sources. They do not run again.
  var passedScenarios: Set<String> = []
  var willCheck: () throws -> Void = {}
  var observe: (Event) throws -> Void = { _ in }
  /// The scenario that shows that the stage fails.
  private(set) var failedScenario: ScenarioResult?

  private let suite: Suite
  private let course: Course
  private let runner: SuiteRunner
  /// The numbers of the steps whose whole check has passed.
  private var passedSteps: Set<Int> = []
  /// The ids of the scenarios whose first seeds, of all kinds, have passed.
  private var sampledScenarios: Set<String> = []
  /// By scenario, the wall time that all its seeds will take, judging by the first ones.
  private var estimatedTimes: [String: Duration] = [:]

  /// Creates a checker for the code in a course folder, of which `runner` has the built program.
  package init(_ suite: Suite, in course: Course, runner: SuiteRunner) {
    self.suite = suite
    self.course = course
    self.runner = runner
  }

  /// Nil if all pass. Visible tests run only while a scenario fails, so they never hold up a design that passes the stage.
  package mutating func firstFailure(among steps: [StageStep]) throws -> Finding? {
    let scenarioSteps = steps.filter { !$0.check.scenarios.isEmpty }
    var found: Finding?
    for step in scenarioSteps where found == nil {
      found = try sample(step).map { try earliest(step, failingWith: $0, among: steps) }
    }
    if found == nil, !scenarioSteps.allSatisfy(hasPassed) { try observe(.firstSeedsPassed) }
    let end = found?.step.number ?? .max
    let start = end < reachedStep ? 1 : reachedStep
    let remainingSteps = scenarioSteps.filter { (start..<end).contains($0.number) }
    let remainingTimes = Set(remainingSteps.flatMap(open).map(\.id)).compactMap { estimatedTimes[$0] }
    runner.tiers?.optimise(ifRemaining: remainingTimes.reduce(.zero, +))
    for step in remainingSteps {
      if let failure = try runAllSeeds(of: step) {
        return try earliest(step, failingWith: failure, among: steps)
      }
    }
    return found
  }

  /// Runs one step's whole check; nil if it passes.
  package mutating func check(_ step: StageStep) throws -> Failure? {
    guard case .visibleTest(let name) = step.check else {
      return try (sample(step) ?? runAllSeeds(of: step)).map(Failure.scenario)
    }
    try willCheck()
    switch try WeekBuild(suite, in: course).runVisibleTest(name) {
    case .passed:
      passedSteps.insert(step.number)
      return nil
    case .missing: return .missingTest(name: name)
    case .failed(let message): return .visibleTest(name: name, message: message)
    case .unexpected(let message, let place):
      let translated = try TestMessages(course.language).translated(message)
      return .visibleTest(
        name: name, message: Text(verbatim: place.map { "\(translated) (\($0))" } ?? translated))
    }
  }

  /// The first of these earlier stages that fails, although the open step does not rewrite it.
  ///
  /// It tries only the first scenario of each, because this precedes every verdict.
  package func regression(among stages: [Stage], during step: StageStep) throws -> (
    stage: Stage, result: ScenarioResult
  )? {
    for earlier in stages where !step.rewrittenStages.contains(earlier.id) {
      let first = earlier.scenarios.prefix(1).filter { !passedScenarios.contains($0.id) }
      if let result = try sample(first).first(where: Self.isFailure) { return (earlier, result) }
    }
    return nil
  }

  /// Whether a step's whole check has passed on these sources.
  func hasPassed(_ step: StageStep) -> Bool {
    passedSteps.contains(step.number) || !step.check.scenarios.isEmpty && open(in: step).isEmpty
  }

  /// Whether a scenario's first seeds show a failure. That a situation never arises takes all seeds to decide.
  private static func isFailure(_ sample: ScenarioResult) -> Bool {
    ![.passed, .notExercised].contains(sample.outcome)
  }

  /// Runs the first seeds of some scenarios, up to the first failure.
  private func sample(_ scenarios: [Scenario], earlierFailures: [String: UInt64] = [:]) throws
    -> [ScenarioResult]
  {
    var session = try makeSession(earlierFailures: earlierFailures, reportsPasses: false)
    session.isQuick = true
    session.endsAfter = Self.isFailure
    return try session.run(scenarios)
  }

  /// The first step that a scenario's failure belongs to, or an earlier one whose visible test fails.
  private mutating func earliest(
    _ step: StageStep, failingWith result: ScenarioResult, among steps: [StageStep]
  )
    throws -> Finding
  {
    failedScenario = result
    // A rare seed of an earlier step may fail only now, because that step ran only its first seeds.
    let owner =
      steps.first {
        result.failingSeed != nil && $0.number < step.number && !hasPassed($0)
          && $0.check.includes(result.scenario.id, seed: result.failingSeed)
      } ?? step
    for test in steps where test.number < owner.number && test.check.scenarios.isEmpty && !hasPassed(test) {
      if let failure = try check(test) { return (test, failure) }
    }
    return (owner, .scenario(result))
  }

  private mutating func sample(_ step: StageStep) throws -> ScenarioResult? {
    let scenarios = open(in: step).filter { !sampledScenarios.contains($0.id) }
    let results = try sample(scenarios, earlierFailures: earlierFailures(in: step))
    for result in results {
      estimatedTimes[result.scenario.id] = result.time(forSeeds: result.scenario.seeds)
    }
    let failure = results.first(where: Self.isFailure)
    if failure == nil, step.check.hasAllKindsOfSeeds { sampledScenarios.formUnion(scenarios.map(\.id)) }
    return failure
  }

  private mutating func runAllSeeds(of step: StageStep) throws -> ScenarioResult? {
    let isWhole = step.check.hasAllKindsOfSeeds
    var session = try makeSession(earlierFailures: earlierFailures(in: step), reportsPasses: isWhole)
    session.checksIsolation = true
    session.endsAfter = { $0.outcome != .passed }
    let results = try session.run(open(in: step))
    if isWhole { passedScenarios.formUnion(results.filter { $0.outcome == .passed }.map(\.scenario.id)) }
    let failure = results.first { $0.outcome != .passed }
    if failure == nil { passedSteps.insert(step.number) }
    return failure
  }

  private func open(in step: StageStep) -> [Scenario] {
    step.check.scenarios.filter { !passedScenarios.contains($0.id) }
  }

  private func earlierFailures(in step: StageStep) -> [String: UInt64] {
    earlierFailures.filter { step.check.includes($0.key, seed: $0.value) }
  }

  private func makeSession(earlierFailures: [String: UInt64], reportsPasses: Bool) throws -> SuiteSession {
    try willCheck()
    // Otherwise a bonus that is not begun would have no results, and so no failure.
    var session = SuiteSession(suite: suite, runner: runner, runsAll: true) { event in
      Interrupt.stopHereIfPending()
      try willCheck()
      if case .scenarioBegan(let scenario, let seeds) = event { try observe(.began(scenario, seeds: seeds)) }
      if case .scenarioEnded(_, let result) = event, reportsPasses, result.outcome == .passed {
        try observe(.passed(result))
      }
    }
    session.earlierFailures = earlierFailures
    return session
  }
}
