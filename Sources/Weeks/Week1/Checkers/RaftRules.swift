import Checkers
import LabKit

/// The rules, each judged where its event makes it possible to break.
extension RaftSafety {
  // MARK: - Elections

  mutating func checkElection(_ node: Int, from before: RaftState, to state: RaftState) throws(Violation) {
    try checkTerm(node, from: before, to: state)
    try checkVoteStays(node, from: before, to: state)
    if state.vote >= 0, state.vote != before.vote || state.term != before.term {
      try checkVote(node, state)
    }
    // A term that a node only heard of, and answered nobody in, may be forgotten in a crash.
    if state.term > members[node].promisedTerm,
      state.vote >= 0 || state.leader >= 0 || isCampaigning(state.role)
    {
      members[node].promisedTerm = state.term
    }
    if state.role == .leader, before.role != .leader || before.term != state.term {
      try checkElectionSafety(node, state.term)
      try checkMajorityOfVotes(node, state.term)
    }
  }

  private func isCampaigning(_ role: RaftState.Role) -> Bool { role == .candidate || role == .leader }

  private func checkTerm(_ node: Int, from before: RaftState, to state: RaftState) throws(Violation) {
    guard state.term < before.term else { return }
    throw Violation(
      .termNeverDecreases,
      seen: "The term of \(name(node)) decreased from \(before.term) to \(state.term).",
      nodeIndices: [node])
  }

  private func checkVoteStays(_ node: Int, from before: RaftState, to state: RaftState) throws(Violation) {
    guard before.vote >= 0, state.vote < 0, state.term == before.term else { return }
    throw Violation(
      .oneVotePerTerm.headed("A vote lasts for its term", rule: "A node keeps its vote until its term ends."),
      seen: """
        \(name(node)) voted for \(name(before.vote)) in term \(state.term), but now reports no vote in that \
        term. It could vote again, for another candidate.
        """,
      nodeIndices: [node])
  }

  private mutating func checkVote(_ node: Int, _ state: RaftState) throws(Violation) {
    let earlier = terms[state.term]?.votes[node] ?? -1
    if earlier == state.vote { return }
    guard earlier < 0 else {
      throw Violation(
        .oneVotePerTerm,
        seen:
          """
          \(name(node)) voted for \(name(earlier)) in term \(state.term), then for \(name(state.vote)) in \
          the same term.
          """,
        nodeIndices: [node, earlier, state.vote])
    }
    let empty = emptyTerm
    terms[state.term, default: empty].votes[node] = state.vote
    members[node].latestVoteTerm = state.term
  }

  private mutating func checkElectionSafety(_ node: Int, _ term: Int) throws(Violation) {
    let earlier = terms[term]?.leader ?? -1
    guard earlier < 0 || earlier == node else {
      let pair = [min(earlier, node), max(earlier, node)]
      throw Violation(
        .electionSafety,
        seen: "\(names(pair)) were both leader in term \(term).",
        nodeIndices: [node, earlier])
    }
    let empty = emptyTerm
    terms[term, default: empty].leader = node
  }

  private func checkMajorityOfVotes(_ node: Int, _ term: Int) throws(Violation) {
    guard let record = terms[term] else { return }
    var bits: UInt64 = 0
    for (voter, vote) in record.votes.enumerated() where vote == node { bits |= 1 << UInt64(voter) }
    for doubtful in record.doubtfulVotes where doubtful.vote == node { bits |= 1 << UInt64(doubtful.node) }
    guard !isMajority(bits, of: voters(of: node)) else { return }
    let voters = nodes(in: bits)
    throw Violation(
      .leaderWithoutMajority,
      seen: voters.isEmpty
        ? """
        \(name(node)) became leader of term \(term), but no node reported a vote for it. It needs a \
        majority of \(electorate(of: node)). Votes are read from each node's `status`.
        """
        : """
        \(name(node)) became leader of term \(term), but only \(names(voters)) reported a vote for it, \
        which is not a majority of \(electorate(of: node)). Votes are read from each node's `status`.
        """,
      nodeIndices: [node])
  }

