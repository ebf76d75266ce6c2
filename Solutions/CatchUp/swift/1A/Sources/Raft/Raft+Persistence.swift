import LabKit

/// The state that must survive a crash (Figure 2).
extension Raft {
  /// One value, so that a crash cannot save the term without the vote.
  struct TermAndVote: Codable, Sendable {
    let term: Int
    let vote: NodeID?
  }

  /// Called on the first start and after every crash. Restore the persisted state (the term and vote from
  /// stage 1A on, the log from 1C on), and set the election timer.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    if let saved: TermAndVote = disk.value(under: "termAndVote") {
      currentTerm = saved.term
      votedFor = saved.vote
    }
    resetElectionTimer(&context)
  }

  func persistTermAndVote(_ context: inout Context<Self>) {
    context.persist(TermAndVote(term: currentTerm, vote: votedFor), under: "termAndVote")
  }
}
