import Checkers
import Runner
import WeekSupport

extension Suites {
  /// Raft under load, for measuring: 20 commands a second for 9 s, at a steady leader.
  public static let raftLoad = Scenario(
    "load", "five nodes, 20 commands per second", points: 0, seeds: 100, program: "raft", clusterSizes: [5],
    fullSeeds: nil, recovers: false,
    workload: { RaftCluster($0, in: .logReplication) },
    script: { trial, cluster in
      let leader = try cluster.awaitLeader()
      let commands = (1...raftLoadCommands).map { cluster.propose(to: leader, afterMilliseconds: $0 * 50) }
      try trial.advance(milliseconds: raftLoadCommands * 50 + 500)
      try cluster.checker.requireAllApplied(underLoad: commands)
    })

  /// How many commands one run of `raftLoad` proposes, and so the greatest length of its logs.
  public static let raftLoadCommands = 180
}
