import LabKit

/// 3C: a state machine per order. The totals count what the provider has acknowledged.
public struct PaymentService: ConsumerNode {
  private enum Phase: Hashable, Codable { case unpaid, charging, charged, refunded }

  private struct Row: Hashable, Codable {
    var user: String = ""
    var cents: Int = 0
    var isClosed: Bool = false
    var phase: Phase = .unpaid
  }

  private var consumer: EventConsumer<Self>
  private var rows: [String: Row] = [:]
  /// When to resend each order's unacknowledged transfer.
  private var retryTimes: [String: Duration] = [:]

  /// Creates the node with empty state.
  public init(id: NodeID, members: [NodeID]) {
    consumer = EventConsumer(ConsumerGroup.payments, member: "\(id)")
  }

  /// The numbers that diagrams show.
  public var status: ConsumerStatus {
    ConsumerStatus(orders: rows.count, waiting: retryTimes.count, partitions: consumer.partitionCount)
  }

  /// Restores the rows and resends their transfers.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for id in disk.keys {
      rows[id] = disk.value(Row.self, under: id)
      sendTransfer(of: id, &context)
    }
    consumer.tick(&context)
  }

  /// Drives the consumer and retries transfers.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    consumer.tick(&context)
    let overdue = retryTimes.filter { $0.value <= context.uptime }
    for id in overdue.keys.sorted() { sendTransfer(of: id, &context) }
  }

  /// Applies a batch of events or the provider's acknowledgement.
  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    switch message {
    case .answer(let reply, let call):
      guard let batch = consumer.receive(reply, call: call, &context) else { return }
      for event in batch.records.compactMap(OrderEvent.init) { apply(event, &context) }
      consumer.finish(batch, &context)
    case .transferred(let transfer):
      let id = String(transfer.drop { $0 != ":" }.dropFirst())
      guard dueTransfer(of: id)?.id == transfer, var row = rows[id] else { return }
      row.phase = row.phase == .charging ? .charged : .refunded
      save(row, of: id, &context)
    default: return
    }
  }

  /// Reports what each user has paid.
  public mutating func handle(_ request: TotalsRequest, replyTo token: Token, _ context: inout Context<Self>)
  {
    var totals: [String: Int] = [:]
    for row in rows.values where row.phase == .charged { totals[row.user, default: 0] += row.cents }
    context.reply(TotalsReply(totals), to: token)
  }

  private mutating func apply(_ event: OrderEvent, _ context: inout Context<Self>) {
    var row = rows[event.key] ?? Row()
    if case .placed(let placed) = event {
      guard row.phase == .unpaid, !row.isClosed else { return }
      row = Row(user: placed.user, cents: placed.cents, phase: .charging)
    } else {
      row.isClosed = true
    }
    if row != rows[event.key] { save(row, of: event.key, &context) }
  }

  private mutating func save(_ row: Row, of id: String, _ context: inout Context<Self>) {
    rows[id] = row
    context.persist(row, under: id)
    sendTransfer(of: id, &context)
  }

  private func dueTransfer(of id: String) -> Transfer? {
    guard let row = rows[id] else { return nil }
    switch row.phase {
    case .charging: return Transfer(id: "charge:\(id)", order: id, user: row.user, cents: row.cents)
    case .charged where row.isClosed:
      return Transfer(id: "refund:\(id)", order: id, user: row.user, cents: -row.cents)
    default: return nil
    }
  }

  private mutating func sendTransfer(of id: String, _ context: inout Context<Self>) {
    retryTimes[id] = nil
    guard let transfer = dueTransfer(of: id) else { return }
    retryTimes[id] = context.uptime + .milliseconds(400)
    context.send(.transfer(transfer), to: .provider)
  }
}
