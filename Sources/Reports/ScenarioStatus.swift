import Records
import Runner

/// What the records prove about one scenario.
package struct ScenarioStatus {
  let outcome: Outcome
  let points: Int
  /// The sources that it was decided with.
  let sourceDigest: String
  /// The seed that failed, if one did.
  package let failingSeed: UInt64?

  /// Takes the latest version of the sources that has a verdict; nil if none has.
  ///
  /// A failing seed is a verdict, whatever other seeds do with the same sources. A pass is one only with all seeds.
  package init?(_ scenario: Scenario, histories: [ScenarioHistory]) {
    func hasPassed(_ history: ScenarioHistory) -> Bool {
      history.seedsPassed >= scenario.seeds && history.failingSeed == nil
    }
    guard
      let latest = histories.first(where: {
        $0.scenario == scenario.id && (hasPassed($0) || $0.outcome != nil)
      })
    else { return nil }
    outcome = hasPassed(latest) ? .passed : latest.outcome.flatMap(Outcome.init) ?? .failed
    points = hasPassed(latest) ? scenario.points : min(latest.points, scenario.points)
    sourceDigest = latest.sourceDigest
    failingSeed = latest.failingSeed
  }
}
