import Checkers

extension Requirement {
  /// The requirements that stage 3A is the first to check.
  static let logStage: [Requirement] = [
    .oneRecordPerOffset, .offsetsIncrease, .keyStaysInItsPartition, .allNodesAgreeOnThePartitionOwner,
    .keysAreSpreadAcrossPartitions, .partitionsAreSpreadAcrossNodes, .fewDuplicateRecordsWithoutFaults,
    .noRecordIsInvented,
    .pollReturnsRecordsInOffsetOrder, .noRecordIsSkipped, .acknowledgedRecordsAreDurable,
    .oneAssignmentPerGeneration, .eachPartitionIsAssignedToOneMember, .departedMembersAreRemoved,
    .assignedPartitionsExist, .partitionsAreAssignedEvenly, .noUnnecessaryRebalance,
    .generationsNeverDecrease, .commitsFromOldGenerationsAreRejected, .memberCommitsOnlyItsOwnPartitions,
    .validCommitsAreAccepted, .committedOffsetsAreDurable, .onlyCommittedOffsetsAreReported,
    .retentionKeepsUnconsumedRecords, .retentionKeepsExactlyTheRequiredRecords, .deletedRecordsStayDeleted,
    .answerFitsTheRequest,
    .requestSucceedsInTime, .appendsSucceed, .brokerAnswersInTime,
  ]

  static let oneRecordPerOffset: Requirement = Requirement(
    "one-record-per-offset", stage: "3A", title: "One record per offset", source: "Kafka, 3.1",
    sentence: """
      An offset identifies one record permanently. It is never reused for another record, even after a \
      crash.
      """)

  static let offsetsIncrease: Requirement = Requirement(
    "offsets-increase", stage: "3A", title: "Offsets increase", source: "Kafka, 3.1",
    sentence: """
      A record that is appended after another was acknowledged gets a higher offset, if both are in the \
      same partition.
      """)

  static let keyStaysInItsPartition: Requirement = Requirement(
    "a-key-stays-in-its-partition", stage: "3A", title: "A key stays in its partition", source: "Kafka, 3.1",
    sentence: """
      All records with the same key go to one partition, whichever node receives them and also after \
      restarts. This keeps them in order.
      """)

  static let allNodesAgreeOnThePartitionOwner: Requirement = Requirement(
    "all-nodes-agree-on-the-partition-owner", stage: "3A", kind: .progress,
    title: "All nodes agree on the partition owner",
    heading: "An append is answered in time",
    sentence: "Without faults, an append must reach its owner and be answered within the bound.",
    advice: """
      Every process must compute the same owner, so do not use `hashValue`, which differs between \
      processes.
      """)

  static let keysAreSpreadAcrossPartitions: Requirement = Requirement(
    "keys-are-spread-across-partitions", stage: "3A", title: "Keys are spread across partitions",
    source: "Kafka, 3.2",
    sentence:
      "Different keys must use all partitions of a topic, so that brokers and consumers share the load.",
    advice: "Compute the partition from a hash of the key.")

  static let partitionsAreSpreadAcrossNodes: Requirement = Requirement(
    "partitions-are-spread-across-nodes", stage: "3A", kind: .progress,
    title: "Partitions are spread across nodes", source: "Kafka, 3.2",
    sentence: """
      Partitions must be spread across the nodes, so that when any one node is down, the partitions of the \
      others can still be read.
      """)

  static let fewDuplicateRecordsWithoutFaults: Requirement = Requirement(
    "few-duplicate-records-without-faults", stage: "3A", kind: .budget,
    title: "Few duplicate records without faults",
    sentence: "Without faults, a record that is appended once should almost never appear twice.",
    advice: "Retrying too early creates duplicates.")

  static let noRecordIsInvented: Requirement = Requirement(
    "nothing-is-invented", stage: "3A", title: "Nothing is invented",
    sentence: "A poll returns only records that a producer appended, with their key and value unchanged.")

  static let pollReturnsRecordsInOffsetOrder: Requirement = Requirement(
    "a-poll-returns-records-in-offset-order", stage: "3A", title: "A poll returns records in offset order",
    source: "Kafka, 3.1",
    sentence: """
      A poll returns at most the requested number of records, in offset order from the requested offset, \
      and a next offset past the last one.
      """)

  static let noRecordIsSkipped: Requirement = Requirement(
    "no-record-is-skipped", stage: "3A", title: "No record is skipped", source: "Kafka, 3.1",
    sentence: """
      A consumer that continues at the next offset of each poll receives every record, except those that \
      retention deleted.
      """)

  static let acknowledgedRecordsAreDurable: Requirement = Requirement(
    "acknowledged-records-are-durable", stage: "3A", title: "Acknowledged records are durable",
    source: "Kafka, 3.1",
    sentence: """
      Once a record has been acknowledged or read, every later poll can read it, until retention deletes \
      it.
      """)

  static let oneAssignmentPerGeneration: Requirement = Requirement(
    "one-assignment-per-generation", stage: "3A", title: "One assignment per generation",
    source: "Kafka, 3.2",
    sentence: """
      A member's partitions are fixed within a generation. Every rebalance must start a new generation.
      """)

  static let eachPartitionIsAssignedToOneMember: Requirement = Requirement(
    "each-partition-is-assigned-to-one-member", stage: "3A",
    title: "Each partition is assigned to one member", source: "Kafka, 3.2",
    sentence: """
      In each generation, every partition of the topic is assigned to exactly one member of the consumer \
      group.
      """)

