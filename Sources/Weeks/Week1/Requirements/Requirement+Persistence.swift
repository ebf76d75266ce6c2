import Checkers

extension Requirement {
  /// The requirements that stage 1C adds.
  static let persistence: [Requirement] = [
    .logSurvivesRestarts, .entriesSurviveRestarts, .noCommitByCountingOlderEntries,
    .olderEntriesMayBeOverwritten,
  ]

  static let logSurvivesRestarts: Requirement = Requirement(
    "the-log-survives-a-restart", stage: "1C", title: "The log survives a restart", source: "Raft, Figure 2",
    sentence: "After a restart, a node has the log that it reported before the crash.",
    advice: "Persist every change to the log, also one that replaces or removes entries.")

  static let entriesSurviveRestarts: Requirement = Requirement(
    "entries-survive-restarts", stage: "1C", title: "Leader completeness",
    heading: "Committed entries survive restarts", source: "Raft, Figure 2",
    sentence: """
      A node persists an entry before it acknowledges the entry or counts its own copy, and reloads its \
      log after a restart. Otherwise a later leader may lack a committed entry.
      """)

  static let noCommitByCountingOlderEntries: Requirement = Requirement(
    "no-commit-by-counting-older-entries", stage: "1C", title: "Leader completeness",
    heading: "A majority alone does not commit an older entry", source: "Raft, 5.4.2",
    sentence: """
      A leader must not commit an entry of an earlier term by counting replicas (Figure 8). That entry \
      is committed only together with a later entry of the leader's own term.
      """)

  static let olderEntriesMayBeOverwritten: Requirement = Requirement(
    "older-entries-may-be-overwritten", stage: "1C", title: "Committed entries are never lost",
    heading: "A majority alone does not commit an older entry",
    source: "Raft, 5.4.2",
    sentence: """
      An entry of an earlier term can be overwritten even if a majority stores it (Figure 8). So a \
      leader advances its commit index only to an entry of its own term.
      """)
}
