import LabKit

/// 3C. A small state machine for each order. Totals count what the provider has acknowledged.
public struct PaymentService: ConsumerNode {
  enum Phase: Hashable, Codable { case none, charging, charged, refunded }
  struct Row: Hashable, Codable {
    var user: String?
    var cents = 0
    var over = false
    var phase = Phase.none
  }
  private var consumer: EventConsumer
  var rows: [String: Row] = [:]
  var sentAt: [String: Duration] = [:]

  public init(id: NodeID, members: [NodeID]) {
    consumer = EventConsumer(ConsumerGroup.payments, member: "\(id)")
  }

  public var status: ConsumerStatus {
    ConsumerStatus(orders: rows.count, waiting: sentAt.count, partitions: consumer.partitionCount)
  }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for id in disk.keys {
      rows[id] = disk.value(Row.self, under: id)
      drive(id, &context)
    }
    timerFired(.tick, &context)
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    consumer.tick(&context)
    for id in sentAt.keys.sorted() where context.uptime - sentAt[id]! >= .milliseconds(400) {
      drive(id, &context)
    }
    context.setTimer(.tick, after: .milliseconds(100))
  }

  func due(_ id: String) -> Transfer? {
    guard let row = rows[id], let user = row.user else { return nil }
    if row.phase == .charging { return Transfer(id: "charge:\(id)", order: id, user: user, cents: row.cents) }
    if row.phase == .charged && row.over {
      return Transfer(id: "refund:\(id)", order: id, user: user, cents: -row.cents)
    }
    return nil
  }

  mutating func drive(_ id: String, _ context: inout Context<Self>) {
    guard let transfer = due(id) else {
      sentAt[id] = nil
      return
    }
    sentAt[id] = context.uptime
    context.send(.transfer(transfer), to: .provider)
  }

  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    switch message {
    case .answer(let reply, let call):
      guard let batch = consumer.receive(reply, call: call, &context) else { return }
      var changed: [String: Row] = [:]
      for event in batch.records.compactMap(OrderEvent.init) {
        var row = changed[event.key] ?? rows[event.key] ?? Row()
        if case .placed(let placed) = event {
          (row.user, row.cents) = (placed.user, placed.cents)
        } else {
          row.over = true
        }
        changed[event.key] = row
      }
      for id in changed.keys.sorted() {
        var row = changed[id]!
        // An order that is over before any money was asked for is never charged.
        if row.phase == .none, row.user != nil, !row.over { row.phase = .charging }
        guard row != rows[id] else { continue }
        rows[id] = row
        context.persist(row, under: id)
        if sentAt[id] == nil { drive(id, &context) }
      }
      consumer.finish(batch, &context)
    case .transferred(let transfer):
      let id = String(transfer.drop { $0 != ":" }.dropFirst())
      guard due(id)?.id == transfer else { return }
      rows[id]!.phase = rows[id]!.phase == .charging ? .charged : .refunded
      context.persist(rows[id]!, under: id)
      drive(id, &context)
    default: return
    }
  }

  public mutating func handle(_ request: TotalsRequest, replyTo token: Token, _ context: inout Context<Self>)
  {
    var totals: [String: Int] = [:]
    for row in rows.values where row.phase == .charged { totals[row.user!, default: 0] += row.cents }
    context.reply(TotalsReply(totals), to: token)
  }
}
