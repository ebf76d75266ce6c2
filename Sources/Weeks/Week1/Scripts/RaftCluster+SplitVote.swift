import LabKit
import Runner
import Workloads

extension RaftCluster {
  /// Crashes the leader, and makes all other nodes retry their elections from the same instant. They must elect a leader.
  ///
  /// A node that waits a constant time before it retries then splits every vote.
  func forceSplitVote() throws {
    try trial.always {
      trial.restartCrashedNodes()
      trial.setAllLinks(.steady)
      try trial.pass(milliseconds: 1)
      let leader = try awaitLeader()
      let others = trial.nodes.filter { $0 != leader }
      trial.crash(leader)
      trial.isolate(others)
      // An isolated follower first sends when it asks for votes or pre-votes. Its clock stops until all have done so.
      let watches = others.map { node in
        trial.watch(Watch(.sent, on: node)) { [unowned self] _, _ in
          setClocks(of: [node], driftPartsPerMillion: -999_000)
        }
      }
      _ = try trial.advance(
        until: { watches.allSatisfy { trial.hits(of: $0) > 0 } },
        withinMilliseconds: 2 * RaftBounds.longestElectionTimeoutMilliseconds)
      for watch in watches { trial.unwatch(watch) }
      setClocks(of: others, driftPartsPerMillion: 0)
      trial.heal()
      try awaitLeader(among: others)
    }
  }

  /// Crashes the leader, and requires the other nodes to elect a new one.
  func replaceLeader() throws {
    try trial.always {
      trial.restartCrashedNodes()
      try trial.pass(milliseconds: 1)
      let leader = try awaitLeader()
      let term = term(leader)
      trial.crash(leader)
      _ = try checker.awaitNewLeader(among: trial.nodes.filter { $0 != leader }, after: term)
    }
  }
}