  private var emptyTerm: TermRecord { TermRecord(votes: ContiguousArray(repeating: -1, count: nodes)) }

  // MARK: - Logs

  /// An entry with the same index and term has the same content, and the same entry before it, everywhere.
  mutating func checkLogMatching(_ node: Int, _ index: Int, _ previousTerm: Int) throws(Violation) {
    let mark = logs[node][index - 1]
    let record = EntryTable.Record(
      term: mark.term, digest: mark.digest, previousTerm: previousTerm, node: Int32(node))
    guard let place = entries.find(index, orAdd: record) else { return }
    let known = entries[place]
    if known.digest != mark.digest { throw differentContent(node, Int(known.node), index, mark.term) }
    if known.previousTerm == previousTerm || previousTerm == EntryMark.unseen.term { return }
    if known.previousTerm == EntryMark.unseen.term {
      entries[place].previousTerm = previousTerm
      return
    }
    throw differentPrefix(node, index, mark.term, previousTerm, known)
  }

  /// The first entry after a new snapshot must follow the committed entry at which the snapshot ends.
  mutating func checkSuffixAfterSnapshot(_ node: Int, _ state: RaftState) throws(Violation) {
    let index = state.snapshotIndex
    guard index < min(state.lastIndex, logs[node].count), logs[node][index] != .unseen,
      let last = committed(at: index)
    else { return }
    do {
      try checkLogMatching(node, index + 1, last.term)
    } catch {
      throw Violation(
        .logMatching.headed(
          "A log that conflicts with a snapshot is discarded",
          rule: "A node must discard its whole log if it conflicts with a snapshot."),
        seen: """
          \(name(node)) installed a snapshot that ends at index \(index) in term \(last.term), but kept \
          entries that followed an entry of another term at that index.
          """,
        subjects: [Subject(.entry, index + 1), Subject(.entry, index)], nodeIndices: [node])
    }
  }

  private func differentContent(_ node: Int, _ other: Int, _ index: Int, _ term: Int) -> Violation {
    Violation(
      .logMatching,
      seen: node == other
        ? "\(name(node)) replaced its entry at index \(index) with a different entry of the same term \(term)."
        : """
        \(names([min(node, other), max(node, other)])) had different entries at index \(index) with the \
        same term \(term).
        """,
      subjects: [Subject(.entry, index)], nodeIndices: node == other ? [node] : [node, other])
  }

  private func differentPrefix(
    _ node: Int, _ index: Int, _ term: Int, _ previousTerm: Int, _ known: EntryTable.Record
  ) -> Violation {
    Violation(
      .logMatching,
      seen: """
        On \(name(node)), the entry at index \(index) with term \(term) follows an entry of term \
        \(previousTerm), but on \(name(Int(known.node))) it followed an entry of term \
        \(known.previousTerm).
        """,
      subjects: [Subject(.entry, index), Subject(.entry, index - 1)], nodeIndices: [node, Int(known.node)])
  }

  /// Notes what a running node removes although it is committed: whatever makes it cut its log, a conflict or a snapshot,
  /// concerns entries that are not. Judged with the status that follows, as that tells in which term the node did it.
  mutating func noteCommittedLoss(_ node: Int, from changed: Int, first: Int, marks: Span<EntryMark>) {
    let end = min(logs[node].count, highestCommitted)
    // What the node itself counts as committed is judged with the status as well.
    let start = max(changed, members[node].shown.commitIndex + 1)
    guard start <= end else { return }
    for index in start...end {
      let mark = logs[node][index - 1]
      let committed = committedEntries[index - 1]
      guard mark != .unseen, mark == committed.mark else { continue }
      let offset = index - first
      if offset < marks.count, marks[offset] == mark { continue }
      if let known = members[node].committedLoss, known.entry.shownTerm <= committed.shownTerm { continue }
      members[node].committedLoss = CommittedLoss(index: index, entry: committed)
    }
  }

