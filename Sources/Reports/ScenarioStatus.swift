import Records
import Runner

/// What the records prove about one scenario.
struct ScenarioStatus {
  let outcome: Outcome
  let points: Int
  /// The sources that it was decided with.
  let sourceDigest: String

  /// Takes the latest version of the sources that has a verdict; nil if none has.
  ///
  /// A failing seed is a verdict, whatever other seeds do with the same sources. A pass is one only with all seeds.
  init?(_ scenario: Scenario, histories: [ScenarioHistory]) {
    for history in histories where history.scenario == scenario.id {
      if history.seedsPassed >= scenario.seeds, history.failingSeed == nil {
        (outcome, points, sourceDigest) = (.passed, scenario.points, history.sourceDigest)
        return
      }
      if let other = history.outcome.flatMap(Outcome.init) {
        (outcome, points, sourceDigest) = (other, min(history.points, scenario.points), history.sourceDigest)
        return
      }
    }
    return nil
  }
}
