import Events
import LabKit
import Testing

/// One of your services in the simulator, with its provided nodes. The same seed always gives the same run.
final class ServiceCluster<Service: Node> where Service.Message == ServiceMessage {
  let world: World<ServiceMessage>
  let log = NodeID.log.number
  /// The number of your service's node, the first after the provided nodes.
  let service: Int
  /// The outputs of the provided nodes, in order.
  private(set) var announcements: [[UInt8]] = []
  private var replies: [Int: [UInt8]] = [:]
  private var requests = 0
  private var reader = TraceReader()

  /// Starts all nodes at the same time. `program` names the service and selects the provided nodes.
  init(as program: String, count: Int = 1, seed: UInt64 = 1) throws {
    world = World(service: Service.self, as: program, count: count, seed: seed)
    service = GivenNodes.beside(program).count + 1
    for node in 1..<service + count { try boot(node) }
  }

  func boot(_ node: Int) throws { try world.perform(.boot(node: node)) }

  /// Crashes a node: it loses its memory and keeps its disk.
  func crash(_ node: Int) throws { try world.perform(.crash(node: node)) }

  /// Your service's current state, for inspecting your fields; nil if it is down.
  var state: Service? { world.node(NodeID(service)) }

  func advance(milliseconds: Int) throws {
    _ = try world.advance(until: world.now + milliseconds * 1_000)
    try watch()
  }

  /// Sends a request to your service and returns the reply; nil on a timeout.
  func ask(_ request: Service.Request) throws -> Service.Reply? { try ask(request, service) }

  /// Sends a request to any node and returns the reply; nil on a timeout.
  func ask<Reply: WireValue>(_ request: some WireValue, _ node: Int) throws -> Reply? {
    requests += 1
    try world.perform(
      .request(
        node: node, client: 1, operation: requests, atMicroseconds: world.now, body: request.wireBytes))
    let end = world.now + OrderBounds.answerMilliseconds * 1_000
    while world.now < end {
      let reason = try world.advance(until: end, stopsOnReply: true)
      try watch()
      if let body = replies[requests] { return try Reply(wireBytes: body) }
      if reason == .time { break }
    }
    return nil
  }

  private func watch() throws {
    try reader.read(world.takeTrace()) { [self] _, record in
      switch record {
      case .replied(_, _, let request, true, let body): replies[request] = body
      case .output(_, let body): announcements.append(body)
      default: return
      }
    }
  }

  /// The records of a topic, by partition.
  func records(of topic: String) throws -> [[LogRecord]] {
    try (0..<LogBounds.partitions).map { number in
      let poll = LogRequest.poll(Partition(topic, number), from: 0, limit: 1_000)
      guard case .records(let records, _)? = try ask(poll, log) as LogReply? else { return [] }
      return records
    }
  }
}

// MARK: Stage 3B

typealias OrderCluster = ServiceCluster<OrderService>

extension OrderCluster {
  convenience init() throws { try self.init(as: "orders") }

  /// Places an order and returns its id; nil if it was not placed.
  func place(_ order: Order, for user: String, key: String) throws -> String? {
    guard case .placed(let id, _)? = try ask(.place(user: user, key: key, order)) else { return nil }
    return id
  }

  /// All orders that your service reports; nil if it does not reply with a list.
  func orders() throws -> [PlacedOrder]? {
    guard case .orders(let orders)? = try ask(.orders) else { return nil }
    return orders
  }

  /// The published events, partition by partition.
  func published() throws -> [String] { try records(of: OrderEvent.topic).joined().map(\.value) }
}

// MARK: Stage 3C

extension ServiceCluster where Service: ConsumerNode {
  /// Appends events to the log, and gives your service time to read them.
  func tell(_ events: OrderEvent...) throws {
    for event in events {
      let topic = if case .returned = event { OrderEvent.returnsTopic } else { OrderEvent.topic }
      let append = LogRequest.append(topic: topic, key: event.key, value: event.value)
      let _: LogReply = try #require(try ask(append, log))
    }
    try advance(milliseconds: ConsumerBounds.calmMilliseconds)
  }

  /// The nonzero totals that your service reports; nil if it does not reply.
  func totals() throws -> [String: Int]? { try ask(TotalsRequest())?.totals.filter { $0.value != 0 } }

  /// The consumer lag: the number of records that a group has not committed; nil if the log does not reply.
  func uncommitted(by group: ConsumerGroup) throws -> Int? {
    guard case .offsets(let offsets)? = try ask(LogRequest.committed(group), log) as LogReply?
    else { return nil }
    return try records(of: group.topic).enumerated().reduce(0) { count, partition in
      count + partition.element.filter { $0.offset >= offsets[partition.offset] ?? 0 }.count
    }
  }

