import LabKit

/// The state that must survive a crash (Figure 2).
extension Raft {
  /// One value, so that a crash cannot save the term without the vote.
  struct TermAndVote: Codable, Sendable {
    let term: Int
    let vote: NodeID?
  }

  /// Called on the first start and after every crash. The commit index starts at 0, so the node applies its
  /// log again as it learns which entries are committed.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    if let saved: TermAndVote = disk.value(under: "termAndVote") {
      currentTerm = saved.term
      votedFor = saved.vote
    }
    log = disk.value(under: "log") ?? []
    resetElectionTimer(&context)
  }

  func persistTermAndVote(_ context: inout Context<Self>) {
    context.persist(TermAndVote(term: currentTerm, vote: votedFor), under: "termAndVote")
  }

  /// Call this after every change to the log, before any message or reply reveals the change.
  func persistLog(_ context: inout Context<Self>) {
    context.persist(log, under: "log")
  }
}
