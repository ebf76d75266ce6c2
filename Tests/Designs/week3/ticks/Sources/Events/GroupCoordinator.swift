import LabKit

/// The consumer groups that one broker manages.
struct GroupCoordinator: Hashable {
  private struct Group: Hashable, Codable {
    let name: ConsumerGroup
    var generation: Int = 0
    var members: [String] = []
    var offsets: [Int: Int] = [:]

    func partitions(of member: String) -> [Int] {
      guard let index = members.firstIndex(of: member) else { return [] }
      return Array(stride(from: index, to: LogBounds.partitions, by: members.count))
    }
  }

  private static let sessionTimeout: Duration = .milliseconds(1_500)

  private var groups: [ConsumerGroup: Group] = [:]
  private var heartbeats: [ConsumerGroup: [String: Duration]] = [:]

  mutating func restore(from disk: Disk) {
    for key in disk.keys where key.hasPrefix("group ") {
      guard let group = disk.value(Group.self, under: key) else { continue }
      groups[group.name] = group
    }
  }

  func offsets(of name: ConsumerGroup) -> [Int: Int] { groups[name]?.offsets ?? [:] }

  func firstUncommittedOffset(of partition: Partition) -> Int {
    let readers = groups.values.filter { $0.name.topic == partition.topic }
    return readers.map { $0.offsets[partition.number] ?? 0 }.min() ?? .max
  }

  mutating func join(_ name: ConsumerGroup, _ member: String, _ context: inout Context<LogServer>) -> LogReply
  {
    heartbeats[name, default: [:]][member] = context.uptime
    let group = update(name, &context) { if !$0.members.contains(member) { $0.members.append(member) } }
    return .assigned(generation: group.generation, partitions: group.partitions(of: member))
  }

  mutating func leave(_ name: ConsumerGroup, _ member: String, _ context: inout Context<LogServer>)
    -> LogReply
  {
    update(name, &context) { $0.members.removeAll { $0 == member } }
    return .left
  }

  mutating func commit(
    _ name: ConsumerGroup, _ member: String, generation: Int, offsets: [Int: Int],
    _ context: inout Context<LogServer>
  ) -> LogReply {
    let group = update(name, &context) { _ in }
    let isOwner = Set(offsets.keys).isSubset(of: group.partitions(of: member))
    guard group.generation == generation, isOwner else { return .refused(generation: group.generation) }
    update(name, &context) { $0.offsets.merge(offsets, uniquingKeysWith: max) }
    return .committed
  }

  /// Removes the members that have timed out, applies a change, and rebalances if the members have changed.
  @discardableResult
  private mutating func update(
    _ name: ConsumerGroup, _ context: inout Context<LogServer>, _ change: (inout Group) -> Void
  ) -> Group {
    let old = groups[name] ?? Group(name: name)
    var group = old
    // A restored member's session starts at uptime zero.
    group.members.removeAll { context.uptime - (heartbeats[name]?[$0] ?? .zero) > Self.sessionTimeout }
    change(&group)
    if group.members != old.members { group.generation += 1 }
    if group != old {
      groups[name] = group
      context.persist(group, under: "group \(name)")
    }
    return group
  }
}
