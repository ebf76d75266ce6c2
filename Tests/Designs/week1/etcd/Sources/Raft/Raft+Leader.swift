import LabKit

/// Replication, heartbeats and check-quorum.
extension Raft {
  var hasCommittedInTerm: Bool { log.term(at: committed) == term }

  /// Appends and replicates a command, if this node is the leader.
  public mutating func propose(_ command: Command, replyTo token: Token, _ context: inout Context<Self>) {
    guard role == .leader else { return context.reply(.notLeader(hint: leader), to: token) }
    guard transfer == nil else { return context.reply(.refused, to: token) }
    replicate(LogEntry(term: term, command: command), &context)
    context.reply(.accepted(index: log.lastIndex, term: term), to: token)
  }

  mutating func replicate(_ entry: LogEntry, _ context: inout Context<Self>) {
    log.append(entry)
    persistLog(&context)
    _ = advanceCommit(&context)
    for peer in peers { sendAppend(to: peer, &context) }
  }

  mutating func tickLeader(_ context: inout Context<Self>) {
    if elapsedTicks >= Self.electionTicks {
      elapsedTicks = 0
      let active = peers.filter { progress[$0]?.isActive == true }
      guard isQuorum(Set(active + [id])) else { return becomeFollower(&context) }
      for peer in active { progress[peer]?.isActive = false }
    }
    transfer?.ticksLeft -= 1
    if transfer?.ticksLeft == 0 { transfer = nil }
    sendHeartbeats(&context)
  }

  mutating func stepLeader(_ message: Message, from peer: NodeID, _ context: inout Context<Self>) {
    guard var follower = progress[peer] else { return }
    var needsAppend = false
    switch message {
    case .appendReply(_, let index):
      needsAppend = follower.acknowledge(index) && follower.next <= log.lastIndex
    case .appendRejection(_, let index, let hintIndex, let hintTerm):
      let hint = hintTerm > 0 ? log.findConflict(from: hintIndex, term: hintTerm).index : hintIndex
      needsAppend = follower.backUp(rejected: index, hint: hint)
    case .heartbeatReply(_, let round):
      follower.acknowledgedRound = max(follower.acknowledgedRound, round)
      // The last probe or snapshot may have been lost.
      follower.isPaused = false
      if follower.state == .snapshot { follower.become(.probe) }
      needsAppend = follower.match < log.lastIndex || follower.state == .probe
    default: return
    }
    follower.isActive = true
    progress[peer] = follower
    if follower.match > committed, advanceCommit(&context) {
      for peer in peers { sendAppend(to: peer, &context) }
    } else if needsAppend {
      sendAppend(to: peer, &context)
    }
    if transfer?.target == peer { continueTransfer(&context) }
    if isRemoved { becomeFollower(&context) }
  }

  /// A heartbeat has no consistency check, so its commit index is capped at what the follower is known to have.
  func sendHeartbeats(_ context: inout Context<Self>) {
    for peer in peers {
      let commit = min(progress[peer]?.match ?? 0, committed)
      context.send(.heartbeat(term: term, commit: commit, round: readRound), to: peer)
    }
  }

  /// The highest value that a majority of the members has reached.
  func quorumValue(own: Int, _ value: (Progress) -> Int) -> Int {
    members.map { $0 == id ? own : progress[$0].map(value) ?? 0 }.sorted(by: >)[quorum - 1]
  }

  private mutating func sendAppend(to peer: NodeID, _ context: inout Context<Self>) {
    guard var follower = progress[peer], !follower.isPaused else { return }
    if let previousTerm = log.term(at: follower.next - 1) {
      let entries = log.slice(from: follower.next, limit: Self.maxBatch)
      context.send(
        .append(
          term: term, previousIndex: follower.next - 1, previousTerm: previousTerm, entries: entries,
          commit: committed), to: peer)
      if follower.state == .replicate { follower.next += entries.count }
    } else {
      context.send(.snapshot(term: term, snapshot: log.snapshot), to: peer)
      follower.state = .snapshot
    }
    follower.isPaused = follower.state != .replicate
    progress[peer] = follower
  }

  private mutating func advanceCommit(_ context: inout Context<Self>) -> Bool {
    let index = quorumValue(own: log.lastIndex) { $0.match }
    guard index > committed, log.term(at: index) == term else { return false }
    commit(upTo: index, &context)
    return true
  }
}
