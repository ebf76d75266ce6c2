import LabKit

/// 3A: a broker. Each forwarded request has its own retry timer.
public struct LogServer: LogNode {
  private struct Call: Hashable {
    let request: LogRequest
    let token: Token
    let deadline: Duration
  }

  private let placement: Placement
  private var segments: [Partition: Segment] = [:]
  private var coordinator: GroupCoordinator = GroupCoordinator()
  private var calls: [Int: Call] = [:]
  /// The replies to appends by call id, to recognize retries.
  private var appended: [Int: LogReply] = [:]

  /// Creates the node with empty state.
  public init(id: NodeID, members: [NodeID]) { placement = Placement(brokers: members.sorted()) }

  /// The numbers that diagrams show.
  public var status: LogStatus {
    LogStatus(records: segments.values.reduce(0) { $0 + $1.records.count }, open: calls.count)
  }

  /// Restores the partitions and groups.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for key in disk.keys where key.hasPrefix("segment ") {
      if let segment = disk.value(Segment.self, under: key) { segments[segment.partition] = segment }
    }
    coordinator.restore(from: disk)
  }

  /// Forwards a request to its owner, which may be this broker.
  public mutating func handle(_ request: LogRequest, replyTo token: Token, _ context: inout Context<Self>) {
    let call = context.newCallID()
    calls[call] = Call(request: request, token: token, deadline: context.uptime + .seconds(2))
    attempt(call, &context)
  }

  /// Retries a call.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    if let call = Int(timer.subject) { attempt(call, &context) }
  }

  /// Executes a forwarded request, or returns its reply to the client.
  public mutating func receive(_ message: LogMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .forward(let request, let call):
      guard let reply = appended[call] ?? execute(request, call: call, from: sender, &context) else { return }
      deliver(.answer(reply, call: call), to: sender, &context)
    case .mayDrop(let partition, let offset, let origin, let call):
      let allowed = min(offset, coordinator.firstUncommittedOffset(of: partition))
      deliver(.drop(partition, before: allowed, origin: origin, call: call), to: sender, &context)
    case .drop(let partition, let offset, let origin, let call):
      var segment = segment(of: partition)
      segment.drop(before: offset)
      save(segment, &context)
      deliver(.answer(.retained(from: segment.base), call: call), to: origin, &context)
    case .answer(let reply, let call):
      guard let open = calls.removeValue(forKey: call) else { return }
      context.reply(reply, to: open.token)
      context.cancelTimer(TimerName("retry", for: "\(call)"))
    }
  }

  private mutating func attempt(_ call: Int, _ context: inout Context<Self>) {
    guard let open = calls[call] else { return }
    guard context.uptime < open.deadline else {
      return deliver(.answer(.unknown, call: call), to: context.id, &context)
    }
    deliver(.forward(open.request, call: call), to: placement.owner(of: open.request), &context)
    if calls[call] != nil { context.setTimer(TimerName("retry", for: "\(call)"), after: .milliseconds(250)) }
  }

  private mutating func deliver(_ message: LogMessage, to node: NodeID, _ context: inout Context<Self>) {
    if node == context.id { receive(message, from: node, &context) } else { context.send(message, to: node) }
  }

  /// Returns nil for a retention, whose reply has to wait for the coordinator.
  private mutating func execute(
    _ request: LogRequest, call: Int, from origin: NodeID, _ context: inout Context<Self>
  ) -> LogReply? {
    switch request {
    case .append(let topic, let key, let value):
      var segment = segment(of: Placement.partition(of: key, in: topic))
      let reply = segment.append(key: key, value: value)
      appended[call] = reply
      save(segment, &context)
      return reply
    case .poll(let partition, let offset, let limit):
      return segment(of: partition).poll(from: offset, limit: limit)
    case .join(let group, let member): return coordinator.join(group, member, &context)
    case .leave(let group, let member): return coordinator.leave(group, member, &context)
    case .commit(let group, let member, let generation, let offsets):
      return coordinator.commit(group, member, generation: generation, offsets: offsets, &context)
    case .committed(let group): return .offsets(coordinator.offsets(of: group))
    case .retain(let partition, let last):
      deliver(
        .mayDrop(partition, before: segment(of: partition).end - last, origin: origin, call: call),
        to: placement.coordinator(of: partition.topic), &context)
      return nil
    }
  }

  private func segment(of partition: Partition) -> Segment {
    segments[partition] ?? Segment(partition: partition)
  }

  private mutating func save(_ segment: Segment, _ context: inout Context<Self>) {
    segments[segment.partition] = segment
    context.persist(segment, under: "segment \(segment.partition)")
  }
}
