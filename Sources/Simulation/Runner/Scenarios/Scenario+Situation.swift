import Localization

extension Scenario {
  /// This scenario with the situation that its script aims at. A run proves it with `Trial.reachSituation()`.
  ///
  /// A correct design may avoid the situation, so missing it costs no points. The scenario must still require progress.
  public func reaching(_ situation: Text) -> Scenario {
    var scenario = self
    scenario.situation = situation
    return scenario
  }
}

extension Trial {
  /// Records that the trace shows the scenario's situation.
  public func reachSituation() { handOverState.hasReachedSituation = true }

  /// Records the situation at the first event from now on that satisfies a condition.
  public func reachSituation(
    seeing detail: TraceDetail = .outcomes, when condition: @escaping (TraceEvent) -> Bool
  ) {
    observe(detail) { [unowned self] event in
      if !hasReachedSituation, condition(event) { reachSituation() }
    }
  }
}

extension ScenarioResult {
  /// Says that a full run passed without reaching the scenario's situation; nil otherwise.
  public var missedSituation: Text? {
    guard let situation = scenario.situation, outcome == .passed, seedsReached == 0,
      seedsRun >= scenario.seeds
    else { return nil }
    return "Not reached with your design, which costs no points: \(situation)"
  }
}
