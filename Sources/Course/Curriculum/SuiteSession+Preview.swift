import Runner

/// Looking for the likeliest failure before the scenarios run in order. No seed runs twice for it.
extension SuiteSession {
  /// A scenario with at most so many seeds has long runs, and waits for its turn.
  static let maxSeedsOfSlowScenario: Int = 10

  /// Two scripted seeds and a full one, which has lasting faults if the scenario has any.
  static let fewSeeds: Int = 3

  /// Runs a scenario's first seeds, and postpones the rest unless one of those fails.
  func sample(_ scenario: Scenario, _ runs: ScenarioRuns) -> ScenarioResult {
    let isSlow = scenario.seeds <= Self.maxSeedsOfSlowScenario
    let result = runs.run(scenario, seeds: nil, below: isSlow ? 0 : Self.fewSeeds)
    guard result.failingSeed == nil else { return result }
    var postponed = ScenarioResult(scenario: scenario, outcome: .skipped)
    postponed.isPostponed = true
    return postponed
  }

  /// Runs the seeds that failed last time, then a few seeds of every scenario, up to the first failure, which it returns.
  func preview(_ selection: [Suite.Selection], _ runs: ScenarioRuns) throws -> ScenarioResult? {
    for limit in isQuick ? [0] : [0, max(2, runner.workers)] {
      var unwritten: Set<String> = []
      for selected in selection {
        let stage = selected.stage
        guard runsAll || !only.isEmpty || unwritten.isDisjoint(with: stage.needs) else {
          unwritten.insert(stage.id)
          continue
        }
        for scenario in selected.scenarios where !unwritten.contains(stage.id) {
          let isSlow = scenario.seeds <= Self.maxSeedsOfSlowScenario
          guard limit == 0 ? earlierFailures[scenario.id] != nil : !isSlow else { continue }
          try tell(.previewing(scenario))
          let result = runs.run(scenario, seeds: seeds(of: scenario, in: selected), below: limit)
          if result.outcome == .notImplemented {
            unwritten.insert(stage.id)
          } else if result.failingSeed != nil {
            let failure = checksIsolation ? doubted(result, checksIsolation: false) : result
            try tell(.failureFound(stage, failure))
            return failure
          }
        }
      }
    }
    runner.tiers?.optimise(ifRemaining: runs.remainingTime)
    return nil
  }
}
