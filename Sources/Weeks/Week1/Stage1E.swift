import Checkers
import Curriculum
import LabKit
import Runner
import Workloads

extension Stage {
  /// 1E: a linearizable key-value service (Raft, 8; thesis, 6).
  static let keyValueService = Stage(
    "1E", "A linearizable key-value service", needs: ["1C"], hours: 9,
    scenarios: [serve, concurrent, speed, once, refused, fresh, stale, deposed, snapshots, chaos])

  private static let serve = Scenario(
    "1E.serve", "one client, one operation after another", points: 3, seeds: 32, program: "key-value",
    clusterSizes: [3, 4, 5], fullSeeds: FullSeeds(handsOver: false), recovers: false,
    workload: {
      KeyValueClients($0, ClientBehaviour(clients: 1, keys: Swarm($0).shape("keys", 2, in: 1...200)))
    },
    script: { trial, clients in
      let swarm = Swarm(trial)
      try clients.cluster.awaitLeader()
      try clients.work(operations: swarm.shape("operations", 40, in: 1...600))
      let length = swarm.shape("value-length", 0, in: 0...5_000)
      if length > 0 { try clients.write(valueOfLength: length) }
      try clients.readAllAndCheck()
    })

  private static let concurrent = Scenario(
    "1E.concurrent", "many concurrent clients", points: 3, seeds: 32, program: "key-value",
    clusterSizes: [3, 5],
    fullSeeds: FullSeeds(handsOver: false), recovers: false
  ) { trial in
    let count = Swarm(trial).shape("clients", 8, in: 8...200)
    // More keys keep the history checkable, and a longer timeout keeps retries from overloading a slow design.
    let behaviour = ClientBehaviour(
      clients: count, keys: count * 3 / 8, patienceMilliseconds: 700 * count / 8,
      longestOperationMilliseconds: 6_000 * count / 8)
    return KeyValueClients(trial, behaviour)
  } script: { _, clients in
    try clients.cluster.awaitLeader()
    try clients.work(untilAnswered: 150)
    try clients.readAllAndCheck()
  }

  private static let speed = Scenario(
    "1E.speed", "writes are fast when there are no faults", points: 2,
    bound:
      """
      median write at most \(KeyValueBounds.medianWriteMilliseconds) ms, at least \
      \(KeyValueBounds.leastOperationsASecond) operations per second
      """,
    seeds: 16, program: "key-value", clusterSizes: [3, 5], fullSeeds: nil, recovers: false
  ) { trial in
    let clients = KeyValueClients(trial, ClientBehaviour(clients: 4, keys: 3, restMilliseconds: 0...5))
    trial.setAllLinks(LinkProfile(delayMicroseconds: 10_000...10_000))
    return clients
  } script: { trial, clients in
    try clients.cluster.awaitLeader()
    try clients.work(untilAnswered: 10)
    let start = trial.nowMilliseconds
    let count = 200
    try clients.work(untilAnswered: count)
    let elapsed = trial.nowMilliseconds - start
    let times = clients.checker.writeMicroseconds.sorted()
    guard times.count > 20 else {
      throw NotExercised("only \(times.count) writes completed on the first attempt")
    }
    let median = times[times.count / 2] / 1_000
    try trial.measure(
      "ms of median write latency with a 10 ms link delay", median,
      .atMost(KeyValueBounds.medianWriteMilliseconds),
      requirement: .writeLatency)
    try trial.measure(
      "operations per second with four clients", count * 1_000 / max(1, elapsed),
      .atLeast(KeyValueBounds.leastOperationsASecond), requirement: .throughput)
    try clients.checker.requireReadsToTake(milliseconds: 20)
    try clients.readAllAndCheck()
  }

