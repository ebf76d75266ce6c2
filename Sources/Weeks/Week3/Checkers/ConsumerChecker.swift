import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// Compares a consumer's totals, transfers and committed offsets with the events in the log.
final class ConsumerChecker: ServiceChecker {
  /// What the service, the provider and the log report.
  private struct State {
    var totals: [String: Int]
    var transfers: [Transfer] = []
    /// The partitions that are not committed to their end.
    var lags: [ConsumerLag] = []
  }

  let trial: Trial
  let prober: Prober
  /// The orders that the log has, or will get.
  var orders: [PlacedOrder] = []
  /// Those that are, or will be, cancelled or returned.
  var endedOrders: Set<String> = []
  /// What the provider has executed.
  private(set) var transfers: [Transfer] = []
  private let service: ConsumerClients.Service
  private var totalsRequests = OperatorRequests()
  /// The requests for totals whose replies are still to be checked.
  private var uncheckedTotals: [SentRequest] = []
  /// The orders that `readLog` has ever found, also if their records are deleted by now.
  private var loggedOrders: [String: PlacedOrder] = [:]
  private var loggedEnds: Set<String> = []
  /// By topic and partition, the records that it has found last.
  private var records: [String: [[LogRecord]]] = [:]

  init(_ trial: Trial, _ service: ConsumerClients.Service) {
    self.trial = trial
    self.service = service
    prober = Prober(trial, client: 3, timeoutMilliseconds: ConsumerBounds.answerMilliseconds)
  }

  var defaultNodes: [Int] { [service.node] }

  /// The nodes that a wrong result is blamed on; nil for the default.
  private var payingNodes: [Int]? { service == .payments ? [service.node, ConsumerClients.provider] : nil }

  /// Checks each transfer at once for what no later one can put right.
  func checkTransfer(_ event: TraceEvent) throws {
    guard event.node == ConsumerClients.provider, case .output(let body) = event.kind else { return }
    transfers.append(try Transfer(wireBytes: body))
    try require(payments(orders, ended: endedOrders, transfers, isComplete: false), at: payingNodes)
  }

  func record(totals request: SentRequest) {
    totalsRequests.add(request, "get the totals")
    uncheckedTotals.append(request)
  }

  /// Requires totals to come in time. While events arrive, a total may include any of the orders, but each only once.
  func checkTotalsRequests() throws {
    try totalsRequests.requireAnswers(withinMilliseconds: ConsumerBounds.answerMilliseconds, in: trial)
    for request in uncheckedTotals {
      guard let reply: TotalsReply = try request.reply() else { continue }
      for (name, total) in reply.totals.sorted(by: <) {
        let limit = orders.map(counted).filter { $0.name == name }.reduce(0) { $0 + $1.amount }
        try require(
          (0...limit).contains(total), .everyEventIsCountedExactlyOnce,
          "n\(service.node) reported a total of \(total) for \(name), but all orders so far, open or closed, add up to \(limit).",
          about: [Subject(.key, name)], in: request)
      }
    }
    uncheckedTotals.removeAll { $0.isAnswered || $0.isInterrupted }
  }

  func committedOffsets(of group: ConsumerGroup) throws -> [Int: Int] {
    let reply: LogReply = try prober.ask(LogRequest.committed(group), at: NodeID.log.number)
    guard case .offsets(let offsets) = reply else {
      throw LabError("the log sent an unexpected reply: \(reply)")
    }
    return offsets
  }

  func readLog() throws {
    for topic in [OrderEvent.topic, OrderEvent.returnsTopic] {
      let partitions = try prober.records(of: topic)
      records[topic] = partitions
      for record in partitions.joined() {
        switch OrderEvent(record) {
        case .placed(let order): loggedOrders[order.id] = order
        case .cancelled(let id), .returned(let id): loggedEnds.insert(id)
        case nil: throw LabError("the checker cannot parse its own event: \(record.value)")
        }
      }
    }
  }

