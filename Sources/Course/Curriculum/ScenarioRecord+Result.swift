import Checkers
import Runner
import SharedRecords

extension ScenarioRecord {
  /// How a scenario ended, for the records.
  public init(_ result: ScenarioResult, in stage: Stage) {
    self.init(
      stage: stage.id, scenario: result.scenario.id, title: result.scenario.title.english,
      outcome: result.outcome.rawValue, points: result.points, maxPoints: result.scenario.points,
      seedsRun: result.seedsRun, seedsFailed: result.seedsFailed, failingSeed: result.failingSeed,
      message: result.message, requirementID: result.requirement?.id,
      virtualMilliseconds: result.virtualMilliseconds,
      wallMilliseconds: result.wallMilliseconds)
  }
}
