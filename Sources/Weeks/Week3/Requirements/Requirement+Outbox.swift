import Checkers

extension Requirement {
  /// The requirements that stage 3B is the first to check.
  static let outboxStage: [Requirement] = [
    .onlyPersistedChangesArePublished, .everyChangeIsPublished, .eventsArePublishedInOrderPerKey,
    .relayPublishesFewDuplicates, .relayBecomesIdle, .relayRemembersItsProgress,
    .unknownOrdersCannotBeCancelled, .oneOrderPerIdempotencyKey, .orderIDsAreUnique, .eachOrderIsListedOnce,
    .everyOrderWasRequested, .everyCancellationWasRequested, .acknowledgedResultsAreDurable,
    .acknowledgedOrdersAreOnDisk,
    .idempotencyKeysAreScopedPerUser, .orderIDStaysWithItsKey, .keyReusedForAnotherRequestIsRejected,
    .retryReturnsTheSameOrder, .ordersUseTheCataloguePrice, .serviceAnswersInTime,
  ]

  static let onlyPersistedChangesArePublished: Requirement = Requirement(
    "only-persisted-changes-are-published", stage: "3B", title: "Only persisted changes are published",
    source: "Kleppmann, chapter 11",
    sentence: """
      An event may be published to the log only after the change that it describes is on the service's \
      disk.
      """)

  static let everyChangeIsPublished: Requirement = Requirement(
    "every-change-is-published", stage: "3B", title: "Every change is published",
    source: "Kleppmann, chapter 11",
    sentence: "Every persisted change must reach the log in time, even after a crash.",
    advice: "Persist its event in the same write, and retry the append until the log acknowledges it.")

  static let eventsArePublishedInOrderPerKey: Requirement = Requirement(
    "events-are-published-in-order-per-key", stage: "3B", title: "Events are published in order per key",
    source: "Kleppmann, chapter 11",
    sentence: """
      The events with the same order id must reach the log in the sequence in which they happened.
      """)

  static let relayPublishesFewDuplicates: Requirement = Requirement(
    "the-relay-publishes-few-duplicates", stage: "3B", kind: .budget,
    title: "The relay publishes few duplicates",
    sentence: "Without faults, the relay publishes few events twice.",
    advice: "It must give the log time to acknowledge an event before it retries.")

  static let relayBecomesIdle: Requirement = Requirement(
    "the-relay-becomes-idle", stage: "3B", kind: .budget, title: "The relay publishes few duplicates",
    heading: "The relay stops once all events are published",
    sentence: "Once the log has acknowledged every event, the relay must stop appending.")

  static let relayRemembersItsProgress: Requirement = Requirement(
    "the-relay-remembers-its-progress", stage: "3B", kind: .budget,
    title: "The relay publishes few duplicates",
    heading: "The relay's progress survives a restart",
    sentence: """
      The relay must persist which events the log has acknowledged, so that it republishes few of them \
      after a restart.
      """)

  static let unknownOrdersCannotBeCancelled: Requirement = Requirement(
    "unknown-orders-cannot-be-cancelled", stage: "3B", title: "Unknown orders cannot be cancelled",
    sentence: "A request to cancel an order that was never placed must be answered with `.noSuchOrder`.")

  static let oneOrderPerIdempotencyKey: Requirement = Requirement(
    "one-order-per-idempotency-key", stage: "3B", title: "One order per idempotency key",
    source: "Idempotency-Key",
    sentence: """
      A user's idempotency key creates at most one order, even if the request is retried while it is in \
      flight or after a restart.
      """)

  static let orderIDsAreUnique: Requirement = Requirement(
    "order-ids-are-unique", stage: "3B", title: "One order per idempotency key",
    heading: "Order ids are unique", source: "Idempotency-Key",
    sentence: "Every order has an id of its own, which is never reused, even after a restart.")

  static let eachOrderIsListedOnce: Requirement = Requirement(
    "each-order-is-listed-once", stage: "3B", title: "Each order is listed once",
    sentence: "The service's list of orders contains each order id once.")

  static let everyOrderWasRequested: Requirement = Requirement(
    "every-order-was-requested", stage: "3B", title: "Every order was requested", source: "Idempotency-Key",
    sentence: "The service holds only orders that a user requested, with the requested item and quantity.")

  static let everyCancellationWasRequested: Requirement = Requirement(
    "every-cancellation-was-requested", stage: "3B", title: "Every order was requested",
    heading: "Every cancellation was requested",
    sentence: "An order is cancelled only if a user has sent a request to cancel that order.")

  static let acknowledgedResultsAreDurable: Requirement = Requirement(
    "acknowledged-results-are-durable", stage: "3B", title: "Acknowledged results are durable",
    sentence: """
      Persist a result before you reply with it, so that a crash cannot lose or change what a user was \
      told.
      """)

  static let acknowledgedOrdersAreOnDisk: Requirement = Requirement(
    "acknowledged-orders-are-on-disk", stage: "3B", title: "Acknowledged results are durable",
    heading: "Acknowledged orders stay in the list",
    source: "Idempotency-Key",
    sentence: """
      An order that was acknowledged must be on disk, and must stay in the list of orders after a restart.
      """)

  static let idempotencyKeysAreScopedPerUser: Requirement = Requirement(
    "idempotency-keys-are-scoped-per-user", stage: "3B", title: "Idempotency keys are scoped per user",
    source: "Idempotency-Key",
    sentence: """
      Two users may choose the same idempotency key. Their requests are independent, so look a key up \
      together with its user.
      """)

  static let orderIDStaysWithItsKey: Requirement = Requirement(
    "an-order-id-stays-with-its-key", stage: "3B", title: "Idempotency keys are scoped per user",
    heading: "An order id belongs to one user and key",
    source: "Idempotency-Key",
    sentence: "The order id in a reply belongs to that request's user and key permanently.",
    advice: "Persist the order before you reply, and never give its id to another order.")

  static let keyReusedForAnotherRequestIsRejected: Requirement = Requirement(
    "a-key-reused-for-another-request-is-rejected", stage: "3B",
    title: "A key reused for another request is rejected", source: "Idempotency-Key",
    sentence: """
      A different request with an idempotency key that is already used gets a conflict, even while the \
      first request is still in flight.
      """)

  static let retryReturnsTheSameOrder: Requirement = Requirement(
    "a-retry-returns-the-same-order", stage: "3B", title: "A retry returns the same order",
    source: "Idempotency-Key",
    sentence: """
      The same request with the same idempotency key is a retry, and must be answered with the same order.
      """)

  static let ordersUseTheCataloguePrice: Requirement = Requirement(
    "orders-use-the-catalogue-price", stage: "3B", title: "Orders use the catalogue price",
    sentence: """
      An order costs its quantity times the catalogue's price for its item, both on disk and in every \
      reply.
      """)

  static let serviceAnswersInTime: Requirement = Requirement(
    "no-progress-a-request-is-never-answered", stage: "3B", kind: .progress,
    title: "No progress: a request is never answered",
    sentence: """
      A service that does not crash must answer every request within the bound, as long as it can reach \
      the nodes that it needs for the answer.
      """)
}
