import LabKit

/// 3A. Partitions are spread by the hash of their topic; all groups of a topic have one coordinator.
public struct LogServer: LogNode {
  struct Segment: Hashable, Codable {
    let partition: Partition
    var base = 0
    var records: [LogRecord] = []
  }
  struct Group: Hashable, Codable {
    let group: ConsumerGroup
    var generation = 0
    var members: [String] = []
    var offsets: [Int: Int] = [:]
    func partitions(of member: String) -> [Int] {
      members.isEmpty ? [] : (0..<LogBounds.partitions).filter { members[$0 % members.count] == member }
    }
  }
  struct Call: Hashable {
    let request: LogRequest
    let token: Token
    let since: Duration
  }

  let id: NodeID
  let members: [NodeID]
  var segments: [Partition: Segment] = [:]
  var groups: [ConsumerGroup: Group] = [:]
  var heard: [ConsumerGroup: [String: Duration]] = [:]
  var calls: [Int: Call] = [:]
  var appended: [Int: LogReply] = [:]

  public init(id: NodeID, members: [NodeID]) {
    self.id = id
    self.members = members.sorted()
  }

  public var status: LogStatus {
    LogStatus(records: segments.values.reduce(0) { $0 + $1.records.count }, open: calls.count)
  }

  static func partition(of key: String, in topic: String) -> Partition {
    Partition(topic, Int(stableHash(key) % UInt64(LogBounds.partitions)))
  }
  func partitionOwner(of partition: Partition) -> NodeID {
    members[(Int(stableHash(partition.topic) % 1000) + partition.number) % members.count]
  }
  func coordinator(of topic: String) -> NodeID {
    members[Int(stableHash("groups of " + topic) % 1000) % members.count]
  }

  func partitionOwner(of request: LogRequest) -> NodeID {
    switch request {
    case .append(let topic, let key, _): partitionOwner(of: Self.partition(of: key, in: topic))
    case .poll(let partition, _, _), .retain(let partition, _): partitionOwner(of: partition)
    case .join(let group, _), .leave(let group, _), .commit(let group, _, _, _), .committed(let group):
      coordinator(of: group.topic)
    }
  }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for key in disk.keys {
      if key.hasPrefix("p "), let segment = disk.value(Segment.self, under: key) {
        segments[segment.partition] = segment
      }
      if key.hasPrefix("g "), let group = disk.value(Group.self, under: key) { groups[group.group] = group }
    }
  }

  public mutating func handle(_ request: LogRequest, replyTo token: Token, _ context: inout Context<Self>) {
    let call = context.random(in: 1...1 << 40)
    calls[call] = Call(request: request, token: token, since: context.uptime)
    attempt(call, &context)
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    attempt(Int(timer.text)!, &context)
  }

  mutating func attempt(_ call: Int, _ context: inout Context<Self>) {
    guard let open = calls[call] else { return }
    if context.uptime - open.since > .seconds(2) {
      return deliver(.answer(.unknown, call: call), to: id, &context)
    }
    deliver(.passOn(open.request, call: call), to: partitionOwner(of: open.request), &context)
    if calls[call] != nil { context.setTimer(TimerName("\(call)"), after: .milliseconds(250)) }
  }

  mutating func deliver(_ message: LogMessage, to node: NodeID, _ context: inout Context<Self>) {
    if node == id { receive(message, from: id, &context) } else { context.send(message, to: node) }
  }

  public mutating func receive(_ message: LogMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .passOn(.retain(let partition, let last), let call):
      let segment = segments[partition] ?? Segment(partition: partition)
      let cut = segment.base + max(0, segment.records.count - last)
      deliver(
        .mayDrop(partition, cut: cut, origin: sender, call: call), to: coordinator(of: partition.topic),
        &context)
    case .mayDrop(let partition, let cut, let origin, let call):
      let floors = groups.values.filter { $0.group.topic == partition.topic }.map {
        $0.offsets[partition.number] ?? 0
      }
      deliver(
        .drop(partition, before: min(cut, floors.min() ?? cut), origin: origin, call: call), to: sender,
        &context)
    case .drop(let partition, let before, let origin, let call):
      var segment = segments[partition] ?? Segment(partition: partition)
      if before > segment.base {
        segment.records.removeFirst(before - segment.base)
        segment.base = before
        save(segment, &context)
      }
      deliver(.answer(.retained(from: segment.base), call: call), to: origin, &context)
    case .passOn(let request, let call):
      let reply = appended[call] ?? carryOut(request, &context)
      if case .appended = reply { appended[call] = reply }
      deliver(.answer(reply, call: call), to: sender, &context)
    case .answer(let reply, let call):
      guard let open = calls.removeValue(forKey: call) else { return }
      context.reply(reply, to: open.token)
      context.cancelTimer(TimerName("\(call)"))
    }
  }

  mutating func save(_ segment: Segment, _ context: inout Context<Self>) {
    segments[segment.partition] = segment
    context.persist(segment, under: "p \(segment.partition)")
  }

  /// Drops the silent, applies a change, and begins a generation if the members are others.
  mutating func update(_ name: ConsumerGroup, _ context: inout Context<Self>, _ change: (inout Group) -> Void)
    -> Group
  {
    let old = groups[name] ?? Group(group: name)
    var group = old
    let now = context.uptime
    group.members.removeAll { now - (heard[name]?[$0] ?? .zero) > .milliseconds(1500) }
    change(&group)
    if group.members != old.members { group.generation += 1 }
    if group != old {
      groups[name] = group
      context.persist(group, under: "g \(name)")
    }
    return group
  }

  mutating func carryOut(_ request: LogRequest, _ context: inout Context<Self>) -> LogReply {
    switch request {
    case .append(let topic, let key, let value):
      let partition = Self.partition(of: key, in: topic)
      var segment = segments[partition] ?? Segment(partition: partition)
      let offset = segment.base + segment.records.count
      segment.records.append(LogRecord(offset: offset, key: key, value: value))
      save(segment, &context)
      return .appended(partition, offset: offset)
    case .poll(let partition, let from, let limit):
      let found = Array((segments[partition]?.records ?? []).drop { $0.offset < from }.prefix(limit))
      return .records(found, next: found.last.map { $0.offset + 1 } ?? from)
    case .join(let name, let member):
      heard[name, default: [:]][member] = context.uptime
      let group = update(name, &context) {
        if !$0.members.contains(member) { $0.members = ($0.members + [member]).sorted() }
      }
      return .assigned(generation: group.generation, partitions: group.partitions(of: member))
    case .leave(let name, let member):
      _ = update(name, &context) { $0.members.removeAll { $0 == member } }
      return .left
    case .commit(let name, let member, let generation, let offsets):
      let group = update(name, &context) { _ in }
      guard group.generation == generation, group.members.contains(member),
        Set(offsets.keys).isSubset(of: group.partitions(of: member))
      else { return .refused(generation: group.generation) }
      _ = update(name, &context) { $0.offsets.merge(offsets, uniquingKeysWith: max) }
      return .committed
    case .committed(let name): return .offsets(groups[name]?.offsets ?? [:])
    case .retain: return .unknown
    }
  }
}