  /// A node in an older term may follow its leader and drop what a leader of a newer term, which it has not heard of,
  /// commits without it.
  private mutating func checkCommittedLoss(_ node: Int, _ state: RaftState) throws(Violation) {
    guard let (index, entry) = members[node].committedLoss.take().map({ ($0.index, $0.entry) }),
      entry.shownTerm <= state.term
    else {
      return
    }
    let violation = Violation(
      .committedEntriesAreNeverLost,
      seen:
        """
        \(name(node)) removed the entry of term \(entry.mark.term) at index \(index) from its log, \
        although it is committed.
        """,
      subjects: [Subject(.entry, index)], nodeIndices: [node])
    throw blamingCommit(of: index, violation, citing: .olderEntriesMayBeOverwritten)
  }

  /// What could not be judged before the status told what the snapshot hides, and whether the node still leads.
  mutating func checkLog(_ node: Int, from before: RaftState, to state: RaftState) throws(Violation) {
    try checkCommittedLoss(node, state)
    let lost = members[node].lostIndex
    members[node].lostIndex = 0
    if lost > state.snapshotIndex, before.role == .leader, state.role == .leader, before.term == state.term {
      throw lostByLeader(node, lost, state.term)
    }
    let first = members[node].changedFrom
    if first > 1, first <= logs[node].count, first - 1 > state.snapshotIndex {
      try checkLogMatching(node, first, logs[node][first - 2].term)
    }
  }

  private func lostByLeader(_ node: Int, _ index: Int, _ term: Int) -> Violation {
    Violation(
      .leaderAppendOnly,
      seen: index <= logs[node].count
        ? """
        \(name(node)), leader of term \(term), replaced the entry of term \(members[node].lostTerm) at \
        index \(index) in its own log.
        """
        : """
        \(name(node)), leader of term \(term), removed the entry of term \(members[node].lostTerm) at \
        index \(index) from its own log.
        """,
      subjects: [Subject(.entry, index)], nodeIndices: [node])
  }

  // MARK: - Commitment

  mutating func checkCommit(
    _ node: Int, from before: RaftState, to state: RaftState, changedFrom: Int
  ) throws(Violation) {
    if state.commitIndex < before.commitIndex { throw commitFell(node, before, state) }
    if state.commitIndex > logs[node].count, state.commitIndex > state.snapshotIndex {
      throw commitPastEnd(node, before, state)
    }
    if state.snapshotIndex > logs[node].count { try requirePlausibleSnapshot(node, state.snapshotIndex) }
    let known = highestCommitted
    // A snapshot holds what was applied, so that it says as much as a commit index.
    let claimed = max(state.commitIndex, state.snapshotIndex)
    if claimed > known {
      for index in (known + 1)...claimed { try checkNewlyCommitted(node, index, state, from: before) }
      members[node].latestCommits = known..<claimed
    }
    let start = max(min(before.commitIndex + 1, changedFrom), state.snapshotIndex + 1, 1)
    let end = min(state.commitIndex, known)
    if start <= end {
      for index in start...end {
        try checkCommittedStays(
          node, index, isFollowerAdvancing: state.role != .leader && index > before.commitIndex)
      }
    }
  }

  private func commitFell(_ node: Int, _ before: RaftState, _ state: RaftState) -> Violation {
    Violation(
      .commitIndexNeverDecreases,
      seen: """
        \(name(node)) had committed up to index \(before.commitIndex), but its commit index decreased to \
        \(state.commitIndex) without a restart.
        """,
      subjects: [Subject(.entry, before.commitIndex)], nodeIndices: [node])
  }

  private func commitPastEnd(_ node: Int, _ before: RaftState, _ state: RaftState) -> Violation {
    let end = max(logs[node].count, state.snapshotIndex)
    return Violation(
      before.commitIndex > end ? .committedEntriesAreNeverLost : .commitIndexIsWithinLog,
      seen: "\(name(node)) reports commit index \(state.commitIndex), but its log ends at index \(end).",
      subjects: [Subject(.entry, end + 1)], nodeIndices: [node])
  }