  static let departedMembersAreRemoved: Requirement = Requirement(
    "departed-members-are-removed", stage: "3A", title: "Each partition is assigned to one member",
    heading: "A departed member's partitions are reassigned",
    source: "Kafka, 3.2",
    sentence: """
      When a member leaves or its session times out, the group must start a new generation that assigns \
      its partitions to the remaining members.
      """)

  static let assignedPartitionsExist: Requirement = Requirement(
    "assigned-partitions-exist", stage: "3A", title: "Each partition is assigned to one member",
    heading: "Only existing partitions are assigned",
    source: "Kafka, 3.2",
    sentence: "A member may be assigned only partitions that the topic has.")

  static let partitionsAreAssignedEvenly: Requirement = Requirement(
    "partitions-are-assigned-evenly", stage: "3A", title: "Partitions are assigned evenly",
    source: "Kafka, 3.2",
    sentence: "The numbers of partitions assigned to any two members of a group differ by at most one.")

  static let noUnnecessaryRebalance: Requirement = Requirement(
    "no-unnecessary-rebalance", stage: "3A", title: "No unnecessary rebalance", source: "Kafka, 3.2",
    sentence: """
      A new generation starts only when a member joins, leaves or times out. An existing member that \
      rejoins in time does not start one.
      """)

  static let generationsNeverDecrease: Requirement = Requirement(
    "generations-never-decrease", stage: "3A", title: "Generations never decrease", source: "Kafka, 3.2",
    sentence: "A group's generation never decreases, even after a crash.",
    advice: "Persist it before you report it.")

  static let commitsFromOldGenerationsAreRejected: Requirement = Requirement(
    "commits-from-old-generations-are-rejected", stage: "3A",
    title: "Commits from old generations are rejected", source: "Kafka, 3.2",
    sentence: """
      A commit from an earlier generation must be rejected, because its partitions may now belong to \
      another member.
      """)

  static let memberCommitsOnlyItsOwnPartitions: Requirement = Requirement(
    "a-member-commits-only-its-own-partitions", stage: "3A",
    title: "A member commits only its own partitions", source: "Kafka, 3.2",
    sentence: """
      The log must refuse a commit for a partition that is not assigned to the member in that generation.
      """)

  static let validCommitsAreAccepted: Requirement = Requirement(
    "valid-commits-are-accepted", stage: "3A", title: "A member commits only its own partitions",
    heading: "A valid commit is accepted",
    source: "Kafka, 3.2",
    sentence: """
      The log must accept a member's commit for the partitions assigned to it in the current generation.
      """)

  static let committedOffsetsAreDurable: Requirement = Requirement(
    "committed-offsets-are-durable", stage: "3A", title: "Committed offsets are durable",
    source: "Kafka, 3.2",
    sentence: "A committed offset survives crashes, and a later commit never lowers it.")

  static let onlyCommittedOffsetsAreReported: Requirement = Requirement(
    "only-committed-offsets-are-reported", stage: "3A", title: "Committed offsets are durable",
    heading: "Only committed offsets are reported",
    source: "Kafka, 3.2",
    sentence: """
      The committed offset that the log reports for a partition must be one that a member of that group \
      committed.
      """)

  static let retentionKeepsUnconsumedRecords: Requirement = Requirement(
    "retention-keeps-unconsumed-records", stage: "3A", title: "Retention keeps unconsumed records",
    sentence: """
      Once a consumer group has joined, retention must not delete any record that the group has not \
      committed yet.
      """)

  static let retentionKeepsExactlyTheRequiredRecords: Requirement = Requirement(
    "retention-keeps-exactly-the-required-records", stage: "3A",
    title: "Retention keeps exactly the required records",
    sentence: """
      Retention keeps the requested number of newest records and all that a group has not consumed yet. It \
      deletes the rest.
      """)

  static let deletedRecordsStayDeleted: Requirement = Requirement(
    "deleted-records-stay-deleted", stage: "3A", title: "Retention keeps exactly the required records",
    heading: "Deleted records stay deleted",
    sentence: """
      After the reply `.retained(from)`, no poll returns a record before that offset, even after a \
      restart.
      """,
    advice: "Persist the deletion before you reply.")

  static let answerFitsTheRequest: Requirement = Requirement(
    "the-answer-fits-the-request", stage: "3A", title: "The answer fits the request",
    sentence: "Every request must be answered with one of the replies that the contract defines for it.")

  static let requestSucceedsInTime: Requirement = Requirement(
    "no-progress-a-request-is-too-slow-or-fails", stage: "3A", kind: .progress,
    title: "No progress: a request is too slow or fails",
    sentence: "When no node is down or partitioned away, every request must succeed within the bound.")

  static let appendsSucceed: Requirement = Requirement(
    "no-progress-requests-do-not-succeed", stage: "3A", kind: .progress,
    title: "No progress: requests do not succeed",
    sentence: "Without faults, requests must succeed.")

  static let brokerAnswersInTime: Requirement = Requirement(
    "a-broker-answers-in-time", stage: "3A", kind: .progress,
    title: "No progress: a request is never answered",
    sentence: """
      A broker that does not crash must answer every request within the bound. If the owner does not \
      reply, the answer is `.unknown`.
      """)
}
