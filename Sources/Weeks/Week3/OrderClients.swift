import Checkers
import LabKit
import Runner
import WeekSupport
import Workloads

/// Users of the order service, who ask again until they are answered. What they were told is judged beside what is on the
/// service's disk and in the log.
final class OrderClients: OldWorkload {
  enum Kind {
    case place(Int)
    case cancel(String)
  }

  typealias Details = (kind: Kind, body: OrderRequest, sender: Int?)
  typealias Open = OldSentRequest<Details>

  static let (log, catalogue, service) = (NodeID.log.number, NodeID.catalogue.number, 3)

  /// After so many, users slow down. A relay that publishes one event at a time needs a third of its time for their backlog.
  private static let maxQuickRequests: Int = 600

  let pool: OldClientPool<Details>
  let run: ServiceRun
  /// By client, the request that a crash of the service left unanswered.
  private var unanswered: [Int: OrderRequest] = [:]
  private var requests: [IdempotentRequests.Request] = []
  private var costs: [String: Int] = [:]
  private(set) var asked: [(user: String, key: String, order: Order)] = []
  private(set) var ids: [String] = []
  /// The orders for which a cancellation was sent, answered or not.
  private var cancelRequests: Set<String> = []
  private var prices: [String: Int] = [:]
  private let swarm: Swarm
  private let users: [String]
  private let items: [String]
  private var cancelled: Set<String> = []
  private var isClosing = false
  var restMilliseconds = 0...80
  /// Whether users never retry a request that a crash left unanswered.
  var abandonsRequests: Bool = false
  /// Whether the audit ends with a crash during a cancellation.
  var auditsCancellation: Bool = false

  /// How many orders were acknowledged.
  var orderCount: Int { ids.count }

  /// Whether a key was used again while the first request with it was waiting for its reply.
  var hasConcurrentRetry: Bool {
    Dictionary(grouping: requests, by: \.name).values.contains {
      $0.count > 1 && $0[1].call < $0[0].time ?? 0
    }
  }

  init(_ trial: Trial, clients: Int = 3) {
    pool = OldClientPool(trial, clients: clients, timeoutMilliseconds: OrderBounds.answerMilliseconds)
    run = ServiceRun(
      trial, service: Self.service, client: clients + 1, answerMilliseconds: OrderBounds.answerMilliseconds,
      answered: .serviceAnswersInTime)
    swarm = Swarm(trial)
    users = swarm.similarNames("users", ["ana", "ben", "eve"])
    items = swarm.similarNames("items", ["book", "lamp", "tea"])
    trial.register(self)
  }

  // MARK: At random

  /// Lets users work until the service has fallen, or for so long.
  func work(untilServiceFallsOrMilliseconds limit: Int) throws {
    let end = trial.nowMilliseconds + trial.waiting(limit)
    while trial.nowMilliseconds < end, trial.isUp[Self.service] {
      try step(within: end - trial.nowMilliseconds)
    }
  }

  func begin(_ number: Int) {
    guard trial.isUp[Self.service] else { return }
    if let body = unanswered[number] { return ask(body, by: number) }
    guard !isClosing else { return }
    pool.rest(number, milliseconds: asked.count < Self.maxQuickRequests ? restMilliseconds : 500...1_000)
    let choice = trial.choices.next(in: 0...99)
    let (user, key) = (trial.choices.element(of: users), trial.choices.next(in: 1...2))
    let order = Order(
      item: trial.choices.element(of: items),
      quantity: trial.choices.next(in: 1...swarm.shape("quantity", 4, or: 1, 300)))
    let place = trial.choices.next(in: 0...999_999)
    guard trial.takesRequest(about: ["client \(number)", user]) else { return }
    switch choice {
    case 0..<15 where !ids.isEmpty:
      let id = place % 8 == 0 ? "nothing" : ids[place % ids.count]
      ask(.cancel(id: id), by: number)
    case 15..<45 where !asked.isEmpty:
      // Somebody asks once more for what was asked lately, or for something else under its key.
      let lately = Array(asked.suffix(swarm.shape("retry-window", 3, or: 1, .max)))
      let again = lately[place % lately.count]
      openPlace(user: again.user, key: again.key, choice < 35 ? again.order : order, by: number)
    default:
      // With similar users, "ana" with the key "17" and "ana1" with "7" look alike when joined.
      let batch = asked.count / 6
      let name = trial.isComposed ? String(repeating: "1", count: key - 1) + "\(batch)" : "\(batch).\(key)"
      openPlace(user: user, key: name, order, by: number)
    }
  }

