import Checkers

extension Requirement {
  /// The requirements that stage 3E is the first to check.
  static let accountStage: [Requirement] = [
    .everyEventMatchesACommand, .commandIsAppliedAtMostOnce, .noBalanceIsNegative,
    .acknowledgedCommandsAreInTheStore, .retryOfAnAppliedCommandSucceeds, .coveredWithdrawalIsNotRefused,
    .queryResultsMatchTheEvents, .totalMatchesTheEvents, .readYourWrites, .monotonicReadsOnEachNode,
    .queryResultsAreFresh, .lettersOnlyForLargeWithdrawals, .oneLetterPerWithdrawal,
    .everyLargeWithdrawalGetsALetter, .replayDoesNotResendLetters, .commandsDoNotWaitForTheProjection,
    .rebuildRereadsAllEvents, .restartRereadsFewEvents,
  ]

  static let everyEventMatchesACommand: Requirement = Requirement(
    "every-event-matches-a-command", stage: "3E", title: "Every event matches a command",
    source: "Vernon 2013, appendix A",
    sentence: """
      Every new event in the store must use the current schema, and have the id, account, kind and amount \
      of a client's command.
      """)

  static let commandIsAppliedAtMostOnce: Requirement = Requirement(
    "a-command-is-applied-at-most-once", stage: "3E", title: "A command is applied at most once",
    source: "Vernon 2013, appendix A",
    sentence: "A command produces at most one event, even if it is retried or sent to several nodes.")

  static let noBalanceIsNegative: Requirement = Requirement(
    "no-balance-is-negative", stage: "3E", title: "No balance is negative", source: "Vernon 2013, appendix A",
    sentence: "A withdrawal must be checked against all earlier events of the account.",
    advice: "Append with the expected version to detect a concurrent write.")

  static let acknowledgedCommandsAreInTheStore: Requirement = Requirement(
    "acknowledged-commands-are-in-the-store", stage: "3E", title: "Acknowledged commands are in the store",
    source: "Vernon 2013, appendix A",
    sentence: """
      Reply that a command is done only when its event is in the store, and report the version of that \
      event.
      """)

  static let retryOfAnAppliedCommandSucceeds: Requirement = Requirement(
    "a-retry-of-an-applied-command-succeeds", stage: "3E", title: "A retry of an applied command succeeds",
    source: "Vernon 2013, appendix A",
    sentence: """
      A retry of a command that was already applied must be answered as done, even if the balance is now \
      too low for it.
      """)

  static let coveredWithdrawalIsNotRefused: Requirement = Requirement(
    "a-covered-withdrawal-is-not-refused", stage: "3E", title: "A covered withdrawal is not refused",
    source: "Vernon 2013, appendix A",
    sentence: "Refuse a withdrawal only if the current balance is too low.",
    advice: "Your copy may be stale, so read the latest events before you refuse.")

  static let queryResultsMatchTheEvents: Requirement = Requirement(
    "query-results-match-the-events", stage: "3E", title: "Query results match the events",
    source: "Young, CQRS Documents",
    sentence: """
      A balance must equal the sum of the account's events up to the reported version, each applied once, \
      whatever its schema.
      """)

  static let totalMatchesTheEvents: Requirement = Requirement(
    "the-total-matches-the-events", stage: "3E", title: "Query results match the events",
    heading: "The total of all accounts matches the events",
    source: "Young, CQRS Documents",
    sentence: """
      The total of all accounts must equal the sum of all events up to the reported position, each applied \
      once, whatever its schema.
      """)

  static let readYourWrites: Requirement = Requirement(
    "read-your-writes", stage: "3E", title: "Read your writes", source: "Young, CQRS Documents",
    sentence: """
      A query that asks for a minimum version must be answered with that version or a later one, on any \
      node.
      """)

  static let monotonicReadsOnEachNode: Requirement = Requirement(
    "monotonic-reads-on-each-node", stage: "3E", title: "Monotonic reads on each node",
    source: "Young, CQRS Documents",
    sentence: """
      Until it restarts, a node never reports an older version or position than it reported before, even \
      while it rebuilds its projection.
      """)

  static let queryResultsAreFresh: Requirement = Requirement(
    "query-results-are-fresh", stage: "3E", kind: .progress, title: "Query results are fresh",
    sentence: """
      Without faults, the projection must keep up with the store, so that a new event soon appears in \
      query results.
      """)

  static let lettersOnlyForLargeWithdrawals: Requirement = Requirement(
    "letters-only-for-large-withdrawals", stage: "3E", title: "Letters only for large withdrawals",
    source: "Fowler, Event Sourcing",
    sentence: """
      A letter is mailed only for a large withdrawal in the current schema. The letters for events of \
      schema 1 were mailed long ago.
      """)

  static let oneLetterPerWithdrawal: Requirement = Requirement(
    "one-letter-per-withdrawal", stage: "3E", title: "One letter per withdrawal",
    source: "Fowler, Event Sourcing",
    sentence: "A withdrawal gets one letter, even if its event is read several times or by several nodes.",
    advice: "Derive the letter's id from the event.")

  static let everyLargeWithdrawalGetsALetter: Requirement = Requirement(
    "every-large-withdrawal-gets-a-letter", stage: "3E", title: "Every large withdrawal gets a letter",
    source: "Fowler, Event Sourcing",
    sentence: "Every large withdrawal must get its letter.",
    advice: "This holds even if a node crashes between appending the event and requesting the letter.")

  static let replayDoesNotResendLetters: Requirement = Requirement(
    "a-replay-does-not-resend-letters", stage: "3E", title: "A replay does not resend letters",
    source: "Fowler, Event Sourcing",
    sentence: "Replaying events must not repeat side effects.",
    advice: "Track which letters were mailed separately from the projection.")

  static let commandsDoNotWaitForTheProjection: Requirement = Requirement(
    "commands-do-not-wait-for-the-projection", stage: "3E", kind: .progress,
    title: "Commands do not wait for the projection", source: "Young 2010",
    sentence: """
      Decide a command from its account's events alone. Only queries use the projection of all events.
      """)

  static let rebuildRereadsAllEvents: Requirement = Requirement(
    "a-rebuild-rereads-all-events", stage: "3E", kind: .progress, title: "A rebuild rereads all events",
    source: "Fowler, Event Sourcing",
    sentence: """
      A rebuild must recompute the projection from all events in the store, starting at the first, within \
      the bound.
      """)

  static let restartRereadsFewEvents: Requirement = Requirement(
    "a-restart-rereads-few-events", stage: "3E", kind: .budget, title: "A restart rereads few events",
    source: "Vernon 2013, appendix A",
    sentence: """
      Persist snapshots and checkpoints, so that after a restart a node rereads only a few of the events \
      that it had already read.
      """)
}
