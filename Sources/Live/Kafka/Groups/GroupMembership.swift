import Foundation

/// One group in Kafka's classic rebalance protocol. It has no clock: call `advance(to:)` before each request.
///
/// In a rebalance, all members join again, which starts a generation. The leader then computes an assignment, and every
/// member gets its part with `sync`.
package struct GroupMembership: Sendable {
  /// The raw values are Kafka's names.
  enum Phase: String {
    case empty = "Empty"
    case joining = "PreparingRebalance"
    case syncing = "CompletingRebalance"
    case stable = "Stable"
  }

  /// The response to a join.
  package struct Joined: Sendable {
    package let generation: Int
    package let strategy: String
    package let leader: String
    /// Empty, except for the leader.
    package let members: [(id: String, metadata: [UInt8])]
  }

  struct Member {
    let id: String
    var applicant: GroupApplicant
    var lastHeard: Duration
    /// Whether it has done its part of this phase. It cannot send heartbeats while it waits for the others.
    var isWaiting: Bool = false
    var joined: Joined?
    var assignment: [UInt8] = []
  }

  private static let maxMembers: Int = 32

  private(set) var phase: Phase = .empty
  /// The first one is the leader.
  private(set) var members: [Member] = []
  private(set) var strategy: String = ""
  private var generation: Int = 0
  private var now: Duration = .zero
  private var rebalanceDeadline: Duration = .zero
  private let initialDelay: Duration
  private var earliestGeneration: Duration = .zero

  /// - Parameter initialDelay: How long an empty group waits after a join, as Kafka's `group.initial.rebalance.delay.ms`.
  ///   Without it, kafka-python assigns partitions before it has the topic's metadata, and can stall when it joins again.
  package init(initialDelay: Duration = .seconds(3)) { self.initialDelay = initialDelay }

  var protocolType: String { members.first?.applicant.protocolType ?? "consumer" }

  /// Removes the members whose session has expired, or that have held up a rebalance for too long, and ends the initial delay.
  package mutating func advance(to time: Duration) {
    now = time
    let isOverdue = phase != .stable && time >= rebalanceDeadline
    remove { !$0.isWaiting && (isOverdue || time >= $0.lastHeard + $0.applicant.sessionTimeout) }
    if phase == .joining { startGenerationIfAllJoined() }
  }

  /// Returns the member's id, which is a new one if `id` is empty. `joinResult(for:)` has the response.
  package mutating func join(_ applicant: GroupApplicant, as id: String) throws(KafkaError) -> String {
    guard applicant.preferredStrategy(sharedWith: members.filter { $0.id != id }.map(\.applicant)) != nil
    else {
      throw .inconsistentGroupProtocol
    }
    if id.isEmpty {
      guard members.count < Self.maxMembers else { throw .groupMaxSizeReached }
      // A random id cannot be confused with one from before a restart of the cluster.
      members.append(Member(id: UUID().uuidString.lowercased(), applicant: applicant, lastHeard: now))
    }
    let index = id.isEmpty ? members.count - 1 : try index(of: id)
    let isUnchanged =
      !id.isEmpty && members[index].applicant.strategies.elementsEqual(applicant.strategies, by: ==)
    members[index].applicant = applicant
    members[index].lastHeard = now
    // This is a retry after a lost response. The leader of a stable group, however, joins to get a new assignment made.
    if isUnchanged, phase == .syncing || (phase == .stable && index > 0) { return id }
    if phase == .empty { earliestGeneration = now + min(initialDelay, applicant.rebalanceTimeout) }
    if phase != .joining { enter(.joining) }
    members[index].isWaiting = true
    members[index].joined = nil
    startGenerationIfAllJoined()
    return members[index].id
  }

  /// Nil while other members have yet to join.
  package func joinResult(for id: String) throws(KafkaError) -> Joined? { members[try index(of: id)].joined }

  /// Returns the member's assignment, or nil until the leader has sent the assignments.
  package mutating func sync(_ id: String, generation: Int, assignments: [String: [UInt8]]) throws(KafkaError)
    -> [UInt8]?
  {
    let index = try hear(from: id, generation: generation)
    guard phase != .joining else { throw .rebalanceInProgress }
    if phase == .syncing {
      guard index == 0 else {
        members[index].isWaiting = true
        return nil
      }
      guard assignments.values.allSatisfy({ $0.count <= GroupApplicant.maxBytes }) else {
        throw .invalidRequest
      }
      for index in members.indices { members[index].assignment = assignments[members[index].id] ?? [] }
      enter(.stable)
    }
    return members[index].assignment
  }

  /// Extends the member's session. Its error is how a member learns of a rebalance.
  package mutating func heartbeat(_ id: String, generation: Int) throws(KafkaError) {
    try hear(from: id, generation: generation)
    guard phase != .joining else { throw .rebalanceInProgress }
  }

  /// Removes the member without waiting for its session to expire.
  package mutating func leave(_ id: String) throws(KafkaError) {
    _ = try index(of: id)
    remove { $0.id == id }
  }

  /// Fails if the member's partitions may belong to another member by now.
  package mutating func authorizeCommit(by id: String, generation: Int) throws(KafkaError) {
    // A consumer that assigns partitions to itself has no generation.
    if generation < 0, phase == .empty { return }
    try hear(from: id, generation: generation)
    // Members commit just before they join again, so the joining phase must allow it.
    guard phase != .syncing else { throw .rebalanceInProgress }
  }

  private func index(of id: String) throws(KafkaError) -> Int {
    guard let index = members.firstIndex(where: { $0.id == id }) else { throw .unknownMemberID }
    return index
  }

  @discardableResult private mutating func hear(from id: String, generation: Int) throws(KafkaError) -> Int {
    let index = try index(of: id)
    guard generation == self.generation else { throw .illegalGeneration }
    members[index].lastHeard = now
    return index
  }

  private mutating func remove(where isGone: (Member) -> Bool) {
    guard members.contains(where: isGone) else { return }
    members.removeAll(where: isGone)
    if phase != .joining { enter(.joining) }
    startGenerationIfAllJoined()
  }

  private mutating func enter(_ next: Phase) {
    phase = next
    rebalanceDeadline = now + (members.map(\.applicant.rebalanceTimeout).max() ?? .zero)
    for index in members.indices where members[index].isWaiting {
      members[index].isWaiting = false
      members[index].lastHeard = now
    }
  }

  private mutating func startGenerationIfAllJoined() {
    guard members.allSatisfy(\.isWaiting), members.isEmpty || now >= earliestGeneration else { return }
    generation += 1
    let applicants = members.map(\.applicant)
    let votes = applicants.compactMap { $0.preferredStrategy(sharedWith: applicants) }
    strategy = votes.max { left, right in votes.count { $0 == left } < votes.count { $0 == right } } ?? ""
    let subscriptions = members.map { ($0.id, $0.applicant.metadata(for: strategy) ?? []) }
    for index in members.indices {
      members[index].assignment = []
      members[index].joined = Joined(
        generation: generation, strategy: strategy, leader: members[0].id,
        members: index == 0 ? subscriptions : [])
    }
    enter(members.isEmpty ? .empty : .syncing)
  }
}
