import LabKit

/// AppendEntries. So far it carries only heartbeats (5.2); in stage 1B you add log replication (5.3).
extension Raft {
  // MARK: Leader

  mutating func becomeLeader(_ context: inout Context<Self>) {
    role = .leader
    leader = id
    context.cancelTimer(.election)
    sendHeartbeats(&context)
  }

  mutating func sendHeartbeats(_ context: inout Context<Self>) {
    context.send(
      .appendRequest(term: currentTerm, previousIndex: 0, previousTerm: 0, entries: [], leaderCommit: 0),
      to: peers)
    context.setTimer(.heartbeat, after: .milliseconds(Self.heartbeatMilliseconds))
  }

  mutating func receiveAppendReply(
    from follower: NodeID, term: Int, isSuccess: Bool, matchIndex: Int, _ context: inout Context<Self>
  ) {
    // While the log is empty, only a newer term matters, and `receive` has handled that.
    if matchIndex > 0 { notImplemented("handling a follower's reply to new entries") }
  }

  // MARK: Follower

  mutating func receiveAppendRequest(
    from leader: NodeID, term: Int, previousIndex: Int, previousTerm: Int, entries: [LogEntry],
    leaderCommit: Int, _ context: inout Context<Self>
  ) {
    guard term == currentTerm else {
      // The reply's term makes the outdated leader step down.
      context.send(.appendReply(term: currentTerm, isSuccess: false, matchIndex: 0), to: leader)
      return
    }
    becomeFollower(of: leader, &context)
    resetElectionTimer(&context)
    if !entries.isEmpty { notImplemented("adding the leader's entries to the log") }
    context.send(.appendReply(term: currentTerm, isSuccess: true, matchIndex: 0), to: leader)
  }
}
