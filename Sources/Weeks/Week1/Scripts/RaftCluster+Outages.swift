import LabKit
import Runner
import Workloads

/// Scripts in which a follower is away for a long time, or misses many entries.
extension RaftCluster {
  /// The longest time for which a script keeps a node down.
  static let maxDowntimeMilliseconds: Int = 60_000
  /// So many commands at once are applied within the progress deadline even by a slow design.
  private static let batchSize: Int = 20

  /// Restarts a follower after some time. A leader that has stopped sending it heartbeats must not lose its term for that.
  func restartFollower(afterMilliseconds downtime: Int) throws {
    let leader = try awaitLeader()
    let leaderTerm = term(leader)
    let follower = trial.choices.element(of: trial.nodes.filter { $0 != leader })
    let window = 3 * RaftBounds.heartbeatMilliseconds.upperBound
    // A leader may treat a follower differently once that has replied.
    try trial.advance(milliseconds: Self.roundMilliseconds)
    trial.crash(follower)
    try trial.advance(milliseconds: downtime)
    let heartbeat = trial.watch(Watch(.sent, on: leader, peer: follower)) { _, _ in }
    try trial.pass(milliseconds: window)
    trial.unwatch(heartbeat)
    trial.boot(follower)
    guard trial.hits(of: heartbeat) == 0, isLeader(leader), term(leader) == leaderTerm else { return }
    // With pre-vote, such a backoff does no harm.
    try checker.requireUndisturbed(leader, by: follower, afterSilenceMilliseconds: window)
  }

  /// Lets a follower miss some entries. It may take any time to catch up, as long as it keeps getting more of them.
  func catchUpFollower(missing count: Int) throws {
    let leader = try awaitLeader()
    let follower = trial.choices.element(of: trial.nodes.filter { $0 != leader })
    trial.isolate([follower])
    for start in stride(from: 0, to: count, by: Self.batchSize) {
      try burst(min(Self.batchSize, count - start), among: trial.nodes.filter { $0 != follower })
    }
    trial.heal()
    var isGrowing = true
    while isGrowing, lastIndex(follower) < checker.safety.highestCommitted - Self.batchSize {
      let reached = lastIndex(follower)
      isGrowing = try trial.advance(
        until: { lastIndex(follower) > reached }, withinMilliseconds: RaftBounds.progressSeconds * 1_000)
    }
    try agree()
  }
}
