import Runner

/// A provisional result from a few seeds per scenario.
extension SuiteSession {
  /// The first three seeds are an ordinary, an extended and a composed one, where a scenario has those kinds.
  static func quickSeeds(of scenario: Scenario) -> Int {
    scenario.ordinarySeeds <= maxSeedsOfSlowScenario ? 1 : 3
  }

  static func provisional(_ result: ScenarioResult) -> ScenarioResult {
    var result = result
    result.isProvisional = true
    let lacksOnlySeedsForPool =
      result.outcome == .notExercised && result.sample != nil && result.idleSeed == nil
    if lacksOnlySeedsForPool {
      result.outcome = .passed
      result.message = nil
    }
    return result
  }
}
