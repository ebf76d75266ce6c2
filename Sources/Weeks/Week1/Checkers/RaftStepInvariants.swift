import Checkers
import LabKit

/// Rules about one step, whose breach does harm only with a rare timing. `RaftSafety` checks that harm.
struct RaftStepInvariants {
  /// The end of a log. A greater one is more up to date (Raft, 5.4.1).
  private struct LogEnd: Comparable {
    let term: Int
    let index: Int

    static func < (left: LogEnd, right: LogEnd) -> Bool {
      (left.term, left.index) < (right.term, right.index)
    }
  }

  private struct Candidacy: Hashable {
    let node: Int
    let term: Int
  }

  /// Whether to forbid committing an entry of an earlier term by counting replicas.
  let checksOlderEntries: Bool
  /// By node index, as of its latest status; nil if a snapshot hides the term.
  private var logEnds: [LogEnd?]
  /// Where each candidate's log ended when it voted for itself.
  private var candidacies: [Candidacy: LogEnd] = [:]

  init(nodes: Int, checksOlderEntries: Bool) {
    self.checksOlderEntries = checksOlderEntries
    logEnds = Array(repeating: nil, count: nodes)
  }

  /// Checks a node's new status, which `safety` has seen. `before` is nil if the node has just started.
  mutating func check(_ id: NodeID, from before: RaftState?, in safety: RaftSafety) throws(Violation) {
    let state = safety.members[id.index].shown
    let earlierEnd = logEnds[id.index]
    logEnds[id.index] = Self.logEnd(of: id, in: safety)
    guard let before else { return }
    if checksOlderEntries { try checkCommits(of: id, in: safety) }
    guard let earlierEnd else { return }
    if state.term == before.term { try checkEntriesStay(on: id, upTo: earlierEnd, in: safety) }
    guard state.vote >= 0, (state.term, state.vote) != (before.term, before.vote) else { return }
    if state.vote == id.index {
      candidacies[Candidacy(node: id.index, term: state.term)] = logEnds[id.index]
    } else {
      try checkVote(of: id, withLogUpTo: earlierEnd, in: safety)
    }
  }

  private static func logEnd(of id: NodeID, in safety: RaftSafety) -> LogEnd? {
    let log = safety.logs[id.index]
    let snapshotIndex = safety.members[id.index].shown.snapshotIndex
    if let last = log.last, log.count > snapshotIndex { return LogEnd(term: last.term, index: log.count) }
    guard snapshotIndex > 0 else { return LogEnd(term: 0, index: 0) }
    return safety.committed(at: snapshotIndex).map { LogEnd(term: $0.term, index: snapshotIndex) }
  }

  private func checkVote(of voter: NodeID, withLogUpTo own: LogEnd, in safety: RaftSafety) throws(Violation) {
    let state = safety.members[voter.index].shown
    // Once the term has a leader, a vote decides nothing, and some designs record the leader as their vote.
    let isDecided = safety.terms[state.term]?.leader ?? -1 >= 0
    guard !isDecided, let other = candidacies[Candidacy(node: state.vote, term: state.term)], other < own
    else { return }
    let candidate = NodeID(index: state.vote)
    throw Violation(
      .leaderCompleteness.headed(
        "No vote for an outdated log",
        rule: "A node votes only for a candidate whose log is at least as up to date as its own."),
      seen: """
        \(voter) voted for \(candidate) in term \(state.term). The voter's log ends at index \(own.index) in \
        term \(own.term), and the candidate's at index \(other.index) in term \(other.term).
        """,
      subjects: [Subject(.entry, own.index)], nodes: [voter, candidate])
  }

  /// An entry of the current term cannot conflict with the leader's log, and the leader may have counted this copy.
  private func checkEntriesStay(on id: NodeID, upTo end: LogEnd, in safety: RaftSafety) throws(Violation) {
    let state = safety.members[id.index].shown
    let lastIndex = max(safety.logs[id.index].count, state.snapshotIndex)
    guard lastIndex < end.index, end.term == state.term, safety.terms[state.term]?.leader != id.index else {
      return
    }
    throw Violation(
      .committedEntriesAreNeverLost.headed(
        "An acknowledged entry stays",
        rule: "A follower removes an entry only if it conflicts with the leader's log."),
      seen: """
        \(id) removed the entry at index \(end.index), which came from the leader of its current term \
        \(state.term). That leader may count this copy to commit the entry.
        """,
      subjects: [Subject(.entry, end.index)], nodes: [id])
  }

  private func checkCommits(of id: NodeID, in safety: RaftSafety) throws(Violation) {
    let member = safety.members[id.index]
    guard
      let position = member.latestCommits.last(where: { safety.committedEntries[$0].countingLeader != nil })
    else { return }
    throw Violation(
      .noCommitByCountingOlderEntries,
      seen: """
        \(id), leader of term \(member.shown.term), committed the entry of term \
        \(safety.committedEntries[position].mark.term) at index \(position + 1) without an entry of its own term.
        """,
      subjects: [Subject(.entry, position + 1)], nodes: [id])
  }
}
