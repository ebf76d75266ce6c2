import Curriculum
import LabKit
import Runner
import Workloads

extension Stage {
  /// 3A: the log (Kreps, Narkhede and Rao, "Kafka", 2011).
  static let log = Stage(
    "3A", "A partitioned log", needs: [], hours: 5,
    scenarios: [append, place, poll, spread, crash, groups, offsets, retain, chaos])

  private static let append = Scenario(
    "3A.append", "any node accepts appends; records stay in order per key", points: 2,
    bound:
      "each request succeeds within \(LogBounds.successMilliseconds) ms; at most 10 % of records duplicated",
    seeds: 32, program: "log", clusterSizes: [3], fullSeeds: FullSeeds(handsOver: false)
  ) { trial in
    let behaviour = LogBehaviour(topics: ["orders", "payments"], isAudited: false)
    let clients = LogClients(trial, behaviour, closingWith: [.partitioning])
    clients.maxDuplicatePercent = 10
    return clients
  } script: { trial, clients in
    for round in 0..<12 {
      let topic = clients.behaviour.topics[round % 2]
      try clients.append(topic, key: "customer\(round % 5)", through: trial.choices.next(in: trial.nodes))
    }
    try clients.work(milliseconds: 500)
  }

  private static let place = Scenario(
    "3A.place", "every process computes the same partition and owner", points: 1,
    bound: "each append answered within \(LogBounds.placingMilliseconds) ms", seeds: 16, program: "log",
    clusterSizes: [3], isScattered: true, fullSeeds: FullSeeds(handsOver: false)
  ) { trial in
    let clients = LogClients(trial, closingWith: [.unusualRecords, .longPartition, .partitioning])
    clients.maxDuplicatePercent = 10
    return clients
  } script: { trial, clients in
    for key in 0..<6 {
      for node in trial.nodes { try clients.place("customer\(key)", through: node) }
    }
    trial.crash(1)
    trial.boot(1)
    try trial.advance(milliseconds: 1)
    for key in 0..<6 { try clients.place("customer\(key)", through: 1) }
  }

  private static let poll = Scenario(
    "3A.poll", "polling from the next offset skips no record", points: 1, seeds: 32, program: "log",
    clusterSizes: [3], fullSeeds: FullSeeds(handsOver: false)
  ) { trial in
    let behaviour = LogBehaviour(producers: 2, keys: 3, isAudited: false)
    let clients = LogClients(trial, behaviour, closingWith: [.partitioning])
    clients.maxDuplicatePercent = 10
    return clients
  } script: { trial, clients in
    var positions = Array(repeating: 0, count: LogBounds.partitions)
    for _ in 0..<15 {
      try clients.work(milliseconds: trial.choices.next(in: 0...120))
      let number = trial.choices.next(in: 0...LogBounds.partitions - 1)
      let limit = trial.choices.next(in: 1...4)
      positions[number] = try clients.poll(
        Partition("orders", number), from: positions[number], limit: limit,
        through: trial.choices.next(in: trial.nodes)
      ).next
    }
  }

  private static let spread = Scenario(
    "3A.spread", "one node is down; the other partitions stay available", points: 1,
    bound: "reply `.unknown` within \(LogBounds.answerMilliseconds) ms if the owner is down", seeds: 16,
    program: "log", clusterSizes: [3], fullSeeds: FullSeeds(handsOver: false)
  ) { trial in
    LogClients(
      trial, LogBehaviour(topics: LogClients.spreadTopics), closingWith: [.equalRecords, .partitioning])
  } script: { trial, clients in
    try clients.work(milliseconds: 200)
    try clients.drain()
    for node in trial.choices.shuffled(Array(trial.nodes)) {
      trial.crash(node)
      try trial.advance(milliseconds: 1)
      let others = trial.nodes.filter { $0 != node }
      let unavailable = try clients.requireSomePartitions(through: trial.choices.element(of: others))
      // Shrinking may have removed a restart.
      if others.allSatisfy({ trial.isUp[$0] }) { clients.checker.spread.unavailable[node] = unavailable }
      trial.boot(node)
      try trial.advance(milliseconds: 1)
    }
  } epilogue: { trial, clients in
    try trial.require(clients.checker.spread.check(topics: clients.behaviour.topics))
  }
  .reaching("a broker serves some partitions while others are unavailable")

  private static let crash = Scenario(
    "3A.crash", "nodes crash between effects; acknowledged data survives", points: 2, seeds: 96,
    program: "log", clusterSizes: [3]
  ) { trial in
    let clients = LogClients(trial, LogBehaviour(members: 2), closingWith: [.equalRecords, .partitioning])
    trial.reachSituationAtCrashInHandler()
    return clients
  } script: { trial, clients in
    for round in 0..<6 {
      trial.setAllLinks(round % 2 == 0 ? LinkProfile() : .harsh)
      trial.planCrash(
        of: trial.choices.next(in: trial.nodes),
        at: trial.choices.element(of: [.persisted, .replied, .sent]),
        occurrence: trial.choices.next(in: 1...4))
      let hasCrashed = try clients.workUntilCrash(withinMilliseconds: trial.choices.next(in: 100...600))
      if hasCrashed { try clients.work(milliseconds: trial.choices.next(in: 0...1) * 300) }
      trial.boot(trial.nodes.filter { !trial.isUp[$0] })
      try trial.advance(milliseconds: 1)
    }
    try clients.endFaults()
    for _ in 0..<2 { try clients.crashBeforeLastWrite(andFetch: LogClients.group(of: "orders")) }
  }
  .reaching("a node crashes between two effects of a handler")