  /// Retries some requests after a long pause and some new orders, either of which may evict a cached key.
  func retryOldKeysMuchLater() throws {
    let sample = asked.prefix(3) + asked.suffix(3) + trial.choices.shuffled(asked)
    try trial.waitLong(work: work(milliseconds:))
    try work(milliseconds: 100)
    try settle()
    for (client, old) in zip(pool.restsUntil.indices, sample) where trial.takes(.request) {
      openPlace(user: old.user, key: old.key, old.order, by: client)
    }
  }

  func openPlace(user: String, key: String, _ order: Order, by number: Int?) {
    asked.append((user, key, order))
    ask(.place(user: user, key: key, order), by: number)
  }

  /// Sends a client's request, or one that no client waits for or retries.
  func ask(_ body: OrderRequest, by number: Int?) {
    if let number { unanswered[number] = nil }
    let kind: Kind
    switch body {
    case .place(let user, let key, let order):
      trial.note(operation: "place")
      kind = .place(requests.count)
      requests.append(
        IdempotentRequests.Request(
          name: Self.name(user, key), body: Self.words(order), call: trial.nextInstant))
    case .cancel(let id):
      trial.note(operation: "cancel")
      cancelRequests.insert(id)
      kind = .cancel(id)
    case .orders: return
    }
    pool.send(body, to: Self.service, by: number, (kind, body, number))
  }

  private static func name(_ user: String, _ key: String) -> IdempotentRequests.UserKey {
    .init(user: user, key: key)
  }
  private static func words(_ order: Order) -> String { "\(order.quantity) \(order.item)" }

  // MARK: Hearing

  /// Whether the service reaches the catalogue: else nobody need be answered.
  var isCatalogueInReach = true
  private var outOfReachUntil = 0

  /// Remembers that prices could not be asked for until now.
  func catalogueIsBack() {
    isCatalogueInReach = true
    outOfReachUntil = trial.nowMicroseconds
  }

  func lose(_ open: Open) {
    if !abandonsRequests, let sender = open.sender { unanswered[sender] = open.body }
  }

  func timeOut(_ open: Open) throws {
    guard isCatalogueInReach, trial.nowMicroseconds - outOfReachUntil > OrderBounds.answerMilliseconds * 1_000
    else { return }
    throw Violation(
      .serviceAnswersInTime,
      seen: """
        n\(Self.service) did not answer the request \"\(ServiceWords.words(open.body))\" within \
        \(OrderBounds.answerMilliseconds) ms, although it did not crash and could reach the catalogue.
        """,
      subjects: open.body.subjects, nodes: [NodeID(Self.service)],
      witnesses: [.event(node: NodeID(Self.service), microseconds: open.callMicroseconds)])
  }

  func take(_ reply: OrderReply, at time: Int, to open: Open) throws {
    switch (reply, open.kind) {
    case (.placed(let id, let cents), .place(let place)):
      requests[place].answer = .done(id: id)
      requests[place].time = time
      try requireOneOrder(for: requests[place], id)
      costs[id] = cents
      if !ids.contains(id) { ids.append(id) }
    case (.conflict, .place(let place)):
      requests[place].answer = .conflict
      requests[place].time = time
    case (.cancelled, .cancel(let id)) where ids.contains(id): cancelled.insert(id)
    case (.noSuchOrder, .cancel(let id)) where !ids.contains(id): return
    case (.cancelled, .cancel(let id)):
      throw Violation(
        .unknownOrdersCannotBeCancelled,
        seen: "n\(Self.service) replied that it cancelled \(id), but no such order was placed.",
        subjects: [Subject(.order, id)], nodes: [NodeID(Self.service)])
    case (.noSuchOrder, .cancel(let id)):
      throw Violation(
        .acknowledgedResultsAreDurable,
        seen:
          "The service acknowledged order \(id), but later answered a request to cancel it with `.noSuchOrder`.",
        subjects: [Subject(.order, id)], nodes: [NodeID(Self.service)])
    default:
      throw Violation(
        .answerFitsTheRequest,
        seen: """
          n\(Self.service) answered the request \"\(ServiceWords.words(open.body))\" with \(ServiceWords.quoted(reply)), \
          which is not a valid reply to it.
          """,
        subjects: open.body.subjects, nodes: [NodeID(Self.service)])
    }
  }

