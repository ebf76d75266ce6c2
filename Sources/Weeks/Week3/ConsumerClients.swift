import Checkers
import LabKit
import Platform
import Runner
import WeekSupport
import Workloads

/// Events that come into the log for a service which lives on them: orders that are placed, cancelled and returned, each told
/// at least once. What the service has made of them is judged when all is quiet.
final class ConsumerClients {
  enum Service {
    case inventory, payments

    var groups: [ConsumerGroup] { self == .inventory ? ConsumerGroup.inventory : ConsumerGroup.payments }
    var node: Int { self == .inventory ? 2 : 3 }
  }

  /// How often events come again, and in which order they come.
  struct Habits {
    var restMilliseconds = 0...60
    /// Of a hundred events, so many are copies of earlier ones.
    var repeatsPercent = 10
    /// Of a hundred orders, so many are over before the log tells of them.
    var overtakenPercent = 10
  }

  static let provider = NodeID.provider.number

  let trial: Trial
  let run: ServiceRun
  let service: Service
  var habits = Habits()
  private let feed: LogFeed
  private var orders: [PlacedOrder] = []
  /// The orders that were cancelled or came back, by what is or will be told.
  private var over: Set<String> = []
  /// What the provider has done.
  private(set) var transfers: [Transfer] = []
  private var notOver: [PlacedOrder] = []
  private var nextAtMilliseconds = 0
  /// Another member of the groups, which takes partitions and does nothing with them.
  private var idler: String?
  private var idlerJoinsAtMilliseconds = 0
  private let swarm: Swarm
  private let users: [String]
  private let items: [String]
  /// Orders that were returned, and whose *placed* event is held back until much later.
  private var withheld: [PlacedOrder] = []
  private var totalsRequests: OperatorRequests = OperatorRequests()
  private var truth: Truth = Truth()

  init(_ trial: Trial, _ service: Service) {
    swarm = Swarm(trial)
    users = swarm.similarNames("users", ["ana", "ben", "eve"])
    items = swarm.similarNames("items", ["book", "lamp", "tea"])
    self.trial = trial
    self.service = service
    feed = LogFeed(trial)
    run = ServiceRun(
      trial, service: service.node, client: 3, answerMilliseconds: ConsumerBounds.answerMilliseconds,
      answered: .serviceAnswersInTime)
    trial.register(self)
    guard service == .payments else { return }
    trial.observesOnlyNews = true
    trial.observe = { [unowned self] _, record in
      guard case .output(Self.provider, let body) = record else { return }
      try judge(Transfer(wireBytes: body))
    }
  }

  /// The provider has made a transfer: what is wrong for good is found at once.
  private func judge(_ transfer: Transfer) throws {
    transfers.append(transfer)
    let verdict = payments(orders, over: over, transfers, isComplete: false)
    guard case .violated(var violation) = verdict else { return }
    violation.nodes = [NodeID(service.node), NodeID(Self.provider)]
    throw violation
  }

  private func payments(
    _ orders: [PlacedOrder], over: Set<String>, _ transfers: [Transfer], isComplete: Bool
  ) -> Verdict {
    OrderPayments().check(
      orders.map { .init(id: $0.id, user: $0.user, cents: $0.cents, isOver: over.contains($0.id)) },
      transfers.map { .init(id: $0.id, order: $0.order, user: $0.user, cents: $0.cents) },
      isComplete: isComplete)
  }

  // MARK: Events

  /// Events come, for so long or until the service falls.
  func work(milliseconds: Int, untilServiceFalls: Bool = false) throws {
    try trial.driveClients(
      milliseconds: milliseconds, while: { !untilServiceFalls || trial.isUp[service.node] }
    ) { end in
      if trial.nowMilliseconds >= nextAtMilliseconds { happen() }
      let wake = untilServiceFalls ? 0 : nextAtMilliseconds
      try feed.step(milliseconds: trial.moment(before: end, wake: wake), also: idle)
      try totalsRequests.requireAnswers(withinMilliseconds: ConsumerBounds.answerMilliseconds, in: trial)
    }
  }

  /// Something happens in the shop.
  private func happen() {
    nextAtMilliseconds = trial.nowMilliseconds + trial.choices.next(in: habits.restMilliseconds)
    let (choice, place) = (trial.choices.next(in: 0...99), trial.choices.next(in: 0...999_999))
    let order = PlacedOrder(
      id: "o\(orders.count + 1)", user: trial.choices.element(of: users), key: "",
      order: Order(
        item: trial.choices.element(of: items),
        quantity: trial.choices.next(in: 1...swarm.shape("quantity", 3, or: 1, 300))),
      cents: swarm.shapeHas("odd-prices")
        ? trial.choices.next(in: 1...99_999) : 100 * trial.choices.next(in: 1...3))
    let isOvertaken = trial.choices.next(in: 0...99) < habits.overtakenPercent
    guard trial.takesRequest(about: [order.user, order.order.item]) else { return }
    if trial.isComposed, place % 10 == 0, trial.isUp[service.node] {
      totalsRequests.add(trial.send(TotalsRequest(), to: service.node, client: 3, "get the totals"))
    }
    switch choice {
    case 0..<habits.repeatsPercent where !feed.told.isEmpty:
      feed.add(feed.told[place % feed.told.count])
    case 70... where !notOver.isEmpty:
      let over = notOver.remove(at: place % notOver.count).id
      tell(place % 2 == 0 ? .cancelled(id: over) : .returned(id: over))
      // A parcel comes back although its order was cancelled: it was on its way.
      if place % 5 == 0 { tell(place % 2 == 0 ? .returned(id: over) : .cancelled(id: over)) }
    default:
      orders.append(order)
      if isOvertaken {
        tell(.returned(id: order.id))
        if trial.isComposed, place % 2 == 0 { return withheld.append(order) }
      } else {
        notOver.append(order)
      }
      tell(.placed(order))
    }
  }