  private static let groups = Scenario(
    "3A.groups", "members join, leave and time out; the group rebalances", points: 3,
    bound: "a member is removed after \(LogBounds.expiryMilliseconds) ms without rejoining", program: "log",
    clusterSizes: [3], fullSeeds: FullSeeds(handsOver: false),
    workload: { LogClients($0, closingWith: [.independentGroups, .departure]) }
  ) { trial, clients in
    let swarm = Swarm(trial)
    var members = GroupMembers(clients, LogClients.group(of: "orders"))
    if swarm.shapeHas("slow-members") { try members.requireSlowMembersToStay() }
    for round in 0..<6 {
      if swarm.shapeHas("clock-jumps") { for node in trial.nodes { trial.jumpWallClock(of: node) } }
      switch trial.choices.next(in: 0...2) {
      case 0 where members.view.present.count > 1: try members.leave()
      case 1 where members.view.present.count > 1: try members.timeOut()
      default: try members.join("m\(round)")
      }
      try members.requireSharing()
      try members.requireCommits()
    }
    if swarm.shapeHas("vanishing-members") { try members.requireVanishedMembersToExpire() }
    if members.hasReassignedAfterTimeout { trial.reachSituation() }
  }
  .reaching("a member times out, and the others take over its partitions")

  private static let offsets = Scenario(
    "3A.offsets", "commits are durable and monotonic; stale ones are rejected", points: 2,
    seeds: 48, program: "log", clusterSizes: [3]
  ) { trial in
    let clients = LogClients(
      trial,
      LogBehaviour(
        members: 3, foreignPartsPerMillion: 200_000, absencePartsPerMillion: 60_000, restMilliseconds: 0...20)
    )
    return clients
  } script: { trial, clients in
    trial.setAllLinks(.harsh)
    try clients.work(milliseconds: 5_000)
    trial.crash(trial.choices.next(in: trial.nodes))
    try clients.work(milliseconds: 500)
  } epilogue: { trial, clients in
    let commits = clients.checker.groups.values.flatMap(\.commits)
    if commits.contains(where: { $0.end != .committed && $0.end != .unknown }) { trial.reachSituation() }
  }
  .reaching("a broker refuses a commit")

  private static let retain = Scenario(
    "3A.retain", "retention deletes old records but keeps unconsumed ones", points: 2, seeds: 48,
    program: "log", clusterSizes: [3]
  ) { trial in
    let behaviour = LogBehaviour(members: 1, retentionsPartsPerMillion: 100_000)
    return LogClients(trial, behaviour, closingWith: [.independentGroups])
  } script: { trial, clients in
    let group = ConsumerGroup("audit", of: "orders")
    let joins = trial.choices.chance(partsPerMillion: 500_000)
    if joins { try clients.join(group, "a1", through: 1) }
    try clients.work(milliseconds: 3_000)
    try clients.drain()
    try clients.checker.checkHistories()
    for topic in clients.behaviour.topics where try clients.requireRetention(of: topic) {
      trial.reachSituation()
    }
    trial.crash(trial.choices.next(in: trial.nodes))
  } epilogue: { _, clients in
    try clients.requireNewRecordsToStay()
  }
  .reaching("retention keeps old records because a group has not committed them")

  private static let chaos = Scenario(
    "3A.chaos", "crashes and network partitions under load", points: 1, seeds: 96, program: "log",
    clusterSizes: [3], fullSeeds: FullSeeds(lastingFaultsOneIn: 2), faultRounds: 12
  ) { trial in
    let swarm = Swarm(trial)
    let clients = LogClients(
      trial,
      LogBehaviour(
        topics: swarm.subset("topics", of: ["orders", "payments"]),
        producers: swarm.setting("producers", 2, or: swarm.shape("extreme-producers", 1, or: 1, 8)),
        members: swarm.rate("members", 2, or: 4), keys: swarm.setting("keys", 5, or: 1),
        foreignPartsPerMillion: swarm.rate("foreign-commits", 100_000, or: 400_000),
        absencePartsPerMillion: swarm.rate("absences", 30_000, or: 150_000),
        retentionsPartsPerMillion: swarm.rate("retention", 30_000, or: 500_000),
        restMilliseconds: swarm.setting("think-time", 0...40, or: 0...300),
        maxRetained: swarm.setting("retained", 20, or: 0)), closingWith: [.partitioning])
    return clients
  } epilogue: { trial, clients in
    guard Swarm(trial).losesNode else { return }
    // Partitions are not replicated, so from here on requests need a reply but may fail.
    trial.crashForever(trial.choices.next(in: trial.nodes))
    trial.note(situation: "node-never-returns")
    try trial.pass(milliseconds: 1)
    try clients.work(milliseconds: 3_000)
    try clients.drain()
    try clients.checker.checkHistories()
  }
}