  /// The amounts that the provider has transferred, in order.
  func transfers() throws -> [Int] {
    let reply: TransfersReply? = try ask(TransfersRequest(), NodeID.provider.number)
    return reply?.transfers.map(\.cents) ?? []
  }
}

// MARK: Stage 3E

typealias AccountCluster = ServiceCluster<AccountService>

extension AccountCluster {
  /// The two nodes of your service.
  var both: [Int] { [service, service + 1] }

  /// Two nodes of your service, with the event store and the post office.
  convenience init() throws { try self.init(as: "accounts", count: 2) }

  /// Preloads the store with schema 1 events for these amounts in whole dollars.
  func hold(_ dollars: Int..., of account: String) throws {
    let entries = dollars.map {
      EventStoreRequest.Entry(
        account: account, record: EventRecord(schema: 1, kind: "changed", amount: $0, command: ""))
    }
    let _: Arranged? = try ask(EventStoreRequest(events: entries), NodeID.eventStore.number)
  }

  /// Sends a command and returns the account's resulting version; nil if it was not executed.
  func command(_ command: AccountCommand, _ account: String, id: String, at node: Int? = nil) throws -> Int? {
    let request = AccountRequest.command(command, account: account, id: id)
    guard case .done(let version)? = try ask(request, node ?? service) as AccountReply? else { return nil }
    return version
  }

  /// The balance in cents that a node reports; nil if it does not reply with one.
  func balance(of account: String, atLeast version: Int = 0, at node: Int? = nil) throws -> Int? {
    let request = AccountRequest.balance(account: account, atLeastVersion: version)
    guard case .balance(let cents, _)? = try ask(request, node ?? service) as AccountReply? else {
      return nil
    }
    return cents
  }

  /// The store's writes and reads, in order.
  var news: [EventStoreNews] { announcements.compactMap { try? EventStoreNews(wireBytes: $0) } }

  /// The letters that were sent, as account/version, in order.
  var letters: [String] {
    announcements.compactMap { try? PostNews(wireBytes: $0) }.filter(\.isNew)
      .map { "\($0.letter.account)/\($0.letter.version)" }
  }
}

// MARK: Stage 3F

extension ServiceCluster where Service: DispatchNode {
  /// Appends parcels to the log, and gives your service time to hand them over.
  func send(_ ids: String..., of customer: String) throws {
    try append(ids, of: customer)
    try advance(milliseconds: DispatchBounds.calmMilliseconds)
  }

  func append(_ ids: [String], of customer: String) throws {
    for id in ids {
      let append = LogRequest.append(topic: Parcel.topic, key: customer, value: id)
      let _: LogReply = try #require(try ask(append, log))
    }
  }

  /// Makes the carrier reject a parcel this many times; `Int.max` means always.
  func carrierRejects(_ id: String, times: Int) throws {
    let _: CarrierReply? = try ask(CarrierRequest.reject(id: id, times: times), NodeID.carrier.number)
  }

  /// Makes the carrier take this long per parcel, one parcel at a time.
  func carrierWorks(milliseconds: Int) throws {
    let _: CarrierReply? = try ask(CarrierRequest.work(milliseconds: milliseconds), NodeID.carrier.number)
  }

  /// The number of held-back parcels that your service reports; nil if it does not reply with one.
  func heldBack(of customer: String) throws -> Int? {
    guard case .heldBack(let count)? = try ask(.heldBack(customer: customer)) else { return nil }
    return count
  }

  /// The carrier's acceptances and rejections, in order.
  var effects: [CarrierEffect] { announcements.compactMap { try? CarrierEffect(wireBytes: $0) } }

  func taken(of customer: String) -> [String] {
    effects.filter { $0.isTaken && $0.parcel.customer == customer }.map(\.parcel.id)
  }

  func rejections(of id: String) -> Int { effects.count { !$0.isTaken && $0.parcel.id == id } }

  /// The dead letters in log order, without the duplicates that retried appends cause.
  func deadLetters() throws -> [String] {
    try records(of: Parcel.deadLetters).joined().map(\.value).reduce(into: []) { letters, id in
      if !letters.contains(id) { letters.append(id) }
    }
  }

  /// The number of parcels in flight: polled by your service, but not accepted by the carrier.
  var inHand: Int {
    var read: [Partition: Int] = [:]
    for announcement in announcements {
      guard case .read(let partition, let next)? = try? LogNews(wireBytes: announcement),
        partition.topic == Parcel.topic
      else { continue }
      read[partition] = max(next, read[partition] ?? 0)
    }
    return read.values.reduce(0, +) - effects.count(where: \.isTaken)
  }
}
