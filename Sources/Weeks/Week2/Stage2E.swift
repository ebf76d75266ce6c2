import Curriculum
import LabKit
import Localization
import Runner
import Workloads

extension Stage {
  /// 2E: sloppy quorums, hinted handoff and anti-entropy (DeCandia and others, 2007, 4.6 and 4.7).
  package static let healing = Stage(
    "2E", "Hinted handoff and anti-entropy", needs: ["2D"], hours: 8,
    scenarios: [available, strict, handoff, entropy, delete, payload, chaos])

  private static let available = Scenario(
    "2E.available", "a sloppy quorum counts each reachable node once", points: 4,
    bound: "each request succeeds within \(StoreBounds.successMilliseconds) ms if enough nodes are reachable",
    seeds: 80, program: "store", clusterSizes: [3, 4, 5, 6],
    fullSeeds: FullSeeds(clusterSizes: [3, 4, 5, 6, 6, 12]), recovers: false
  ) { trial in
    let clients = StoreClients(
      trial, StoreBehaviour(keys: 2, isSloppy: true, concurrency: .siblings), level: .hintedHandoff,
      topics: [.unusualKeys])
    return clients
  } script: { trial, clients in
    let swarm = Swarm(trial)
    if trial.nodeCount > 6 { return try clients.requireWritesOnIsolatedNodes() }
    if trial.nodeCount > 3, swarm.choosesScript("lone-hints", oneIn: 2) {
      return try clients.requireLoneHintsToSurvive()
    }
    for round in 0..<4 {
      let key = round % 2
      let sides = clients.split()
      for count in trial.choices.shuffled([1, 2, 3]) {
        let side = trial.choices.element(of: sides)
        let node = trial.choices.element(of: side)
        let client = trial.choices.next(in: 0...3)
        if count <= side.count {
          try clients.requireWrite(key, by: client, through: node, quorum: count, nodes: side.count)
          try clients.requireRead(key, by: client, through: node, quorum: count, nodes: side.count)
        } else {
          try clients.forbidWrite(key, by: client, through: node, quorum: count, nodes: side.count)
          if swarm.shapeHas("reads-without-quorum") {
            try clients.forbidRead(key, by: client, through: node, quorum: count, nodes: side.count)
          }
        }
      }
      trial.heal()
      try trial.advance(milliseconds: trial.choices.next(in: 0...2_000))
    }
    try clients.requireAgreement()
  }

  private static let strict = Scenario(
    "2E.strict", "a strict quorum counts only replicas, not other nodes", points: 2,
    bound: "no request succeeds with too few replicas", seeds: 16, program: "store", clusterSizes: [5, 6],
    recovers: false
  ) { trial in
    StoreClients(trial, StoreBehaviour(keys: 2, concurrency: .siblings))
  } script: { trial, clients in
    for key in 0...1 {
      let holders = try clients.locate(clients.name(of: key), askingNode: 1)
      let away = trial.choices.shuffled(holders).prefix(2)
      trial.isolate(Array(away))
      let node = trial.choices.element(of: trial.nodes.filter { !away.contains($0) })
      try clients.forbidWrite(key, by: 0, through: node, quorum: 2, nodes: 1)
      trial.heal()
    }
    try clients.close()
  }

