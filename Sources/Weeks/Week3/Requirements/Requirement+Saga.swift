import Checkers

extension Requirement {
  /// The requirements that stage 3D is the first to check.
  static let sagaStage: [Requirement] = [
    .oneSagaPerOrder, .sagaStepsRunInOrder, .compensationsRunInReverseOrder, .noCompensationAfterThePivot,
    .irreversibleStepsAreNotCompensated, .onlyRequestedStepsAreCompensated, .sagaIsAllOrNothing,
    .reportedOutcomeMatchesTheSteps, .startedSagasAreDurable, .sagaOutcomeIsFinal, .everySagaEnds,
    .noSagaIsCancelledWithoutAReason,
  ]

  static let oneSagaPerOrder: Requirement = Requirement(
    "one-saga-per-order", stage: "3D", title: "One saga per order", source: "Garcia-Molina and Salem 1987",
    sentence: "An order runs once, under one saga id, even if it is started several times.")

  static let sagaStepsRunInOrder: Requirement = Requirement(
    "saga-steps-run-in-order", stage: "3D", title: "Saga steps run in order",
    source: "Garcia-Molina and Salem 1987",
    sentence: "A step may be requested only after the preceding step is done.")

  static let compensationsRunInReverseOrder: Requirement = Requirement(
    "compensations-run-in-reverse-order", stage: "3D", title: "Compensations run in reverse order",
    source: "Garcia-Molina and Salem 1987",
    sentence: """
      A step may be compensated only when every later step is compensated, blocked, or known not to be \
      done.
      """)

  static let noCompensationAfterThePivot: Requirement = Requirement(
    "no-compensation-after-the-pivot", stage: "3D", title: "No compensation after the pivot",
    source: "Garcia-Molina and Salem 1987",
    sentence: """
      Shipping is the pivot and cannot be undone. Once you have requested it, retry until it answers, and \
      compensate only if it fails.
      """)

  static let irreversibleStepsAreNotCompensated: Requirement = Requirement(
    "irreversible-steps-are-not-compensated", stage: "3D", title: "No compensation after the pivot",
    heading: "Irreversible steps are not compensated",
    source: "Garcia-Molina and Salem 1987",
    sentence: """
      Shipping and any step after it cannot be undone, so never request their compensation, even if they \
      are slow or fail.
      """)

  static let onlyRequestedStepsAreCompensated: Requirement = Requirement(
    "only-requested-steps-are-compensated", stage: "3D", title: "Only requested steps are compensated",
    source: "Garcia-Molina and Salem 1987",
    sentence: """
      Without faults, a participant must not be asked to compensate a step that it was never asked to \
      perform.
      """)

  static let sagaIsAllOrNothing: Requirement = Requirement(
    "a-saga-is-all-or-nothing", stage: "3D", title: "A saga is all or nothing",
    source: "Garcia-Molina and Salem 1987",
    sentence: """
      When a saga ends, either all of its steps are done, or every step that was done has been \
      compensated.
      """)

  static let reportedOutcomeMatchesTheSteps: Requirement = Requirement(
    "the-reported-outcome-matches-the-steps", stage: "3D", title: "The reported outcome matches the steps",
    source: "Garcia-Molina and Salem 1987",
    sentence: """
      Report an order as completed only when its last step is done, and as cancelled only when no step is \
      done or in progress.
      """)

  static let startedSagasAreDurable: Requirement = Requirement(
    "started-sagas-are-durable", stage: "3D", title: "Acknowledged results are durable",
    heading: "A started saga is never forgotten",
    sentence: """
      Once you have acknowledged the start of an order, you must remember its saga, also after a restart \
      and after it has ended.
      """)

  static let sagaOutcomeIsFinal: Requirement = Requirement(
    "a-saga-outcome-is-final", stage: "3D", title: "Acknowledged results are durable",
    heading: "A saga's outcome never changes",
    sentence: """
      Once an order is reported as completed or cancelled, its outcome never changes, even after a restart \
      or a repeated start.
      """)

  static let everySagaEnds: Requirement = Requirement(
    "no-progress-a-saga-does-not-end", stage: "3D", kind: .progress,
    title: "No progress: a saga does not end",
    sentence: """
      Every order must be completed or cancelled within the bound, even if a participant is slow or a node \
      crashed.
      """)

  static let noSagaIsCancelledWithoutAReason: Requirement = Requirement(
    "no-saga-is-cancelled-without-a-reason", stage: "3D", title: "No saga is cancelled without a reason",
    sentence: """
      An order must be completed if no participant refuses it, no step takes longer than you must wait for \
      it, and its user does not cancel it.
      """)
}
