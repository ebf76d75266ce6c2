import Checkers

/// Who the members are, and how they may change (Raft thesis, 4.1).
///
/// A node shows the members that its log tells: those of its latest entry that changes them, committed or not. Which
/// entries do is learned from leaders, who show other members in the very step in which they append one.
extension RaftSafety {
  /// An entry that changed the members.
  struct MembershipEntry: Hashable, Sendable {
    let index: Int
    let term: Int
    let members: UInt64
  }

  // MARK: - Majorities

  /// Those of whom a majority counts for the node: its own members, as its log tells them.
  func voters(of node: Int) -> UInt64 {
    let shown = members[node].shown.members
    return shown == 0 ? firstMembers : shown
  }

  func isMajority(_ bits: UInt64, of voters: UInt64) -> Bool {
    (bits & voters).nonzeroBitCount * 2 > voters.nonzeroBitCount
  }

  /// Whether some nodes are a majority of the members at an index, or of those after a later change.
  ///
  /// A follower is the first to show a commit if a crash interrupted the leader's handler, and its own log may have other members.
  func leaderCouldCommit(_ index: Int, storedOn bits: UInt64) -> Bool {
    let atIndex = membershipEntries.last { $0.index <= index }?.members ?? firstMembers
    return isMajority(bits, of: atIndex)
      || membershipEntries.contains { $0.index > index && isMajority(bits, of: $0.members) }
  }

  /// The voters in words: their number where all nodes are.
  func electorate(of node: Int) -> Text {
    let voters = voters(of: node)
    return voters.nonzeroBitCount == nodes
      ? "the \(nodes)-node cluster" : "the members \(names(nodes(in: voters)))"
  }

  // MARK: - Rules

  mutating func checkMembers(
    _ node: Int, from before: RaftState, to state: RaftState, changedFrom: Int
  ) throws(Violation) {
    if state.members == 0, before.members == 0 { return }
    guard state.members != 0, state.members & ~(UInt64.max >> UInt64(64 - nodes)) == 0 else {
      throw noMembers(node)
    }
    let told = membersTold(node, state)
    if state.members == told { return }
    let index = logs[node].count
    guard state.role == .leader, before.role == .leader, before.term == state.term, changedFrom <= index,
      index > state.snapshotIndex, logs[node][index - 1].term == state.term
    else { throw membersUnlikeLog(node, state, told) }
    guard (state.members ^ told).nonzeroBitCount == 1 else { throw manyAtOnce(node, index, state, told) }
    // A change may have waited for what the very same step commits before it, by the members until then.
    var committed = max(before.commitIndex, min(state.commitIndex, index - 1))
    while committed > before.commitIndex,
      !isMajority(holders(of: logs[node][committed - 1], at: committed), of: told)
    { committed -= 1 }
    try checkEarlierChange(node, index, committed: committed, from: before)
    try checkOwnCommit(node, index, committed: committed, from: before)
    let place = membershipEntries.firstIndex { $0.index > index } ?? membershipEntries.count
    membershipEntries.insert(
      MembershipEntry(index: index, term: state.term, members: state.members), at: place)
  }

  /// The latest change in the node's log, or under its snapshot.
  private func latestChange(_ node: Int, _ snapshotIndex: Int) -> MembershipEntry? {
    membershipEntries.last { entry in
      // What a snapshot covers may look outdated here, unless the node was the first to commit it, in this very step.
      if entry.index <= min(snapshotIndex, highestCommitted) {
        return committedEntries[entry.index - 1].mark.term == entry.term
      }
      return entry.index <= logs[node].count && logs[node][entry.index - 1].term == entry.term
    }
  }

  private func membersTold(_ node: Int, _ state: RaftState) -> UInt64 {
    latestChange(node, state.snapshotIndex)?.members ?? firstMembers
  }

  /// A change begins when the one before it is committed.
  private func checkEarlierChange(
    _ node: Int, _ index: Int, committed: Int, from before: RaftState
  ) throws(Violation) {
    guard let earlier = latestChange(node, before.snapshotIndex), earlier.index > committed else { return }
    throw Violation(
      .oneMembershipChangeAtTime,
      seen:
        """
        \(name(node)), leader of term \(before.term), appended a membership change at index \(index) \
        before the change at index \(earlier.index) was committed.
        """,
      subjects: [Subject(.entry, index), Subject(.entry, earlier.index)], nodeIndices: [node])
  }

  /// Without an entry of its own term, a leader does not know which earlier change may still be committed.
  private func checkOwnCommit(
    _ node: Int, _ index: Int, committed commit: Int, from before: RaftState
  ) throws(Violation) {
    var term = 0
    if commit > before.snapshotIndex, commit <= logs[node].count {
      term = logs[node][commit - 1].term
    } else if commit > 0, commit <= highestCommitted {
      term = committedEntries[commit - 1].mark.term
    }
    if term == before.term || term == EntryMark.unseen.term { return }
    throw Violation(
      .newLeaderCommitsBeforeChangingMembers,
      seen: commit == 0
        ? """
        \(name(node)), leader of term \(before.term), appended a membership change at index \(index) \
        before committing an entry of its own term.
        """
        : """
        \(name(node)), leader of term \(before.term), appended a membership change at index \(index) \
        before committing an entry of its own term. Its last committed entry, at index \(commit), has \
        term \(term).
        """,
      subjects: [Subject(.entry, index)], nodeIndices: [node])
  }

  // MARK: - Words

  private func noMembers(_ node: Int) -> Violation {
    Violation(
      .membersAreNodesOfCluster,
      seen: "\(name(node)) reports an empty member list, or a member that is not a node of this cluster.",
      nodeIndices: [node])
  }

  private func membersUnlikeLog(_ node: Int, _ state: RaftState, _ told: UInt64) -> Violation {
    let (shown, expected) = (names(nodes(in: state.members)), names(nodes(in: told)))
    let evidence: Text =
      if let change = latestChange(node, state.snapshotIndex) {
        """
        \(name(node)) reports the members \(shown), but the membership change at index \(change.index) \
        sets them to \(expected).
        """
      } else {
        """
        \(name(node)) reports the members \(shown), but its log and snapshot contain no membership \
        change, so the members are still \(expected).
        """
      }
    return Violation(
      .membershipMatchesLog,
      seen: evidence,
      subjects: nodes(in: state.members ^ told).prefix(3).map { Subject(.member, name($0)) },
      nodeIndices: [node])
  }

  private func manyAtOnce(_ node: Int, _ index: Int, _ state: RaftState, _ told: UInt64) -> Violation {
    Violation(
      .changeAddsOrRemovesOneMember,
      seen:
        """
        \(name(node)), leader of term \(state.term), changed the members at index \(index) from \
        \(names(nodes(in: told))) to \(names(nodes(in: state.members))). Unless a change adds or removes \
        exactly one member, the old and new majorities may not overlap.
        """,
      subjects: [Subject(.entry, index)], nodeIndices: [node])
  }
}
