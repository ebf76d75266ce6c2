import Checkers
import LabKit
import Runner
import Workloads

/// What stage 1A's scripts require.
extension RaftChecker {
  func requireStillLeader(_ leader: Int, term: Int) throws {
    try require(
      isLeader(leader) && self.term(leader) == term, .healthyLeaderStaysLeader,
      """
      n\(leader) lost its leadership of term \(term) during \(RaftBounds.stableSeconds) s without \
      faults. Nodes: \(describe(Array(trial.nodes)))
      """, at: [leader])
  }

  /// Requires a leader to outlast the first election timeout of a follower that has just restarted.
  func requireUndisturbed(_ leader: Int, by follower: Int, afterSilenceMilliseconds silence: Int) throws {
    let term = term(leader)
    let isDeposed = try trial.advance(
      until: { self.term(leader) != term }, withinMilliseconds: RaftCluster.stableMilliseconds)
    try require(
      !isDeposed, .heartbeats,
      """
      n\(leader) sent nothing to n\(follower) for \(silence) ms while that node was down, and lost its leadership \
      when the node restarted. A leader must also send heartbeats to a follower that does not reply.
      """, at: [leader, follower])
  }

  func requireStepDown(of old: Int, from oldTerm: Int, reaching new: Int) throws {
    try require(
      !(isLeader(old) && term(old) == oldTerm), .oldLeaderStepsDown,
      "n\(old) is still leader of term \(oldTerm), although it can reach n\(new), which has a higher term.",
      at: [old, new])
  }

  func requireNoLeader(in minority: [Int]) throws {
    for node in minority where isLeader(node) {
      throw violation(
        .leaderWithoutMajority,
        """
        n\(node) is leader of term \(term(node)), but it could reach only \(minority.count) of \
        \(trial.nodeCount) nodes.
        """, at: [node])
    }
  }

  /// Checks ten seconds without faults or proposals.
  func requireIdleLeader(_ leader: Int, term: Int, messagesPerSecond perSecond: Int) throws {
    let idleMessages = RaftBounds.idleMessagesASecond
    try require(
      self.term(leader) == term, .healthyLeaderStaysLeader,
      "The term increased from \(term) to \(self.term(leader)) during 10 s without faults.", at: [leader])
    try trial.measure(
      "messages per second on three idle nodes", perSecond, .atMost(idleMessages.upperBound),
      requirement: .messageBudget)
    try require(
      perSecond >= idleMessages.lowerBound, .heartbeats,
      """
      The nodes sent only \(perSecond) messages per second. A leader must send a heartbeat at least \
      every 150 ms.
      """, at: [leader])
  }
}