  private static let once = Scenario(
    "1E.once", "replies are lost and requests are duplicated", points: 3, seeds: 64, program: "key-value",
    clusterSizes: [3, 5], fullSeeds: FullSeeds(handsOver: false), recovers: false
  ) { trial in
    KeyValueClients(
      trial,
      ClientBehaviour(
        clients: 5, keys: 3, patienceMilliseconds: 250, longestOperationMilliseconds: 20_000,
        lostAnswersPartsPerMillion: 200_000, repeatedRequestsPartsPerMillion: 300_000),
      checking: [.sessions, .clientReplies])
  } script: { trial, clients in
    let cluster = clients.cluster
    try cluster.awaitLeader()
    for _ in 0..<4 {
      try clients.work(milliseconds: trial.choices.next(in: 300...900))
      guard let leader = cluster.leader(among: Array(trial.nodes)) else { continue }
      let crashes = trial.choices.chance(partsPerMillion: 500_000)
      if crashes { trial.crash(leader) } else { trial.isolate([leader]) }
      try clients.work(milliseconds: trial.choices.next(in: 200...800))
      if crashes { trial.boot(leader) } else { trial.heal() }
    }
    try clients.work(untilAnswered: 20)
    try clients.retryLate()
    try clients.readAllAndCheck()
  }

  private static let refused = Scenario(
    "1E.refused", "a node rejects a request, then gets a duplicate as leader", points: 1, seeds: 48,
    program: "key-value", clusterSizes: [3], recovers: false,
    workload: { KeyValueClients($0, ClientBehaviour(clients: 6, keys: 4)) }
  ) { trial, clients in
    let cluster = clients.cluster
    let old = try cluster.awaitLeader()
    let others = trial.nodes.filter { $0 != old }
    try trial.advance(milliseconds: 200)
    // It forgets that it led. What the others forward to it comes twice, and a copy may take its time.
    trial.crash(old)
    trial.boot(old)
    let doubling = LinkProfile(
      duplicationPartsPerMillion: 1_000_000, tailPartsPerMillion: 500_000, tailMicroseconds: 1_500_000)
    for node in others { trial.command(.setLink(from: node, to: old, doubling)) }
    for number in 0..<6 { clients.turn(number, to: trial.choices.element(of: others)) }
    // The others are slow to campaign, so that it mostly leads again.
    cluster.setClocks(of: others, driftPartsPerMillion: -500_000)
    try clients.work(milliseconds: 100)
    trial.setAllLinks(LinkProfile())
    try trial.advance(milliseconds: 1_500)
    if cluster.isLeader(old) { trial.reachSituation() }
    cluster.setClocks(of: others, driftPartsPerMillion: 0)
    try cluster.awaitLeader()
    try clients.readAllAndCheck()
  }
  .reaching("a restarted leader is re-elected while duplicates may be in flight")

  private static let fresh = Scenario(
    "1E.fresh", "a new leader gets a read before it knows what is committed", points: 4, seeds: 64,
    program: "key-value", clusterSizes: [3], recovers: false,
    workload: { KeyValueClients($0, ClientBehaviour(clients: 2, keys: 1)) }
  ) { trial, clients in
    let cluster = clients.cluster
    clients.startsOperations = false
    for round in 0..<10 {
      let leader = try cluster.awaitLeader()
      clients.turn(0, to: leader)
      try clients.perform(.put("k0", "\(round)"), by: 0)
      guard let last = cluster.leader(among: Array(trial.nodes)) else { continue }
      // The write is answered; whether the others know that it is committed is a matter of a moment.
      trial.crash(last)
      trial.setAllLinks(
        LinkProfile(delayMicroseconds: 1_000...40_000, lossPartsPerMillion: 250_000))
      let others = trial.nodes.filter { $0 != last }
      let isElected = try trial.advance(
        until: { cluster.leader(among: others) != nil }, withinMilliseconds: 8_000, stepMilliseconds: 4)
      if isElected, let new = cluster.leader(among: others) {
        if cluster.commitIndex(new) < cluster.checker.safety.highestCommitted { trial.reachSituation() }
        clients.turn(1, to: new)
        try clients.tryOnce(.get("k0"), by: 1, withinMilliseconds: 400)
      }
      trial.setAllLinks(LinkProfile())
      trial.boot(trial.nodes.filter { !trial.isUp[$0] })
    }
    try cluster.awaitLeader()
    try clients.readAllAndCheck()
    try clients.checker.requireCompletedPut()
    // A leader crashes right after its election. It must keep what it committed with one follower, without that follower.
    let first = try cluster.awaitLeader()
    trial.crash(first)
    let others = trial.nodes.filter { $0 != first }
    let second = try cluster.checker.awaitNewLeader(among: others, after: cluster.term(first))
    try trial.advance(milliseconds: 200)
    trial.crash(second)
    trial.isolate(others.filter { $0 != second })
    trial.boot([first, second])
    try cluster.awaitLeader(among: [first, second])
  }
  .reaching("a new leader gets a read while its commit index is behind")

