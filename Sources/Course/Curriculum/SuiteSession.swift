import Localization
import Runner

/// One run of a suite against a built program, for a student, the grader or verification. The runner's mode says which.
public struct SuiteSession {
  public let suite: Suite
  public let runner: SuiteRunner
  /// Names of stages and scenarios; all if there are none.
  public var only: [String]
  /// How many seeds each scenario runs, instead of its own number. Those whose runs are long run fewer, unless they are named.
  public var seeds: Int?
  /// Whether stages run whose forerunner fails.
  public var runsAll: Bool
  /// Whether a few seeds of each stage are run in other ways as well, to see that nodes share nothing, and whether
  /// failures are looked into by running them again.
  public var checksIsolation = false
  /// Whether a few seeds of every scenario run first, so that most failures are found early.
  public var previews = false
  /// Whether each scenario runs only a few seeds, for a provisional result.
  public var isQuick: Bool = false
  /// By scenario, the seed that failed last time. It runs before all others.
  public var earlierFailures: [String: UInt64] = [:]
  /// The scenarios that passed last time. Once another has failed, they run only their first seeds.
  public var postponable: Set<String> = []
  /// The outcomes of scenarios that an interrupted session finished, by id. They do not run again.
  public var finished: [String: Outcome] = [:]
  /// Whether the session ends after a result.
  public var endsAfter: (ScenarioResult) -> Bool = { _ in false }
  /// Told of everything as it happens.
  public var tell: (SuiteEvent) throws -> Void

  public init(
    suite: Suite, runner: SuiteRunner, only: [String] = [], seeds: Int? = nil, runsAll: Bool = false,
    tell: @escaping (SuiteEvent) throws -> Void = { _ in }
  ) {
    self.suite = suite
    self.runner = runner
    self.only = only
    self.seeds = seeds
    self.runsAll = runsAll
    self.tell = tell
  }

  /// Runs the selection and returns every scenario's result, those that were skipped among them.
  public func run() throws -> [StageResult] { try run(suite.selection(only)) }

  /// Runs some of the suite's scenarios in the given order. Those that `only` names run exactly `seeds` seeds.
  public func run(_ scenarios: [Scenario]) throws -> [ScenarioResult] {
    let selection = scenarios.compactMap { scenario in
      suite.stages.first { $0.scenarios.contains { $0.id == scenario.id } }
        .map { Suite.Selection(stage: $0, scenarios: [scenario], isPart: only.contains(scenario.id)) }
    }
    return try run(selection).flatMap(\.scenarios)
  }

  private func run(_ selection: [Suite.Selection]) throws -> [StageResult] {
    var results: [StageResult] = []
    let runs = ScenarioRuns(
      runner: runner, week: suite.week, earlierFailures: earlierFailures, isQuick: isQuick)
    let early = previews ? try preview(selection, runs) : nil
    for selected in selection {
      let stage = selected.stage
      let missing = stage.needs.first { need in
        results.contains { $0.stage.id == need && $0.outcome != .passed && !$0.isPostponed }
      }
      if let missing, !runsAll, only.isEmpty {
        try tell(.stageSkipped(stage, missing: missing))
        results.append(StageResult(stage: stage, scenarios: selected.scenarios.map(Self.skipped)))
        continue
      }
      if stage.isBonus, only.isEmpty, !runsAll, !isBegun(selected) {
        try tell(.bonusNotBegun(stage))
        continue
      }
      try tell(.stageBegan(stage))
      let checked = checked(selected.scenarios)
      var ended: [ScenarioResult] = []
      for scenario in selected.scenarios {
        // Nothing further in this stage can run before the function is written. A bonus has parts that need no other.
        if ended.last?.outcome == .notImplemented, !stage.isBonus { break }
        let seeds = seeds(of: scenario, in: selected)
        try tell(.scenarioBegan(scenario, seeds: seeds ?? scenario.seeds))
        let earlier = results.flatMap(\.scenarios) + ended
        let mayWait =
          postponable.contains(scenario.id) && (early != nil || earlier.contains { $0.failingSeed != nil })
        var result =
          early.flatMap { $0.scenario.id == scenario.id ? $0 : nil } ?? known(scenario, after: earlier)
          ?? (mayWait ? sample(scenario, runs) : runs.run(scenario, seeds: seeds))
        if checksIsolation, scenario.id != early?.scenario.id, !result.isPostponed {
          result = doubted(result, checksIsolation: checked.contains(scenario.id))
          result = checkingFreshBoots(of: result, after: ended)
        }
        if isQuick { result = Self.provisional(result) }
        ended.append(result)
        try tell(.scenarioEnded(stage, result))
        if endsAfter(result) { return results + [StageResult(stage: stage, scenarios: ended)] }
      }
      let rest = selected.scenarios.dropFirst(ended.count).map(Self.skipped)
      if let last = ended.last, !rest.isEmpty {
        try tell(.restSkipped(stage, count: rest.count, missing: last.scenario))
      }
      results.append(StageResult(stage: stage, scenarios: ended + rest))
    }
    return results
  }

