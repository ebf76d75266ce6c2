import Checkers
import LabKit
import Runner
import Workloads

/// The members of one consumer group, which a script lets join, leave and time out.
struct GroupMembers {
  let clients: LogClients
  let group: ConsumerGroup
  var present: [String] = []
  private var former: (member: String, generation: Int, partitions: [Int])?
  /// Whether the former member stopped sending heartbeats, rather than leaving.
  private var hasFormerTimedOut: Bool = false
  private var assigned: [String: (generation: Int, partitions: [Int])] = [:]

  /// Whether members go to the limits of the session timeout, and send every kind of invalid commit.
  private let testsLimits: Bool
  /// Whether the partitions of a member that timed out went to the others.
  private(set) var hasReassignedAfterTimeout: Bool = false

  init(_ clients: LogClients, _ group: ConsumerGroup, testsLimits: Bool) {
    self.testsLimits = testsLimits
    self.clients = clients
    self.group = group
  }

  private var anyNode: Int { clients.anyBroker }

  mutating func come(_ member: String) throws {
    present.append(member)
    assigned[member] = try clients.join(group, member, through: anyNode)
  }

  mutating func leave() throws {
    let member = remove()
    hasFormerTimedOut = false
    try clients.leave(group, member, through: anyNode)
  }

  /// One member is heard no more; the others join again as long as it takes.
  mutating func fallSilent(_ member: String? = nil, meanwhile: () throws -> Void = {}) throws {
    _ = remove(member)
    hasFormerTimedOut = true
    let (steps, milliseconds) = testsLimits ? (5, LogBounds.expiryMilliseconds / 5 + 10) : (6, 400)
    for _ in 0..<steps {
      try clients.trial.advance(milliseconds: milliseconds)
      try meanwhile()
      try sendHeartbeats()
    }
  }

  private mutating func remove(_ chosen: String? = nil) -> String {
    let member = chosen ?? clients.trial.choices.element(of: present)
    present.removeAll { $0 == member }
    former = assigned[member].map { (member, $0.generation, $0.partitions) }
    return member
  }

  /// Two members join, and send their heartbeats almost as seldom as they may.
  mutating func requireSlowMembersToStay() throws {
    let trial = clients.trial
    for member in ["slow1", "slow2"] { try come(member) }
    try requireSharing()
    let start = trial.nowMilliseconds
    try sendHeartbeats()
    let before = assigned
    try trial.pass(milliseconds: LogBounds.sessionMilliseconds - (testsLimits ? 70 : 150))
    try sendHeartbeats()
    // Slow replies may have stretched a gap beyond the limit.
    guard trial.nowMilliseconds - start <= LogBounds.sessionMilliseconds else { return try sendHeartbeats() }
    try requireGenerations(of: before)
  }

  /// Members vanish after a single join, sometimes right before the brokers restart. Then the whole group is silent for
  /// a long time, which must not cost it its offsets or its generation.
  mutating func requireVanishedMembersToExpire() throws {
    let trial = clients.trial
    // With more members than partitions, a vanished one might own none.
    while present.count >= LogBounds.partitions { try leave() }
    for _ in 0..<2 {
      let member = trial.choices.element(of: ["a", "z"])
      try come(member)
      if trial.choices.chance(partsPerMillion: 400_000) {
        for node in trial.nodes { trial.crash(node) }
        try trial.start()
      }
      try fallSilent(member)
      try requireSharing()
      try requireCommits()
    }
    while !present.isEmpty { _ = remove() }
    try trial.waitLong()
    try come("last")
    try requireSharing()
    _ = try clients.committed(group, through: anyNode)
  }

  /// A member leaves or times out. Its session must not expire later, and start another generation.
  mutating func requireOneRebalancePerDeparture() throws {
    for member in ["m1", "m2"] { try come(member) }
    if clients.trial.choices.chance(partsPerMillion: 750_000) { try leave() } else { try fallSilent() }
    try requireSharing()
    for _ in 0..<4 {
      try clients.trial.pass(milliseconds: LogBounds.expiryMilliseconds / 3)
      try requireSameGeneration()
    }
  }

  /// Sends heartbeats, none of which may find a new generation.
  mutating func requireSameGeneration() throws {
    let before = assigned
    try sendHeartbeats()
    try requireGenerations(of: before)
  }

  private func requireGenerations(of before: [String: (generation: Int, partitions: [Int])]) throws {
    for member in present {
      guard let generation = before[member]?.generation, generation != assigned[member]?.generation else {
        continue
      }
      throw unnecessaryRebalance(ending: generation, at: member)
    }
  }