  private static let stale = Scenario(
    "1E.stale", "reads at an old leader as a new one writes, with clock drift", points: 4,
    seeds: 128, program: "key-value", clusterSizes: [3, 5], fullSeeds: FullSeeds(clusterSizes: [3, 4, 5]),
    recovers: false
  ) { trial in
    let clients = KeyValueClients(trial, ClientBehaviour(clients: 2, keys: 1, patienceMilliseconds: 5_000))
    return clients
  } script: { trial, clients in
    let cluster = clients.cluster
    clients.startsOperations = false
    cluster.makeHandOverRare()
    if Swarm(trial).shapeHas("slow-replies") {
      try clients.readWhileOldRepliesArrive()
      try clients.checker.requireCompletedPut()
      return try trial.always {
        try cluster.endFaults()
        try cluster.awaitLeader()
        try clients.readAllAndCheck()
      }
    }
    for round in 0..<7 {
      if round == 6 { try cluster.reElectWithDelayedMessages() }
      let old = try cluster.awaitLeader()
      clients.turn(0, to: old)
      try clients.perform(.put("k0", "before \(round)"), by: 0)
      guard cluster.isLeader(old) else { continue }
      // What the leader remembers of these requests must not confirm a later read.
      let oldOperations: [KeyValueOperation] =
        Swarm(trial).shapeHas("retries") ? [.get("k0"), .put("k1", "\(round)")] : []
      let retries = oldOperations.map { clients.sendAndLoseReply($0, to: old) }
      // The old leader's clock is slow, and those of the others are fast.
      for node in trial.nodes {
        trial.command(
          .setClock(
            node: node,
            driftPartsPerMillion: (node == old ? -1 : 1) * KeyValueBounds.clockDriftPartsPerMillion,
            wallOffsetMicroseconds: 0))
      }
      try trial.advance(milliseconds: trial.choices.next(in: 30...120))
      // The old leader may keep a follower, as long as both are a minority.
      let followers = trial.choices.shuffled(trial.nodes.filter { $0 != old })
      let kept = trial.nodeCount > 3 ? followers.prefix(trial.choices.next(in: 0...1)) : []
      let others = followers.filter { !kept.contains($0) }
      // One of them may have heard nothing for a while, when another still hears the old leader.
      let (first, lead) = (trial.choices.element(of: others), trial.choices.next(in: -200...200))
      if lead > 0 {
        trial.command(.cut(from: old, to: first, true))
        try trial.advance(milliseconds: lead)
      }
      trial.partition([[old] + kept, others])
      let isElected = try trial.advance(
        until: { cluster.leader(among: others) != nil }, withinMilliseconds: 4_000, stepMilliseconds: 4)
      if isElected, let new = cluster.leader(among: others) {
        clients.turn(0, to: new)
        try clients.perform(.put("k0", "after \(round)"), by: 0)
        if cluster.isLeader(old) { trial.reachSituation() }
        clients.turn(1, to: old)
        try clients.tryOnce(.get("k0"), by: 1, withinMilliseconds: 300, followedBy: retries)
      }
      trial.heal()
      for node in trial.nodes {
        trial.command(.setClock(node: node, driftPartsPerMillion: 0, wallOffsetMicroseconds: 0))
      }
    }
    try cluster.awaitLeader()
    try clients.readAllAndCheck()
  }
  .reaching("an old leader gets a read after a new leader has completed a write")

