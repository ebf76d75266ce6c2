import Checkers
import Curriculum
import LabKit
import Runner
import Workloads

extension Stage {
  /// 4E: the experiment (Basiri et al., "Chaos Engineering", IEEE Software, 2016).
  static let experiment = Stage(
    "4E", "Chaos experiments", needs: [], hours: 5, scenarios: [practice, hidden],
    chart: ExperimentChart.plan(hiddenJudge))

  private static let practice = Scenario(
    "4E.practice", "a counter: one correct build and three known bugs", points: 5,
    bound: "scored in the bands below, over all seeds together", seeds: ExperimentJudge.seeds,
    program: "experiments",
    clusterSizes: [1], isShrunk: false,
    pool: pool(requirement: .knownBugsExposed, practiceJudge, [(2, 1, 0), (2, 2, 0), (1, 3, 0)]),
    fullSeeds: nil, recovers: false, workload: { ExperimentClient($0) }
  ) { _, client in try practiceJudge.run(client) }

  private static let hidden = Scenario(
    "4E.hidden", "four systems: correct builds and builds with hidden bugs", points: 20,
    bound: "scored in the bands below, over all seeds together", seeds: ExperimentJudge.seeds,
    program: "experiments",
    clusterSizes: [1], isShrunk: false,
    pool: pool(
      requirement: .hiddenBugsExposed, hiddenJudge,
      [(2, 2, 2), (2, 4, 2), (2, 7, 1), (2, 10, 1), (6, 13, 0), (6, 16, 0)]),
    fullSeeds: nil, recovers: false, workload: { ExperimentClient($0) }
  ) { _, client in try hiddenJudge.run(client) }

  private static let practiceJudge = ExperimentJudge(
    targets: [
      ExperimentTarget(
        page: PracticeSystem.page, right: PracticeSystem.right,
        buggy: PracticeSystem.Bug.allCases.map { PracticeSystem.with($0) })
    ], request: .practice)

  private static let hiddenJudge = ExperimentJudge(
    targets: [
      ExperimentTarget(QueueSystem.self), ExperimentTarget(StoreSystem.self),
      ExperimentTarget(ShopSystem.self), ExperimentTarget(LockSystem.self),
    ], request: .experiments)

  private static func pool(
    requirement: Requirement, _ judge: ExperimentJudge, _ bands: [(points: Int, exposed: Int, alarms: Int)]
  ) -> Pool {
    Pool(
      requirement: requirement, leastSeeds: ExperimentJudge.seeds,
      quantities: [
        Pool.Quantity("systems exposed", title: "buggy builds exposed", isToBeGreat: true) {
          judge.exposed($0)
        },
        Pool.Quantity("alarms", title: "false alarms") { judge.alarms($0) },
      ],
      bands: bands.map { Pool.Band(points: $0.points, [$0.exposed, $0.alarms]) },
      remarks: { judge.remarks($0) })
  }
}
