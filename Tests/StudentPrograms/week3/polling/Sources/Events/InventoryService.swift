import LabKit

/// 3C. One row an order, and each event is an idempotent upsert. Totals are derived.
public struct InventoryService: ConsumerNode {
  struct Row: Hashable, Codable {
    var order: Order?
    var over = false
  }
  private var consumer: EventConsumer
  var rows: [String: Row] = [:]

  public init(id: NodeID, members: [NodeID]) {
    consumer = EventConsumer(ConsumerGroup.inventory, member: "\(id)")
  }

  public var status: ConsumerStatus {
    ConsumerStatus(orders: rows.count, partitions: consumer.partitionCount)
  }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for id in disk.keys { rows[id] = disk.value(Row.self, under: id) }
    timerFired(.tick, &context)
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    consumer.tick(&context)
    context.setTimer(.tick, after: .milliseconds(100))
  }

  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    guard case .answer(let reply, let call) = message,
      let batch = consumer.receive(reply, call: call, &context)
    else { return }
    for event in batch.records.compactMap(OrderEvent.init) {
      var row = rows[event.key] ?? Row()
      if case .placed(let placed) = event { row.order = placed.order } else { row.over = true }
      guard row != rows[event.key] else { continue }
      rows[event.key] = row
      context.persist(row, under: event.key)
    }
    consumer.finish(batch, &context)
  }

  public mutating func handle(_ request: TotalsRequest, replyTo token: Token, _ context: inout Context<Self>)
  {
    var totals: [String: Int] = [:]
    for row in rows.values where !row.over {
      if let order = row.order { totals[order.item, default: 0] += order.quantity }
    }
    context.reply(TotalsReply(totals), to: token)
  }
}
