import Checkers

extension Requirement {
  /// The requirements that stage 1A adds.
  static let leaderElection: [Requirement] = [
    .electionSafety, .oneVotePerTerm, .leaderWithoutMajority, .termNeverDecreases, .healthyLeaderStaysLeader,
    .oldLeaderStepsDown, .heartbeats, .messageBudget, .noProgressNoLeader, .noProgressNoNewLeader,
    .validStatus, .termsConverge,
  ]

  static let electionSafety: Requirement = Requirement(
    "election-safety", stage: "1A", title: "Election safety", source: "Raft, Figure 3",
    sentence: "At most one leader can be elected in a term.",
    advice: "This holds because each node votes once per term and any two majorities overlap.")

  static let oneVotePerTerm: Requirement = Requirement(
    "one-vote-per-term", stage: "1A", title: "One vote per term", source: "Raft, 5.2",
    sentence: "A node votes for at most one candidate per term.",
    advice: "It persists its term and vote before replying, so that it cannot vote again after a restart.")

  static let leaderWithoutMajority: Requirement = Requirement(
    "leader-without-a-majority", stage: "1A", title: "Leader without a majority", source: "Raft, 5.2",
    sentence: """
      A candidate becomes leader only after more than half of all members, counting itself, have voted \
      for it in its current term.
      """)

  static let termNeverDecreases: Requirement = Requirement(
    "term-never-decreases", stage: "1A", title: "Term never decreases", source: "Raft, 5.1",
    sentence: """
      A node's term never decreases, even across restarts, because terms are how nodes recognize \
      outdated leaders and messages.
      """)

  static let healthyLeaderStaysLeader: Requirement = Requirement(
    "a-healthy-leader-stays-leader", stage: "1A", title: "A healthy leader stays leader", source: "Raft, 5.2",
    sentence:
      "A leader keeps sending heartbeats, and a follower that receives them does not start an election.",
    advice: "The heartbeat interval must be well below the shortest election timeout.")

  static let oldLeaderStepsDown: Requirement = Requirement(
    "an-old-leader-steps-down", stage: "1A", title: "An old leader steps down", source: "Raft, 5.1",
    sentence: """
      A node that sees a higher term in any request or reply adopts that term and becomes a follower.
      """)

  static let heartbeats: Requirement = Requirement(
    "heartbeats", stage: "1A", title: "Heartbeats", source: "Raft, 5.2",
    sentence: """
      An idle leader periodically sends empty AppendEntries requests (heartbeats), so that followers do \
      not start an election.
      """)

  static let messageBudget: Requirement = Requirement(
    "message-budget", stage: "1A", kind: .budget, title: "Message budget",
    sentence: "The number of messages stays within the scenario's limit.",
    advice: "Send periodic heartbeats, and other messages only when a peer needs them.")

  static let noProgressNoLeader: Requirement = Requirement(
    "no-progress-no-leader", stage: "1A", kind: .progress, title: "No progress: no leader",
    source: "Raft, 5.2",
    sentence: "A connected majority must elect a leader.",
    advice: """
      Keep the election timer running, and pick a new random timeout for each election to break split \
      votes.
      """)

  static let noProgressNoNewLeader: Requirement = Requirement(
    "no-progress-no-new-leader", stage: "1A", kind: .progress, title: "No progress: no new leader",
    source: "Raft, 5.2",
    sentence: "When the leader crashes or is unreachable, the remaining majority must elect a new leader.",
    advice: """
      A follower's election timer must fire, and the follower must start an election in a new term.
      """)

  static let validStatus: Requirement = Requirement(
    "status", stage: "1A", title: "Status",
    sentence: """
      `status` must report the node's actual role, term, vote and indices, because the checkers rely on \
      it.
      """)

  static let termsConverge: Requirement = Requirement(
    "terms-converge", stage: "1A", kind: .progress, title: "No progress: no leader",
    heading: "No progress: a node stays in an old term", source: "Raft, 5.1",
    sentence: "Connected nodes must reach the same term.",
    advice: """
      A node adopts a higher term from any request or reply, and rejects a request from an older term \
      with a reply that carries its own term.
      """)
}
