import Checkers
import LabKit
import Runner
import Workloads

/// A request to the order service, and where the history has it.
struct OrderOperation {
  let request: OrderRequest
  /// Its index among the requests that place an order; 0 for other requests.
  let index: Int
}

/// Compares what users of the order service were told with the service's list of orders and with the log.
final class OrderChecker: ReplyChecker, ServiceChecker {
  let trial: Trial
  let defaultNodes: [Int] = [OrderClients.service]
  /// Whether users may give up on a request that a crash has left unanswered.
  var mayAbandonRequests: Bool = false
  /// Without the catalogue's prices, the service need not answer.
  var isCatalogueReachable: Bool = true { didSet { catalogueChangeMicroseconds = trial.nowMicroseconds } }
  private var catalogueChangeMicroseconds: Int = 0
  private let prober: Prober
  private var requests: [IdempotentRequests.Request] = []
  /// By acknowledged order, the cents that its user was told.
  private var costs: [String: Int] = [:]
  private var prices: [String: Int] = [:]
  /// The orders for which a cancellation was sent, answered or not.
  private var cancelRequests: Set<String> = []
  private var cancelled: Set<String> = []

  init(_ trial: Trial, probingAs client: Int) {
    self.trial = trial
    prober = Prober(trial, client: client, timeoutMilliseconds: OrderBounds.answerMilliseconds)
  }

  /// Whether a key was used again while the first request with it was waiting for its reply.
  var hasConcurrentRetry: Bool {
    Dictionary(grouping: requests, by: \.name).values.contains {
      $0.count > 1 && $0[1].call < $0[0].time ?? 0
    }
  }

  // MARK: Replies

  /// Records a request that is sent now.
  func record(_ request: OrderRequest) -> OrderOperation {
    if case .cancel(let id) = request { cancelRequests.insert(id) }
    guard case .place(let user, let key, let order) = request else {
      return OrderOperation(request: request, index: 0)
    }
    requests.append(
      IdempotentRequests.Request(
        name: .init(user: user, key: key), body: ServiceWords.brief(order), call: trial.nextInstant))
    return OrderOperation(request: request, index: requests.count - 1)
  }

  func check(_ reply: OrderReply, to attempt: Attempt<OrderOperation>) throws {
    let request = attempt.details.request
    let index = attempt.details.index
    try blaming(in: attempt.request) {
      switch (reply, request) {
      case (.placed(let id, let cents), .place):
        requests[index].answer = .done(id: id)
        requests[index].time = attempt.replyMicroseconds
        try requireOneOrder(for: requests[index], id)
        costs[id] = cents
      case (.conflict, .place):
        requests[index].answer = .conflict
        requests[index].time = attempt.replyMicroseconds
      case (.cancelled, .cancel(let id)):
        try require(
          costs[id] != nil, .unknownOrdersCannotBeCancelled,
          "n\(attempt.node) replied that it cancelled \(id), but no such order was placed.",
          about: request.subjects)
        cancelled.insert(id)
      case (.noSuchOrder, .cancel(let id)):
        try require(
          costs[id] == nil, .acknowledgedResultsAreDurable,
          "The service acknowledged order \(id), but later answered a request to cancel it with `.noSuchOrder`.",
          about: request.subjects)
      default:
        throw invalidReply(
          ServiceWords.quoted(reply), to: ServiceWords.words(request), at: attempt.node,
          about: request.subjects)
      }
    }
  }

  func check(overdue attempt: Attempt<OrderOperation>) throws {
    let isExcused =
      !isCatalogueReachable
      || trial.nowMicroseconds - catalogueChangeMicroseconds <= OrderBounds.answerMilliseconds * 1_000
    let request = attempt.details.request
    try require(
      isExcused, .serviceAnswersInTime,
      """
      n\(attempt.node) did not answer the request \"\(ServiceWords.words(request))\" within \
      \(OrderBounds.answerMilliseconds) ms, although it did not crash and could reach the catalogue.
      """, about: request.subjects, witnesses: [attempt.request.arrival])
  }

  /// Two replies that differ need no look at the disk.
  private func requireOneOrder(for request: IdempotentRequests.Request, _ id: String) throws {
    for other in requests where other.name == request.name {
      guard case .done(let first) = other.answer, first != id else { continue }
      try trial.always {
        throw violation(
          .oneOrderPerIdempotencyKey,
          "\(request.name) created two orders: \(first) (\(other.body)) and \(id) (\(request.body)).",
          about: [Subject(.key, request.name.key), Subject(.order, first), Subject(.order, id)])
      }
    }
  }

  // MARK: The list of orders