  private mutating func requirePlausibleSnapshot(_ node: Int, _ index: Int) throws(Violation) {
    if index > highestIndex + Self.indexSlack {
      throw Violation(
        .snapshotIndexExists,
        seen: """
          \(name(node)) reports a snapshot up to index \(index), but no log has grown past index \
          \(highestIndex) yet.
          """,
        subjects: [Subject(.entry, index)], nodeIndices: [node])
    }
    highestIndex = max(highestIndex, index)
  }

  private mutating func checkNewlyCommitted(
    _ node: Int, _ index: Int, _ state: RaftState, from before: RaftState
  ) throws(Violation) {
    let own = index <= logs[node].count ? logs[node][index - 1] : .unseen
    var mark = own
    var bits = holders(of: own, at: index)
    let voters = voters(of: node)
    // What comes before a change that a leader appends in the same step may be committed by the members until then.
    let earlierVoters =
      before.role == .leader && before.members != 0 && index < logs[node].count ? before.members : voters
    if index <= state.snapshotIndex, !isMajority(bits, of: voters) {
      // The node's own copy may be what an installed snapshot replaced.
      for other in 0..<nodes where index <= logs[other].count && !isMajority(bits, of: voters) {
        mark = logs[other][index - 1]
        bits = holders(of: mark, at: index)
      }
    }
    let isFollowing = state.role != .leader && before.role != .leader
    guard
      isMajority(bits, of: voters) || isMajority(bits, of: earlierVoters)
        || (isFollowing && leaderCouldCommit(index, storedOn: bits))
    else {
      throw commitWithoutMajority(node, index, own, state, from: before)
    }
    // An entry that every node stores is safe, whatever its term.
    let isCounted =
      before.role == .leader && state.role == .leader && bits & voters != voters
      && (1...max(1, logs[node].count)).contains(state.commitIndex) && index <= logs[node].count
      && logs[node][state.commitIndex - 1].term < state.term
    committedEntries.append(
      CommittedEntry(mark: mark, shownTerm: state.term, countingLeader: isCounted ? Int8(node) : nil))
    for leader in 0..<nodes
    where members[leader].shown.role == .leader && members[leader].shown.term > state.term {
      if lacks(leader, mark, index) { throw leaderLacks(leader, index, mark, state.term) }
    }
  }

  /// The nodes whose log holds the entry, or whose snapshot covers its index.
  func holders(of mark: EntryMark, at index: Int) -> UInt64 {
    var bits: UInt64 = 0
    for node in 0..<nodes where !lacks(node, mark, index) { bits |= 1 << UInt64(node) }
    return bits
  }

  /// The first committed index whose entry the node has neither in its log nor in its snapshot.
  func firstMissingIndex(on node: NodeID) -> Int? {
    committedEntries.indices.first { lacks(node.index, committedEntries[$0].mark, $0 + 1) }.map { $0 + 1 }
  }

  private func lacks(_ node: Int, _ mark: EntryMark, _ index: Int) -> Bool {
    if index <= members[node].shown.snapshotIndex { return false }
    return index > logs[node].count || logs[node][index - 1] != mark || mark == .unseen
  }

  private func commitWithoutMajority(
    _ node: Int, _ index: Int, _ own: EntryMark, _ state: RaftState, from before: RaftState
  ) -> Violation {
    let holding = nodes(in: holders(of: own, at: index))
    let requirement: Requirement =
      if index > state.commitIndex {
        .onlyAppliedEntriesAreCompacted
      } else if state.role == .leader || before.role == .leader {
        .commitNeedsMajority
      } else {
        .followerCommitsAfterLeader
      }
    let claim: Text =
      index <= state.snapshotIndex
      ? "\(name(node)), in term \(state.term), included the uncommitted index \(index) in its snapshot."
      : """
      \(name(node)), in term \(state.term), marked the entry of term \(own.term) at index \(index) as \
      committed.
      """
    return Violation(
      requirement,
      seen: """
        \(claim) The entry is stored only on \(names(holding)), which is not a majority of \
        \(electorate(of: node)).
        """,
      subjects: [Subject(.entry, index)], nodeIndices: [node])
  }

