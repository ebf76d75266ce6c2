import Checkers

extension Requirement {
  /// The requirements of stage 2C.
  static let stage2C: [Requirement] = [
    .acknowledgedWritesVisible, .noSupersededReads, .oneVersionPerWrite, .nothingInvented,
    .failedWriteNoEffect, .quorumRequired, .quorumAvailable, .requestsSucceed, .requestAnswered,
    .replyFitsRequest, .locateReply, .keysPartitioned,
  ]

  static let acknowledgedWritesVisible: Requirement = Requirement(
    "acknowledged-writes-visible", stage: "2C", title: "Reads see acknowledged writes", source: "Dynamo, 4.4",
    sentence: """
      If R + W > N, a read must return each acknowledged write or a version that replaces it, because \
      the two quorums share a replica.
      """)

  static let noSupersededReads: Requirement = Requirement(
    "no-superseded-reads", stage: "2C", title: "Superseded versions do not reappear", source: "Dynamo, 4.4",
    sentence: """
      A write supersedes the versions its client had read. Once it is acknowledged, no read with R + W \
      > N may return those versions.
      """)

  static let oneVersionPerWrite: Requirement = Requirement(
    "one-version-per-write", stage: "2C", title: "One write creates one version", source: "Dynamo, 4.4",
    sentence: """
      A write must appear as one version, even if the client retries it through other nodes. Retries \
      carry the same `WriteID`.
      """)

  static let nothingInvented: Requirement = Requirement(
    "nothing-invented", stage: "2C", title: "Nothing is invented", source: "Dynamo, 4.4",
    sentence: "A read may return only versions that a client wrote to this key, with their values unchanged.")

  static let failedWriteNoEffect: Requirement = Requirement(
    "failed-write-no-effect", stage: "2C", title: "A failed write never takes effect", source: "Dynamo, 4.4",
    sentence: """
      The reply \"failed\" guarantees that the write never takes effect, now or later. If the \
      coordinator cannot be sure, it must reply \"unknown\".
      """)

  static let quorumRequired: Requirement = Requirement(
    "quorum-required", stage: "2C", title: "A request succeeds only with its quorum", source: "Dynamo, 4.5",
    sentence: """
      A request with a strict quorum may succeed only after R (for a read) or W (for a write) of the \
      key's own replicas have replied. Each replica counts once.
      """)

  static let quorumAvailable: Requirement = Requirement(
    "quorum-available", stage: "2C", kind: .progress, title: "No progress: request fails despite a quorum",
    source: "Dynamo, 4.5",
    sentence: """
      A request must succeed in time whenever R (for a read) or W (for a write) of the key's replicas \
      are reachable.
      """)

  static let requestsSucceed: Requirement = Requirement(
    "requests-succeed", stage: "2C", kind: .progress, title: "No progress: requests do not succeed",
    source: "Dynamo, 4.5",
    sentence: """
      While enough replicas are reachable and no new faults occur, requests must succeed, also when \
      many are pending at once.
      """)

  static let requestAnswered: Requirement = Requirement(
    "request-answered", stage: "2C", kind: .progress, title: "No progress: a request is never answered",
    sentence: """
      A node that does not crash must reply to every request. If it cannot reach a quorum, it must \
      time out and reply \"failed\" or \"unknown\".
      """)

  static let replyFitsRequest: Requirement = Requirement(
    "answer-fits-request", stage: "2C", title: "The answer fits the request",
    sentence: """
      The reply must match the request: \"found\" or \"failed\" for a get, and \"stored\", \"failed\" \
      or \"unknown\" for a put.
      """)

  static let locateReply: Requirement = Requirement(
    "locate-reply", stage: "2C", title: "The answer fits the request",
    sentence: "A node must answer `locate` with `replicas`, which lists the key's replicas.")

  static let keysPartitioned: Requirement = Requirement(
    "keys-partitioned", stage: "2C", title: "The keys are partitioned", source: "Dynamo, 4.2 and 4.3",
    sentence: """
      The keys must be spread over all nodes, and only a key's replicas and coordinators may store it, so \
      that more nodes can hold more data.
      """,
    advice: "Take a key's replicas from your ring.")
}
