import Checkers

extension Requirement {
  /// The requirements that stage 3F is the first to check.
  static let dispatchStage: [Requirement] = [
    .parcelsAreDeliveredInOrderPerCustomer, .onlyParcelsFromTheLogAreDispatched, .retriesAreBounded,
    .rejectionsAreCountedAcrossRestarts, .deliverableParcelsAreDelivered,
    .undeliverableParcelsAreDeadLettered, .deliverableParcelsAreNotDeadLettered,
    .onlyHeldBackParcelsAreDeadLettered, .deadLettersAreInOrderPerCustomer, .heldBackCountIsCorrect,
    .parcelsInFlightAreBounded,
  ]

  static let parcelsAreDeliveredInOrderPerCustomer: Requirement = Requirement(
    "parcels-are-delivered-in-order-per-customer", stage: "3F",
    title: "Parcels are delivered in order per customer", source: "Hohpe and Woolf, dead letter channel",
    sentence: """
      A customer's parcels must reach the carrier in log order. Send a parcel only after the carrier has \
      accepted the previous one.
      """)

  static let onlyParcelsFromTheLogAreDispatched: Requirement = Requirement(
    "only-parcels-from-the-log-are-dispatched", stage: "3F",
    title: "Only parcels from the log are dispatched", source: "Hohpe and Woolf, dead letter channel",
    sentence: "Only parcels that are in the log may go to the carrier or to the dead-letter queue.")

  static let retriesAreBounded: Requirement = Requirement(
    "retries-are-bounded", stage: "3F", title: "Retries are bounded",
    source: "Hohpe and Woolf, dead letter channel",
    sentence: """
      After a bounded number of rejections, stop retrying a parcel and move it to the dead-letter queue.
      """)

  static let rejectionsAreCountedAcrossRestarts: Requirement = Requirement(
    "rejections-are-counted-across-restarts", stage: "3F", title: "Retries are bounded",
    sentence: """
      The limit on a parcel's rejections also holds across restarts. Every rejection that the service \
      receives counts.
      """,
    advice: """
      Persist the count, and also count a rejection that answers an attempt from before the restart.
      """)

  static let deliverableParcelsAreDelivered: Requirement = Requirement(
    "deliverable-parcels-are-delivered", stage: "3F", title: "Deliverable parcels are delivered",
    source: "Hohpe and Woolf, dead letter channel",
    sentence: """
      A parcel that the carrier would accept must be delivered in time, unless it is behind a poison \
      parcel of the same customer.
      """)

  static let undeliverableParcelsAreDeadLettered: Requirement = Requirement(
    "undeliverable-parcels-are-dead-lettered", stage: "3F", title: "Undeliverable parcels are dead-lettered",
    source: "Hohpe and Woolf, dead letter channel",
    sentence: """
      A parcel that has used up its retries goes to the dead-letter queue, followed by all later parcels \
      of the same customer.
      """)

  static let deliverableParcelsAreNotDeadLettered: Requirement = Requirement(
    "deliverable-parcels-are-not-dead-lettered", stage: "3F",
    title: "Deliverable parcels are not dead-lettered", source: "Hohpe and Woolf, dead letter channel",
    sentence: """
      A rejection may be transient, so a parcel that was rejected only once or twice must be retried, not \
      dead-lettered.
      """)

  static let onlyHeldBackParcelsAreDeadLettered: Requirement = Requirement(
    "only-held-back-parcels-are-dead-lettered", stage: "3F",
    title: "Deliverable parcels are not dead-lettered",
    heading: "Only held-back parcels are dead-lettered", source: "Hohpe and Woolf, dead letter channel",
    sentence: """
      Only held-back parcels go to the dead-letter queue, and they must not go to the carrier until an \
      operator redrives them.
      """)

  static let deadLettersAreInOrderPerCustomer: Requirement = Requirement(
    "dead-letters-are-in-order-per-customer", stage: "3F", title: "Dead letters are in order per customer",
    source: "Hohpe and Woolf, dead letter channel",
    sentence: "A customer's parcels must appear in the dead-letter queue in the same order as in the log.")

  static let heldBackCountIsCorrect: Requirement = Requirement(
    "the-held-back-count-is-correct", stage: "3F", title: "The held-back count is correct",
    sentence: """
      The dispatch service must report how many parcels of a customer it holds back, also after a \
      restart.
      """,
    advice: "So it must persist them.")

  static let parcelsInFlightAreBounded: Requirement = Requirement(
    "parcels-in-flight-are-bounded", stage: "3F", kind: .budget, title: "Parcels in flight are bounded",
    sentence: """
      Apply backpressure: when the carrier cannot keep up, stop polling, so that the backlog stays in the \
      log and not in memory.
      """)
}
