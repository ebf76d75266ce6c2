import Checkers

extension Requirement {
  /// The requirements that stage 1E adds.
  static let keyValueService: [Requirement] = [
    .linearizableService, .staleOnlyForOlderOperations, .retryGetsSameReply, .rejectedRequestHasNoEffect,
    .replyTypeMatchesRequest, .appliedEntriesAreOutput, .everyClientGetsReply,
    .leaderWithoutMajorityStepsDown, .writeLatency, .throughput, .noProgressClientsGetNoReplies,
    .noProgressOperationNeverCompletes, .readsWaitForFirstCommit, .readsConfirmLeadership,
    .acknowledgedWritesAreCommitted, .deposedLeaderReplies, .noProgressKeyCannotBeRead,
  ]

  static let linearizableService: Requirement = Requirement(
    "linearizability", stage: "1E", title: "Linearizability", source: "Herlihy and Wing 1990, section 2",
    sentence: """
      Every operation appears to take effect at one instant between its request and its reply, and a \
      read returns the latest write before that instant.
      """)

  static let staleOnlyForOlderOperations: Requirement = Requirement(
    "exactly-once", stage: "1E", title: "Exactly once",
    heading: "A session's latest operation is not stale", source: "Raft, 8",
    sentence: """
      Reply `.stale` only if the session has already executed a higher sequence number. A retry of its \
      latest operation gets the stored result.
      """)

  static let retryGetsSameReply: Requirement = Requirement(
    "a-retry-gets-the-same-reply", stage: "1E", title: "A retry gets the same reply", source: "Raft, 8",
    sentence: """
      Once an operation has completed, a retry must never return a different result, whichever node \
      receives it.
      """)

  static let rejectedRequestHasNoEffect: Requirement = Requirement(
    "a-rejected-request-has-no-effect", stage: "1E", title: "A rejected request has no effect",
    sentence: """
      `.notLeader` guarantees that the request will never take effect. If a write was already appended \
      or forwarded, reply `.unknown` instead.
      """)

  static let replyTypeMatchesRequest: Requirement = Requirement(
    "the-reply-type-matches-the-request", stage: "1E", title: "The answer fits the request",
    sentence: """
      Reply to a get with `.value`, to a compare-and-set with `.swapped`, and to a put, append or delete \
      with `.done`.
      """)

  static let appliedEntriesAreOutput: Requirement = Requirement(
    "applied-entries-are-output", stage: "1E", title: "Applied entries are output",
    sentence: "Pass every output of your Raft on with `context.output`, because the checkers read them.")

  static let everyClientGetsReply: Requirement = Requirement(
    "every-client-gets-a-reply", stage: "1E", title: "Every client gets a reply", source: "Raft thesis, 6.2",
    sentence: """
      A leader that does not crash must reply to every request, even after it steps down. If it cannot \
      know the outcome, it replies `.unknown`.
      """)

  static let leaderWithoutMajorityStepsDown: Requirement = Requirement(
    "a-leader-without-a-majority-steps-down", stage: "1E", title: "A leader without a majority steps down",
    source: "Raft thesis, 6.2",
    sentence: """
      A leader that has not heard from a majority for an election timeout steps down. It must do so \
      within 3,500 ms of being isolated, so that its clients can retry elsewhere.
      """)

  static let writeLatency: Requirement = Requirement(
    "latency", stage: "1E", kind: .budget, title: "Latency",
    sentence: "An operation should take about one network round trip.",
    advice: "Replicate it immediately instead of waiting for the next heartbeat timer.")

  static let throughput: Requirement = Requirement(
    "throughput", stage: "1E", kind: .budget, title: "Throughput",
    sentence: """
      The service must process operations from several clients concurrently, instead of finishing one \
      before it starts the next.
      """)

  static let noProgressClientsGetNoReplies: Requirement = Requirement(
    "no-progress-clients-get-no-replies", stage: "1E", kind: .progress,
    title: "No progress: clients get no replies", source: "Raft, 8",
    sentence: "Clients that retry must be served as soon as a majority of the nodes can communicate.")

  static let noProgressOperationNeverCompletes: Requirement = Requirement(
    "no-progress-an-operation-never-completes", stage: "1E", kind: .progress,
    title: "No progress: an operation never completes", source: "Raft, 8",
    sentence: """
      Once the faults end, an operation that its client keeps retrying must eventually complete.
      """)

  static let readsWaitForFirstCommit: Requirement = Requirement(
    "reads-wait-for-the-first-commit", stage: "1E", title: "Linearizability",
    heading: "A new leader commits before serving reads", source: "Raft, 8",
    sentence: """
      A new leader serves reads only after it has committed an entry of its own term (the no-op). Until \
      then, its commit index may be behind completed writes.
      """)

  static let readsConfirmLeadership: Requirement = Requirement(
    "reads-confirm-leadership", stage: "1E", title: "Linearizability",
    heading: "A leader confirms its leadership for each read", source: "Raft, 8",
    sentence: """
      Before a leader serves a read, a majority must acknowledge a message that it sent after the read \
      arrived, because a newer leader may have completed writes.
      """)

  static let acknowledgedWritesAreCommitted: Requirement = Requirement(
    "acknowledged-writes-are-committed", stage: "1E", title: "Linearizability",
    heading: "Only committed writes are acknowledged", source: "Raft, 8",
    sentence: """
      Acknowledge a write only when its own entry is applied. Another leader's entry may replace it, \
      and an equal write with another session or sequence number is not a retry.
      """)

  static let deposedLeaderReplies: Requirement = Requirement(
    "deposed-leader-replies", stage: "1E", title: "A leader without a majority steps down",
    heading: "A leader that steps down replies to its clients",
    source: "Raft thesis, 6.2",
    sentence: """
      A leader that steps down replies to all its waiting clients, readers included, so that they can \
      retry elsewhere.
      """)

  static let noProgressKeyCannotBeRead: Requirement = Requirement(
    "no-progress-a-key-cannot-be-read", stage: "1E", kind: .progress,
    title: "No progress: a key cannot be read", source: "Raft, 8",
    sentence: """
      When all nodes of a live cluster are running and connected, a read of any key must complete.
      """)
}
