import LabKit
import Runner
import Workloads

/// Users of the order service, who retry a request that a crash has left unanswered.
final class OrderClients: ClientWorkload {
  /// An order with its idempotency key.
  typealias KeyedOrder = (user: String, key: String, order: Order)

  static let log: Int = NodeID.log.number
  static let catalogue: Int = NodeID.catalogue.number
  static let service: Int = 3
  /// After so many, users slow down. A relay that publishes one event at a time needs a third of its time for their backlog.
  private static let maxQuickRequests: Int = 600

  let pool: ClientPool<OrderOperation>
  let checker: OrderChecker
  let roundMilliseconds: ClosedRange<Int> = 50...700
  var restMilliseconds: ClosedRange<Int> = 0...80
  /// How soon after the faults all events must be in the log.
  var publishMilliseconds: Int = OrderBounds.publishMilliseconds
  /// The ids of the orders that were acknowledged, oldest first.
  private(set) var orderIDs: [String] = []
  private var sentOrders: [KeyedOrder] = []
  /// By client, the request to retry in its next turn.
  private var retries: [Int: OrderRequest] = [:]
  private var startsRequests: Bool = true
  /// Whether the audit ends with a crash during a cancellation.
  private var auditsCancellation: Bool = false
  private let swarm: Swarm
  private let users: [String]
  private let items: [String]

  init(_ trial: Trial, clients: Int = 3) {
    pool = ClientPool(trial, clients: clients, timeoutMilliseconds: OrderBounds.answerMilliseconds)
    checker = OrderChecker(trial, probingAs: clients + 1)
    swarm = Swarm(trial)
    users = swarm.similarNames("users", ["ana", "ben", "eve"])
    items = swarm.similarNames("items", ["book", "lamp", "tea"])
  }

  // MARK: Clients

  func takeTurn(_ client: Int) {
    guard trial.isUp[Self.service] else { return }
    if let request = retries[client] { return send(request, by: client) }
    guard startsRequests else { return }
    pool.rest(client, milliseconds: sentOrders.count < Self.maxQuickRequests ? restMilliseconds : 500...1_000)
    let choice = trial.choices.next(in: 0...99)
    let user = trial.choices.element(of: users)
    let key = trial.choices.next(in: 1...2)
    let order = Order(
      item: trial.choices.element(of: items),
      quantity: trial.choices.next(in: 1...swarm.shape("quantity", 4, or: 1, 300)))
    let index = trial.choices.next(in: 0...999_999)
    guard trial.takesRequest(about: ["client \(client)", user]) else { return }
    switch choice {
    case 0..<15 where !orderIDs.isEmpty:
      send(.cancel(id: index % 8 == 0 ? "nothing" : orderIDs[index % orderIDs.count]), by: client)
    case 15..<45 where !sentOrders.isEmpty:
      // A recent key is used again, for the same order or for another one.
      let recent = Array(sentOrders.suffix(swarm.shape("retry-window", 3, or: 1, .max)))
      let earlier = recent[index % recent.count]
      place(choice < 35 ? earlier.order : order, user: earlier.user, key: earlier.key, by: client)
    default:
      // With similar users, "ana" with the key "17" and "ana1" with "7" look alike when joined.
      let batch = sentOrders.count / 6
      let similar = String(repeating: "1", count: key - 1) + "\(batch)"
      let name = swarm.shapeHas("users-similar") ? similar : "\(batch).\(key)"
      place(order, user: user, key: name, by: client)
    }
  }

  func place(_ order: Order, user: String, key: String, by client: Int?) {
    sentOrders.append((user, key, order))
    send(.place(user: user, key: key, order), by: client)
  }

  private func send(_ request: OrderRequest, by client: Int?) {
    if let client { retries[client] = nil }
    if case .place = request { trial.note(operation: "place") } else { trial.note(operation: "cancel") }
    pool.begin(checker.record(request), sending: request, to: Self.service, by: client)
  }

  func receive(_ reply: OrderReply, to attempt: Attempt<OrderOperation>) -> AfterReply {
    if case .placed(let id, _) = reply, !orderIDs.contains(id) { orderIDs.append(id) }
    return .close
  }

  /// A retry is a request of its own in the history, because that is what its idempotency key is for.
  func retry(interrupted operation: ClientOperation<OrderOperation>) {
    pool.close(operation)
    if !checker.mayAbandonRequests, let client = operation.client {
      retries[client] = operation.details.request
    }
  }

