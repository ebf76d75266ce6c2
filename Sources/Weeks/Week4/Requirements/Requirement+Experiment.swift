import Checkers

extension Requirement {
  /// The requirements of stage 4E.
  static let ofExperiment: [Requirement] = [
    .validExperiments, .experimentParts, .experimentTiming, .blastRadius, .experimentsProvided,
    .experimentBudget, .knownBugsExposed, .hiddenBugsExposed,
  ]

  static let validExperiments: Requirement = Requirement(
    "valid-experiments", stage: "4E", title: "Experiments are valid",
    heading: "Experiments use existing systems, nodes and metrics",
    sentence: "An experiment must name an existing system, and only that system's nodes and metrics.")

  static let experimentParts: Requirement = Requirement(
    "experiment-parts", stage: "4E", title: "Experiments are valid",
    heading: "An experiment has all required parts",
    sentence: """
      An experiment must have a steady state, a hypothesis and a fault, and at most 100 conditions and \
      faults in total.
      """)

  static let experimentTiming: Requirement = Requirement(
    "experiment-timing", stage: "4E", title: "Experiments are valid",
    heading: "Faults and conditions have valid times",
    sentence: """
      Each fault must begin and then end between second 5 and second 30, and each condition must start \
      within the experiment.
      """)

  static let blastRadius: Requirement = Requirement(
    "blast-radius", stage: "4E", title: "Experiments are valid",
    heading: "Faults hit one node at a time",
    sentence: "Faults must hit one node at a time, with at least 1 s between faults on different nodes.")

  static let experimentsProvided: Requirement = Requirement(
    "experiments-provided", stage: "4E", title: "Experiments are valid",
    heading: "The program provides its experiments",
    sentence: """
      Your program must reply to the request for its experiments. The provided `ExperimentProbe` does \
      this for you.
      """)

  static let experimentBudget: Requirement = Requirement(
    "experiment-budget", stage: "4E", title: "Experiments stay within the budget",
    sentence: """
      The number of experiments must not exceed the limit, and the total cost of their faults must not \
      exceed the budget.
      """)

  static let knownBugsExposed: Requirement = Requirement(
    "known-bugs-exposed", stage: "4E", kind: .budget, title: "Some known bugs are not exposed",
    sentence: """
      Each of the counter's bugs must be exposed by an experiment that raises no false alarm on the \
      correct build.
      """)

  static let hiddenBugsExposed: Requirement = Requirement(
    "hidden-bugs-exposed", stage: "4E", kind: .budget, title: "Some hidden bugs are not exposed",
    sentence: """
      Each buggy build must be exposed by an experiment that raises no false alarm on the correct build \
      of the same system.
      """)
}
