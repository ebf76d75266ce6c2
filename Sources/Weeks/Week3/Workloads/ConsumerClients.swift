import LabKit
import Platform
import Runner
import Workloads

/// The events of a shop, for a service that consumes them: orders are placed, cancelled and returned. Each event reaches
/// the log at least once.
final class ConsumerClients: Workload {
  enum Service {
    case inventory, payments

    var groups: [ConsumerGroup] { self == .inventory ? ConsumerGroup.inventory : ConsumerGroup.payments }

    var node: Int { self == .inventory ? 2 : 3 }
  }

  /// How often events are repeated, and in which order they come.
  struct Mix {
    var restMilliseconds: ClosedRange<Int> = 0...60
    /// The percentage of events that are copies of earlier ones.
    var repeatsPercent: Int = 10
    /// The percentage of orders whose return reaches the log before their *placed* event.
    var overtakenPercent: Int = 10
  }

  static let provider: Int = NodeID.provider.number
  private static let log: Int = NodeID.log.number

  let trial: Trial
  let service: Service
  let checker: ConsumerChecker
  var mix = Mix()
  /// How soon after the faults all events must be applied and committed.
  var settleMilliseconds: Int = ConsumerBounds.settleMilliseconds
  private let feed: LogFeed
  private let swarm: Swarm
  private let users: [String]
  private let items: [String]
  /// The orders that were neither cancelled nor returned.
  private var activeOrders: [PlacedOrder] = []
  /// Orders that were returned, and whose *placed* event is held back until much later.
  private var withheld: [PlacedOrder] = []
  private var nextEventMilliseconds: Int = 0
  /// Another member of the groups, which takes partitions and does nothing with them.
  private var idleMember: String?
  private var nextJoinMilliseconds: Int = 0

  init(_ trial: Trial, _ service: Service) {
    self.trial = trial
    self.service = service
    swarm = Swarm(trial)
    users = swarm.similarNames("users", ["ana", "ben", "eve"])
    items = swarm.similarNames("items", ["book", "lamp", "tea"])
    feed = LogFeed(trial)
    checker = ConsumerChecker(trial, service)
  }

  var invariants: [Invariant] { service == .payments ? [Invariant(.outcomes, checker.checkTransfer)] : [] }

  // MARK: Events

  func step(until end: Int) throws {
    if trial.nowMilliseconds >= nextEventMilliseconds { addRandomEvent() }
    // Short steps let a script see a planned crash soon.
    let wake = trial.plannedCrashes.isEmpty ? nextEventMilliseconds : 0
    try feed.step(milliseconds: trial.moment(before: end, wake: wake), also: sendHeartbeat)
    try checker.checkTotalsRequests()
  }

  private func addRandomEvent() {
    nextEventMilliseconds = trial.nowMilliseconds + trial.choices.next(in: mix.restMilliseconds)
    let choice = trial.choices.next(in: 0...99)
    let index = trial.choices.next(in: 0...999_999)
    let order = PlacedOrder(
      id: "o\(checker.orders.count + 1)", user: trial.choices.element(of: users), key: "",
      order: Order(
        item: trial.choices.element(of: items),
        quantity: trial.choices.next(in: 1...swarm.shape("quantity", 3, or: 1, 300))),
      cents: swarm.shapeHas("odd-prices")
        ? trial.choices.next(in: 1...99_999) : 100 * trial.choices.next(in: 1...3))
    let isOvertaken = trial.choices.next(in: 0...99) < mix.overtakenPercent
    guard trial.takesRequest(about: [order.user, order.order.item]) else { return }
    if swarm.shapeHas("totals-requests"), index % 10 == 0, trial.isUp[service.node] {
      checker.record(totals: trial.send(TotalsRequest(), to: service.node, client: 3, afterMicroseconds: 1))
    }
    switch choice {
    case 0..<mix.repeatsPercent where !feed.appended.isEmpty:
      feed.add(feed.appended[index % feed.appended.count])
    case 70... where !activeOrders.isEmpty:
      let id = activeOrders.remove(at: index % activeOrders.count).id
      add(index % 2 == 0 ? .cancelled(id: id) : .returned(id: id))
      // An order may be both cancelled and returned, because its parcel had already left.
      if index % 5 == 0 { add(index % 2 == 0 ? .returned(id: id) : .cancelled(id: id)) }
    default:
      checker.orders.append(order)
      if isOvertaken {
        add(.returned(id: order.id))
        if swarm.shapeHas("withheld-orders"), index % 2 == 0 { return withheld.append(order) }
      } else {
        activeOrders.append(order)
      }
      add(.placed(order))
    }
  }

  private func add(_ event: OrderEvent) {
    switch event {
    case .placed: trial.note(operation: "order")
    case .cancelled(let id), .returned(let id):
      trial.note(operation: "cancel")
      checker.endedOrders.insert(id)
    }
    let topic = if case .returned = event { OrderEvent.returnsTopic } else { OrderEvent.topic }
    feed.add(.init(topic: topic, key: event.key, value: event.value))
  }

  /// Returns every active order.
  func returnAll() {
    guard trial.takes(.request) else { return }
    for order in activeOrders { add(.returned(id: order.id)) }
    activeOrders = []
  }

  /// Appends the *placed* events that were held back.
  func placeWithheldOrders() {
    for order in withheld { add(.placed(order)) }
    withheld = []
  }

