import Checkers

extension Requirement {
  /// The requirements that stage 1F adds.
  static let administration: [Requirement] = [
    .noElectionWithoutSuccessfulPreVote, .leaderDoesNotStartElection, .leadershipTransfer,
    .noProgressLeadershipTransferIsStuck, .oneMembershipChangeAtTime, .newLeaderCommitsBeforeChangingMembers,
    .changeAddsOrRemovesOneMember, .membersAreNodesOfCluster, .membershipMatchesLog, .statusReportsMembers,
    .discardedMembershipChangeIsRolledBack, .snapshotIncludesMembership, .removedLeaderStepsDown,
    .noProgressMembershipDoesNotChange, .transferRequestsGetReplies, .membershipRequestsGetReplies,
    .leaderIsNotDisrupted, .transferIsFast,
    .preVoteComparesLogs, .membersApplyCommands, .removedNodeCanBeElected,
  ]

  static let noElectionWithoutSuccessfulPreVote: Requirement = Requirement(
    "no-election-without-a-successful-pre-vote", stage: "1F",
    title: "No election without a successful pre-vote", source: "Raft thesis, 9.6",
    sentence: """
      Before a node increments its term, it asks whether a majority would vote for it (pre-vote), so \
      that a node that cannot win does not disrupt the cluster.
      """)

  static let leaderDoesNotStartElection: Requirement = Requirement(
    "a-leader-does-not-start-an-election", stage: "1F", title: "A leader does not start an election",
    source: "Raft thesis, 9.6",
    sentence: "A leader never becomes a candidate directly: it steps down to follower first.",
    advice: "It must ignore pre-vote replies that arrive after it has won.")

  static let leadershipTransfer: Requirement = Requirement(
    "leadership-transfer", stage: "1F", title: "Leadership transfer", source: "Raft thesis, 3.10",
    sentence: """
      To transfer leadership, the leader stops accepting proposals, brings the target's log up to date, \
      and tells the target to start an election at once, without a pre-vote.
      """)

  static let noProgressLeadershipTransferIsStuck: Requirement = Requirement(
    "no-progress-leadership-transfer-is-stuck", stage: "1F", kind: .progress,
    title: "No progress: leadership transfer is stuck", source: "Raft thesis, 3.10",
    sentence: """
      If a leadership transfer does not complete within an election timeout, the leader aborts it and \
      accepts proposals again.
      """)

  static let oneMembershipChangeAtTime: Requirement = Requirement(
    "one-membership-change-at-a-time", stage: "1F", title: "One membership change at a time",
    source: "Raft thesis, 4.1",
    sentence: """
      A leader starts a membership change only after the previous one is committed. Otherwise two \
      majorities might not overlap.
      """)

  static let newLeaderCommitsBeforeChangingMembers: Requirement = Requirement(
    "a-new-leader-commits-before-changing-members", stage: "1F",
    title: "A new leader commits before changing members", source: "Raft thesis, 4.1, as corrected in 2015",
    sentence: """
      A new leader changes the membership only after committing an entry of its own term. Until then, an \
      earlier leader's change that it has not seen could still be committed.
      """)

  static let changeAddsOrRemovesOneMember: Requirement = Requirement(
    "a-change-adds-or-removes-one-member", stage: "1F", title: "A change adds or removes one member",
    source: "Raft thesis, 4.1",
    sentence: """
      A membership change adds or removes exactly one member, so that the old and new majorities \
      overlap.
      """)

  static let membersAreNodesOfCluster: Requirement = Requirement(
    "members-are-nodes-of-the-cluster", stage: "1F", title: "Members are nodes of the cluster",
    source: "Raft thesis, 4.1",
    sentence: "The member list is never empty, and every member is a node of this cluster.")

  static let membershipMatchesLog: Requirement = Requirement(
    "membership-matches-the-log", stage: "1F", title: "Membership matches the log",
    source: "Raft thesis, 4.1",
    sentence: """
      A node always uses the latest membership change in its log or snapshot, committed or not. If that \
      entry is removed, the node returns to the previous members.
      """)

