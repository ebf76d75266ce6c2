import Checkers

extension Requirement {
  /// What stages BA and BB require.
  static let broadcast: [Requirement] = [broadcastAgreement, broadcastIntegrity, validity, totality]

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

  static let totality: Requirement = Requirement(
    "no-progress-only-some-nodes-deliver", stage: "BB", kind: .progress,
    title: "No progress: only some nodes deliver", source: "Bracha 1987, 2",
    sentence:
      "If one correct node delivers a broadcast, every correct node does, even if its origin is faulty.")
}
