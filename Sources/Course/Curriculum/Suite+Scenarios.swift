import Runner

extension Suite {
  /// This suite with more scenarios, each in the stage that its id begins with.
  public func adding(_ scenarios: [Scenario]) -> Suite {
    var suite = self
    for var scenario in scenarios {
      guard let index = stages.firstIndex(where: { scenario.id.hasPrefix($0.id + ".") }) else { continue }
      scenario.descriptions = descriptions
      suite.stages[index].scenarios.append(scenario)
    }
    return suite
  }

  /// The scenario that replays a stage's counterexamples, such as `1A.explore`; nil if the stage has no plans.
  public func replayScenario(of stage: Stage) -> Scenario? {
    guard let exploration = stage.exploration else { return nil }
    var scenario = Scenario(
      stage.id + ".explore", "a counterexample of lab explore", points: 0, program: exploration.program,
      clusterSizes: exploration.plans.map(\.members), spareNodes: exploration.spareNodes, isShrunk: false,
      run: exploration.replay)
    (scenario.descriptions, scenario.isSelfChecked) = (descriptions, exploration.isSelfChecked)
    return scenario
  }
}
