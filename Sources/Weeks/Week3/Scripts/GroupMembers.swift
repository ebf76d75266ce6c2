import LabKit
import Runner
import Workloads

/// The members of one consumer group, which a script lets join, leave and time out.
struct GroupMembers {
  private let clients: LogClients
  private(set) var view: GroupView
  /// Whether the partitions of a member that timed out went to the others.
  private(set) var hasReassignedAfterTimeout: Bool = false

  init(_ clients: LogClients, _ group: ConsumerGroup) {
    self.clients = clients
    view = GroupView(group: group)
  }

  private var trial: Trial { clients.trial }

  mutating func join(_ member: String) throws {
    view.present.append(member)
    try sendHeartbeat(of: member)
  }

  mutating func leave() throws {
    let member = remove(hasTimedOut: false)
    try clients.leave(view.group, member, through: clients.anyBroker)
  }

  /// Lets one member stop its heartbeats, while the others continue theirs until it has expired.
  mutating func timeOut(_ member: String? = nil, meanwhile: () throws -> Void = {}) throws {
    remove(member, hasTimedOut: true)
    for _ in 0..<5 {
      try trial.advance(milliseconds: LogBounds.expiryMilliseconds / 5 + 10)
      try meanwhile()
      try sendHeartbeats()
    }
  }

  /// Two members join, and send their heartbeats almost as seldom as they may.
  mutating func requireSlowMembersToStay() throws {
    for member in ["slow1", "slow2"] { try join(member) }
    try requireSharing()
    let start = trial.nowMilliseconds
    try sendHeartbeats()
    let before = view.assignments
    try trial.pass(milliseconds: LogBounds.sessionMilliseconds - 70)
    try sendHeartbeats()
    // Slow replies may have stretched a gap beyond the limit.
    guard trial.nowMilliseconds - start <= LogBounds.sessionMilliseconds else { return try sendHeartbeats() }
    for member in view.present { try view.requireGeneration(of: member, toBe: before[member]) }
  }

  /// Members vanish after a single join, sometimes right before the brokers restart. Then the whole group is silent for
  /// a long time, which must not cost it its offsets or its generation.
  mutating func requireVanishedMembersToExpire() throws {
    // With more members than partitions, a vanished one might own none.
    while view.present.count >= LogBounds.partitions { try leave() }
    for _ in 0..<2 {
      let member = trial.choices.element(of: ["a", "z"])
      try join(member)
      if trial.choices.chance(partsPerMillion: 400_000) {
        for node in trial.nodes { trial.crash(node) }
        try trial.start()
      }
      try timeOut(member)
      try requireSharing()
      try requireCommits()
    }
    while !view.present.isEmpty { remove(hasTimedOut: true) }
    try trial.waitLong()
    try join("last")
    try requireSharing()
    try clients.fetchOffsets(of: view.group, through: clients.anyBroker)
  }

  /// A member leaves or times out. Its session must not expire later, and start another generation.
  mutating func requireOneRebalancePerDeparture() throws {
    for member in ["m1", "m2"] { try join(member) }
    if trial.choices.chance(partsPerMillion: 750_000) { try leave() } else { try timeOut() }
    try requireSharing()
    for _ in 0..<4 {
      try trial.pass(milliseconds: LogBounds.expiryMilliseconds / 3)
      try requireSameGeneration()
    }
  }

  /// Sends heartbeats, none of which may find a new generation.
  mutating func requireSameGeneration() throws {
    let before = view.assignments
    try sendHeartbeats()
    for member in view.present { try view.requireGeneration(of: member, toBe: before[member]) }
  }

  /// Lets every member rejoin twice. They must then be in one generation, and share the partitions evenly.
  mutating func requireSharing() throws {
    try sendHeartbeats()
    for member in view.present {
      let before = view.assignments[member]
      try sendHeartbeat(of: member)
      try view.requireGeneration(of: member, toBe: before)
    }
    try view.requireEvenShares()
    if let former = view.former, former.hasTimedOut, !former.assignment.partitions.isEmpty {
      hasReassignedAfterTimeout = true
    }
  }

  /// Sends commits that must be refused, and then one that must be accepted.
  mutating func requireCommits() throws {
    let member = trial.choices.element(of: view.present)
    guard let assignment = view.assignments[member] else { return }
    let partitions = assignment.partitions
    let generation = assignment.generation
    if let former = view.former {
      let oldGeneration = former.assignment.generation
      try commitInvalid(
        former.assignment.partitions, by: former.member, in: oldGeneration, through: clients.anyBroker)
      if oldGeneration != generation {
        try commitInvalid(partitions, by: member, in: oldGeneration, through: 1)
      }
    }
    if !partitions.isEmpty {
      switch trial.choices.next(in: 0...2) {
      case 0: try commitInvalid(partitions, by: member, in: generation + 1_000, through: clients.anyBroker)
      case 1 where partitions.count < LogBounds.partitions:
        try commitInvalid(
          Array(0..<LogBounds.partitions), by: member, in: generation, through: clients.anyBroker)
      default: try commitInvalid(partitions, by: "stranger", in: generation, through: clients.anyBroker)
      }
    }
    let offset = trial.choices.next(in: 1...9)
    let reply = try commit(offset, for: partitions, by: member, in: generation, through: clients.anyBroker)
    try view.requireAccepted(reply, from: member, assignment)
  }

  /// A high offset shows in the next fetch if the commit takes effect anyway.
  private func commitInvalid(_ partitions: [Int], by member: String, in generation: Int, through node: Int)
    throws
  {
    _ = try commit(5_000, for: partitions, by: member, in: generation, through: node)
  }

  private func commit(
    _ offset: Int, for partitions: [Int], by member: String, in generation: Int, through node: Int
  ) throws -> LogReply {
    let offsets = Dictionary(partitions.map { ($0, offset) }) { first, _ in first }
    return try clients.commit(view.group, member, generation: generation, offsets, through: node)
  }

  @discardableResult
  private mutating func remove(_ chosen: String? = nil, hasTimedOut: Bool) -> String {
    let member = chosen ?? trial.choices.element(of: view.present)
    view.present.removeAll { $0 == member }
    view.former = view.assignments[member].map { (member, $0, hasTimedOut) }
    return member
  }

  private mutating func sendHeartbeats() throws {
    for member in view.present { try sendHeartbeat(of: member) }
  }

  private mutating func sendHeartbeat(of member: String) throws {
    view.assignments[member] = try clients.join(view.group, member, through: clients.anyBroker)
  }
}