  private mutating func sendHeartbeats() throws {
    for member in present { assigned[member] = try clients.join(group, member, through: anyNode) }
  }

  private func unnecessaryRebalance(ending generation: Int, at member: String) -> Violation {
    Violation(
      .noUnnecessaryRebalance,
      seen: """
        Generation \(generation) of group \(group) ended when \(member) rejoined in time, although \
        no member had joined or left.
        """,
      subjects: [Subject(.member, member), Subject(.group, group)])
  }

  /// Once everyone has joined again, in one generation, each partition is somebody's, and nobody has two more than another.
  mutating func requireSharing() throws {
    let rounds = 2
    for round in 0..<rounds {
      for member in present {
        let before = assigned[member]
        assigned[member] = try clients.join(group, member, through: anyNode)
        guard round == rounds - 1, let before, before.generation != assigned[member]?.generation else {
          continue
        }
        throw unnecessaryRebalance(ending: before.generation, at: member)
      }
    }
    let shares = present.map { assigned[$0]?.partitions ?? [] }
    let unowned = (0..<LogBounds.partitions).filter { !shares.joined().contains($0) }
    if let first = unowned.first {
      let generations = present.compactMap { assigned[$0]?.generation }
      let departed = former.flatMap { generations.contains($0.generation) ? $0.member : nil }
      throw Violation(
        departed == nil ? .eachPartitionIsAssignedToOneMember : .departedMembersAreRemoved,
        expected: departed.map(expectedRemoval),
        seen: """
          All members of group \(group) have rejoined (\(present.sorted().joined(separator: ", "))), but \
          partition \(first) is not assigned to any of them.
          """,
        subjects: (departed.map { [Subject(.member, $0)] } ?? []) + [Subject(.group, group)])
    }
    if hasFormerTimedOut, former?.partitions.isEmpty == false { hasReassignedAfterTimeout = true }
    let counts = shares.map(\.count)
    if let most = counts.max(), let least = counts.min(), most > least + 1 {
      throw Violation(
        .partitionsAreAssignedEvenly,
        seen: "One member of group \(group) has \(most) partitions, but another has only \(least).",
        subjects: [Subject(.group, group)])
    }
  }

  private func expectedRemoval(of member: String) -> Text {
    hasFormerTimedOut
      ? "a new generation without \(member), which has sent no heartbeat for \(LogBounds.expiryMilliseconds) ms"
      : "a new generation without \(member), which has left"
  }

  /// Sends a commit that must be refused. A high offset shows in the next fetch if it takes effect anyway.
  private func commitInvalid(_ partitions: [Int], by member: String, in generation: Int, through node: Int)
    throws
  {
    let offsets = partitions.map { ($0, testsLimits ? 5_000 : 1) }
    _ = try clients.commit(
      group, member, generation: generation, Dictionary(offsets) { first, _ in first }, through: node)
  }

  /// Who has a partition commits it; who had one does not.
  mutating func requireCommits() throws {
    let member = clients.trial.choices.element(of: present)
    guard let (generation, partitions) = assigned[member] else { return }
    if let former {
      try commitInvalid(former.partitions, by: former.member, in: former.generation, through: anyNode)
    }
    // Nor does who has it still, in the name of a generation that is over.
    if let former, former.generation != generation {
      try commitInvalid(partitions, by: member, in: former.generation, through: 1)
    }
    if testsLimits, !partitions.isEmpty {
      switch clients.trial.choices.next(in: 0...2) {
      case 0: try commitInvalid(partitions, by: member, in: generation + 1_000, through: anyNode)
      case 1 where partitions.count < LogBounds.partitions:
        try commitInvalid(Array(0..<LogBounds.partitions), by: member, in: generation, through: anyNode)
      default: try commitInvalid(partitions, by: "stranger", in: generation, through: anyNode)
      }
    }
    let offset = clients.trial.choices.next(in: 1...9)
    let reply = try clients.commit(
      group, member, generation: generation,
      Dictionary(partitions.map { ($0, offset) }) { first, _ in first },
      through: anyNode)
    guard reply != .committed else { return }
    throw Violation(
      .validCommitsAreAccepted,
      seen: """
        Member \(member) of group \(group) had just been assigned partitions \(partitions) in generation \
        \(generation), but its commit for them was rejected.
        """,
      subjects: [Subject(.member, member), Subject(.group, group)])
  }
}
