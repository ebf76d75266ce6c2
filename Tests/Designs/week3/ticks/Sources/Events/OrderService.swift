import LabKit

/// 3B: each order's row holds its own outbox, which is relayed with its own timer and backoff.
public struct OrderService: OrderNode {
  private struct Row: Hashable, Codable {
    var order: PlacedOrder
    var outbox: [OrderEvent]
  }

  private struct Key: Hashable {
    let user: String
    let key: String
  }

  private struct PriceLookup: Hashable {
    let key: Key
    let order: Order
    var tokens: [Token]
  }

  private struct Append: Hashable {
    let call: Int
    var attempts: Int = 0
  }

  private var rows: [String: Row] = [:]
  private var orderIDs: [Key: String] = [:]
  private var lookups: [Int: PriceLookup] = [:]
  private var appends: [String: Append] = [:]

  /// Creates the node with empty state.
  public init(id: NodeID, members: [NodeID]) {}

  /// The numbers that diagrams show.
  public var status: OrderStatus {
    OrderStatus(orders: rows.count, unpublished: appends.count, open: lookups.count)
  }

  /// Restores the orders and resumes their relays.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for id in disk.keys {
      guard let row = disk.value(Row.self, under: id) else { continue }
      rows[id] = row
      orderIDs[Key(user: row.order.user, key: row.order.key)] = id
      relay(id, &context)
    }
  }

  /// Places, cancels or lists orders.
  public mutating func handle(_ request: OrderRequest, replyTo token: Token, _ context: inout Context<Self>) {
    switch request {
    case .place(let user, let key, let order): place(order, Key(user: user, key: key), token, &context)
    case .cancel(let id):
      guard var row = rows[id] else { return context.reply(.noSuchOrder, to: token) }
      if !row.order.isCancelled {
        row.order.isCancelled = true
        row.outbox.append(.cancelled(id: id))
        save(row, &context)
      }
      context.reply(.cancelled, to: token)
    case .orders: context.reply(.orders(rows.values.map(\.order).sorted { $0.id < $1.id }), to: token)
    }
  }

  /// Handles a price or the log's acknowledgement.
  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    switch message {
    case .price(let cents, let call):
      guard let lookup = lookups.removeValue(forKey: call) else { return }
      let placed = PlacedOrder(
        id: "o\(rows.count + 1)", user: lookup.key.user, key: lookup.key.key, order: lookup.order,
        cents: cents * lookup.order.quantity)
      orderIDs[lookup.key] = placed.id
      save(Row(order: placed, outbox: [.placed(placed)]), &context)
      for token in lookup.tokens { context.reply(.placed(id: placed.id, cents: placed.cents), to: token) }
    case .answer(.appended, let call):
      guard let id = appends.first(where: { $0.value.call == call })?.key, var row = rows[id] else { return }
      appends[id] = nil
      row.outbox.removeFirst()
      save(row, &context)
    default: return
    }
  }

  /// Retries an append or a price lookup.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if timer.purpose == "relay" { return publish(timer.subject, &context) }
    if let call = Int(timer.subject) { askPrice(call, &context) }
  }

  private mutating func place(_ order: Order, _ key: Key, _ token: Token, _ context: inout Context<Self>) {
    if let id = orderIDs[key], let placed = rows[id]?.order {
      context.reply(placed.order == order ? .placed(id: id, cents: placed.cents) : .conflict, to: token)
    } else if let (call, first) = lookups.first(where: { $0.value.key == key }) {
      guard first.order == order else { return context.reply(.conflict, to: token) }
      lookups[call]?.tokens.append(token)
    } else {
      let call = context.newCallID()
      lookups[call] = PriceLookup(key: key, order: order, tokens: [token])
      askPrice(call, &context)
    }
  }

  private func askPrice(_ call: Int, _ context: inout Context<Self>) {
    guard let lookup = lookups[call] else { return }
    context.send(.askPrice(item: lookup.order.item, call: call), to: .catalogue)
    context.setTimer(TimerName("price", for: "\(call)"), after: .milliseconds(300))
  }

  private mutating func save(_ row: Row, _ context: inout Context<Self>) {
    rows[row.order.id] = row
    context.persist(row, under: row.order.id)
    relay(row.order.id, &context)
  }

  private mutating func relay(_ id: String, _ context: inout Context<Self>) {
    guard appends[id] == nil, rows[id]?.outbox.isEmpty == false else { return }
    appends[id] = Append(call: context.newCallID())
    publish(id, &context)
  }

  private mutating func publish(_ id: String, _ context: inout Context<Self>) {
    guard let append = appends[id], let event = rows[id]?.outbox.first else { return }
    let request = LogRequest.append(topic: OrderEvent.topic, key: event.key, value: event.value)
    context.send(.ask(request, call: append.call), to: .log)
    context.setTimer(TimerName("relay", for: id), after: .milliseconds(200 << min(append.attempts, 4)))
    appends[id]?.attempts += 1
  }
}
