import LabKit
import Runner

/// Scripts in which a leader and a follower compact their logs at different indices.
extension RaftCluster {
  /// Fills the log beyond the first snapshot. The link to `follower` changes at the moment when the leader compacts, so the
  /// follower has the entries but does not learn that they are committed.
  func compact(at leader: Int, aheadOf follower: Int, extraEntries: Int, link: LinkProfile) throws {
    let compacts = StatusCondition(field: RaftStatus.Field.snapshotIndex.rawValue, .changed)
    let watch = trial.watch(Watch(.statusChanged, on: leader, where: [compacts])) { [unowned trial] _, _ in
      trial.command(.setLink(from: leader, to: follower, link))
    }
    // One command per millisecond, so that the replies arrive in order and the leader compacts as early as it can.
    for delay in 0..<max(0, RaftBounds.compactionEntries + extraEntries - lastIndex(leader)) {
      propose(to: leader, afterMilliseconds: delay)
    }
    _ = try trial.advance(until: { snapshotIndex(leader) > 0 }, withinMilliseconds: 3_000)
    trial.unwatch(watch)
  }

  /// Makes all links `steady`, and returns the leader and the other nodes in random order.
  func startSteadyCluster() throws -> (leader: Int, others: [Int]) {
    trial.setAllLinks(.steady)
    try agree()
    let leader = try awaitLeader()
    return (leader, trial.choices.shuffled(trial.nodes.filter { $0 != leader }))
  }

  /// A follower compacts entries whose acknowledgements were lost, and then misses a request. That makes even a pipelining
  /// leader return to the last acknowledged entry, which it still has.
  func resendCompactedEntries() throws {
    let (leader, others) = try startSteadyCluster()
    let follower = others[0]
    let rest = trial.nodes.filter { $0 != follower }
    try compact(at: leader, aheadOf: follower, extraEntries: 8, link: .losingEverything)
    try trial.advance(milliseconds: 20)
    trial.setAllLinks(.steady)
    let firstSnapshot = snapshotIndex(leader)
    for _ in 0..<RaftBounds.compactionEntries where snapshotIndex(leader) == firstSnapshot { try agree() }
    trial.command(.cut(from: follower, to: leader, true))
    for _ in 0..<12 where snapshotIndex(follower) <= snapshotIndex(leader) { try agree(among: rest) }
    if snapshotIndex(follower) > snapshotIndex(leader) { trial.reachSituation() }
    trial.isolate([follower])
    try agree(among: rest)
    trial.heal()
    try agree()
  }
}
