import Checkers
import LabKit
import Localization

/// What a node reported before a crash that interrupted no handler, which it must report again after the restart.
struct RestartedState {
  private let node: NodeID
  private let state: RaftState
  private let log: ContiguousArray<EntryMark>

  init(of node: NodeID, in safety: RaftSafety) {
    self.node = node
    state = safety.members[node.index].shown
    log = safety.logs[node.index]
  }

  /// Checks the node's first status after its restart, which `safety` has seen.
  func check(in safety: RaftSafety) throws(Violation) {
    let restarted = safety.members[node.index].shown
    if state.vote >= 0, restarted.term == state.term, restarted.vote < 0 {
      throw Violation(
        .oneVotePerTerm.headed(
          "A vote survives a restart",
          rule: """
            A node persists its term and vote before replying, so that it cannot vote again after a \
            restart.
            """),
        seen: """
          \(node) voted for \(NodeID(index: state.vote)) in term \(state.term), but reports no vote in that term \
          after a restart. It could now vote for another candidate.
          """,
        nodes: [node])
    }
    let restoredLog = safety.logs[node.index]
    for index in stride(
      from: restarted.snapshotIndex + 1, through: max(log.count, state.snapshotIndex), by: 1)
    {
      let isCompacted = index <= state.snapshotIndex
      guard let entry = isCompacted ? safety.committed(at: index) : log[index - 1], entry != .unseen else {
        continue
      }
      let restored = restoredLog.indices.contains(index - 1) ? restoredLog[index - 1] : nil
      // A leader may report its own entries before it has persisted them (Raft thesis, 10.2.1).
      if restored == entry || restored == nil && safety.terms[entry.term]?.leader == node.index { continue }
      let found: Text =
        restored.map { "it has an entry of term \($0.term) there" } ?? "its log ends at index \(index - 1)"
      throw Violation(
        .logSurvivesRestarts,
        seen: isCompacted
          ? """
          Before it crashed, \(node) had a snapshot that covered the entry of term \(entry.term) at index \
          \(index). After the restart, no snapshot covers that entry, and \(found).
          """
          : """
          Before it crashed, \(node) had an entry of term \(entry.term) at index \(index). After the \
          restart, \(found).
          """,
        subjects: [Subject(.entry, index)], nodes: [node])
    }
  }
}
