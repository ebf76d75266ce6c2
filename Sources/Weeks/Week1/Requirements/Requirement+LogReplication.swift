import Checkers

extension Requirement {
  /// The requirements that stage 1B adds.
  static let logReplication: [Requirement] = [
    .logMatching, .leaderAppendOnly, .leaderCompleteness, .stateMachineSafety, .commitNeedsMajority,
    .committedEntriesAreNeverLost, .commitIndexNeverDecreases, .onlyCommittedEntriesAreApplied,
    .entriesAreAppliedInOrder, .consecutiveIndices, .onlyProposedCommandsAreApplied,
    .laggingFollowerCatchesUpQuickly, .payloadBudget, .noProgressNoCommandIsApplied,
    .noProgressNodeDoesNotCatchUp, .noProgressProposalsLost, .noProgressDisruptiveNodeBlocksCommits,
    .noProgressUnderLoad, .everyProposalGetsReply, .followerCommitsOnlyMatchingEntries,
    .commitIndexIsWithinLog, .followerCommitsAfterLeader, .followersApplyCommands,
    .committedEntriesAreApplied, .entriesAreNotResent,
  ]

  static let logMatching: Requirement = Requirement(
    "log-matching", stage: "1B", title: "Log matching", source: "Raft, Figure 3",
    sentence: """
      If two logs have an entry with the same index and term, they are identical up to and including it.
      """,
    advice: "A follower accepts AppendEntries only if the preceding entry matches.")

  static let leaderAppendOnly: Requirement = Requirement(
    "leader-append-only", stage: "1B", title: "Leader append-only", source: "Raft, Figure 3",
    sentence: "A leader never overwrites or deletes entries in its own log. It only appends new ones.")

  static let leaderCompleteness: Requirement = Requirement(
    "leader-completeness", stage: "1B", title: "Leader completeness", source: "Raft, Figure 3",
    sentence: "Every committed entry is in the log of every later leader.",
    advice: """
      This holds because a node votes only for a candidate whose log is at least as up to date as its \
      own.
      """)

  static let stateMachineSafety: Requirement = Requirement(
    "state-machine-safety", stage: "1B", title: "State machine safety", source: "Raft, Figure 3",
    sentence: """
      If a node has applied an entry at an index, no node ever applies a different entry at that index.
      """)

  static let commitNeedsMajority: Requirement = Requirement(
    "commit-needs-a-majority", stage: "1B", title: "Commit needs a majority", source: "Raft, 5.3",
    sentence: """
      A leader commits an entry of its current term only when more than half of all members store it, so \
      that every later majority includes a copy.
      """)

  static let committedEntriesAreNeverLost: Requirement = Requirement(
    "committed-entries-are-never-lost", stage: "1B", title: "Committed entries are never lost",
    source: "Raft, 5.3",
    sentence: """
      A committed entry is never removed or replaced, whatever message arrives, because a state machine \
      may already have applied it.
      """)

  static let commitIndexNeverDecreases: Requirement = Requirement(
    "commit-index-never-decreases", stage: "1B", title: "Commit index never decreases",
    source: "Raft, Figure 2",
    sentence: """
      The commit index never decreases while a node is running, even if a delayed message carries a \
      lower one.
      """)

  static let onlyCommittedEntriesAreApplied: Requirement = Requirement(
    "only-committed-entries-are-applied", stage: "1B", title: "Only committed entries are applied",
    source: "Raft, 5.3",
    sentence: """
      A node applies an entry only after it is committed, because a later leader may overwrite an \
      uncommitted entry.
      """)

  static let entriesAreAppliedInOrder: Requirement = Requirement(
    "entries-are-applied-in-order", stage: "1B", title: "Entries are applied in order", source: "Raft, 5.3",
    sentence: """
      A node applies entries in index order, without gaps, and applies each index only once between \
      restarts.
      """)

  static let consecutiveIndices: Requirement = Requirement(
    "consecutive-indices", stage: "1B", title: "Consecutive indices", source: "Raft, 5.3",
    sentence: "The log has no gaps: it has one entry for every index from its first to its last.")

  static let onlyProposedCommandsAreApplied: Requirement = Requirement(
    "only-proposed-commands-are-applied", stage: "1B", title: "Only proposed commands are applied",
    source: "Raft, 5.3",
    sentence: """
      Every command in the log must have been proposed by a client. A node never makes up a command.
      """)

  static let laggingFollowerCatchesUpQuickly: Requirement = Requirement(
    "a-lagging-follower-catches-up-quickly", stage: "1B", kind: .budget,
    title: "A lagging follower catches up quickly",
    sentence: "A follower that is far behind catches up in few round trips.",
    advice: "After each rejected AppendEntries, skip a whole term or halve the remaining range.")

