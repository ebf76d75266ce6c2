import Checkers

extension Requirement {
  /// What stages BA and BB require.
  static let broadcast: [Requirement] = [
    broadcastAgreement, broadcastIntegrity, validity, oneValue, echoFromOrigin, everyNodeEchoes, echoQuorum,
    totality, readyQuorum, deliveryQuorum,
  ]

  static let broadcastAgreement: Requirement = Requirement(
    "broadcast-agreement", stage: "BA", title: "Broadcast agreement", source: "Bracha 1987, 2",
    sentence: "No two correct nodes deliver different values for one broadcast, even if its origin is faulty."
  )

  static let broadcastIntegrity: Requirement = Requirement(
    "broadcast-integrity", stage: "BA", title: "Broadcast integrity", source: "Bracha 1987, 2",
    sentence: """
      A correct node delivers a broadcast at most once. If its origin is correct, the value is the one \
      that the origin sent.
      """)

  static let validity: Requirement = Requirement(
    "no-progress-a-correct-broadcast-is-not-delivered", stage: "BA", kind: .progress,
    title: "No progress: a correct broadcast is not delivered", source: "Bracha 1987, 2",
    sentence:
      "Every correct node delivers what a correct origin broadcasts, even if the faulty nodes stay silent.")

  static let oneValue: Requirement = Requirement(
    "one-value-per-broadcast", stage: "BA", title: "One value per broadcast", source: "Bracha 1987, 2",
    sentence: "In one broadcast, a correct node echoes at most one value, and sends ready for at most one.")

  static let echoFromOrigin: Requirement = Requirement(
    "an-echo-repeats-the-origin", stage: "BA", title: "An echo repeats the origin", source: "Bracha 1987, 2",
    sentence: """
      A node echoes a value only after the origin itself has sent it, or after f + 1 other nodes have voted \
      for it.
      """)

  static let everyNodeEchoes: Requirement = Requirement(
    "no-progress-a-node-does-not-echo", stage: "BA", kind: .progress,
    title: "No progress: a node does not echo", source: "Bracha 1987, 2",
    sentence: """
      Every correct node votes for the value of a correct origin, even if it has already delivered it, \
      because others may need that vote.
      """)

  static let echoQuorum: Requirement = Requirement(
    "delivery-needs-a-quorum-of-echoes", stage: "BA", title: "Delivery needs a quorum of echoes",
    source: "Bracha 1987, 2",
    sentence:
      "In BA, a node delivers a value only after more than (n + f) / 2 different nodes have echoed it.")

  static let totality: Requirement = Requirement(
    "no-progress-only-some-nodes-deliver", stage: "BB", kind: .progress,
    title: "No progress: only some nodes deliver", source: "Bracha 1987, 2",
    sentence:
      "If one correct node delivers a broadcast, every correct node does, even if its origin is faulty.")

  static let readyQuorum: Requirement = Requirement(
    "a-ready-needs-a-quorum", stage: "BB", title: "A ready needs a quorum", source: "Bracha 1987, 2",
    sentence: """
      A node sends ready for a value only after more than (n + f) / 2 different nodes have echoed it, or \
      f + 1 have sent ready for it.
      """)

  static let deliveryQuorum: Requirement = Requirement(
    "delivery-needs-a-quorum-of-readies", stage: "BB", title: "Delivery needs a quorum of readies",
    source: "Bracha 1987, 2",
    sentence: "A node delivers a value only after 2f + 1 different nodes have sent ready for it.")
}