  private static let handoff = Scenario(
    "2E.handoff", "hints reach their replica even if fallback replicas crash", points: 5,
    bound: "replicas converge within \(StoreBounds.agreementMilliseconds / 1_000) s of the last fault",
    program: "store",
    clusterSizes: [5, 6, 7], fullSeeds: FullSeeds(clusterSizes: [4, 5, 5, 6, 6, 7]), recovers: false
  ) { trial in
    let clients = StoreClients(
      trial, StoreBehaviour(keys: 2, isSloppy: true, concurrency: .siblings), level: .hintedHandoff,
      topics: [.unusualKeys, .hintRemoval])
    return clients
  } script: { trial, clients in
    // With one fallback replica, a quarter of all keys have the same replicas.
    if trial.nodeCount == 4 { return try clients.requireBacklogHandoff() }
    if Swarm(trial).choosesScript("replica-stays-down", oneIn: 2) {
      return try clients.requireHandoffWithoutReplica()
    }
    for key in 0...1 {
      let holders = try clients.locate(clients.name(of: key), askingNode: 1)
      let inside = Array(
        trial.choices.shuffled(trial.nodes.filter { !holders.contains($0) })
          + holders.prefix(trial.choices.next(in: 0...1)))
      trial.partition([inside, trial.nodes.filter { !inside.contains($0) }])
      if key == 0, !clients.histories.contains(where: \.key.isEmpty) {
        // The empty text is a key as well: whoever keeps something of it for others finds that again when it starts.
        let version = StoreVersion(WriteID(client: 9, number: 1), "v")
        trial.send(StoreRequest.put("", version, .none, .sloppy(1)), to: inside[0], client: 9, isStep: true)
      }
      for _ in 0...trial.choices.next(in: 1...3) {
        let client = trial.choices.next(in: 0...3)
        let writer = trial.choices.element(of: inside)
        try clients.read(key, by: client, through: writer)
        try clients.requireWrite(key, by: client, through: writer, nodes: inside.count)
      }
      // They fall, and what they had not put on disk is gone.
      for node in inside where trial.choices.chance(partsPerMillion: 600_000) {
        trial.crash(node)
        trial.boot(node)
      }
      try trial.advance(milliseconds: 1)
      let strangers = trial.choices.shuffled(inside.filter { !holders.contains($0) })
      if key == 1 {
        // Who takes this write in falls for good when it has answered; who keeps it as well falls in the midst of that.
        clients.planCrashAfterReply(strangers[0])
        if trial.choices.chance(partsPerMillion: 700_000) {
          for node in strangers.dropFirst() { trial.planCrashBeforeLastWrite(of: node) }
        } else {
          trial.planCrash(of: strangers[1])
        }
        try clients.write(key, by: 0, through: strangers[0])
        if !trial.isUp[strangers[0]] { clients.reachable.removeAll { $0 == strangers[0] } }
        try clients.restartCrashedMembers()
      }
      try trial.advance(milliseconds: trial.choices.next(in: 1...4_000))
      trial.heal()
      if trial.choices.chance(partsPerMillion: 500_000) {
        try trial.advance(milliseconds: trial.choices.next(in: 1...3_000))
      }
    }
    try clients.keepMoreBeforeTheFirstIsConfirmed()
    try clients.requireAgreement()
  }
  .reaching("a fallback replica stores a second write, and then receives delayed messages from before it")

  private static let entropy = Scenario(
    "2E.entropy", "replicas converge without client reads or writes", points: 4,
    bound: "replicas converge within \(StoreBounds.agreementMilliseconds / 1_000) s of the last fault",
    seeds: 48, program: "store",
    clusterSizes: [3, 5], recovers: false
  ) { trial in
    let clients = StoreClients(
      trial, StoreBehaviour(keys: 3, quorums: [(2, 2), (1, 2)], concurrency: .siblings), level: .antiEntropy,
      topics: [.unusualValues])
    return clients
  } script: { trial, clients in
    let missedKeys = Swarm(trial).shape("missed-keys", 0, in: 0...300)
    if missedKeys > 0 { return try clients.requireReplicaToCatchUp(onKeys: 0..<missedKeys) }
    if Swarm(trial).setting("empty-replica", false, or: true) {
      return try clients.requireEmptyReplicaToCatchUp()
    }
    for _ in 0..<3 {
      for key in 0..<3 {
        try clients.requireRead(key, by: key)
        // Whoever takes the write in falls at some moment after it is on disk there.
        let holder = trial.choices.element(of: try clients.locate(clients.name(of: key), askingNode: 1))
        let isStruck = trial.choices.chance(partsPerMillion: 600_000)
        if isStruck { clients.planCrashAfterWrite(holder) }
        if try clients.write(key, by: key, through: holder) == .none { trial.reachSituation() }
        try clients.restartCrashedMembers()
      }
      let away = trial.choices.element(of: Array(trial.nodes))
      trial.isolate([away])
      clients.reachable = trial.nodes.filter { $0 != away }
      try clients.work(milliseconds: 300)
      try clients.settle()
      // All fall at once: whatever they meant to do is forgotten.
      for node in trial.nodes {
        trial.crash(node)
        trial.boot(node)
      }
      try clients.repairCluster()
      clients.reachable = Array(trial.nodes)
    }
    try clients.requireAgreement()
  }
  .reaching("a coordinator crashes after persisting and before replying to a write")

