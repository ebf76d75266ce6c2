import Checkers

extension Requirement {
  /// The requirements of stage 2E.
  static let stage2E: [Requirement] = [
    .sloppyQuorumRequired, .sloppyQuorumAvailable, .hintedHandoff, .hintedHandoffSupersedes,
    .eventualConvergence, .antiEntropy, .antiEntropySupersedes, .antiEntropyTraffic,
    .convergedReplicasSendNoData, .hintsAreDropped,
  ]

  static let sloppyQuorumRequired: Requirement = Requirement(
    "sloppy-quorum-required", stage: "2E", title: "A request succeeds only with its quorum",
    source: "Dynamo, 4.6",
    sentence: """
      A sloppy write may succeed only after W distinct nodes have persisted it, and a sloppy read must \
      merge the replies of R. A node counts once, even if it has hints for several replicas.
      """)

  static let sloppyQuorumAvailable: Requirement = Requirement(
    "sloppy-quorum-available", stage: "2E", kind: .progress,
    title: "No progress: request fails despite a quorum", source: "Dynamo, 4.6",
    sentence: """
      A sloppy request must succeed in time whenever any R (for a read) or W (for a write) nodes are \
      reachable, even if none is a replica of the key.
      """)

  static let hintedHandoff: Requirement = Requirement(
    "hinted-handoff", stage: "2E", title: "Reads see acknowledged writes",
    heading: "Sloppy writes reach every replica", source: "Dynamo, 4.6",
    sentence:
      "An acknowledged sloppy write must be on every running replica within 15 s of the last fault, even if another replica stays down.",
    advice: "A fallback replica keeps it on disk, as a hint, until the replica has persisted it.")

  static let hintedHandoffSupersedes: Requirement = Requirement(
    "hinted-handoff-supersedes", stage: "2E", title: "Superseded versions do not reappear",
    heading: "Hinted handoff replaces superseded versions",
    source: "Dynamo, 4.6",
    sentence: """
      Within 15 s of the last fault, hinted handoff must have delivered each acknowledged sloppy write \
      or deletion, and no replica may return a version that it supersedes.
      """)

  static let eventualConvergence: Requirement = Requirement(
    "eventual-convergence", stage: "2E", title: "Eventual convergence", source: "Vogels 2009",
    sentence: """
      All replicas of a key must have the same versions within 15 s of the last fault, even if no client \
      reads the key.
      """,
    advice: "Running anti-entropy every 2 s is enough.")

  static let antiEntropy: Requirement = Requirement(
    "anti-entropy", stage: "2E", title: "Reads see acknowledged writes",
    heading: "Anti-entropy brings writes to every replica", source: "Dynamo, 4.7",
    sentence: """
      Anti-entropy: within 15 s of the last fault, every replica must have each acknowledged write or \
      a version that replaces it.
      """)

  static let antiEntropySupersedes: Requirement = Requirement(
    "anti-entropy-supersedes", stage: "2E", title: "Superseded versions do not reappear",
    heading: "Anti-entropy removes superseded versions",
    source: "Dynamo, 4.7",
    sentence: """
      Anti-entropy: within 15 s of the last fault, every replica must have dropped the versions that \
      an acknowledged write or deletion supersedes.
      """)

  static let convergedReplicasSendNoData: Requirement = Requirement(
    "converged-replicas-send-no-data", stage: "2E", title: "Converged replicas send no data",
    source: "Dynamo, 4.6 and 4.7",
    sentence:
      "Once all replicas have a record, the nodes must stop sending it, or traffic would grow with the stored data.",
    advice: "Compare digests first, and drop a hint when its replica has confirmed it.")

  static let hintsAreDropped: Requirement = Requirement(
    "hints-are-dropped", stage: "2E", title: "A confirmed hint leaves the disk", source: "Dynamo, 4.6",
    sentence: """
      Once the replicas have confirmed a hint, its fallback replica must remove it from the disk, or every \
      outage would leave more data there.
      """)

  static let antiEntropyTraffic: Requirement = Requirement(
    "anti-entropy-traffic", stage: "2E", kind: .budget, title: "Anti-entropy sends little data",
    sentence: "Replicas that differ in a few keys must not exchange all keys.",
    advice: "Compare digests first, and send only the parts that differ.")
}
