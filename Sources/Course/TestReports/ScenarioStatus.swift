import ProgressDatabase
import Runner

/// What the records prove about one scenario.
package struct ScenarioStatus {
  package let outcome: Outcome
  let points: Int
  /// The code and the checks that gave it.
  package let key: ResultKey
  /// The seed that failed, if one did.
  package let failingSeed: UInt64?
  /// The most seeds that passed in one run.
  package let seedsPassed: Int

  /// The verdict on one version of the code and the checks; nil if its runs have proved nothing.
  ///
  /// A failing seed is a verdict, whatever other seeds do. A pass is one only with all seeds, and so is the finding that
  /// the scenario's situation never arose.
  private init?(_ scenario: Scenario, _ history: ScenarioHistory) {
    key = history.key
    failingSeed = history.failingSeed
    seedsPassed = history.seedsPassed
    if history.seedsPassed >= scenario.seeds, history.failingSeed == nil {
      outcome = .passed
      points = scenario.points
      return
    }
    guard let stored = history.outcome else { return nil }
    outcome = Outcome(rawValue: stored) ?? .failed
    points = min(history.points, scenario.points)
    if outcome == .notExercised, history.seedsRun < scenario.seeds { return nil }
  }

  /// All verdicts on a scenario, the latest first.
  package static func all(of scenario: Scenario, in histories: [ScenarioHistory]) -> [ScenarioStatus] {
    histories.filter { $0.scenario == scenario.id }.compactMap { ScenarioStatus(scenario, $0) }
  }

  /// The verdict to show: that on the present code and checks, or else the last pass, or else the last failure.
  ///
  /// - Parameter present: Nil if it is not known. The latest verdict is then shown.
  package init?(_ scenario: Scenario, histories: [ScenarioHistory], present: ResultKey?) {
    let verdicts = Self.all(of: scenario, in: histories)
    let own = verdicts.first { $0.key == present ?? $0.key }
    let passes = verdicts.filter { $0.outcome == .passed }
    guard
      let shown = own ?? passes.first(where: { $0.key.checks == present?.checks }) ?? passes.first
        ?? verdicts.first
    else { return nil }
    // Even a short pass of newer code shows that a missing function has been written.
    let newer = histories.filter { $0.scenario == scenario.id }.prefix { $0.key != shown.key }
    if shown.outcome == .notImplemented, shown.key != present, newer.contains(where: { $0.seedsPassed > 0 }) {
      return nil
    }
    self = shown
  }
}