  private static let delete = Scenario(
    "2E.delete", "deleted values stay deleted after a long partition", points: 3,
    bound: "replicas converge within \(StoreBounds.agreementMilliseconds / 1_000) s of the last fault",
    seeds: 32, program: "store",
    clusterSizes: [3, 5], recovers: false
  ) { trial in
    let clients = StoreClients(
      trial, StoreBehaviour(keys: 1, isSloppy: trial.nodeCount > 3, concurrency: .siblings),
      level: .antiEntropy)
    return clients
  } script: { trial, clients in
    func missDeletion(during wait: (_ milliseconds: Int) throws -> Void) throws {
      try clients.requireRead(0, by: 0)
      try clients.requireWrite(0, by: 0, quorum: clients.replicas)
      let holders = try clients.locate(clients.name(of: 0), askingNode: 1)
      let away = trial.choices.element(of: holders)
      trial.isolate([away])
      clients.reachable = trial.nodes.filter { $0 != away }
      try clients.requireRead(0, by: 1, nodes: 2)
      try clients.requireWrite(0, by: 1, deletes: true, nodes: 2)
      try wait(trial.choices.next(in: 5_000...120_000))
      trial.heal()
      clients.reachable = Array(trial.nodes)
      try clients.requireAgreement()
    }
    try trial.withoutHandOver { try missDeletion(during: clients.waitDuringExtremeOutage) }
    try missDeletion(during: clients.waitDuringOutage)
  }

  private static let payload = Scenario(
    "2E.payload",
    "anti-entropy when only \(StoreBounds.differingKeys) of \(StoreBounds.manyKeys) keys differ", points: 3,
    bound:
      """
      send at most \(StoreBounds.exchangedPercent) % of the size of a full copy in \
      \(StoreBounds.agreementMilliseconds / 1_000) s
      """,
    seeds: 2, program: "store",
    clusterSizes: [3], isShrunk: false, fullSeeds: FullSeeds(handsOver: false, clusterSizes: [5]),
    recovers: false
  ) { trial in
    let clients = StoreClients(
      trial, StoreBehaviour(clients: 1, keys: 1, concurrency: .siblings), level: .antiEntropy)
    return clients
  } script: { trial, clients in
    if trial.nodeCount > StoreBounds.replicas { return try clients.requireDigestsOfSharedKeys() }
    let store = ManyKeys(trial)
    clients.manyKeys = store
    // The keys that differ all have the same history: digests that leave out the key cancel each other out.
    try store.write(0..<StoreBounds.manyKeys, quorum: 3, through: [1])
    let away = trial.choices.element(of: Array(trial.nodes))
    let others = trial.nodes.filter { $0 != away }
    // An earlier outage, long repaired, must leave no traffic behind.
    let repaired = 0..<3 * StoreBounds.differingKeys
    trial.isolate([away])
    // The two sides then receive the same siblings in different orders.
    try ManyKeys(trial, client: 8).write(repaired, quorum: 1, through: [away])
    for _ in 0..<2 {
      try store.write(repaired, quorum: 2, through: [others[0]])
      try trial.advance(milliseconds: StoreBounds.answerMilliseconds)
    }
    trial.heal()
    try store.requireNewest(repaired, through: others[0], quorum: 3, citing: .acknowledgedWritesVisible)
    try trial.advance(milliseconds: StoreBounds.agreementMilliseconds)
    trial.isolate([away])
    let first = trial.choices.next(
      in: repaired.upperBound...(StoreBounds.manyKeys - StoreBounds.differingKeys))
    let changed = first..<(first + StoreBounds.differingKeys)
    try store.write(changed, quorum: 2, through: [others[0]])
    try trial.advance(milliseconds: 5_000)
    trial.weighMessages()
    let before = trial.bytesSent.reduce(0, +)
    trial.heal()
    try trial.advance(milliseconds: StoreBounds.agreementMilliseconds)
    let bytes = trial.bytesSent.reduce(0, +) - before
    trial.isolateToProbe(away)
    try store.requireNewest(changed, through: away, citing: .eventualConvergence)
    try trial.measure(
      "% of a whole copy sent in \(StoreBounds.agreementMilliseconds / 1_000) s",
      bytes * 100 / ManyKeys.fullCopyBytes,
      .atMost(StoreBounds.exchangedPercent),
      requirement: .antiEntropyTraffic)
  }

