import LabKit

extension Raft {
  static let maxEntriesPerMessage = 64

  // MARK: Leader

  mutating func appendAsLeader(_ entry: LogEntry, _ context: inout Context<Self>) {
    log.append(entry)
    context.persist(log, under: "log")
    if entry.members != nil {
      progress = Dictionary(
        uniqueKeysWithValues: peers.map {
          ($0, progress[$0] ?? Progress(next: log.lastIndex, recentlyActive: true))
        })
    }
    for peer in peers { sendAppend(to: peer, &context) }
    maybeCommit(&context)
  }

  mutating func sendAppend(to peer: NodeID, _ context: inout Context<Self>) {
    guard let pr = progress[peer], !pr.isPaused else { return }
    guard let prevTerm = log.term(at: pr.next - 1) else {
      progress[peer]?.mode = .snapshot(pending: log.snapshot.index)
      return send(.snapshot(log.snapshot), to: peer, &context)
    }
    let entries = log.slice(from: pr.next, limit: Self.maxEntriesPerMessage)
    send(
      .append(.init(prevIndex: pr.next - 1, prevTerm: prevTerm, entries: entries, commit: commitIndex)),
      to: peer, &context)
    progress[peer]?.sent(upTo: pr.next - 1 + entries.count)
  }

  mutating func broadcastHeartbeat(_ context: inout Context<Self>) {
    round += 1
    for peer in peers {
      guard let pr = progress[peer] else { continue }
      send(.heartbeat(.init(commit: min(pr.match, commitIndex), round: round)), to: peer, &context)
    }
    context.setTimer(.heartbeat, after: .milliseconds(Self.heartbeatInterval))
  }

  mutating func handleHeartbeatResponse(
    _ response: HeartbeatResponse, from peer: NodeID, _ context: inout Context<Self>
  ) {
    guard let pr = progress[peer] else { return }
    progress[peer]?.recentlyActive = true
    progress[peer]?.round = max(pr.round, response.round)
    if pr.isPaused { progress[peer]?.mode = .probe(paused: false) }
    if pr.match < log.lastIndex { sendAppend(to: peer, &context) }
  }

  mutating func handleAppendResponse(
    _ response: AppendEntriesResponse, from peer: NodeID, _ context: inout Context<Self>
  ) {
    progress[peer]?.recentlyActive = true
    guard var pr = progress[peer] else { return }
    if response.success {
      guard pr.accepted(upTo: response.index) else { return }
      progress[peer] = pr
      maybeCommit(&context)
      guard state == .leader else { return }
      if pr.next <= log.lastIndex { sendAppend(to: peer, &context) }
      if transferee == peer, pr.match == log.lastIndex { send(.timeoutNow, to: peer, &context) }
    } else {
      let hint = log.lastIndex(atOrBelow: response.hintIndex, withTermAtMost: response.hintTerm)
      guard pr.rejected(response.index, hint: hint) else { return }
      progress[peer] = pr
      sendAppend(to: peer, &context)
    }
  }

  mutating func maybeCommit(_ context: inout Context<Self>) {
    let matches = members.map { $0 == id ? log.lastIndex : progress[$0]?.match ?? 0 }.sorted(by: >)
    let index = matches[quorum - 1]
    if log.term(at: index) == hard.term { commit(upTo: index, &context) }
    if !mayCampaign { becomeFollower(leader: nil, &context) }
  }

  mutating func checkQuorum(_ context: inout Context<Self>) {
    let active = members.count { $0 == id || progress[$0]?.recentlyActive == true }
    guard active >= quorum else { return becomeFollower(leader: nil, &context) }
    for peer in peers { progress[peer]?.recentlyActive = false }
    context.setTimer(.quorum, after: .milliseconds(Self.electionTimeout.upperBound))
  }

  /// The latest round of heartbeats that a majority has answered.
  var confirmedRound: Int {
    members.map { $0 == id ? round : progress[$0]?.round ?? 0 }.sorted(by: >)[quorum - 1]
  }

  var hasCommittedInTerm: Bool { log.term(at: commitIndex) == hard.term }

  // MARK: Follower

  mutating func handleAppend(_ request: AppendEntries, from leader: NodeID, _ context: inout Context<Self>) {
    if request.prevIndex < commitIndex {
      return send(.appendResponse(.init(success: true, index: commitIndex)), to: leader, &context)
    }
    guard log.term(at: request.prevIndex) == request.prevTerm else {
      let hint = log.lastIndex(atOrBelow: request.prevIndex, withTermAtMost: request.prevTerm)
      return send(
        .appendResponse(
          .init(success: false, index: request.prevIndex, hintIndex: hint, hintTerm: log.term(at: hint) ?? 0)),
        to: leader, &context)
    }
    if log.merge(request.entries, after: request.prevIndex) { context.persist(log, under: "log") }
    let last = request.prevIndex + request.entries.count
    commit(upTo: min(request.commit, last), &context)
    send(.appendResponse(.init(success: true, index: last)), to: leader, &context)
  }

  mutating func handleSnapshot(_ snapshot: Snapshot, from leader: NodeID, _ context: inout Context<Self>) {
    if snapshot.index > commitIndex {
      if log.term(at: snapshot.index) == snapshot.term {
        // As etcd does: we hold these entries already, so only the commit index moves.
        commit(upTo: snapshot.index, &context)
      } else {
        log = RaftLog(snapshot: snapshot)
        context.persist(log, under: "log")
        restoreStateMachine(&context)
      }
    }
    send(.appendResponse(.init(success: true, index: commitIndex)), to: leader, &context)
  }

  // MARK: Both

  mutating func restoreStateMachine(_ context: inout Context<Self>) {
    commitIndex = log.snapshot.index
    applied = log.snapshot.index
    context.output(.restored(index: log.snapshot.index, snapshot: log.snapshot.data))
  }

  mutating func commit(upTo index: Int, _ context: inout Context<Self>) {
    commitIndex = max(commitIndex, index)
    while applied < commitIndex, let entry = log[applied + 1] {
      applied += 1
      context.output(.applied(index: applied, term: entry.term, command: entry.command))
    }
  }
}