  /// Lets users work for a time, or until the service is down. The script does not hand over meanwhile.
  func workUntilCrash(withinMilliseconds limit: Int) throws {
    let end = trial.nowMilliseconds + trial.waiting(limit)
    while trial.nowMilliseconds < end, trial.isUp[Self.service] { try step(until: end) }
  }

  /// Lets every request end that is open or still to be retried.
  func settle() throws {
    startsRequests = false
    defer { startsRequests = true }
    let end = trial.nowMilliseconds + OrderBounds.publishMilliseconds
    while !pool.openOperations.isEmpty || !retries.isEmpty {
      guard trial.nowMilliseconds < end else { throw NotExercised("the service is not running") }
      try step(until: trial.nowMilliseconds + 50)
    }
  }

  /// Retries some requests after many new orders and a long time, either of which may evict a cached key.
  func retryOldKeysMuchLater() throws {
    let old = trial.sample(sentOrders, each: 3)
    let count = swarm.shape("newer-orders", 0, in: 0...Swarm.maxNewerRequests)
    if swarm.shapeHas("long-pause") {
      trial.skipYear(at: [Self.service])
      try trial.wait(milliseconds: swarm.shape("pause", 1_000_000, in: 1_000...1_000_000), work: { _ in })
      try work(milliseconds: 100)
      try settle()
    }
    // One user places them all, at a pace that a relay with one event in flight can follow.
    for number in 0..<count where trial.takesRequest(about: ["newer-orders"]) {
      place(Order(item: items[0], quantity: 1), user: users[0], key: "n\(number)", by: nil)
      guard number % 10 == 9 else { continue }
      try trial.pass(milliseconds: 250)
      try settle()
    }
    for retry in old where trial.takes(.request) {
      place(retry.order, user: retry.user, key: retry.key, by: nil)
    }
  }

  // MARK: Phases

  func makeNemesis() -> Nemesis {
    auditsCancellation = true
    let nodes = [Self.log, Self.service]
    let nemesis = Nemesis(swarm, FaultTargets(crashable: nodes, connected: nodes))
    nemesis.preferredVictim = { Self.service }
    if nemesis.disturbsNetwork {
      nemesis.add("catalogue-partition") { [unowned self] _ in
        checker.isCatalogueReachable = false
        trial.isolate([Self.catalogue])
      }
    }
    nemesis.add("catalogue-unreliable") { [unowned self] _ in
      checker.isCatalogueReachable = false
      trial.disturb(Self.catalogue, Self.service)
    }
    nemesis.didHeal = { [unowned self] in
      guard !checker.isCatalogueReachable else { return }
      trial.command(.setLink(from: Self.catalogue, to: Self.service, LinkProfile()))
      trial.command(.setLink(from: Self.service, to: Self.catalogue, LinkProfile()))
      checker.isCatalogueReachable = true
    }
    return nemesis
  }

  func endFaults() throws {
    try trial.endFaults()
    checker.isCatalogueReachable = true
  }

  func requireGoals() throws {
    try work(milliseconds: 500)
    try settle()
    try checker.requirePublishedOrders(withinMilliseconds: publishMilliseconds)
  }

  /// Uses old keys and order ids again, and places a new order, which must get a new id.
  func audit() throws {
    try trial.restartForAudit(trial.nodes)
    for old in trial.sample(sentOrders, each: 3) {
      let isOther = trial.choices.chance(partsPerMillion: 300_000)
      let order = Order(item: old.order.item, quantity: old.order.quantity + (isOther ? 1 : 0))
      place(order, user: old.user, key: old.key, by: nil)
    }
    for id in trial.sample(orderIDs, each: 1) { send(.cancel(id: id), by: nil) }
    place(Order(item: "book", quantity: 1), user: "ana", key: "audit", by: nil)
    try settle()
    try checker.requirePublishedOrders()
    if auditsCancellation { try crashDuringCancellation() }
  }

  /// Crashes the service if it has an effect before it persists a cancellation. The user does not retry, because that would
  /// make a premature event true.
  private func crashDuringCancellation() throws {
    guard let id = orderIDs.last else { return }
    checker.mayAbandonRequests = true
    trial.planCrashBeforeLastWrite(of: Self.service)
    send(.cancel(id: id), by: nil)
    try trial.pass(milliseconds: 50)
    try trial.endCrashes()
    try settle()
    try checker.requirePublishedOrders()
  }
}
