import Checkers
import Runner

extension Suite {
  /// This suite with more scenarios, each in the stage that its id begins with.
  public func adding(_ scenarios: [Scenario]) -> Suite {
    let stages = stages.map { stage in
      var stage = stage
      stage.scenarios += scenarios.filter { $0.id.hasPrefix(stage.id + ".") }
      return stage
    }
    return Suite(
      week: week, folder: folder, title: title, product: product, modules: modules, stages: stages,
      requirements: requirements.filter { $0.id != MessageStorm.requirement.id },
      essays: essays, descriptions: descriptions, kind: kind
    ).written(in: language)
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
