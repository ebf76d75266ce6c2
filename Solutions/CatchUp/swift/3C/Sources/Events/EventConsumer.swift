import LabKit

extension TimerName {
  /// Time to send a heartbeat by joining again.
  static let tick: TimerName = "tick"
}

/// A consumer group client: it joins its groups, polls the assigned partitions, and commits what the service
/// has processed. The services of stages 3C, 3F and 3G each contain one. You may change its design.
///
/// Each `tick` abandons the pending calls and starts again with a join, which recovers from lost messages.
struct EventConsumer: Hashable {
  /// Records from one partition. The service processes them, persists the result, and then calls `finish`.
  struct Batch: Hashable {
    let records: [LogRecord]
    let partition: Int
    let group: ConsumerGroup
    /// The next offset to poll, which is also the offset to commit.
    let next: Int
  }

  private struct Membership: Hashable {
    let group: ConsumerGroup
    var generation: Int?
    var partitions: [Int] = []
    /// Where to poll next, by partition; nil while the committed offsets are not known.
    var next: [Int: Int]?
    /// What the log has committed.
    var committed: [Int: Int] = [:]

    /// The offsets that are processed but not yet committed.
    var uncommitted: [Int: Int] { (next ?? [:]).filter { $0.value > committed[$0.key] ?? 0 } }
  }

  private struct PendingCall: Hashable {
    enum Kind: Hashable {
      case join, offsets
      case poll(partition: Int)
      case commit([Int: Int])
    }

    /// An index into `memberships`.
    let group: Int
    let kind: Kind
  }

  private let member: String
  private var memberships: [Membership]
  /// The unanswered calls since the last tick, by call number.
  private var pendingCalls: [Int: PendingCall] = [:]
  private var calls = 0

  init(_ groups: [ConsumerGroup], member: String) {
    self.member = member
    memberships = groups.map { Membership(group: $0) }
  }

  var partitionCount: Int { memberships.reduce(0) { $0 + $1.partitions.count } }

  /// The service has started. The consumer has no state yet and must get it from the log.
  mutating func start<N: Node>(_ context: inout Context<N>) where N.Message == ServiceMessage {
    // Replies to an earlier incarnation must not match a new call.
    calls = context.random(in: 1...1 << 40)
    tick(&context)
  }

  /// The service calls this periodically. The join is the heartbeat, and its reply restarts polling.
  /// The interval must allow three round trips: for the assignment, the offsets and the first records.
  mutating func tick<N: Node>(_ context: inout Context<N>) where N.Message == ServiceMessage {
    pendingCalls = [:]
    for group in memberships.indices { ask(.join, of: group, &context) }
  }

  /// The log has replied to a call. Returns a batch if there are records to process.
  mutating func receive<N: Node>(_ reply: LogReply, call: Int, _ context: inout Context<N>) -> Batch?
  where N.Message == ServiceMessage {
    guard let pending = pendingCalls.removeValue(forKey: call) else { return nil }
    let group = pending.group
    switch (pending.kind, reply) {
    case (.join, .assigned(let generation, let partitions)):
      if generation != memberships[group].generation {
        memberships[group].generation = generation
        memberships[group].partitions = partitions
        memberships[group].next = nil
      }
      advance(group, &context)
    case (.offsets, .offsets(let committed)):
      memberships[group].committed = committed
      memberships[group].next = Dictionary(
        uniqueKeysWithValues: memberships[group].partitions.map { ($0, committed[$0] ?? 0) })
      advance(group, &context)
    case (.poll(let partition), .records(let records, let next)) where !records.isEmpty:
      return Batch(records: records, partition: partition, group: memberships[group].group, next: next)
    case (.commit(let offsets), .committed):
      memberships[group].committed.merge(offsets) { max($0, $1) }
    case (.commit, .refused):
      // The group has rebalanced. Stop polling until the next join returns the new assignment.
      memberships[group].next = nil
      pendingCalls = pendingCalls.filter { $0.value.group != group }
    default: break
    }
    return nil
  }

  /// The service has processed a batch and persisted the result. Commits it and polls again.
  mutating func finish<N: Node>(_ batch: Batch, _ context: inout Context<N>)
  where N.Message == ServiceMessage {
    guard let group = memberships.firstIndex(where: { $0.group == batch.group }) else { return }
    memberships[group].next?[batch.partition] = batch.next
    ask(.commit([batch.partition: batch.next]), of: group, &context)
    ask(.poll(partition: batch.partition), of: group, &context)
  }

  /// Fetches the committed offsets if they are unknown. Otherwise retries lost commits, and polls.
  private mutating func advance<N: Node>(_ group: Int, _ context: inout Context<N>)
  where N.Message == ServiceMessage {
    let membership = memberships[group]
    guard membership.next != nil else { return ask(.offsets, of: group, &context) }
    if !membership.uncommitted.isEmpty { ask(.commit(membership.uncommitted), of: group, &context) }
    for partition in membership.partitions { ask(.poll(partition: partition), of: group, &context) }
  }

  private mutating func ask<N: Node>(_ kind: PendingCall.Kind, of group: Int, _ context: inout Context<N>)
  where N.Message == ServiceMessage {
    calls += 1
    pendingCalls[calls] = PendingCall(group: group, kind: kind)
    context.send(.ask(request(kind, of: memberships[group]), call: calls), to: .log)
  }

  private func request(_ kind: PendingCall.Kind, of membership: Membership) -> LogRequest {
    switch kind {
    case .join: .join(membership.group, member: member)
    case .offsets: .committed(membership.group)
    case .poll(let partition):
      .poll(
        Partition(membership.group.topic, partition), from: membership.next?[partition] ?? 0, limit: 10)
    case .commit(let offsets):
      .commit(membership.group, member: member, generation: membership.generation ?? 0, offsets: offsets)
    }
  }
}