  /// Appends random earlier events again.
  func repeatEvents(_ count: Int) {
    for _ in 0..<count where !feed.appended.isEmpty {
      let entry = trial.choices.element(of: feed.appended)
      if trial.takes(.request) { feed.add(entry) }
    }
  }

  /// Makes the orders so far old ones, by a long time and by many newer orders. A service that forgets orders then mishandles
  /// the duplicates of their events.
  func ageOrders() throws {
    if swarm.shapeHas("long-pause", oneIn: 4) {
      try trial.waitLong { try work(milliseconds: $0) }
      trial.skipYear(at: [service.node])
      try work(milliseconds: 300)
    }
    let count = swarm.shape("newer-orders", 0, in: 0...Swarm.maxNewerRequests)
    guard count > 0 else { return }
    let old = feed.appended.prefix(20)
    // The pace lets a service with one transfer in flight follow.
    for number in 0..<count where trial.takesRequest(about: ["newer-orders"]) {
      let order = PlacedOrder(
        id: "o\(checker.orders.count + 1)", user: users[0], key: "",
        order: Order(item: items[0], quantity: 1),
        cents: 100)
      checker.orders.append(order)
      if !number.isMultiple(of: 4) { add(.returned(id: order.id)) }
      add(.placed(order))
      if number % 10 == 9 { try feed.step(milliseconds: 250) }
    }
    try trial.always { try finishEvents(withinMilliseconds: ConsumerBounds.settleMilliseconds) }
    for entry in old where trial.takes(.request) { feed.add(entry) }
  }

  /// Applies retention, as an operator may at any time. A service that has committed a record cannot count on rereading it.
  func deleteCommittedRecords() throws {
    guard trial.isUp[Self.log], trial.takes(.request) else { return }
    // The last commit before a crash is still in flight.
    try feed.step(milliseconds: 15)
    try checker.readLog()
    // Retention respects a group only once it has joined.
    for group in service.groups where try !checker.committedOffsets(of: group).isEmpty {
      try deleteRecords(of: group.topic)
    }
  }

  // MARK: Another member

  func addIdleMember() {
    // Members get their partitions in the order of their names.
    let name = trial.choices.element(of: ["a", "z"])
    nextJoinMilliseconds = trial.nowMilliseconds
    if trial.takes(.fault) { idleMember = name }
    trial.note(operation: "rebalance")
  }

  /// The idle member leaves, or just stops its heartbeats.
  func removeIdleMember(leaving: Bool) {
    guard let name = idleMember.take(), leaving else { return }
    for group in service.groups { trial.arrange(LogRequest.leave(group, member: name), at: Self.log) }
  }

  private func sendHeartbeat() {
    guard let name = idleMember, trial.nowMilliseconds >= nextJoinMilliseconds else { return }
    nextJoinMilliseconds = trial.nowMilliseconds + 300
    for group in service.groups {
      trial.send(LogRequest.join(group, member: name), to: Self.log, client: 2, afterMicroseconds: 1)
    }
  }

  // MARK: Phases

  func makeNemesis() -> Nemesis {
    let node = service.node
    let nemesis = Nemesis(
      swarm,
      FaultTargets(
        crashable: [node, Self.log], crashableBetweenHandlers: service == .payments ? [Self.provider] : [],
        connected: Array(trial.nodes)))
    nemesis.preferredVictim = { node }
    nemesis.add("rebalance") { [unowned self] _ in addIdleMember() }
    nemesis.didHeal = { [unowned self] in
      removeIdleMember(leaving: trial.choices.chance(partsPerMillion: 500_000))
    }
    return nemesis
  }

  /// All events must be applied and committed in time. Their effects must then survive a restart without the log's records.
  func requireGoals() throws {
    removeIdleMember(leaving: false)
    try finishEvents(withinMilliseconds: settleMilliseconds)
    for group in service.groups { try deleteRecords(of: group.topic) }
    trial.crash(service.node)
    try trial.endCrashes()
    try trial.advance(milliseconds: 1_000)
    try requireCaughtUp(withinMilliseconds: settleMilliseconds)
  }

  /// Appends events that the service handles correctly only if its own disk has the old orders: duplicates, late *placed*
  /// events and returns.
  func audit() throws {
    try trial.restartForAudit(trial.nodes)
    if mix.repeatsPercent > 0 { for entry in trial.sample(feed.appended, each: 3) { feed.add(entry) } }
    placeWithheldOrders()
    for order in activeOrders.prefix(2) { add(.returned(id: order.id)) }
    activeOrders = Array(activeOrders.dropFirst(2))
    addRandomEvent()
    try finishEvents(withinMilliseconds: ConsumerBounds.settleMilliseconds)
  }

  private func finishEvents(withinMilliseconds limit: Int) throws {
    try feed.finish(withinMilliseconds: limit, also: sendHeartbeat)
    try checker.readLog()
    try requireCaughtUp(withinMilliseconds: limit)
  }

  private func requireCaughtUp(withinMilliseconds limit: Int) throws {
    try checker.requireCaughtUp(withinMilliseconds: limit) {
      try feed.step(milliseconds: 100, also: sendHeartbeat)
    }
  }

  private func deleteRecords(of topic: String) throws {
    for number in 0..<LogBounds.partitions {
      let reply: LogReply = try checker.prober.ask(
        LogRequest.retain(Partition(topic, number), last: 0), at: Self.log)
      guard case .retained = reply else { throw LabError("the log sent an unexpected reply: \(reply)") }
    }
  }
}