  static let entriesAreNotResent: Requirement = Requirement(
    "entries-are-not-resent", stage: "1B", title: "Entries are not resent", source: "Raft, 5.3",
    sentence:
      "The leader must not keep sending entries that a follower already has, or every request grows with the log.",
    advice: "Send only the entries from the follower's `nextIndex` on.")

  static let payloadBudget: Requirement = Requirement(
    "payload-budget", stage: "1B", kind: .budget, title: "Payload budget",
    sentence: "The leader sends each command to each peer about once.",
    advice: "Avoid resending entries that are still in flight.")

  static let noProgressNoCommandIsApplied: Requirement = Requirement(
    "no-progress-no-command-is-applied", stage: "1B", kind: .progress,
    title: "No progress: no command is applied", source: "Raft, 5.3",
    sentence: """
      While a majority can communicate, commands proposed to the leader must be committed, and every \
      reachable node must apply them.
      """)

  static let noProgressNodeDoesNotCatchUp: Requirement = Requirement(
    "no-progress-a-node-does-not-catch-up", stage: "1B", kind: .progress,
    title: "No progress: a node does not catch up", source: "Raft, 5.3",
    sentence: """
      When a follower rejects AppendEntries, the leader must search backwards for the last entry on \
      which both logs match, and send all entries after it.
      """)

  static let noProgressProposalsLost: Requirement = Requirement(
    "no-progress-proposals-lost", stage: "1B", kind: .progress, title: "No progress: proposals lost",
    source: "Raft, 5.3",
    sentence: """
      When many proposals arrive at the same time, the leader must append and replicate each of them, \
      and every node must apply them all within 5 s per 20 proposals.
      """)

  static let noProgressDisruptiveNodeBlocksCommits: Requirement = Requirement(
    "no-progress-a-disruptive-node-blocks-commits", stage: "1B", kind: .progress,
    title: "No progress: a disruptive node blocks commits",
    sentence: """
      A node that receives no messages may keep raising the term, but the other nodes must still elect a \
      leader and commit commands.
      """)

  static let noProgressUnderLoad: Requirement = Requirement(
    "no-progress-under-load", stage: "1B", kind: .progress, title: "No progress under load",
    source: "Raft, 5.3",
    sentence: "Every command proposed to a stable leader is applied by all nodes.")

  static let everyProposalGetsReply: Requirement = Requirement(
    "every-proposal-gets-a-reply", stage: "1B", kind: .progress, title: "Every proposal gets a reply",
    sentence: """
      Every node replies to a proposal within 1,000 ms: the leader with `.accepted`, and any other node \
      with `.notLeader`, so that the client can retry elsewhere.
      """)

  static let followerCommitsOnlyMatchingEntries: Requirement = Requirement(
    "follower-commits-only-matching-entries", stage: "1B", title: "Committed entries are never lost",
    heading: "A follower commits only matching entries",
    source: "Raft, Figure 2",
    sentence: """
      A follower stores entries at their own indices, and commits only up to the leader's commit index or \
      the last index known to match the leader's log, whichever is lower.
      """)

  static let commitIndexIsWithinLog: Requirement = Requirement(
    "commit-index-is-within-the-log", stage: "1B", title: "Committed entries are never lost",
    heading: "The commit index stays within the log",
    source: "Raft, 5.3",
    sentence: """
      A node's commit index never exceeds its last log index, even if the leader's commit index is \
      higher, because a node can apply only entries that it has.
      """)

  static let followerCommitsAfterLeader: Requirement = Requirement(
    "follower-commits-after-the-leader", stage: "1B", title: "Commit needs a majority",
    heading: "A follower commits only after a leader has", source: "Raft, 5.3",
    sentence: """
      A node that is not the leader treats an entry as committed only after a leader has committed it, \
      which requires a majority to store it.
      """)

  static let followersApplyCommands: Requirement = Requirement(
    "followers-apply-commands", stage: "1B", kind: .progress, title: "No progress: no command is applied",
    heading: "No progress: a node lacks committed entries",
    source: "Raft, 5.3",
    sentence: "A follower that can reach the leader must receive and apply every committed entry.",
    advice: """
      A leader keeps sending a follower the entries or the snapshot that it lacks, until the follower \
      confirms them.
      """)

  static let committedEntriesAreApplied: Requirement = Requirement(
    "committed-entries-are-applied", stage: "1B", kind: .progress,
    title: "No progress: no command is applied",
    heading: "No progress: committed entries are not applied", source: "Raft, 5.3",
    sentence: """
      The leader tells its followers the commit index, also when it has no new entries. Every node \
      applies all entries up to its commit index.
      """)
}