  /// Two answers that differ need no look at the disk.
  private func requireOneOrder(for request: IdempotentRequests.Request, _ id: String) throws {
    for other in requests where other.name == request.name {
      guard case .done(let first) = other.answer, first != id else { continue }
      try trial.always {
        throw Violation(
          .oneOrderPerIdempotencyKey,
          seen: "\(request.name) created two orders: \(first) (\(other.body)) and \(id) (\(request.body)).",
          subjects: [Subject(.key, request.name.key), Subject(.order, first), Subject(.order, id)],
          nodes: [NodeID(Self.service)])
      }
    }
  }

  // MARK: The end

  /// Lets every request end that is open, those among them that were lost.
  func settle() throws {
    isClosing = true
    defer { isClosing = false }
    let end = trial.nowMilliseconds + OrderBounds.publishMilliseconds
    while !pool.inFlight.isEmpty || !unanswered.isEmpty {
      guard trial.nowMilliseconds < end else { throw NotExercised("the service is not running") }
      try step(within: 50)
    }
  }

  /// Faults end; requests are answered again; all events come into the log, in time; and everything is judged.
  func closeInCalm(publishingWithinMilliseconds limit: Int = OrderBounds.publishMilliseconds) throws {
    try trial.handOverIfPlanned()
    try trial.always {
      try endFaults()
      try work(milliseconds: 500)
      try settle()
      try requirePublished(checkedOrders(), withinMilliseconds: limit)
    }
  }

  /// The service's orders, checked against the users' replies and the catalogue's prices.
  func checkedOrders() throws -> [PlacedOrder] {
    let orders = try orders()
    try run.demand(
      IdempotentRequests().check(
        requests,
        effects: orders.map {
          IdempotentRequests.Effect(id: $0.id, name: Self.name($0.user, $0.key), body: Self.words($0.order))
        }))
    let unpriced = orders.map(\.order.item).filter { prices[$0] == nil }
    let replies: [PriceReply] = try run.ask(each: unpriced.map(PriceRequest.init(item:)), Self.catalogue)
    for (item, reply) in zip(unpriced, replies) { prices[item] = reply.cents }
    for order in orders { try judge(order, price: prices[order.order.item] ?? 0) }
    return orders
  }

  func requirePublished(_ orders: [PlacedOrder], withinMilliseconds limit: Int) throws {
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    var orders = orders
    func check() throws -> Verdict {
      let log = try readLog()
      let published = verdict(orders, log)
      guard abandonsRequests, case .violated = published, !isMissing(published) else { return published }
      // A service may persist a request, and complete it long after its user has given up.
      orders = try checkedOrders()
      return verdict(orders, log)
    }
    var published = try check()
    while isMissing(published), trial.nowMilliseconds < end {
      try trial.advance(milliseconds: min(500, end - trial.nowMilliseconds))
      published = try check()
    }
    try run.demand(published, nodes: [Self.service, Self.log])
  }

  /// Demands that the relay comes to rest: without a fault few events lie in the log twice, when all are there nothing is
  /// added, and a service that starts again knows which are there, or most of them.
  func requireRest() throws {
    // A duplicate may be in flight, or due at the relay's next tick, when the last event reaches the log.
    try trial.advance(milliseconds: 1_000)
    let before = try readLog().joined().count
    try trial.advance(milliseconds: 3_000)
    let log = try readLog().joined().map(\.event)
    let events = Set(log).count
    try require(
      log.count == before, .relayBecomesIdle,
      "All \(events) events were already in the log, but the relay appended more records in the next 3 s.")
    // A relay that asks again very soon sends many events twice, and not each of them.
    try require(
      10 * (log.count - events) <= 9 * events, .relayPublishesFewDuplicates,
      "In a run without faults, the relay published \(events) events as \(log.count) records.")
    try requireProgressToSurvive(log, forMilliseconds: 3_000)
  }

