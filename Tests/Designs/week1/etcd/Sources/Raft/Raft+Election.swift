import LabKit

/// Pre-votes, votes and changes of role.
extension Raft {
  var hasLiveLeader: Bool { leader != nil && elapsedTicks < Self.electionTicks }

  func isQuorum(_ nodes: Set<NodeID>) -> Bool { members.count(where: nodes.contains) >= quorum }

  func isUpToDate(_ lastIndex: Int, _ lastTerm: Int) -> Bool {
    (lastTerm, lastIndex) >= (log.lastTerm, log.lastIndex)
  }

  mutating func resetTimeout(_ context: inout Context<Self>) {
    elapsedTicks = 0
    timeoutTicks = context.random(in: Self.electionTicks...(2 * Self.electionTicks - 1))
  }

  mutating func becomeFollower(_ context: inout Context<Self>) {
    if role == .leader { resetTimeout(&context) }
    role = .follower
    leader = nil
    preVotes = []
    votes = []
    progress = [:]
    transfer = nil
  }

  mutating func startPreVote(_ context: inout Context<Self>) {
    becomeFollower(&context)
    resetTimeout(&context)
    context.send(.preVote(term: term + 1, lastIndex: log.lastIndex, lastTerm: log.lastTerm), to: peers)
    countPreVote(of: id, &context)
  }

  mutating func countPreVote(of voter: NodeID, _ context: inout Context<Self>) {
    preVotes.insert(voter)
    if isQuorum(preVotes) { campaign(&context) }
  }

  mutating func campaign(isTransfer: Bool = false, _ context: inout Context<Self>) {
    becomeFollower(&context)
    resetTimeout(&context)
    role = .candidate
    hard = HardState(term: term + 1, vote: id)
    persistHardState(&context)
    context.send(
      .vote(term: term, lastIndex: log.lastIndex, lastTerm: log.lastTerm, isTransfer: isTransfer), to: peers)
    countVote(of: id, &context)
  }

  mutating func answerVote(
    of candidate: NodeID, _ lastIndex: Int, _ lastTerm: Int, _ context: inout Context<Self>
  ) {
    let canVote = hard.vote == candidate || (hard.vote == nil && leader == nil)
    let isGranted = canVote && isUpToDate(lastIndex, lastTerm)
    if isGranted {
      resetTimeout(&context)
      hard.vote = candidate
      persistHardState(&context)
    }
    context.send(.voteReply(term: term, isGranted: isGranted), to: candidate)
  }

  mutating func countVote(of voter: NodeID, _ context: inout Context<Self>) {
    votes.insert(voter)
    guard isQuorum(votes) else { return }
    role = .leader
    leader = id
    elapsedTicks = 0
    for peer in peers { progress[peer] = Progress(next: log.lastIndex + 1) }
    replicate(LogEntry(term: term), &context)
  }
}
