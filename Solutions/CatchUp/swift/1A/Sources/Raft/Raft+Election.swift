import LabKit

/// Terms and leader election (5.1, 5.2, 5.4.1).
extension Raft {
  static let electionTimeoutMilliseconds = 150...300
  /// Well below the shortest election timeout, so that one lost heartbeat does not cause an election.
  static let heartbeatMilliseconds = 50

  /// Draws a new timeout every time, so that split votes do not repeat.
  func resetElectionTimer(_ context: inout Context<Self>) {
    context.setTimer(.election, after: .milliseconds(context.random(in: Self.electionTimeoutMilliseconds)))
  }

  /// Adopts a newer term, in which this node has not voted yet.
  mutating func enterTerm(_ term: Int, _ context: inout Context<Self>) {
    currentTerm = term
    votedFor = nil
    persistTermAndVote(&context)
    becomeFollower(of: nil, &context)
  }

  /// Keeps `votedFor`, because clearing it within a term would allow a second vote.
  mutating func becomeFollower(of leader: NodeID?, _ context: inout Context<Self>) {
    if role == .leader {
      context.cancelTimer(.heartbeat)
      resetElectionTimer(&context)
    }
    role = .follower
    self.leader = leader
  }

  mutating func startElection(_ context: inout Context<Self>) {
    role = .candidate
    leader = nil
    votes = []
    currentTerm += 1
    votedFor = id
    persistTermAndVote(&context)
    resetElectionTimer(&context)
    context.send(.voteRequest(term: currentTerm, lastLogIndex: lastIndex, lastLogTerm: lastTerm), to: peers)
    countVote(of: id, &context)
  }

  /// Grants at most one vote per term, and persists it before replying.
  mutating func receiveVoteRequest(
    from candidate: NodeID, term: Int, lastLogIndex: Int, lastLogTerm: Int, _ context: inout Context<Self>
  ) {
    let canVote = votedFor == nil || votedFor == candidate
    let isUpToDate = (lastLogTerm, lastLogIndex) >= (lastTerm, lastIndex)
    let isGranted = term == currentTerm && canVote && isUpToDate
    if isGranted {
      votedFor = candidate
      persistTermAndVote(&context)
      // A rejection must not reset the timer, or a candidate that cannot win would block the others.
      resetElectionTimer(&context)
    }
    context.send(.voteReply(term: currentTerm, isGranted: isGranted), to: candidate)
  }

  mutating func receiveVoteReply(
    from voter: NodeID, term: Int, isGranted: Bool, _ context: inout Context<Self>
  ) {
    guard role == .candidate, term == currentTerm, isGranted else { return }
    countVote(of: voter, &context)
  }

  mutating func countVote(of voter: NodeID, _ context: inout Context<Self>) {
    votes.insert(voter)
    if votes.count >= majority { becomeLeader(&context) }
  }
}