  private mutating func checkCommittedStays(
    _ node: Int, _ index: Int, isFollowerAdvancing: Bool
  ) throws(Violation) {
    let committed = committedEntries[index - 1].mark
    let own = logs[node][index - 1]
    if own == committed { return }
    if committed == .unseen {
      committedEntries[index - 1].mark = own
      return
    }
    let held: Text =
      own == .unseen
      ? "no entry"
      : own.term == committed.term ? "a different entry of the same term" : "an entry of term \(own.term)"
    throw Violation(
      isFollowerAdvancing ? .followerCommitsOnlyMatchingEntries : .committedEntriesAreNeverLost,
      seen:
        """
        \(name(node)) treats index \(index) as committed and has \(held) there, but the committed entry \
        at that index has term \(committed.term).
        """,
      subjects: [Subject(.entry, index)], nodeIndices: [node])
  }

  func checkLeaderCompleteness(_ node: Int, _ state: RaftState) throws(Violation) {
    let first = max(state.snapshotIndex + 1, 1)
    guard first <= highestCommitted else { return }
    for index in first...highestCommitted {
      let entry = committedEntries[index - 1]
      if entry.shownTerm < state.term, entry.mark != .unseen, lacks(node, entry.mark, index) {
        throw leaderLacks(node, index, entry.mark, entry.shownTerm)
      }
    }
  }

  private func leaderLacks(_ node: Int, _ index: Int, _ mark: EntryMark, _ shownTerm: Int) -> Violation {
    let violation = Violation(
      .leaderCompleteness,
      seen: """
        \(name(node)) is leader of term \(members[node].shown.term), but its log lacks the entry of term \
        \(mark.term) at index \(index), which was committed in term \(shownTerm).
        """,
      subjects: [Subject(.entry, index)], nodeIndices: [node])
    return blamingRestart(for: mark, at: index, violation)
      ?? blamingCommit(of: index, violation, citing: .noCommitByCountingOlderEntries)
  }

  /// If nodes lost a committed entry in a restart, persistence is at fault, and not the election.
  private func blamingRestart(for mark: EntryMark, at index: Int, _ violation: Violation) -> Violation? {
    let affected = (0..<nodes).filter { node in
      guard let lost = entriesLostInRestart[node], lost.indices.contains(index - 1) else { return false }
      return lost[index - 1] == mark && lacks(node, mark, index)
    }
    guard !affected.isEmpty else { return nil }
    var violation = violation.citing(.entriesSurviveRestarts)
    violation.seen += " \(names(affected)) had that entry, but lost it in a restart."
    violation.nodes =
      affected.map(NodeID.init(index:)) + violation.nodes.filter { !affected.contains($0.index) }
    return violation
  }

  /// If a lost entry was committed as in Figure 8, that commit broke the rule, and not the election or the truncation.
  private func blamingCommit(
    of index: Int, _ violation: Violation, citing requirement: Requirement
  ) -> Violation {
    guard committedEntries.indices.contains(index - 1),
      let leader = committedEntries[index - 1].countingLeader
    else { return violation }
    var violation = violation.citing(requirement)
    violation.seen += " \(name(Int(leader))) committed it by counting replicas."
    violation.include(nodes: [NodeID(index: Int(leader))])
    return violation
  }

  // MARK: - State machines

