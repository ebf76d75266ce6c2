import Curriculum
import Localization
import Runner
import Workloads

extension Stage {
  /// Sizes that are not 3f + 1.
  private static let extendedSizes: [Int] = [5, 6, 8]

  /// BA: a crash-tolerant majority protocol, and what it takes to survive a lie.
  static let oneLiar: Stage = Stage(
    "BA", "One lying node", needs: [], hours: 1,
    scenarios: [
      broadcast(
        "BA.liar", "one of seven nodes tells two groups different values", points: 3, sizes: [7], liars: 1,
        lies: [.equivocate]),
      broadcast(
        "BA.sizes", "clusters whose size is not 3f + 1", points: 3, sizes: [5, 6],
        lies: [.equivocate, .withhold]),
      broadcast("BA.chaos", "f nodes use every lie on a slow network", points: 4, seeds: 150, isSlow: true)
        .extended(clusterSizes: extendedSizes).composed(oneIn: 2),
    ], exploration: .broadcast(isReliable: false))

  /// BB: Bracha's reliable broadcast.
  static let reliableBroadcast: Stage = Stage(
    "BB", "Reliable broadcast", needs: ["BA"], hours: 2,
    scenarios: [
      broadcast("BB.silent", "f nodes stay silent", points: 4, lies: []),
      broadcast(
        "BB.withhold", "faulty nodes send each message to some nodes only", points: 6, seeds: 500,
        lies: [.withhold]
      ).reaching("a correct node delivers a broadcast of a faulty origin"),
      broadcast(
        "BB.equivocate", "faulty nodes support two values", points: 4, seeds: 300,
        lies: [.equivocate, .contradict]
      ).extended(oneIn: 8, clusterSizes: extendedSizes),
      broadcast("BB.chaos", "f nodes use every lie on a slow network", points: 6, isSlow: true)
        .extended(clusterSizes: extendedSizes).composed(oneIn: 2),
    ], exploration: .broadcast(isReliable: true))

  private static func broadcast(
    _ id: String, _ title: Text, points: Int, seeds: Int = 100, sizes: [Int] = [4, 7], liars: Int? = nil,
    lies: [BroadcastLie] = BroadcastLie.allCases, isSlow: Bool = false
  ) -> Scenario {
    let isReliable = id.hasPrefix("BB")
    return Scenario(
      id, title, points: points, seeds: seeds, program: isReliable ? "reliable" : "echo", clusterSizes: sizes
    ) { trial in
      BroadcastRun(trial, liars: liars ?? trial.maxFaulty, requiresTotality: isReliable)
    } script: { trial, run in
      if isSlow { run.nodes.slowDown(Swarm(trial)) }
      try run.run(
        broadcasts: Swarm(trial).shape("broadcasts", 5, or: 5, 12),
        lies: isSlow ? Swarm(trial).subset("lies", of: lies) : lies,
        hasSlowNode: isSlow && trial.isExtended)
    }
  }
}
