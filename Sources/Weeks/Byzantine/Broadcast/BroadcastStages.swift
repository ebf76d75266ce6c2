import Curriculum
import Localization
import Runner
import Workloads

extension Stage {
  /// BA: a crash-tolerant majority protocol, and what it takes to survive a lie.
  static let oneLiar: Stage = Stage(
    "BA", "One lying node", needs: [], hours: 1,
    scenarios: [
      // The handout opens with this scenario's failure, which must be a disagreement.
      Scenario(
        "BA.liar", "one of seven nodes tells two groups different values", points: 3, seeds: 32,
        program: "echo", clusterSizes: [7], fullSeeds: nil
      ) { trial in
        BroadcastRun(trial, liars: 1, requiresTotality: false, checksVotes: false)
      } script: { _, run in
        try run.run(broadcasts: usualBroadcasts, lies: [.equivocate], hasSlowNode: false)
      },
      broadcast(
        "BA.sizes", "clusters whose size is not 3f + 1", points: 3, seeds: 48, sizes: [5, 6],
        script: telling([.equivocate, .withhold])),
      broadcast(
        "BA.chaos", "f nodes use every lie on a slow network", points: 4, seeds: 48, fullSizes: allSizes,
        script: chaos),
    ], exploration: .broadcast(isReliable: false))

  /// BB: Bracha's reliable broadcast.
  static let reliableBroadcast: Stage = Stage(
    "BB", "Reliable broadcast", needs: ["BA"], hours: 2,
    scenarios: [
      broadcast("BB.silent", "f nodes stay silent", points: 4, seeds: 32, script: telling([])),
      broadcast(
        "BB.withhold", "faulty nodes send each message to some nodes only", points: 6, seeds: 192,
        script: telling([.withhold])
      ).reaching("a correct node delivers a broadcast of a faulty origin"),
      broadcast(
        "BB.equivocate", "faulty nodes support two values", points: 4, seeds: 160, fullSizes: [5, 6, 8],
        script: telling([.equivocate, .contradict])),
      broadcast(
        "BB.chaos", "f nodes use every lie on a slow network", points: 6, seeds: 64, fullSizes: allSizes,
        script: chaos),
    ], exploration: .broadcast(isReliable: true))

  private typealias BroadcastScript = ScenarioPhases<BroadcastRun>.Script

  private static let usualBroadcasts: Int = 5
  private static let allSizes: [Int] = Array(4...8)

  private static let chaos: BroadcastScript = { trial, run in
    let swarm = Swarm(trial)
    run.nodes.slowDown(swarm)
    try run.run(
      broadcasts: swarm.shape("broadcasts", usualBroadcasts, in: 1...140),
      lies: swarm.subset("lies", of: BroadcastLie.allCases), hasSlowNode: swarm.shapeHas("slow-node"))
    try run.reopenOldBroadcasts(afterMilliseconds: swarm.shape("idle", 0, in: 0...600_000))
  }

  private static func telling(_ lies: [BroadcastLie]) -> BroadcastScript {
    { _, run in try run.run(broadcasts: usualBroadcasts, lies: lies, hasSlowNode: false) }
  }

  /// A scenario with f faulty nodes.
  private static func broadcast(
    _ id: String, _ title: Text, points: Int, seeds: Int, sizes: [Int] = [4, 7], fullSizes: [Int]? = nil,
    script: @escaping BroadcastScript
  ) -> Scenario {
    let isReliable = id.hasPrefix("BB")
    return Scenario(
      id, title, points: points, seeds: seeds, program: isReliable ? "reliable" : "echo", clusterSizes: sizes,
      fullSeeds: FullSeeds(handsOver: false, clusterSizes: fullSizes),
      workload: { BroadcastRun($0, liars: $0.maxFaulty, requiresTotality: isReliable, checksVotes: true) },
      script: script)
  }
}
