import Checkers

extension Requirement {
  /// The requirements of stage 2F.
  static let stage2F: [Requirement] = [
    .viewSettled, .viewReply, .keysOnMembers, .transfer, .transferSupersedes, .jointQuorum,
    .jointQuorumSupersedes, .siblingsSurviveChanges, .allKeysTransferred, .restartAfterChanges, .diskBalance,
    .idleTraffic,
  ]

  static let viewSettled: Requirement = Requirement(
    "view-settled", stage: "2F", kind: .progress, title: "No progress: a view is never settled",
    sentence: """
      When the nodes can reach each other, each must finish its handoff in time and reply `settled`, \
      so that the membership change can complete.
      """)

  static let viewReply: Requirement = Requirement(
    "view-reply", stage: "2F", title: "The answer fits the request",
    sentence: "A node must answer a view with `settled` and the number of that view.")

  static let keysOnMembers: Requirement = Requirement(
    "keys-on-members", stage: "2F", title: "Keys are placed on the current members",
    sentence: """
      After a membership change, all members must report the same replicas for each key. Only members \
      may be replicas, and each must hold some keys.
      """)

  static let transfer: Requirement = Requirement(
    "transfer", stage: "2F", title: "Reads see acknowledged writes",
    heading: "Reads see writes from before a membership change", source: "Dynamo, 4.9",
    sentence: "A membership change must lose no acknowledged write.",
    advice: """
      Every holder of a key sends its record to the new owners, which merge and persist it before the \
      holder settles the view.
      """)

  static let transferSupersedes: Requirement = Requirement(
    "transfer-supersedes", stage: "2F", title: "Superseded versions do not reappear", source: "Dynamo, 4.9",
    sentence: "A membership change must not bring back a superseded version.",
    advice: """
      Every holder of a key sends its record, deletions included, to the new owners, which merge and \
      persist it.
      """)

  static let jointQuorum: Requirement = Requirement(
    "joint-quorum", stage: "2F", title: "Reads see acknowledged writes",
    heading: "No write is missed during a membership change",
    source: "Ongaro and Ousterhout, 2014",
    sentence: "Requests that overlap a membership change must not miss or lose a write.",
    advice: "They need a quorum on both the old and the new list, counted under the newest view.")

  static let jointQuorumSupersedes: Requirement = Requirement(
    "joint-quorum-supersedes", stage: "2F", title: "Superseded versions do not reappear",
    source: "Ongaro and Ousterhout, 2014",
    sentence: "A superseded version must stay superseded when requests overlap a membership change.",
    advice: "They need a quorum on both lists, and pending reads restart with each view.")

  static let siblingsSurviveChanges: Requirement = Requirement(
    "siblings-survive-changes", stage: "2F", title: "Reads see acknowledged writes",
    heading: "Siblings survive a membership change",
    sentence: "A store that keeps siblings must lose none in a membership change.",
    advice: """
      Transfers and hints must deliver them all, and a node that dropped a record must not reuse its \
      dots.
      """)

  static let allKeysTransferred: Requirement = Requirement(
    "all-keys-transferred", stage: "2F", title: "Eventual convergence",
    heading: "Writes stay readable after a membership change", source: "Dynamo, 4.9",
    sentence: """
      After a membership change, every key must still be readable with its latest write, however many \
      keys had to be transferred.
      """)

  static let restartAfterChanges: Requirement = Requirement(
    "restart-after-changes", stage: "2F", title: "Eventual convergence",
    heading: "Writes stay readable after a restart",
    sentence: "After all members restart, every write must still be readable.",
    advice: """
      Persist the view, the issuer id and the records under disk keys that no client key can collide with.
      """)

  static let diskBalance: Requirement = Requirement(
    "disk-balance", stage: "2F", title: "Each disk holds its fair share", source: "Dynamo, 4.2",
    sentence: """
      After a membership change, a key must be stored only on its replicas, so that each member's disk \
      holds about its fair share.
      """)

  static let idleTraffic: Requirement = Requirement(
    "idle-traffic", stage: "2F", kind: .budget, title: "Anti-entropy sends little data",
    heading: "Idle traffic stays low after a membership change",
    sentence: """
      If the store uses digests, they must match again within 15 s of a membership change, so that \
      idle nodes send about as little as before.
      """)
}