  static let statusReportsMembers: Requirement = Requirement(
    "status-reports-the-members", stage: "1F", title: "Status reports the members",
    sentence: """
      From stage 1F on, `status` must report the current members, because the checkers use them to count \
      majorities.
      """)

  static let discardedMembershipChangeIsRolledBack: Requirement = Requirement(
    "a-discarded-membership-change-is-rolled-back", stage: "1F",
    title: "A discarded membership change is rolled back", source: "Raft thesis, 4.1",
    sentence: """
      When an uncommitted membership change is removed from a node's log, the node returns to the \
      previous membership.
      """)

  static let snapshotIncludesMembership: Requirement = Requirement(
    "a-snapshot-includes-the-membership", stage: "1F", title: "A snapshot includes the membership",
    source: "Raft thesis, 4.1 and 5.1",
    sentence: """
      A snapshot stores the membership as of its last entry, because the entries that changed the \
      membership are compacted away.
      """)

  static let removedLeaderStepsDown: Requirement = Requirement(
    "a-removed-leader-steps-down", stage: "1F", title: "A removed leader steps down",
    source: "Raft thesis, 4.2.2",
    sentence: """
      A leader that removes itself from the cluster stays leader until that change is committed, and \
      then steps down.
      """)

  static let noProgressMembershipDoesNotChange: Requirement = Requirement(
    "no-progress-membership-does-not-change", stage: "1F", kind: .progress,
    title: "No progress: membership does not change", source: "Raft thesis, 4.1",
    sentence: """
      While a majority can communicate, the leader must eventually accept a repeated membership request, \
      and replicate the change to every reachable member.
      """)

  static let membershipRequestsGetReplies: Requirement = Requirement(
    "membership-requests-get-replies", stage: "1F", title: "Membership requests get true replies",
    source: "Raft thesis, 4.1",
    sentence: "A leader replies to a membership request, and with `.accepted` only if it makes that change.",
    advice: "If it cannot make the change now, it replies `.refused`, so that the administrator asks again.")

  static let transferRequestsGetReplies: Requirement = Requirement(
    "transfer-requests-get-replies", stage: "1F", kind: .progress, title: "Every client gets a reply",
    heading: "Requests during a transfer get a reply",
    sentence: """
      A node replies to every transfer request, and to every proposal during a transfer. A leader that \
      cannot accept the request now replies `.refused`.
      """)

  static let leaderIsNotDisrupted: Requirement = Requirement(
    "leader-is-not-disrupted", stage: "1F", title: "A healthy leader stays leader",
    source: "Raft thesis, 9.6 and 4.2.3",
    sentence: """
      A node that misses heartbeats or was removed must not depose a healthy leader. It needs a \
      pre-vote, which the leader and nodes that recently heard from the leader reject.
      """)

  static let transferIsFast: Requirement = Requirement(
    "transfer-is-fast", stage: "1F", kind: .budget, title: "Leadership transfer",
    heading: "Leadership transfer is fast",
    sentence: """
      Without faults, the target of a leadership transfer becomes leader within 500 ms. It does not wait \
      for its election timer.
      """)

  static let preVoteComparesLogs: Requirement = Requirement(
    "pre-vote-compares-logs", stage: "1F", title: "No election without a successful pre-vote",
    heading: "An outdated log cannot win a pre-vote",
    source: "Raft thesis, 9.6",
    sentence: """
      A node starts an election only after a majority grants its pre-vote, and a node with a more \
      up-to-date log rejects that pre-vote.
      """)

  static let membersApplyCommands: Requirement = Requirement(
    "members-apply-commands", stage: "1F", kind: .progress, title: "No progress: no command is applied",
    heading: "No progress: not all members apply commands",
    source: "Raft thesis, 4.1",
    sentence: """
      Once the faults end, the current members must elect a leader, and all of them must apply new \
      commands, whichever membership changes came before.
      """)

  static let removedNodeCanBeElected: Requirement = Requirement(
    "removed-node-can-be-elected", stage: "1F", kind: .progress, title: "No progress: no new leader",
    source: "Raft thesis, 4.2.2",
    sentence: """
      A node must still start elections, and others must grant it votes, until it knows that its removal \
      is committed, because it may be the only node with that entry.
      """)
}
