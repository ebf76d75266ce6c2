import LabKit

/// How a follower handles the messages of its term's leader.
extension Raft {
  mutating func stepFollower(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {
    if leader == nil { becomeFollower(&context) }
    leader = sender
    elapsedTicks = 0
    switch message {
    case .append(_, let previousIndex, let previousTerm, let entries, let leaderCommit):
      let reply = append(entries, after: previousIndex, previousTerm, leaderCommit, &context)
      context.send(reply, to: sender)
    case .heartbeat(_, let index, let round):
      commit(upTo: index, &context)
      context.send(.heartbeatReply(term: term, round: round), to: sender)
    case .snapshot(_, let snapshot):
      install(snapshot, &context)
      context.send(.appendReply(term: term, index: committed), to: sender)
    case .timeoutNow where members.contains(id): campaign(isTransfer: true, &context)
    default: break
    }
  }

  private mutating func append(
    _ entries: [LogEntry], after previousIndex: Int, _ previousTerm: Int, _ leaderCommit: Int,
    _ context: inout Context<Self>
  ) -> Message {
    if previousIndex < committed { return .appendReply(term: term, index: committed) }
    guard log.term(at: previousIndex) == previousTerm else {
      let hint = log.findConflict(from: min(previousIndex, log.lastIndex), term: previousTerm)
      return .appendRejection(term: term, index: previousIndex, hintIndex: hint.index, hintTerm: hint.term)
    }
    let firstNew = entries.indices.first { log.term(at: previousIndex + 1 + $0) != entries[$0].term }
    if let firstNew {
      log.truncate(after: previousIndex + firstNew)
      for entry in entries[firstNew...] { log.append(entry) }
      persistLog(&context)
    }
    let lastNew = previousIndex + entries.count
    commit(upTo: min(leaderCommit, lastNew), &context)
    return .appendReply(term: term, index: lastNew)
  }
}
