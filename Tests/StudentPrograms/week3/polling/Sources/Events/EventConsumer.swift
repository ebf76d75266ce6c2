import LabKit

extension TimerName {
  static let tick: TimerName = "tick"
}

/// Shaped like Kafka's consumer: heartbeats, a position for each partition, and a periodic commit of what was finished.
struct EventConsumer: Hashable {
  struct Batch: Hashable {
    let group: ConsumerGroup
    let partition: Int
    let records: [LogRecord]
    let next: Int
  }
  struct Membership: Hashable {
    var generation: Int?
    var partitions: [Int] = []
    /// nil until the committed offsets of this generation are known.
    var position: [Int: Int]?
    var committed: [Int: Int] = [:]
  }
  enum Asked: Hashable {
    case join(Int)
    case offsets(Int, generation: Int)
    case poll(Int, partition: Int, from: Int)
    case commit(Int, generation: Int, [Int: Int])
  }
  struct Call: Hashable {
    let asked: Asked
    let at: Duration
  }

  let groups: [ConsumerGroup]
  let member: String
  var state: [Membership]
  var calls: [Int: Call] = [:]
  var ticks = 0
  var paused = false
  var limit = 50
  var partitionCount: Int { state.reduce(0) { $0 + $1.partitions.count } }

  init(_ groups: [ConsumerGroup], member: String) {
    self.groups = groups
    self.member = member
    state = groups.map { _ in Membership() }
  }

  mutating func ask<N: Node>(_ request: LogRequest, _ asked: Asked, _ context: inout Context<N>)
  where N.Message == ServiceMessage {
    let call = context.random(in: 1...1 << 40)
    calls[call] = Call(asked: asked, at: context.uptime)
    context.send(.ask(request, call: call), to: .log)
  }

  /// Every 100 ms.
  mutating func tick<N: Node>(_ context: inout Context<N>) where N.Message == ServiceMessage {
    let now = context.uptime
    calls = calls.filter { now - $0.value.at < .seconds(3) }
    for (g, group) in groups.enumerated() {
      if ticks % 3 == 0 { ask(.join(group, member: member), .join(g), &context) }
      guard let generation = state[g].generation else { continue }
      guard let position = state[g].position else {
        ask(.committed(group), .offsets(g, generation: generation), &context)
        continue
      }
      if ticks % 2 == 0 { for p in state[g].partitions { poll(g, p, &context) } }
      let due = position.filter { $0.value > state[g].committed[$0.key, default: 0] }
      if ticks % 5 == 0, !due.isEmpty {
        ask(
          .commit(group, member: member, generation: generation, offsets: due),
          .commit(g, generation: generation, due), &context)
      }
    }
    ticks += 1
  }

  mutating func poll<N: Node>(_ g: Int, _ p: Int, _ context: inout Context<N>)
  where N.Message == ServiceMessage {
    guard !paused, let from = state[g].position?[p] else { return }
    ask(
      .poll(Partition(groups[g].topic, p), from: from, limit: limit), .poll(g, partition: p, from: from),
      &context)
  }

  mutating func receive<N: Node>(_ reply: LogReply, call: Int, _ context: inout Context<N>) -> Batch?
  where N.Message == ServiceMessage {
    guard let asked = calls.removeValue(forKey: call)?.asked else { return nil }
    switch (asked, reply) {
    case (.join(let g), .assigned(let generation, let partitions)):
      guard generation > state[g].generation ?? -1 else { break }
      state[g] = Membership(generation: generation, partitions: partitions)
      ask(.committed(groups[g]), .offsets(g, generation: generation), &context)
    case (.offsets(let g, let generation), .offsets(let offsets)):
      guard generation == state[g].generation, state[g].position == nil else { break }
      state[g].committed = offsets
      state[g].position = Dictionary(uniqueKeysWithValues: state[g].partitions.map { ($0, offsets[$0] ?? 0) })
      for p in state[g].partitions { poll(g, p, &context) }
    case (.poll(let g, let p, let from), .records(let records, let next)):
      guard !paused, state[g].position?[p] == from, next > from else { break }
      return Batch(group: groups[g], partition: p, records: records, next: next)
    case (.commit(let g, let generation, let offsets), .committed):
      if generation == state[g].generation { state[g].committed.merge(offsets, uniquingKeysWith: max) }
    case (.commit(let g, _, _), .refused):
      ask(.join(groups[g], member: member), .join(g), &context)
    default: break
    }
    return nil
  }

  /// The batch is on the disk. The next periodic commit takes it along.
  mutating func finish<N: Node>(_ batch: Batch, _ context: inout Context<N>)
  where N.Message == ServiceMessage {
    let g = groups.firstIndex(of: batch.group)!
    state[g].position?[batch.partition] = batch.next
    poll(g, batch.partition, &context)
  }
}
