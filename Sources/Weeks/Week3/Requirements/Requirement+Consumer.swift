import Checkers

extension Requirement {
  /// The requirements that stage 3C is the first to check.
  static let consumerStage: [Requirement] = [
    .everyEventIsCountedExactlyOnce, .everyTransferMatchesAnOrder, .oneChargePerOrder,
    .refundFollowsItsCharge, .onlyClosedOrdersAreRefunded, .everyOrderIsChargedOrRefunded, .consumerCatchesUp,
  ]

  static let everyEventIsCountedExactlyOnce: Requirement = Requirement(
    "every-event-is-counted-exactly-once", stage: "3C", title: "Every event is counted exactly once",
    source: "Helland 2007, 4",
    sentence: """
      The totals must reflect every event exactly once, even if events are redelivered or arrive out of \
      order.
      """)

  static let everyTransferMatchesAnOrder: Requirement = Requirement(
    "every-transfer-matches-an-order", stage: "3C", title: "Every transfer matches an order",
    source: "Helland 2007, 4",
    sentence: """
      Every charge or refund must be for an order that was placed, with that order's user and its full \
      price.
      """)

  static let oneChargePerOrder: Requirement = Requirement(
    "one-charge-per-order", stage: "3C", title: "One charge per order", source: "Helland 2007, 4",
    sentence: "A user is charged once per order, even if its event is redelivered.",
    advice: "Retry a transfer with the same id.")

  static let refundFollowsItsCharge: Requirement = Requirement(
    "a-refund-follows-its-charge", stage: "3C", title: "A refund follows its charge",
    source: "Helland 2007, 4",
    sentence: "An order is refunded only after its charge was made, and at most once.")

  static let onlyClosedOrdersAreRefunded: Requirement = Requirement(
    "only-closed-orders-are-refunded", stage: "3C", title: "Every transfer matches an order",
    heading: "Only cancelled or returned orders are refunded",
    source: "Helland 2007, 4",
    sentence: "An order is refunded only if it was cancelled or returned.")

  static let everyOrderIsChargedOrRefunded: Requirement = Requirement(
    "every-order-is-charged-or-refunded", stage: "3C", title: "Every order is charged or refunded",
    source: "Helland 2007, 4",
    sentence: """
      Eventually every order is charged, except that a cancelled or returned order costs nothing: it is \
      refunded or never charged.
      """)

  static let consumerCatchesUp: Requirement = Requirement(
    "no-progress-offsets-are-not-committed", stage: "3C", kind: .progress,
    title: "No progress: offsets are not committed",
    sentence: """
      Without faults, a consumer group catches up: in each partition it commits the offset after the last \
      record.
      """)
}