  private func tell(_ event: OrderEvent) {
    switch event {
    case .placed: trial.note(operation: "order")
    case .cancelled(let id), .returned(let id):
      trial.note(operation: "cancel")
      over.insert(id)
    }
    let topic = if case .returned = event { OrderEvent.returnsTopic } else { OrderEvent.topic }
    feed.add(.init(topic: topic, key: event.key, value: event.value))
  }

  /// Every order that is not over comes back.
  func returnAll() {
    guard trial.takes(.request) else { return }
    for order in notOver { tell(.returned(id: order.id)) }
    notOver = []
  }

  /// Appends the *placed* events that were held back.
  func placeWithheldOrders() {
    for order in withheld { tell(.placed(order)) }
    withheld = []
  }

  /// Appends events that a service handles correctly only if it remembers the old orders: duplicates, late *placed* events
  /// and returns.
  func revisitOldOrders() {
    if habits.repeatsPercent > 0 { trial.sample(feed.told, each: 3).forEach(feed.add) }
    placeWithheldOrders()
    for order in notOver.prefix(2) { tell(.returned(id: order.id)) }
    notOver = Array(notOver.dropFirst(2))
    happen()
  }

  /// Tells once more, in any order, what was told so far: so many events of it.
  func tellAgain(_ count: Int) {
    for _ in 0..<count where !feed.told.isEmpty {
      let entry = trial.choices.element(of: feed.told)
      if trial.takes(.request) { feed.add(entry) }
    }
  }

  // MARK: Another member

  /// Another member joins the groups.
  func idlerComes() {
    // Members are dealt their partitions in the order of their names.
    let name = trial.choices.element(of: ["a", "z"])
    idlerJoinsAtMilliseconds = trial.nowMilliseconds
    if trial.takes(.fault) { idler = name }
    trial.note(operation: "rebalance")
  }

  /// The member leaves, or is silent from now on.
  func idlerGoes(leaving: Bool) {
    guard let name = idler else { return }
    idler = nil
    guard leaving else { return }
    for group in service.groups {
      trial.arrange(LogRequest.leave(group, member: name), at: ServiceRun.log)
    }
  }

  private func idle() {
    guard let name = idler, trial.nowMilliseconds >= idlerJoinsAtMilliseconds else { return }
    idlerJoinsAtMilliseconds = trial.nowMilliseconds + 300
    for group in service.groups {
      _ = trial.request(
        LogRequest.join(group, member: name), to: ServiceRun.log, client: 2, afterMicroseconds: 1,
        isStep: false)
    }
  }

  // MARK: The end

  /// Faults end; all events come to their effects and are committed, in time; and the service keeps them through a fall.
  func closeInCalm(withinMilliseconds limit: Int = ConsumerBounds.settleMilliseconds) throws {
    try trial.handOverIfPlanned()
    try trial.always {
      try run.endFaults()
      idlerGoes(leaving: false)
      try requireAllProcessed(withinMilliseconds: limit)
      try letGo()
      trial.crash(service.node)
      try run.raiseTheFallen()
      try trial.advance(milliseconds: 1_000)
      try settle(truth, withinMilliseconds: limit)
    }
  }

  /// Appends the remaining events, and waits until the service has applied and committed all of them.
  func requireAllProcessed(withinMilliseconds limit: Int) throws {
    try feed.finish(withinMilliseconds: limit, also: idle)
    try truth.read(run)
    try settle(truth, withinMilliseconds: limit)
  }

  /// The log lets all records go: they are committed. What the service has not written down now is lost.
  private func letGo() throws {
    for topic in [OrderEvent.topic, OrderEvent.returnsTopic] {
      for number in 0..<LogBounds.partitions {
        let reply: LogReply = try run.ask(
          LogRequest.retain(Partition(topic, number), last: 0), ServiceRun.log)
        guard case .retained = reply else { throw LabError("the log sent an unexpected reply: \(reply)") }
      }
    }
  }

  /// What the log tells in the end.
  private struct Truth {
    var orders: [String: PlacedOrder] = [:]
    var over: Set<String> = []
    /// The records of each partition, by topic.
    var records: [String: [[LogRecord]]] = [:]