  /// The result of a scenario that need not run.
  private func known(_ scenario: Scenario, after earlier: [ScenarioResult]) -> ScenarioResult? {
    if let outcome = finished[scenario.id] { return ScenarioResult(scenario: scenario, outcome: outcome) }
    guard runner.mode.limits != nil, earlier.count >= GradingLimits.maxHangs,
      earlier.allSatisfy({ $0.outcome == .hung })
    else { return nil }
    var result = ScenarioResult(scenario: scenario, outcome: .hung)
    result.message = "not run: the program has hung in all scenarios before"
    return result
  }

  /// How many seeds a scenario runs, if not its own number.
  func seeds(of scenario: Scenario, in selected: Suite.Selection) -> Int? {
    if isQuick { return Self.quickSeeds(of: scenario) }
    return seeds.map { selected.isPart ? $0 : scenario.seeds(whereOthersRun: $0) }
  }

  /// Whether the first scenario finds its function written. Nobody owes a bonus: one that is not begun is no failure.
  private func isBegun(_ selected: Suite.Selection) -> Bool {
    guard let first = selected.scenarios.first else { return false }
    return runner.switched(to: runner.mode).run(first, seeds: 1).outcome != .notImplemented
  }

  private static func skipped(_ scenario: Scenario) -> ScenarioResult {
    ScenarioResult(scenario: scenario, outcome: .skipped)
  }
}

/// What a session tells while it goes on.
public enum SuiteEvent: Sendable {
  case stageBegan(Stage)
  /// The stage needs another one that has not passed.
  case stageSkipped(Stage, missing: String)
  /// So many scenarios of a stage cannot run before this one finds its function written.
  case restSkipped(Stage, count: Int, missing: Scenario)
  /// The stage is a bonus that the student has not begun. It has no results.
  case bonusNotBegun(Stage)
  /// A few seeds of a scenario run before its turn.
  case previewing(Scenario)
  /// One of those has failed. The scenario ends with this result when its turn comes, unless its stage is skipped.
  case failureFound(Stage, ScenarioResult)
  case scenarioBegan(Scenario, seeds: Int)
  case scenarioEnded(Stage, ScenarioResult)
}

/// What became of a stage, as far as it was asked for.
public struct StageResult: Sendable {
  public let stage: Stage
  public var scenarios: [ScenarioResult]

  public init(stage: Stage, scenarios: [ScenarioResult]) {
    self.stage = stage
    self.scenarios = scenarios
  }

  public var outcome: Outcome { Outcome.combined(scenarios.map(\.outcome)) }
  /// Whether all that did not pass was postponed.
  var isPostponed: Bool { scenarios.allSatisfy { $0.outcome == .passed || $0.isPostponed } }
  public var points: Int { scenarios.reduce(0) { $0 + $1.points } }
  public var maxPoints: Int { scenarios.reduce(0) { $0 + $1.scenario.points } }
}
