import LabKit

/// AppendEntries: heartbeats, log replication and commitment (5.2, 5.3, 5.4.2).
extension Raft {
  // MARK: Leader

  mutating func becomeLeader(_ context: inout Context<Self>) {
    role = .leader
    leader = id
    // Another leader may have changed the peers' logs since this node last led.
    nextIndex = Dictionary(uniqueKeysWithValues: peers.map { ($0, lastIndex + 1) })
    matchIndex = [:]
    context.cancelTimer(.election)
    sendHeartbeats(&context)
  }

  mutating func sendHeartbeats(_ context: inout Context<Self>) {
    for peer in peers { sendEntries(to: peer, &context) }
    context.setTimer(.heartbeat, after: .milliseconds(Self.heartbeatMilliseconds))
  }

  mutating func replicate(_ context: inout Context<Self>) {
    for peer in peers { sendEntries(to: peer, &context) }
    // A cluster of one node gets no replies.
    advanceCommitIndex(&context)
  }

  /// Sends each entry once. If the request is lost, the peer rejects the next one, and the leader backtracks.
  mutating func sendEntries(to peer: NodeID, _ context: inout Context<Self>) {
    let next = nextIndex[peer] ?? lastIndex + 1
    guard let previousTerm = term(at: next - 1) else {
      preconditionFailure("the leader's log has no entry \(next - 1)")
    }
    context.send(
      .appendRequest(
        term: currentTerm, previousIndex: next - 1, previousTerm: previousTerm,
        entries: Array(log[(next - 1)...]), leaderCommit: commitIndex),
      to: peer)
    nextIndex[peer] = lastIndex + 1
  }

  /// In a rejection, `matchIndex` is only a hint: the `previousIndex` to try next.
  mutating func receiveAppendReply(
    from follower: NodeID, term: Int, isSuccess: Bool, matchIndex index: Int, _ context: inout Context<Self>
  ) {
    guard role == .leader, term == currentTerm else { return }
    // Replies can be reordered, so never go below the index that is known to match.
    let index = max(index, matchIndex[follower] ?? 0)
    let next = nextIndex[follower] ?? lastIndex + 1
    if isSuccess {
      matchIndex[follower] = index
      nextIndex[follower] = max(next, index + 1)
      advanceCommitIndex(&context)
    } else if index + 1 < next {
      nextIndex[follower] = index + 1
      sendEntries(to: follower, &context)
    }
  }

  /// Commits the highest index that a majority stores, but only if its entry is from this term. An entry
  /// from an earlier term can still be overwritten (Figure 8).
  mutating func advanceCommitIndex(_ context: inout Context<Self>) {
    let stored = [lastIndex] + peers.map { matchIndex[$0] ?? 0 }
    let index = stored.sorted(by: >)[majority - 1]
    if term(at: index) == currentTerm { commit(upTo: index, &context) }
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
    guard self.term(at: previousIndex) == previousTerm else {
      let hint = indexBeforeConflict(at: previousIndex)
      context.send(.appendReply(term: currentTerm, isSuccess: false, matchIndex: hint), to: leader)
      return
    }
    merge(entries, after: previousIndex, &context)
    // The request proves that the logs match up to here, and no further (Figure 2).
    let lastNew = previousIndex + entries.count
    commit(upTo: min(leaderCommit, lastNew), &context)
    context.send(.appendReply(term: currentTerm, isSuccess: true, matchIndex: lastNew), to: leader)
  }

  /// Skips the whole conflicting term, so that catching up takes few round trips (end of 5.3).
  func indexBeforeConflict(at previousIndex: Int) -> Int {
    guard let conflictingTerm = term(at: previousIndex) else { return lastIndex }
    var index = previousIndex - 1
    while index > commitIndex, term(at: index) == conflictingTerm { index -= 1 }
    return index
  }

  /// Only a conflict truncates the log, because a late request must not undo a newer one.
  mutating func merge(_ entries: [LogEntry], after previousIndex: Int, _ context: inout Context<Self>) {
    for (offset, entry) in entries.enumerated() {
      let index = previousIndex + 1 + offset
      if term(at: index) == entry.term { continue }
      log.replaceSubrange((index - 1)..., with: entries[offset...])
      persistLog(&context)
      return
    }
  }

  // MARK: All nodes

  /// Raises the commit index, and applies the newly committed entries in order.
  mutating func commit(upTo index: Int, _ context: inout Context<Self>) {
    commitIndex = max(commitIndex, index)
    while lastApplied < commitIndex {
      lastApplied += 1
      let entry = log[lastApplied - 1]
      context.output(.applied(index: lastApplied, term: entry.term, command: entry.command))
    }
  }
}