    /// Adds what the log holds now to the orders whose records are deleted.
    mutating func read(_ run: ServiceRun) throws {
      records = [:]
      for topic in [OrderEvent.topic, OrderEvent.returnsTopic] {
        for records in try run.records(of: topic) {
          self.records[topic, default: []].append(records)
          for record in records {
            switch OrderEvent(record) {
            case .placed(let order): orders[order.id] = order
            case .cancelled(let id), .returned(let id): over.insert(id)
            case nil: throw LabError("the checker cannot parse its own event: \(record.value)")
            }
          }
        }
      }
    }

    var all: [PlacedOrder] { orders.values.sorted { $0.id < $1.id } }
  }

  /// What the service and the provider say.
  private struct State {
    var totals: [String: Int]
    var transfers: [Transfer]
    /// The partitions whose records are not committed to the end.
    var lags: [ConsumerLag] = []
  }

  private func state(_ truth: Truth) throws -> State {
    let totals: TotalsReply = try run.ask(TotalsRequest(), service.node)
    var state = State(totals: totals.totals, transfers: [])
    if service == .payments {
      let transfers: TransfersReply = try run.ask(TransfersRequest(), Self.provider)
      state.transfers = transfers.transfers
    }
    for group in service.groups {
      let reply: LogReply = try run.ask(LogRequest.committed(group), ServiceRun.log)
      guard case .offsets(let offsets) = reply else {
        throw LabError("the log sent an unexpected reply: \(reply)")
      }
      for (number, records) in (truth.records[group.topic] ?? []).enumerated() {
        guard let last = records.last, let committed = offsets[number], committed > last.offset + 1 else {
          continue
        }
        let partition = Partition(group.topic, number)
        throw Violation(
          .consumerCatchesUp.headed(
            "A committed offset stays within its partition",
            rule: """
              In each partition, a consumer commits the next offset to read: the one after the last \
              record that it has processed.
              """),
          expected: "a commit of offset \(last.offset + 1) for \(partition)",
          seen: """
            The last record of \(partition) has offset \(last.offset), but group \(group.name) has committed offset \
            \(committed). The next member to get the partition would skip a record.
            """,
          subjects: [Subject(.partition, partition), Subject(.group, group)], nodes: [NodeID(service.node)])
      }
      state.lags += (truth.records[group.topic] ?? []).enumerated().compactMap { number, records in
        ConsumerLag(group, partition: number, records: records, committed: offsets[number])
      }
    }
    return state
  }

  /// Waits until all is done, or for the whole time: whoever waits for an answer may ask again late.
  private func settle(_ truth: Truth, withinMilliseconds limit: Int) throws {
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    var state = try state(truth)
    while trial.nowMilliseconds < end {
      try demand(verdict(truth, state, isComplete: false))
      if state.lags.isEmpty, case .holds = verdict(truth, state, isComplete: true) { return }
      try feed.step(milliseconds: 100, also: idle)
      state = try self.state(truth)
    }
    if case .violated(let violation) = verdict(truth, state, isComplete: true) {
      try demand(.violated(explainingLag(violation, truth, state)))
    }
    guard let lag = state.lags.first else { return }
    throw Violation(
      .consumerCatchesUp,
      expected: lag.expected,
      seen: "The consumer still lags \(limit) ms after the last event. " + lag.text,
      subjects: lag.subjects, nodes: [NodeID(service.node)])
  }

  /// Adds to a wrong result that the consumer is stuck before one of the events that make it up, if it is.
  private func explainingLag(_ violation: Violation, _ truth: Truth, _ state: State) -> Violation {
    let sent = trial.messagesSent
    guard sent["poll"] != nil else {
      var violation = violation
      violation.seen += " n\(service.node) never polled the log."
      return violation
    }
    // Committed offsets say nothing about a consumer that does not commit yet.
    guard sent["commit"] != nil else { return violation }
    let orders = truth.all.filter { order in
      [Subject(.order, order.id), Subject(.key, order.user), Subject(.key, order.order.item)]
        .contains(where: violation.subjects.contains)
    }
    let ids = Set(orders.map(\.id))
    return state.lags.compactMap { $0.explaining(violation, orders: ids) }.first ?? violation
  }

  private func demand(_ verdict: Verdict) throws {
    try run.demand(verdict, nodes: service == .payments ? [service.node, Self.provider] : nil)
  }

  private func verdict(_ truth: Truth, _ state: State, isComplete: Bool) -> Verdict {
    if service == .payments {
      let payments = payments(truth.all, over: truth.over, state.transfers, isComplete: isComplete)
      guard case .holds = payments, isComplete else { return payments }
    }
    guard isComplete else { return .holds }
    let isStock = service == .inventory
    return CountedEvents().check(
      truth.all.map {
        .init(
          id: $0.id, name: isStock ? $0.order.item : $0.user,
          amount: isStock ? $0.order.quantity : $0.cents, isOver: truth.over.contains($0.id))
      },
      totals: state.totals)
  }
}
