import Checkers

extension Requirement {
  /// The requirements that stage 3G is the first to check.
  static let choreographyStage: [Requirement] = [
    .eachServicePerformsOnlyItsOwnStep, .publishedOutcomesMatchTheSteps, .orderCancelledInTimeIsNotShipped,
  ]

  static let eachServicePerformsOnlyItsOwnStep: Requirement = Requirement(
    "each-service-performs-only-its-own-step", stage: "3G", title: "Each service performs only its own step",
    sentence: """
      A service talks only to the log and to its own participant. The other services perform and \
      compensate their own steps.
      """)

  static let publishedOutcomesMatchTheSteps: Requirement = Requirement(
    "published-outcomes-match-the-steps", stage: "3G", title: "The reported outcome matches the steps",
    source: "Garcia-Molina and Salem 1987",
    sentence: """
      Publish that shipping is done only when every step is done, and that payment is cancelled only when \
      no step is done or in progress.
      """)

  static let orderCancelledInTimeIsNotShipped: Requirement = Requirement(
    "an-order-cancelled-in-time-is-not-shipped", stage: "3G",
    title: "An order cancelled in time is not shipped",
    sentence: """
      Shipping must not start for an order whose user cancelled it longer ago than the scenario's bound.
      """)
}
