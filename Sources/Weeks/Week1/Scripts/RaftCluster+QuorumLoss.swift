import LabKit
import Runner

/// Scripts in which every node is isolated, and then only a bare majority reconnects.
extension RaftCluster {
  /// Elections fail for 30 to 60 s, so a node that backs off without a cap or gives up misses the end of the outage.
  func electAfterLongQuorumLoss() throws {
    // Let a no-op reach every node, so that any of them can win.
    try trial.advance(milliseconds: 2 * Self.roundMilliseconds)
    trial.isolate(Array(trial.nodes))
    try trial.advance(milliseconds: trial.choices.next(in: 30_000...60_000))
    let connected = Array(trial.choices.shuffled(Array(trial.nodes)).prefix(trial.majority))
    trial.isolate(trial.nodes.filter { !connected.contains($0) })
    try awaitLeader(among: connected)
  }

  /// A leader steps down while it has the newest log. No other connected node can win, so it must start an election itself.
  func reelectFormerLeader() throws {
    try agree()
    let old = try awaitLeader()
    let others = trial.choices.shuffled(trial.nodes.filter { $0 != old })
    trial.isolate(Array(trial.nodes))
    try append(trial.choices.next(in: 1...3), at: old)
    // After a short outage it steps down because of a higher term, and after a long one because of check-quorum.
    try trial.advance(
      milliseconds: trial.choices.next(in: 200...(3 * RaftBounds.longestElectionTimeoutMilliseconds)))
    trial.isolate(Array(others.dropFirst(trial.majority - 1)))
    let connected = [old] + others.prefix(trial.majority - 1)
    // A node that resets its timeout in every new term can lose many races against a candidate with an older log.
    try agree(among: connected, withinMilliseconds: 3 * RaftBounds.progressSeconds * 1_000)
    trial.heal()
    try agree()
  }
}
