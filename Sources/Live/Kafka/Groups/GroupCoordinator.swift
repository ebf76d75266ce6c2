import Synchronization

/// The groups of Kafka clients. They are kept in memory, because a cluster always starts with an empty log.
package final class GroupCoordinator: Sendable {
  /// A group's members and its committed offsets.
  package struct Group: Sendable {
    package var membership: GroupMembership = GroupMembership()
    /// By topic and partition.
    package var commits: [String: [Int: (offset: Int, metadata: String)]] = [:]
    fileprivate var lastUsed: Duration = .zero

    fileprivate var isUnused: Bool { membership.phase == .empty && commits.isEmpty }
  }

  private static let maxGroups: Int = 256
  private static let maxNameBytes: Int = 255
  private static let pollInterval: Duration = .milliseconds(20)

  private let reserved: [String]
  private let now: @Sendable () -> Duration
  private let groups: Mutex<[String: Group]> = Mutex([:])

  /// Clients cannot change the `reserved` groups. `now` reads a monotonic clock.
  package init(reserved: [String], now: @escaping @Sendable () -> Duration) {
    self.reserved = reserved
    self.now = now
  }

  /// The groups that have members or committed offsets.
  package var all: [String: Group] {
    groups.withLock { groups in
      expireMembers(in: &groups)
      return groups
    }
  }

  /// Applies a request to a group, and creates the group if needed. A request that throws has its effects too.
  package func update<Value: Sendable>(_ name: String, _ change: (inout Group) throws -> Value) -> Result<
    Value, KafkaError
  > {
    guard (1...Self.maxNameBytes).contains(name.utf8.count) else { return .failure(.invalidGroupID) }
    guard !reserved.contains(name) else { return .failure(.groupAuthorizationFailed) }
    return groups.withLock { groups in
      var group = groups.removeValue(forKey: name) ?? Group()
      group.lastUsed = now()
      group.membership.advance(to: group.lastUsed)
      let result = Result { try change(&group) }.mapError { $0 as? KafkaError ?? .unknownServerError }
      if group.isUnused { return result }
      guard makeRoom(in: &groups) else { return .failure(.coordinatorNotAvailable) }
      groups[name] = group
      return result
    }
  }

  /// Repeats a request until it has a result. This also advances the group's time, so no timers are needed.
  func wait<Value: Sendable>(in name: String, for request: (inout Group) throws -> Value?)
    async throws(KafkaError) -> Value
  {
    while true {
      if let value = try update(name, request).get() { return value }
      do { try await Task.sleep(for: Self.pollInterval) } catch { throw .coordinatorNotAvailable }
    }
  }

  private func expireMembers(in groups: inout [String: Group]) {
    let time = now()
    for name in groups.keys { groups[name]?.membership.advance(to: time) }
    groups = groups.filter { !$0.value.isUnused }
  }

  private func makeRoom(in groups: inout [String: Group]) -> Bool {
    if groups.count >= Self.maxGroups { expireMembers(in: &groups) }
    if groups.count < Self.maxGroups { return true }
    let idle = groups.filter { $0.value.membership.phase == .empty }
    guard let oldest = idle.min(by: { $0.value.lastUsed < $1.value.lastUsed }) else { return false }
    groups[oldest.key] = nil
    return true
  }
}
