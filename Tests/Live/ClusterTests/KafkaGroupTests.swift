import Kafka
import Synchronization
import Testing

private func applicant(_ strategies: [String] = ["range"], metadata: [UInt8] = [], session: Int = 10) throws
  -> GroupApplicant
{
  try GroupApplicant(
    client: "test", sessionTimeout: .seconds(session), rebalanceTimeout: .seconds(30),
    protocolType: "consumer",
    strategies: strategies.map { ($0, metadata) })
}

/// Each test starts at time 0 in generation 2, whose two members have joined but not synced.
final class KafkaGroupTests {
  private var group = GroupMembership(initialDelay: .zero)
  private let leader: String
  private let follower: String

  init() throws {
    leader = try group.join(applicant(["sticky", "range"]), as: "")
    follower = try group.join(applicant(), as: "")
    _ = try group.join(applicant(["sticky", "range"]), as: leader)
  }

  @discardableResult private func sync(_ member: String) throws -> [UInt8]? {
    try group.sync(member, generation: 2, assignments: member == leader ? [leader: [1], follower: [2]] : [:])
  }

  private func join(_ member: String) throws -> GroupMembership.Joined? {
    let id = try group.join(applicant(), as: member)
    return try group.joinResult(for: id)
  }

  private func heartbeat(_ member: String, at seconds: Int) -> KafkaError? {
    group.advance(to: .seconds(seconds))
    do { try group.heartbeat(member, generation: 2) } catch { return error }
    return nil
  }

  private func commit(_ member: String, generation: Int) -> KafkaError? {
    do { try group.authorizeCommit(by: member, generation: generation) } catch { return error }
    return nil
  }

  @Test func `An empty group waits before it starts a generation, and a group with members does not`() throws
  {
    group = GroupMembership()
    for start in [0, 100] {
      group.advance(to: .seconds(start))
      let first = try group.join(applicant(), as: "")
      group.advance(to: .seconds(start + 2))
      #expect(try group.joinResult(for: first) == nil)
      let second = try group.join(applicant(), as: "")
      group.advance(to: .seconds(start + 3))
      #expect(try group.joinResult(for: first)?.members.map(\.id) == [first, second])
      try group.leave(second)
      #expect(try join(first)?.members.count == 1)
    }
  }

  @Test func `The leader assigns with a strategy that all members support`() throws {
    let joined = try #require(try group.joinResult(for: leader))
    #expect(
      joined.strategy == "range" && joined.leader == leader && joined.members.map(\.id) == [leader, follower])
    #expect(try [follower, leader, follower].map(sync) == [nil, [1], [2]])
    #expect(throws: KafkaError.inconsistentGroupProtocol) {
      try self.group.join(applicant(["sticky"]), as: "")
    }
  }

  @Test func `A repeated join starts no rebalance, but a new subscription does`() throws {
    try sync(leader)
    #expect(try join(follower)?.generation == 2)
    _ = try group.join(applicant(metadata: [1]), as: follower)
    #expect(heartbeat(leader, at: 0) == .rebalanceInProgress)
  }

  @Test func `When a killed member's session expires, the other takes over`() throws {
    try sync(leader)
    #expect([9, 10].map { heartbeat(follower, at: $0) } == [nil, .rebalanceInProgress])
    #expect(try join(follower)?.members.map(\.id) == [follower])
    #expect(commit(leader, generation: 2) == .unknownMemberID)
  }

  @Test func `A member that does not join again is removed at the rebalance timeout`() throws {
    try sync(leader)
    #expect(try join(leader) == nil)
    for time in [9, 18, 27, 29] { #expect(heartbeat(follower, at: time) == .rebalanceInProgress) }
    #expect(heartbeat(follower, at: 30) == .unknownMemberID)
    // The time that the leader spent waiting does not count against its session.
    group.advance(to: .seconds(39))
    #expect(try group.joinResult(for: leader)?.generation == 3)
  }

  @Test func `A leader that never assigns is removed at the rebalance timeout`() throws {
    try sync(follower)
    #expect([9, 18, 27, 30].map { heartbeat(leader, at: $0) } == [nil, nil, nil, .unknownMemberID])
    #expect(throws: KafkaError.rebalanceInProgress) { try self.sync(self.follower) }
  }

  @Test func `Only members of the current generation commit, unless the group is empty`() throws {
    #expect(commit(leader, generation: 2) == .rebalanceInProgress)
    try sync(leader)
    #expect(commit(leader, generation: 1) == .illegalGeneration)
    #expect(commit("", generation: -1) == .unknownMemberID)
    try group.leave(follower)
    #expect(commit(leader, generation: 2) == nil)
    try group.leave(leader)
    #expect(commit("", generation: -1) == nil)
  }

  @Test func `Members are limited in number and size`() throws {
    let large = [UInt8](repeating: 0, count: 8_193)
    #expect(throws: KafkaError.invalidSessionTimeout) { try applicant(session: 1_801) }
    #expect(throws: KafkaError.invalidRequest) { try applicant(metadata: large) }
    #expect(throws: KafkaError.invalidRequest) {
      try self.group.sync(self.leader, generation: 2, assignments: [self.leader: large])
    }
    for _ in 3...32 { _ = try join("") }
    #expect(throws: KafkaError.groupMaxSizeReached) { try self.join("") }
  }

  @Test func `At the limit, a new group replaces only the oldest one without members`() {
    let time = Mutex(Duration.zero)
    let coordinator = GroupCoordinator(reserved: []) { time.withLock { $0 } }
    func create(_ number: Int) -> KafkaError? {
      time.withLock { $0 += .milliseconds(1) }
      return coordinator.update("\(number)") { group in
        group.commits["t"] = [0: (1, "")]
        return try group.membership.join(applicant(), as: "")
      }.error
    }
    #expect((1...257).compactMap(create) == [.coordinatorNotAvailable])
    // The sessions start after the initial delay.
    time.withLock { $0 += .seconds(3) }
    #expect(create(257) == .coordinatorNotAvailable)
    time.withLock { $0 += .seconds(10) }
    #expect(create(257) == nil)
    #expect(coordinator.all.keys.compactMap { Int($0) }.sorted() == Array(2...257))
  }
}
