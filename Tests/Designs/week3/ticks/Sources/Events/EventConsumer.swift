import LabKit

/// A consumer like Kafka's: heartbeats, a position per partition, and a periodic commit of what was processed.
struct EventConsumer<Service: Node>: Hashable where Service.Message == ServiceMessage {
  struct Batch: Hashable {
    /// The index of the group.
    let group: Int
    let partition: Int
    let records: [LogRecord]
    let next: Int
  }

  private struct Membership: Hashable {
    var generation: Int?
    var partitions: [Int] = []
    /// Nil until the committed offsets of this generation are known.
    var positions: [Int: Int]?
    var committed: [Int: Int] = [:]
  }

  private struct Call: Hashable {
    let request: LogRequest
    let group: Int
    let generation: Int?
    let deadline: Duration
  }

  var isPaused: Bool = false
  private let groups: [ConsumerGroup]
  private let member: String
  private let batchSize: Int
  private var memberships: [Membership]
  private var calls: [Int: Call] = [:]
  private var ticks: Int = 0

  init(_ groups: [ConsumerGroup], member: String, batchSize: Int = 50) {
    self.groups = groups
    self.member = member
    self.batchSize = batchSize
    memberships = groups.map { _ in Membership() }
  }

  var partitionCount: Int { memberships.reduce(0) { $0 + $1.partitions.count } }

  /// Sends what is due, and sets the timer `.tick` for the next call.
  mutating func tick(_ context: inout Context<Service>) {
    calls = calls.filter { context.uptime < $0.value.deadline }
    for group in groups.indices {
      if ticks.isMultiple(of: 3) { join(group, &context) }
      if ticks.isMultiple(of: 2) { fetch(group, &context) }
      if ticks.isMultiple(of: 5) { commit(group, &context) }
    }
    ticks += 1
    context.setTimer(.tick, after: .milliseconds(100))
  }

  /// Handles a reply from the log, and returns its records if they are the next ones to process.
  mutating func receive(_ reply: LogReply, call id: Int, _ context: inout Context<Service>) -> Batch? {
    guard let call = calls.removeValue(forKey: id) else { return nil }
    let (group, membership) = (call.group, memberships[call.group])
    switch (call.request, reply) {
    case (.join, .assigned(let generation, let partitions)):
      guard generation > membership.generation ?? -1 else { break }
      memberships[group] = Membership(generation: generation, partitions: partitions)
      fetch(group, &context)
    case (.committed, .offsets(let offsets)):
      guard call.generation == membership.generation, membership.positions == nil else { break }
      memberships[group].committed = offsets
      memberships[group].positions = membership.partitions.reduce(into: [:]) { $0[$1] = offsets[$1] ?? 0 }
      fetch(group, &context)
    case (.poll(let partition, let offset, _), .records(let records, let next)):
      guard !isPaused, membership.positions?[partition.number] == offset, next > offset else { break }
      return Batch(group: group, partition: partition.number, records: records, next: next)
    case (.commit(_, _, _, let offsets), .committed):
      memberships[group].committed.merge(offsets, uniquingKeysWith: max)
    case (.commit, .refused): join(group, &context)
    default: break
    }
    return nil
  }

  /// Moves past a batch whose results are on disk. The next periodic commit includes it.
  mutating func finish(_ batch: Batch, _ context: inout Context<Service>) {
    memberships[batch.group].positions?[batch.partition] = batch.next
    poll(batch.group, batch.partition, &context)
  }

  private mutating func join(_ group: Int, _ context: inout Context<Service>) {
    ask(.join(groups[group], member: member), group, &context)
  }

  private mutating func fetch(_ group: Int, _ context: inout Context<Service>) {
    guard memberships[group].generation != nil else { return }
    guard memberships[group].positions != nil else { return ask(.committed(groups[group]), group, &context) }
    for partition in memberships[group].partitions { poll(group, partition, &context) }
  }

  private mutating func poll(_ group: Int, _ partition: Int, _ context: inout Context<Service>) {
    guard !isPaused, let offset = memberships[group].positions?[partition] else { return }
    ask(.poll(Partition(groups[group].topic, partition), from: offset, limit: batchSize), group, &context)
  }

  private mutating func commit(_ group: Int, _ context: inout Context<Service>) {
    let membership = memberships[group]
    let due = (membership.positions ?? [:]).filter { $0.value > membership.committed[$0.key, default: 0] }
    guard let generation = membership.generation, !due.isEmpty else { return }
    ask(.commit(groups[group], member: member, generation: generation, offsets: due), group, &context)
  }

  private mutating func ask(_ request: LogRequest, _ group: Int, _ context: inout Context<Service>) {
    let id = context.newCallID()
    calls[id] = Call(
      request: request, group: group, generation: memberships[group].generation,
      deadline: context.uptime + .seconds(3))
    context.send(.ask(request, call: id), to: .log)
  }
}
