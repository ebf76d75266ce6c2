import Checkers

extension Requirement {
  /// The requirements that stage 1D adds.
  static let logCompaction: [Requirement] = [
    .snapshotIsRestoredBeforeApplying, .logIsCompacted, .snapshotsAreSent, .restartedNodeRestoresItsSnapshot,
    .candidateFollowsLeaderOfItsTerm, .requestsFromOlderTermsAreRejected, .snapshotIndexExists,
    .onlyAppliedEntriesAreCompacted, .staleSnapshotsAreNotInstalled, .restoredIndexIsCommitted,
    .snapshotMatchesItsIndex, .restoredPrecedesApplied,
  ]

  static let snapshotIsRestoredBeforeApplying: Requirement = Requirement(
    "the-snapshot-is-restored-before-applying", stage: "1D",
    title: "The snapshot is restored before applying", source: "Raft, 7",
    sentence: """
      Entries that a snapshot covers are no longer in the log. After a restart, a node restores the \
      snapshot instead of applying them again.
      """)

  static let logIsCompacted: Requirement = Requirement(
    "the-log-is-compacted", stage: "1D", title: "The log is compacted", source: "Raft, 7",
    sentence: """
      When the log reaches its size limit, a node replaces the applied entries with a snapshot, so that \
      the log does not grow without bound.
      """)

  static let snapshotsAreSent: Requirement = Requirement(
    "snapshots-are-sent", stage: "1D", title: "Snapshots are sent", source: "Raft, 7",
    sentence: """
      Nodes compact their logs even while a follower is away. If the follower then needs compacted \
      entries, the leader sends its snapshot instead (InstallSnapshot).
      """)

  static let restartedNodeRestoresItsSnapshot: Requirement = Requirement(
    "a-restarted-node-restores-its-snapshot", stage: "1D", title: "A restarted node restores its snapshot",
    source: "Raft, 7",
    sentence: """
      After a restart, a node restores its snapshot and then continues with the entries that follow it.
      """)

  static let candidateFollowsLeaderOfItsTerm: Requirement = Requirement(
    "a-candidate-follows-the-leader-of-its-term", stage: "1D",
    title: "A candidate follows the leader of its term", source: "Raft, 5.2",
    sentence: """
      A candidate becomes a follower when it receives any message from the leader of its own term, \
      including InstallSnapshot.
      """)

  static let requestsFromOlderTermsAreRejected: Requirement = Requirement(
    "requests-from-older-terms-are-rejected", stage: "1D", title: "Requests from older terms are rejected",
    source: "Raft, 5.1 and Figure 13",
    sentence: """
      A node rejects every request from an older term, including InstallSnapshot. Such a request must \
      not make the current leader step down.
      """)

  static let snapshotIndexExists: Requirement = Requirement(
    "snapshot-index-exists", stage: "1D", title: "Consecutive indices",
    heading: "A snapshot ends at an existing index", source: "Raft, 7",
    sentence: """
      `snapshotIndex` is the index of the last log entry that the snapshot covers, or 0 without a \
      snapshot.
      """)

  static let onlyAppliedEntriesAreCompacted: Requirement = Requirement(
    "only-applied-entries-are-compacted", stage: "1D", title: "Commit needs a majority",
    heading: "A snapshot covers only committed entries", source: "Raft, 7",
    sentence: """
      A snapshot covers only entries that are committed and applied, because a later leader may \
      overwrite an uncommitted entry.
      """)

  static let staleSnapshotsAreNotInstalled: Requirement = Requirement(
    "stale-snapshots-are-not-installed", stage: "1D", title: "Entries are applied in order",
    heading: "An outdated snapshot is not restored",
    source: "Raft, 7",
    sentence: """
      A node never restores a snapshot that ends before its last applied index, because that would roll \
      back the state machine.
      """)

  static let restoredIndexIsCommitted: Requirement = Requirement(
    "restored-index-is-committed", stage: "1D", title: "Only committed entries are applied",
    heading: "A restored snapshot ends at a committed index",
    source: "Raft, 7",
    sentence: """
      The index in `.restored` is that of the last entry that the snapshot covers, and that entry must \
      be committed.
      """)

  static let snapshotMatchesItsIndex: Requirement = Requirement(
    "snapshot-matches-its-index", stage: "1D", title: "State machine safety",
    heading: "A snapshot holds the state at its last index", source: "Raft, 7",
    sentence: "A snapshot's bytes must be the state at exactly its last index.",
    advice: "Persist and send the bytes and the index together.")

  static let restoredPrecedesApplied: Requirement = Requirement(
    "restored-precedes-applied", stage: "1D", title: "Entries are applied in order",
    heading: "The snapshot is restored before applying", source: "Raft, 7",
    sentence: """
      A node that starts with a snapshot outputs `.restored` before any `.applied`, because its state \
      machine starts empty.
      """)
}