  private static let chaos = Scenario(
    "2E.chaos", "all faults combined, with sloppy quorums", points: 4,
    bound: "replicas converge within \(StoreBounds.agreementMilliseconds / 1_000) s of the last fault",
    program: "store",
    clusterSizes: [3, 5, 6],
    fullSeeds: FullSeeds(handsOver: false, lastingFaultsOneIn: 2, clusterSizes: [3, 4, 5, 6]), recovers: false
  ) { trial in
    let swarm = Swarm(trial)
    let clients = StoreClients(
      trial, StoreBehaviour(swarm, concurrency: .siblings).toleratingLostNode(in: swarm),
      level: .hintedHandoff, topics: [.quorumSizes, .wrongClocks])
    clients.behaviour.isSloppy = swarm.enables("sloppy")
    return clients
  } script: { trial, clients in
    // `2E.handoff` tests a replica that stays down, so only a fallback replica may be lost here.
    let holders = Swarm(trial).losesNode ? try clients.locate(clients.name(of: 0), askingNode: 1) : []
    try clients.endureFaults(rounds: 11, expendable: trial.nodes.filter { !holders.contains($0) })
  }
}

extension StoreClients {
  /// One replica misses every write from the start, so it has no records to compare.
  fileprivate func requireEmptyReplicaToCatchUp() throws {
    let away = trial.choices.element(of: try locate(name(of: 0), askingNode: 1))
    trial.isolate([away])
    reachable = trial.nodes.filter { $0 != away }
    try requireWrite(0, by: 0, nodes: 2)
    try work(milliseconds: 300)
    try settle()
    for node in trial.nodes {
      trial.crash(node)
      trial.boot(node)
    }
    reachable = Array(trial.nodes)
    try repairCluster()
    try requireAgreement()
  }

  /// One replica misses the only write to each of many keys, and a restart ends the coordinators' retries.
  fileprivate func requireReplicaToCatchUp(onKeys keys: Range<Int>) throws {
    let away = trial.choices.next(in: trial.nodes)
    let store = ManyKeys(trial, client: 900)
    manyKeys = store
    // Random faults and requests would cost too much processor time with so many keys.
    trial.cancelHandOver()
    try trial.always {
      trial.isolate([away])
      try store.write(keys, quorum: 2, through: trial.nodes.filter { $0 != away })
      try restart(reachable)
      trial.heal()
      try trial.advance(milliseconds: StoreBounds.agreementMilliseconds)
      try requireOwnKeys(among: keys, of: store, at: away, citing: .antiEntropy)
    }
  }

  /// Cuts the cluster in two and returns the sides.
  fileprivate func split() -> [[Int]] {
    let shuffled = trial.choices.shuffled(Array(trial.nodes))
    let cut = trial.choices.next(in: 1...(trial.nodeCount - 1))
    let sides = [Array(shuffled[..<cut]), Array(shuffled[cut...])]
    trial.partition(sides)
    return sides
  }

  /// Lets a node that holds no replica of a key keep a write for the replicas, and take in another one while the
  /// news that they have the first is still on its way.
  fileprivate func keepMoreBeforeTheFirstIsConfirmed() throws {
    let holders = try locate(name(of: 0), askingNode: reachable[0])
    let keeper = trial.choices.element(of: reachable.filter { !holders.contains($0) })
    let others = trial.nodes.filter { $0 != keeper }
    trial.isolate([keeper])
    try write(0, by: 0, through: keeper, quorum: 1)
    // Long enough to keep it for each of them.
    try trial.advance(milliseconds: 1_500)
    trial.heal()
    let late = LinkProfile(delayMicroseconds: 4_500_000...5_000_000)
    for node in others { trial.command(.setLink(from: node, to: keeper, late)) }
    // Within two seconds it hands the write on.
    try trial.advance(milliseconds: 2_100)
    trial.setAllLinks(LinkProfile())
    for node in others { trial.command(.cut(from: keeper, to: node, true)) }
    let isStored = try write(0, by: 1, through: keeper, quorum: 1) == .stored
    let isReached = try trial.deliversMessage(to: keeper) { try trial.advance(milliseconds: 5_000) }
    if isStored, isReached { trial.reachSituation() }
    trial.heal()
    // Only the hints hold that write, so it is lost if the replicas confirm it before they persist it.
    let strikes = holders.map { trial.planCrashBeforeLastWrite(of: $0, restarts: true) }
    try trial.advance(milliseconds: 2_100)
    for strike in strikes { trial.unwatch(strike) }
    try restartCrashedMembers()
  }

  /// Lets a node fall in its next handler that persists something, with that on disk, before or after some of the rest.
  fileprivate func planCrashAfterWrite(_ node: Int) {
    trial.planCrash(of: node, at: .persisted) { hit, effect in (effect ?? 0) + 1...hit.effects.count }
  }
}