  private static let deposed = Scenario(
    "1E.deposed", "an isolated leader steps down and replies to its clients", points: 3,
    bound: "within \(RaftBounds.stepDownMilliseconds) ms",
    seeds: 48, program: "key-value", clusterSizes: [3, 4, 5], recovers: false
  ) { trial in
    KeyValueClients(
      trial, ClientBehaviour(clients: 4, keys: 2, patienceMilliseconds: 30_000), checking: [.clientReplies])
  } script: { trial, clients in
    let cluster = clients.cluster
    try cluster.awaitLeader()
    try clients.work(untilAnswered: 10)
    let old = try cluster.awaitLeader()
    for number in 0..<4 { clients.turn(number, to: old) }
    try clients.work(milliseconds: 20)
    guard cluster.isLeader(old) else { throw NotExercised("the leader changed unexpectedly") }
    cluster.separateFromMajority(old)
    for number in 0..<4 where clients.pool.operation(of: number) == nil {
      clients.open(number.isMultiple(of: 2) ? .append("k0", "+\(number)") : .get("k1"), by: number)
    }
    clients.startsOperations = false
    try clients.checker.requireStepDownAndReplies(of: old, handlingReplies: clients.handleEvents)
    trial.heal()
    try cluster.awaitLeader()
    try clients.readAllAndCheck()
  }

  private static let snapshots = Scenario(
    "1E.snapshots", "values and sessions survive restarts from snapshots", points: 3, seeds: 32,
    program: "key-value", clusterSizes: [3], recovers: false
  ) { trial in
    KeyValueClients(
      trial, ClientBehaviour(clients: 4, keys: 3, patienceMilliseconds: 400, restMilliseconds: 0...2),
      checking: [.sessions])
  } script: { trial, clients in
    let cluster = clients.cluster
    try cluster.awaitLeader()
    for _ in 0..<3 {
      let leader = try cluster.awaitLeader()
      // This client's answer is lost, and it asks again only when all nodes have only their snapshots of it.
      let request = clients.sendAndLoseReply(.append("k0", "!"), to: leader)
      try clients.work(untilAnswered: 3 * RaftBounds.compactionEntries)
      for node in trial.nodes { trial.crash(node) }
      try trial.advance(milliseconds: trial.choices.next(in: 1...300))
      trial.boot(trial.nodes)
      try clients.retry(request, at: try cluster.awaitLeader())
      try clients.work(untilAnswered: 10)
    }
    try clients.readAllAndCheck()
    try cluster.checker.requireSnapshots()
    try cluster.checker.requireCompactLogs()
  }

  private static let chaos = Scenario(
    "1E.chaos", "long histories under all kinds of faults", points: 4, seeds: 80, program: "key-value",
    clusterSizes: [3, 5], fullSeeds: FullSeeds(lastingFaultsOneIn: 2, clusterSizes: [3, 4, 5, 6]),
    faultRounds: 20,
    workload: { KeyValueClients($0, ClientBehaviour(Swarm($0)), checking: [.sessions, .clientReplies]) })
}

extension RaftCluster {
  /// Cuts a leader off. It may keep a minority, and its own messages may still get through.
  fileprivate func separateFromMajority(_ leader: Int) {
    let others = trial.choices.shuffled(trial.nodes.filter { $0 != leader })
    let lost = Array(others.dropFirst(trial.choices.next(in: 0...trial.majority - 2)))
    if trial.choices.chance(partsPerMillion: 500_000) {
      trial.partition([lost, trial.nodes.filter { !lost.contains($0) }])
    } else {
      for node in lost { trial.command(.cut(from: node, to: leader, true)) }
    }
  }
}
