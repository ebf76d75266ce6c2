import LabKit

/// 3B. One row an order. The outbox is a column of the row: how many of its events the log has acknowledged.
/// Orders are relayed independently of each other, each with its own timer and back-off.
public struct OrderService: OrderNode {
  struct Row: Hashable, Codable {
    var order: PlacedOrder
    var published = 0
    var pending: OrderEvent? {
      if published == 0 { return .placed(order) }
      if published == 1 && order.isCancelled { return .cancelled(id: order.id) }
      return nil
    }
  }
  struct Key: Hashable { let user: String, key: String }
  struct Pricing: Hashable {
    let key: Key
    let order: Order
    var tokens: [Token]
  }
  struct Flight: Hashable {
    let call: Int
    var tries = 0
  }

  var rows: [String: Row] = [:]
  var byKey: [Key: String] = [:]
  var pricing: [Int: Pricing] = [:]
  var flights: [String: Flight] = [:]

  public init(id: NodeID, members: [NodeID]) {}

  public var status: OrderStatus {
    OrderStatus(orders: rows.count, unpublished: flights.count, open: pricing.count)
  }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for name in disk.keys {
      guard let row = disk.value(Row.self, under: name) else { continue }
      rows[row.order.id] = row
      byKey[Key(user: row.order.user, key: row.order.key)] = row.order.id
    }
    for id in rows.keys.sorted() { relay(id, &context) }
  }

  public mutating func handle(_ request: OrderRequest, replyTo token: Token, _ context: inout Context<Self>) {
    switch request {
    case .place(let user, let key, let order):
      let key = Key(user: user, key: key)
      if let id = byKey[key], let placed = rows[id]?.order {
        context.reply(placed.order == order ? .placed(id: id, cents: placed.cents) : .conflict, to: token)
      } else if let (call, first) = pricing.first(where: { $0.value.key == key }) {
        if first.order == order {
          pricing[call]!.tokens.append(token)
        } else {
          context.reply(.conflict, to: token)
        }
      } else {
        let call = context.random(in: 1...1 << 40)
        pricing[call] = Pricing(key: key, order: order, tokens: [token])
        askPrice(call, &context)
      }
    case .cancel(let id):
      guard var row = rows[id] else { return context.reply(.noSuchOrder, to: token) }
      if !row.order.isCancelled {
        row.order.isCancelled = true
        save(row, &context)
        relay(id, &context)
      }
      context.reply(.cancelled, to: token)
    case .orders:
      context.reply(.orders(rows.values.map(\.order).sorted { $0.id < $1.id }), to: token)
    }
  }

  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    switch message {
    case .price(let cents, let call):
      guard let wait = pricing.removeValue(forKey: call) else { return }
      let placed = PlacedOrder(
        id: "o\(rows.count + 1)", user: wait.key.user, key: wait.key.key, order: wait.order,
        cents: cents * wait.order.quantity)
      byKey[wait.key] = placed.id
      save(Row(order: placed), &context)
      for token in wait.tokens { context.reply(.placed(id: placed.id, cents: placed.cents), to: token) }
      relay(placed.id, &context)
      context.cancelTimer(TimerName("price \(call)"))
    case .answer(.appended, let call):
      guard let id = flights.first(where: { $0.value.call == call })?.key, var row = rows[id] else { return }
      flights[id] = nil
      context.cancelTimer(TimerName("relay \(id)"))
      row.published += 1
      save(row, &context)
      relay(id, &context)
    default: return
    }
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    let words = timer.text.split(separator: " ").map(String.init)
    if words[0] == "price" { askPrice(Int(words[1])!, &context) } else { send(words[1], &context) }
  }

  mutating func save(_ row: Row, _ context: inout Context<Self>) {
    rows[row.order.id] = row
    context.persist(row, under: "order/\(row.order.id)")
  }

  func askPrice(_ call: Int, _ context: inout Context<Self>) {
    guard let wait = pricing[call] else { return }
    context.send(.askPrice(item: wait.order.item, call: call), to: .catalogue)
    context.setTimer(TimerName("price \(call)"), after: .milliseconds(300))
  }

  mutating func relay(_ id: String, _ context: inout Context<Self>) {
    guard flights[id] == nil, rows[id]?.pending != nil else { return }
    flights[id] = Flight(call: context.random(in: 1...1 << 40))
    send(id, &context)
  }

  mutating func send(_ id: String, _ context: inout Context<Self>) {
    guard let flight = flights[id], let event = rows[id]?.pending else { return }
    context.send(
      .ask(.append(topic: OrderEvent.topic, key: event.key, value: event.value), call: flight.call), to: .log)
    context.setTimer(TimerName("relay \(id)"), after: .milliseconds(200 << min(flight.tries, 4)))
    flights[id]!.tries += 1
  }
}
