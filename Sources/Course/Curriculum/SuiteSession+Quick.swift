import Runner

/// A provisional result from a few seeds per scenario.
extension SuiteSession {
  static func quickSeeds(of scenario: Scenario) -> Int {
    scenario.seeds <= maxSeedsOfSlowScenario ? 1 : fewSeeds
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
