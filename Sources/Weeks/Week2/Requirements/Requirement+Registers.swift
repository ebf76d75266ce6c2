import Checkers

extension Requirement {
  /// The requirements of stage 2G.
  static let stage2G: [Requirement] = [
    .linearizableKeys, .singleVersion, .majorityRequired, .majorityAvailable,
  ]

  static let linearizableKeys: Requirement = Requirement(
    "linearizability", stage: "2G", title: "Linearizability", source: "Herlihy and Wing 1990, section 2",
    sentence: """
      Each operation must appear to take effect at one instant between its request and its reply, as \
      if there were only one copy of the data.
      """)

  static let singleVersion: Requirement = Requirement(
    "single-version", stage: "2G", title: "The answer fits the request",
    heading: "A linearizable key has no siblings",
    sentence: """
      A linearizable key is a register without siblings: each write replaces all earlier ones, even if \
      it has no context.
      """)

  static let majorityRequired: Requirement = Requirement(
    "majority-required", stage: "2G", title: "A request succeeds only with its quorum",
    heading: "A linearizable request needs a majority",
    source: "Attiya, Bar-Noy and Dolev, 1995",
    sentence: "A linearizable request may succeed only after a majority of the key's replicas have replied.")

  static let majorityAvailable: Requirement = Requirement(
    "majority-available", stage: "2G", kind: .progress, title: "No progress: request fails despite a quorum",
    source: "Attiya, Bar-Noy and Dolev, 1995",
    sentence: """
      A linearizable request must succeed in time whenever a majority of the key's replicas are \
      reachable, even if another replica crashes meanwhile.
      """)
}