  /// Requires the relay's progress to survive a restart for as long as it may take to publish an event.
  func requireDurableProgress() throws {
    try trial.pass(milliseconds: 1_000)
    let log = try readLog().joined().map(\.event)
    // A relay may persist its progress in batches, and a few events may be only one.
    guard Set(log).count >= 20 else { return }
    try requireProgressToSurvive(log, forMilliseconds: OrderBounds.publishMilliseconds)
  }

  private func requireProgressToSurvive(_ log: [some Hashable], forMilliseconds wait: Int) throws {
    let events = Set(log).count
    trial.crash(Self.service)
    try run.raiseTheFallen()
    try trial.advance(milliseconds: wait)
    let added = try readLog().joined().count - log.count
    try require(
      2 * added <= events, .relayRemembersItsProgress,
      """
      All \(events) events were already in the log, but after a crash and restart the service published \
      \(added) of them again.
      """
    )
  }

  private func require(_ condition: Bool, _ requirement: Requirement, _ seen: @autoclosure () -> Text) throws
  {
    guard !condition else { return }
    throw Violation(
      requirement,
      seen: seen(),
      nodes: [NodeID(Self.service)])
  }

  private func judge(_ order: PlacedOrder, price: Int) throws {
    if order.cents != price * order.order.quantity || costs[order.id] ?? order.cents != order.cents {
      throw Violation(
        .ordersUseTheCataloguePrice,
        seen: """
          Order \(order.id) (\(Self.words(order.order))) costs \(price * order.order.quantity) cents at \
          the catalogue price, and \(order.cents) cents in the service's list of orders.
          """
            + (costs[order.id].map { " The reply to the user said \($0) cents." } ?? ""),
        subjects: [Subject(.order, order.id), Subject(.key, order.key)], nodes: [NodeID(Self.service)])
    }
    if order.isCancelled, !cancelRequests.contains(order.id) {
      throw Violation(
        .everyCancellationWasRequested,
        seen: "The service lists order \(order.id) as cancelled, but no user sent a request to cancel it.",
        subjects: [Subject(.order, order.id), Subject(.key, order.key)], nodes: [NodeID(Self.service)])
    }
    guard cancelled.contains(order.id), !order.isCancelled else { return }
    throw Violation(
      .acknowledgedResultsAreDurable,
      seen:
        "The service acknowledged the cancellation of \(order.id), but does not list it as cancelled.",
      subjects: [Subject(.order, order.id)], nodes: [NodeID(Self.service)])
  }

  private func verdict(
    _ orders: [PlacedOrder], _ log: [[(key: String, event: String)]]
  ) -> Verdict {
    var changes: [String: [String]] = [:]
    for var order in orders {
      let isCancelled = order.isCancelled
      order.isCancelled = false
      changes[order.id] =
        [OrderEvent.placed(order).value] + (isCancelled ? [OrderEvent.cancelled(id: order.id).value] : [])
    }
    return PublishedChanges().check(changes: changes, log: log)
  }

  /// Whether an event may still come.
  private func isMissing(_ verdict: Verdict) -> Bool {
    if case .violated(let violation) = verdict {
      violation.requirement.id == Requirement.everyChangeIsPublished.id
    } else {
      false
    }
  }

  // MARK: Asking nodes

  private func orders() throws -> [PlacedOrder] {
    let reply: OrderReply = try run.ask(OrderRequest.orders, Self.service)
    guard case .orders(let orders) = reply else {
      throw Violation(
        .answerFitsTheRequest,
        seen: """
          n\(Self.service) answered the request for all orders with \(ServiceWords.quoted(reply)), which is \
          not a valid reply to it.
          """,
        nodes: [NodeID(Self.service)])
    }
    return orders
  }

  /// All that is in the log, by partition.
  private func readLog() throws -> [[(key: String, event: String)]] {
    try run.records(of: OrderEvent.topic).map { $0.map { ($0.key, $0.value) } }
  }

  /// Faults end, and prices can be asked for again.
  func endFaults() throws {
    try run.endFaults()
    catalogueIsBack()
  }
}