  /// The service's orders, checked against the users' replies and the catalogue's prices.
  private func checkedOrders() throws -> [PlacedOrder] {
    let reply: OrderReply = try prober.ask(OrderRequest.orders, at: OrderClients.service)
    guard case .orders(let orders) = reply else {
      throw violation(
        .answerFitsTheRequest,
        """
        n\(OrderClients.service) answered the request for all orders with \(ServiceWords.quoted(reply)), which is \
        not a valid reply to it.
        """)
    }
    let effects = orders.map {
      IdempotentRequests.Effect(
        id: $0.id, name: .init(user: $0.user, key: $0.key), body: ServiceWords.brief($0.order))
    }
    try require(IdempotentRequests().check(requests, effects: effects))
    let unpriced = orders.map(\.order.item).filter { prices[$0] == nil }
    let replies: [PriceReply] = try prober.ask(
      each: unpriced.map(PriceRequest.init(item:)), at: OrderClients.catalogue)
    for (item, reply) in zip(unpriced, replies) { prices[item] = reply.cents }
    for order in orders { try check(order) }
    return orders
  }

  private func check(_ order: PlacedOrder) throws {
    let cents = prices[order.order.item, default: 0] * order.order.quantity
    let subjects = [Subject(.order, order.id), Subject(.key, order.key)]
    try require(
      order.cents == cents && costs[order.id] ?? cents == cents, .ordersUseTheCataloguePrice,
      """
      Order \(order.id) (\(ServiceWords.brief(order.order))) costs \(cents) cents at \
      the catalogue price, and \(order.cents) cents in the service's list of orders.
      """ + (costs[order.id].map { " The reply to the user said \($0) cents." } ?? ""), about: subjects)
    try require(
      !order.isCancelled || cancelRequests.contains(order.id), .everyCancellationWasRequested,
      "The service lists order \(order.id) as cancelled, but no user sent a request to cancel it.",
      about: subjects)
    try require(
      order.isCancelled || !cancelled.contains(order.id), .acknowledgedResultsAreDurable,
      "The service acknowledged the cancellation of \(order.id), but does not list it as cancelled.",
      about: [subjects[0]])
  }

  // MARK: The log

  /// Checks the service's orders, and requires the log to have all their events in time.
  func requirePublishedOrders(withinMilliseconds limit: Int = OrderBounds.publishMilliseconds) throws {
    var orders = try checkedOrders()
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    func check() throws -> Verdict {
      let log = try prober.records(of: OrderEvent.topic)
      let published = verdict(orders, log)
      guard mayAbandonRequests, case .violated = published, !mayStillHold(published) else { return published }
      // A service may persist a request, and complete it long after its user has given up.
      orders = try checkedOrders()
      return verdict(orders, log)
    }
    var published = try check()
    while mayStillHold(published), trial.nowMilliseconds < end {
      try trial.advance(milliseconds: min(500, end - trial.nowMilliseconds))
      published = try check()
    }
    try require(published, at: [OrderClients.service, OrderClients.log])
  }

  /// All records of the log, duplicates included.
  func publishedEvents() throws -> [String] { try prober.records(of: OrderEvent.topic).joined().map(\.value) }

  /// Requires a run without faults to have few duplicates, and nothing more to be appended once all events are there.
  func requireIdleRelay(before: [String], after: [String]) throws {
    let events = Set(after).count
    try require(
      after.count == before.count, .relayBecomesIdle,
      "All \(events) events were already in the log, but the relay appended more records in the next 3 s.")
    // A relay that retries very soon sends many events twice, but not each of them.
    try require(
      10 * (after.count - events) <= 9 * events, .relayPublishesFewDuplicates,
      "In a run without faults, the relay published \(events) events as \(after.count) records.")
  }

  /// Requires a restarted relay to have published at most half of the earlier events again.
  func requireFewRepublished(of earlier: [String]) throws {
    let events = Set(earlier).count
    let added = try publishedEvents().count - earlier.count
    try require(
      2 * added <= events, .relayRemembersItsProgress,
      """
      All \(events) events were already in the log, but after a crash and restart the service published \
      \(added) of them again.
      """)
  }

  private func verdict(_ orders: [PlacedOrder], _ log: [[LogRecord]]) -> Verdict {
    var changes: [String: [String]] = [:]
    for var order in orders {
      let isCancelled = order.isCancelled
      order.isCancelled = false
      changes[order.id] =
        [OrderEvent.placed(order).value] + (isCancelled ? [OrderEvent.cancelled(id: order.id).value] : [])
    }
    return PublishedChanges().check(changes: changes, log: log.map { $0.map { ($0.key, $0.value) } })
  }

  /// Whether only an event is missing, which may still come.
  private func mayStillHold(_ verdict: Verdict) -> Bool {
    guard case .violated(let violation) = verdict else { return false }
    return violation.requirement.id == Requirement.everyChangeIsPublished.id
  }
}