  func checkOrder(_ node: Int, _ index: Int) throws(Violation) {
    let last = members[node].lastApplied
    guard index == max(last, 0) + 1 else {
      let skipsSnapshot = last < 0 && members[node].snapshotAtBoot > 0
      throw appliedOutOfOrder(
        node, index, skipsSnapshot ? .restoredPrecedesApplied : .entriesAreAppliedInOrder,
        "\(name(node)) applied index \(index).")
    }
    if last < 0, members[node].snapshotAtBoot > 0 {
      throw Violation(
        .snapshotIsRestoredBeforeApplying,
        seen:
          """
          \(name(node)) applied index 1 after a restart without first restoring its snapshot, which covers \
          indices 1 to \(members[node].snapshotAtBoot).
          """,
        subjects: [Subject(.entry, 1)], nodeIndices: [node])
    }
  }

  func checkRestoreOrder(_ node: Int, _ index: Int) throws(Violation) {
    guard index >= max(members[node].lastApplied, 0) else {
      throw appliedOutOfOrder(
        node, index, .staleSnapshotsAreNotInstalled, "\(name(node)) restored a snapshot up to index \(index)."
      )
    }
    guard index <= highestCommitted else {
      throw appliedTooEarly(
        node, index, .restoredIndexIsCommitted, "\(name(node)) restored a snapshot up to index \(index).")
    }
  }

  private func appliedOutOfOrder(
    _ node: Int, _ index: Int, _ requirement: Requirement, _ what: Text
  ) -> Violation {
    let last = members[node].lastApplied
    return Violation(
      requirement,
      seen: last < 0
        ? "\(what) It had applied nothing since it started, so index 1 must come next."
        : "\(what) It had applied up to index \(last), so index \(last + 1) must come next.",
      subjects: [Subject(.entry, index)], nodeIndices: [node])
  }

  func checkCommittedFirst(_ node: Int, _ index: Int) throws(Violation) {
    guard index <= highestCommitted, index <= members[node].shown.commitIndex else {
      throw appliedTooEarly(
        node, index, .onlyCommittedEntriesAreApplied, "\(name(node)) applied index \(index).")
    }
  }

  private func appliedTooEarly(
    _ node: Int, _ index: Int, _ requirement: Requirement, _ what: Text
  ) -> Violation {
    Violation(
      requirement,
      seen:
        """
        \(what) Its commit index was only \(members[node].shown.commitIndex), and the cluster had \
        committed up to index \(highestCommitted).
        """,
      subjects: [Subject(.entry, index)], nodeIndices: [node])
  }

  mutating func checkStateMachineSafety(
    _ node: Int, _ index: Int, _ term: Int, _ command: UInt64?
  ) throws(Violation) {
    let committed = committedEntries[index - 1].mark
    if committed.term != term, committed != .unseen {
      throw Violation(
        .stateMachineSafety,
        seen:
          """
          \(name(node)) applied an entry of term \(term) at index \(index), but the committed entry at that \
          index has term \(committed.term).
          """,
        subjects: [Subject(.entry, index)], nodeIndices: [node])
    }
    while appliedEntries.count < index {
      appliedEntries.append(AppliedEntry(node: -1, term: 0, command: nil))
    }
    let earlier = appliedEntries[index - 1]
    if earlier.node < 0 {
      appliedEntries[index - 1] = AppliedEntry(node: node, term: term, command: command)
    } else if earlier.term != term || earlier.command != command {
      throw appliedDifferently(node, index, term, earlier)
    }
  }

  private func appliedDifferently(
    _ node: Int, _ index: Int, _ term: Int, _ earlier: AppliedEntry
  ) -> Violation {
    let difference: Text =
      earlier.term == term
      ? "different commands of term \(term)" : "entries of terms \(earlier.term) and \(term)"
    return Violation(
      .stateMachineSafety,
      seen: earlier.node == node
        ? "\(name(node)) applied \(difference) at index \(index), before and after a restart."
        : "\(names([earlier.node, node])) applied \(difference) at index \(index).",
      subjects: [Subject(.entry, index)], nodeIndices: earlier.node == node ? [node] : [node, earlier.node])
  }
}
