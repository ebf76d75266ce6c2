import Checkers

extension Requirement {
  /// The requirements of stage 2A.
  static let stage2A: [Requirement] = [
    .clockCondition, .vectorClockOrder, .vectorClockMerge, .hybridClockMonotonic, .hybridClockPhysicalPart,
    .boundedDrift, .hybridClockCounter, .hybridTimestampOrder,
  ]

  static let clockCondition: Requirement = Requirement(
    "clock-condition", stage: "2A", title: "Clock condition", source: "Lamport, 1978",
    sentence: """
      If one event happened before another, its Lamport timestamp must be smaller, so that timestamp \
      order never contradicts causality.
      """)

  static let vectorClockOrder: Requirement = Requirement(
    "vector-clock-order", stage: "2A", title: "Vector clocks match causal order", source: "Mattern, 1989",
    sentence: """
      One vector must compare as before another exactly when its event happened before the other. \
      Events with no causal link are concurrent.
      """)

  static let vectorClockMerge: Requirement = Requirement(
    "vector-clock-merge", stage: "2A", title: "A merged clock covers exactly both inputs",
    source: "Mattern, 1989",
    sentence: """
      A merged vector must hold the larger of the two counts for each process, so that it covers the \
      events of both inputs and no others.
      """)

  static let hybridClockMonotonic: Requirement = Requirement(
    "hybrid-clock-monotonic", stage: "2A", title: "Hybrid timestamps always increase",
    source: "Kulkarni and others, 2014",
    sentence: """
      Each timestamp must be greater than every timestamp the process issued or received before, even \
      if its wall clock jumps backward.
      """)

  static let hybridClockPhysicalPart: Requirement = Requirement(
    "hybrid-clock-physical-part", stage: "2A", title: "The physical part follows the wall clocks",
    source: "Kulkarni and others, 2014",
    sentence: """
      The physical part must be at least the node's wall clock, and at most the highest wall clock \
      reading of the event and its causes.
      """)

  static let boundedDrift: Requirement = Requirement(
    "bounded-drift", stage: "2A", title: "Bounded drift", source: "Kulkarni and others, 2014",
    sentence: """
      The physical part must not lead the node's wall clock by more than the clock skew, because it \
      always comes from some node's wall clock.
      """)

  static let hybridClockCounter: Requirement = Requirement(
    "hybrid-clock-counter", stage: "2A", title: "The counter stays small",
    source: "Kulkarni and others, 2014",
    sentence: """
      The counter must be at most the number of events that happened before this one and have the same \
      physical part, because it only orders those.
      """)

  static let hybridTimestampOrder: Requirement = Requirement(
    "hybrid-timestamp-order", stage: "2A", title: "Hybrid timestamps compare correctly",
    sentence: """
      Timestamps must be compared by their physical parts first, and by their counters if the physical \
      parts are equal.
      """)
}
