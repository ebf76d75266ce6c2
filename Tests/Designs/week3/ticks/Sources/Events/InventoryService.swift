import LabKit

/// 3C: each event is an idempotent upsert of its order's row. The totals are derived from the rows.
public struct InventoryService: ConsumerNode {
  private struct Row: Hashable, Codable {
    var order: Order?
    var isClosed: Bool = false
  }

  private var consumer: EventConsumer<Self>
  private var rows: [String: Row] = [:]

  /// Creates the node with empty state.
  public init(id: NodeID, members: [NodeID]) {
    consumer = EventConsumer(ConsumerGroup.inventory, member: "\(id)")
  }

  /// The numbers that diagrams show.
  public var status: ConsumerStatus {
    ConsumerStatus(orders: rows.count, partitions: consumer.partitionCount)
  }

  /// Restores the rows and joins the groups.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for id in disk.keys { rows[id] = disk.value(Row.self, under: id) }
    consumer.tick(&context)
  }

  /// Drives the consumer.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    consumer.tick(&context)
  }

  /// Applies a batch of events.
  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    guard case .answer(let reply, let call) = message,
      let batch = consumer.receive(reply, call: call, &context)
    else { return }
    for event in batch.records.compactMap(OrderEvent.init) { apply(event, &context) }
    consumer.finish(batch, &context)
  }

  /// Reports the reserved quantities.
  public mutating func handle(_ request: TotalsRequest, replyTo token: Token, _ context: inout Context<Self>)
  {
    context.reply(TotalsReply(totals), to: token)
  }

  private var totals: [String: Int] {
    rows.values.reduce(into: [:]) { totals, row in
      if let order = row.order, !row.isClosed { totals[order.item, default: 0] += order.quantity }
    }
  }

  private mutating func apply(_ event: OrderEvent, _ context: inout Context<Self>) {
    var row = rows[event.key] ?? Row()
    if case .placed(let placed) = event { row.order = placed.order } else { row.isClosed = true }
    guard row != rows[event.key] else { return }
    rows[event.key] = row
    context.persist(row, under: event.key)
  }
}
