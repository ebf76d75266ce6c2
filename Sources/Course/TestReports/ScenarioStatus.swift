import ProgressDatabase
import Runner

/// What the records prove about one scenario.
package struct ScenarioStatus {
  package let outcome: Outcome
  let points: Int
  /// The sources that it was decided with.
  let sourceDigest: String
  /// The seed that failed, if one did.
  package let failingSeed: UInt64?

  /// Takes the latest version of the sources that has a verdict; nil if none has.
  ///
  /// A failing seed is a verdict, whatever other seeds do with the same sources. A pass is one only with all seeds.
  /// But any pass of newer sources shows that a function that was missing has been written.
  package init?(_ scenario: Scenario, histories: [ScenarioHistory]) {
    func hasPassed(_ history: ScenarioHistory) -> Bool {
      history.seedsPassed >= scenario.ordinarySeeds && history.failingSeed == nil
    }
    let own = histories.filter { $0.scenario == scenario.id }
    guard let index = own.firstIndex(where: { hasPassed($0) || $0.outcome != nil }) else { return nil }
    let latest = own[index]
    if latest.outcome == Outcome.notImplemented.rawValue,
      own[..<index].contains(where: { $0.seedsPassed > 0 })
    {
      return nil
    }
    outcome = hasPassed(latest) ? .passed : latest.outcome.flatMap(Outcome.init) ?? .failed
    points = hasPassed(latest) ? scenario.points : min(latest.points, scenario.points)
    sourceDigest = latest.sourceDigest
    failingSeed = latest.failingSeed
  }
}