  /// Requires the events that `readLog` has found to be applied and committed in time. `wait` lets some time pass.
  func requireCaughtUp(withinMilliseconds limit: Int, wait: () throws -> Void) throws {
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    var state = try probe()
    while trial.nowMilliseconds < end {
      try require(verdict(state, isComplete: false), at: payingNodes)
      if state.lags.isEmpty, verdict(state, isComplete: true) == .holds { return }
      try wait()
      state = try probe()
    }
    if case .violated(let violation) = verdict(state, isComplete: true) {
      try require(.violated(explainingLag(violation, state)), at: payingNodes)
    }
    guard let lag = state.lags.first else { return }
    throw violation(
      .consumerCatchesUp, "The consumer still lags \(limit) ms after the last event. " + lag.text,
      expected: lag.expected,
      about: lag.subjects)
  }

  private var sortedOrders: [PlacedOrder] { loggedOrders.values.sorted { $0.id < $1.id } }

  private func probe() throws -> State {
    let totals: TotalsReply = try prober.ask(TotalsRequest(), at: service.node)
    var state = State(totals: totals.totals)
    if service == .payments {
      let reply: TransfersReply = try prober.ask(TransfersRequest(), at: ConsumerClients.provider)
      state.transfers = reply.transfers
    }
    for group in service.groups {
      let offsets = try committedOffsets(of: group)
      for (number, records) in records[group.topic, default: []].enumerated() {
        if let last = records.last, let committed = offsets[number] {
          try requireCommit(committed, of: group, inPartition: number, endingAt: last.offset)
        }
        if let lag = ConsumerLag(group, partition: number, records: records, committed: offsets[number]) {
          state.lags.append(lag)
        }
      }
    }
    return state
  }

  private func requireCommit(
    _ committed: Int, of group: ConsumerGroup, inPartition number: Int, endingAt last: Int
  ) throws {
    let partition = Partition(group.topic, number)
    try require(
      committed <= last + 1,
      .consumerCatchesUp.headed(
        "A committed offset stays within its partition",
        rule: """
          In each partition, a consumer commits the next offset to read: the one after the last \
          record that it has processed.
          """),
      """
      The last record of \(partition) has offset \(last), but group \(group.name) has committed offset \
      \(committed). The next member to get the partition would skip a record.
      """, expected: "a commit of offset \(last + 1) for \(partition)",
      about: [Subject(.partition, partition), Subject(.group, group)])
  }

  /// Adds to a wrong result that the consumer is stuck before one of the events that make it up, if it is.
  private func explainingLag(_ finding: Violation, _ state: State) -> Violation {
    let sent = trial.messagesSent
    guard sent["poll"] != nil else {
      var violation = finding
      violation.seen += " n\(service.node) never polled the log."
      return violation
    }
    // Committed offsets say nothing about a consumer that does not commit yet.
    guard sent["commit"] != nil else { return finding }
    let concerned = sortedOrders.filter { order in
      [Subject(.order, order.id), Subject(.key, order.user), Subject(.key, order.order.item)]
        .contains(where: finding.subjects.contains)
    }
    let ids = Set(concerned.map(\.id))
    return state.lags.compactMap { $0.explaining(finding, orders: ids) }.first ?? finding
  }

  private func verdict(_ state: State, isComplete: Bool) -> Verdict {
    if service == .payments {
      let payments = payments(sortedOrders, ended: loggedEnds, state.transfers, isComplete: isComplete)
      guard case .holds = payments else { return payments }
    }
    guard isComplete else { return .holds }
    return CountedEvents().check(sortedOrders.map(counted), totals: state.totals)
  }

  private func counted(_ order: PlacedOrder) -> CountedEvents.Order {
    let (name, amount) =
      service == .inventory ? (order.order.item, order.order.quantity) : (order.user, order.cents)
    return CountedEvents.Order(
      id: order.id, name: name, amount: amount, isOver: loggedEnds.contains(order.id))
  }

  private func payments(
    _ orders: [PlacedOrder], ended: Set<String>, _ transfers: [Transfer], isComplete: Bool
  ) -> Verdict {
    OrderPayments().check(
      orders.map { .init(id: $0.id, user: $0.user, cents: $0.cents, isOver: ended.contains($0.id)) },
      transfers.map { .init(id: $0.id, order: $0.order, user: $0.user, cents: $0.cents) },
      isComplete: isComplete)
  }
}
