import Localization
import Runner
import Testing

@Suite("How many seeds a scenario runs")
struct ScenarioSeedsTests {
  @Test(
    "every scenario but the longest runs as many seeds as are asked for",
    arguments: [(300, 10_000), (100, 10_000), (20, 10_000), (10, 1_000), (1, 100)])
  func soak(own: Int, soaked: Int) {
    let scenario = Scenario("0.any", "", points: 0, seeds: own, program: "any", clusterSizes: [1]) { _ in }
    #expect(scenario.seeds(whereOthersRun: 10_000) == soaked)
  }
}
