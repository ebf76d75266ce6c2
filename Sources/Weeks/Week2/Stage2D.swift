import Curriculum
import LabKit
import Localization
import Runner
import Workloads

extension Stage {
  /// 2D: versions and read repair (DeCandia and others, 2007, 4.4; Almeida and others, 2014).
  static let versions = Stage(
    "2D", "Versions and read repair", needs: ["2C"], hours: 8,
    scenarios: [siblings, coordinator, merge, repair, delete, cart, chaos])

  private static let siblings = Scenario(
    "2D.siblings", "concurrent writes stay siblings until a write merges them", points: 3,
    bound: "a read returns all siblings and nothing else", seeds: 32, program: "store", clusterSizes: [3, 5],
    fullSeeds: FullSeeds(clusterSizes: [3, 4, 6]), recovers: false
  ) { trial in
    let count = Swarm(trial).shape("clients", 4, in: 4...120)
    return StoreClients(
      trial, StoreBehaviour(clients: count, keys: 1, concurrency: .siblings), topics: [.unusualValues])
  } script: { trial, clients in
    let count = clients.behaviour.clients
    if count > 12 { return try clients.requireSiblingOfEveryClient() }
    for _ in 0..<4 {
      let writers = trial.choices.shuffled(Array(0..<count)).prefix(trial.choices.next(in: 2...count))
      for writer in writers { try clients.requireRead(0, by: writer) }
      for writer in trial.choices.shuffled(Array(writers)) { try clients.requireWrite(0, by: writer) }
      let resolver = trial.choices.next(in: 0...3)
      try clients.requireRead(0, by: resolver)
      if trial.choices.chance(partsPerMillion: 600_000) {
        try clients.requireWrite(0, by: resolver)
        try clients.requireRead(0, by: trial.choices.next(in: 0...3))
      }
    }
    try clients.close()
  }

  private static let coordinator = Scenario(
    "2D.coordinator", "concurrent writes through the same coordinator", points: 2,
    bound: "a read returns all siblings and nothing else",
    seeds: 16, program: "store", clusterSizes: [3], recovers: false,
    workload: { StoreClients($0, StoreBehaviour(keys: 1, concurrency: .siblings), topics: [.unusualValues]) },
    script: { trial, clients in
      let node = trial.choices.element(of: Array(trial.nodes))
      for _ in 0..<Swarm(trial).shape("operations", 24, in: 1...600) {
        let client = trial.choices.next(in: 0...3)
        if trial.choices.chance(partsPerMillion: 450_000) {
          try clients.requireWrite(0, by: client, through: node)
        } else {
          try clients.requireRead(0, by: client, through: node)
        }
      }
      try clients.close()
    })

  private static let merge = Scenario(
    "2D.merge", "siblings with crashes and message loss", points: 4, program: "store",
    clusterSizes: [3, 5], recovers: false
  ) { trial in
    let clients = StoreClients(
      trial,
      StoreBehaviour(
        clients: 5, keys: 2, quorums: [(2, 2), (1, 3)], concurrency: .siblings, blindPartsPerMillion: 50_000,
        repeatsPartsPerMillion: 300_000, restMilliseconds: 0...30))
    trial.setAllLinks(.harsh)
    return clients
  } script: { trial, clients in
    for _ in 0..<6 {
      trial.planCrash(
        of: trial.choices.element(of: Array(trial.nodes)), occurrence: trial.choices.next(in: 1...4))
      try clients.work(milliseconds: trial.choices.next(in: 200...700))
      trial.boot(trial.nodes.filter { !trial.isUp[$0] })
    }
    try clients.closeInCalm()
  }

  private static let repair = Scenario(
    "2D.repair", "a read repairs a stale replica", points: 5,
    bound: "repaired within \(StoreBounds.repairMilliseconds) ms of the read", seeds: 48, program: "store",
    clusterSizes: [3, 5], fullSeeds: FullSeeds(clusterSizes: [3, 4, 5]), recovers: false
  ) { trial in
    let keys = Swarm(trial).choosesScript("missing-keys", oneIn: 2) ? 4 : 1
    return StoreClients(trial, StoreBehaviour(keys: keys, concurrency: .siblings), level: .readRepair)
  } script: { trial, clients in
    if clients.behaviour.keys > 1 { return try clients.requireRepairOfMissingKeys() }
    try clients.requireRead(0, by: 0)
    try clients.requireWrite(0, by: 0)
    for round in 0..<3 {
      let holders = try clients.locate(clients.name(of: 0), askingNode: 1)
      let away = trial.choices.element(of: holders)
      trial.isolate([away])
      clients.reachable = trial.nodes.filter { $0 != away }
      for _ in 0...trial.choices.next(in: 0...2) {
        let client = trial.choices.next(in: 0...3)
        try clients.requireRead(0, by: client, nodes: 2)
        try clients.requireWrite(0, by: client, nodes: 2)
      }
      // Long enough for whoever tried to reach it to have given up.
      try trial.advance(milliseconds: trial.choices.next(in: 4_000...8_000))
      trial.heal()
      // Once another one is away by then: the read ends without it, and so does the waiting for its answer.
      let silent = round == 1 ? holders.first { $0 != away } : nil
      if let silent { trial.isolate([silent]) }
      clients.reachable = trial.nodes.filter { $0 != silent }
      let asked = holders.filter { $0 != silent }
      try clients.requireRead(0, by: trial.choices.next(in: 0...3), nodes: asked.count)
      try clients.awaitRepair()
      try clients.requireKnowing(0, asked)
    }
    try clients.close()
  }

  private static let delete = Scenario(
    "2D.delete", "deleted values stay deleted after a long replica outage", points: 4,
    bound: "repaired within \(StoreBounds.repairMilliseconds) ms of the read", seeds: 32, program: "store",
    clusterSizes: [3, 5], recovers: false
  ) { trial in
    StoreClients(
      trial, StoreBehaviour(keys: 1, concurrency: .siblings), level: .readRepair, topics: [.contextOfDeletion]
    )
  } script: { trial, clients in
    func missDeletion(during wait: (_ milliseconds: Int) throws -> Void) throws {
      try clients.requireRead(0, by: 0)
      try clients.requireWrite(0, by: 0, quorum: clients.replicas)
      let holders = try clients.locate(clients.name(of: 0), askingNode: 1)
      let away = trial.choices.element(of: holders)
      let falls = trial.choices.chance(partsPerMillion: 500_000)
      if falls { trial.crash(away) } else { trial.isolate([away]) }
      clients.reachable = trial.nodes.filter { $0 != away }
      try clients.requireRead(0, by: 1, nodes: 2)
      try clients.requireWrite(0, by: 1, deletes: true, nodes: 2)
      if trial.choices.chance(partsPerMillion: 300_000) { try clients.requireRead(0, by: 2, nodes: 2) }
      try wait(trial.choices.next(in: 5_000...120_000))
      if falls { trial.boot(away) } else { trial.heal() }
      try trial.advance(milliseconds: 1)
      clients.reachable = Array(trial.nodes)
      try clients.requireRead(0, by: 2, quorum: trial.choices.next(in: 2...3))
      try clients.awaitRepair()
      try clients.requireKnowing(0, holders)
      if trial.choices.chance(partsPerMillion: 500_000) {
        try clients.requireRead(0, by: 3)
        try clients.requireWrite(0, by: 3)
      }
    }
    try trial.withoutHandOver { try missDeletion(during: clients.waitDuringExtremeOutage) }
    try missDeletion(during: clients.waitDuringOutage)
    try clients.close()
  }

  private static let cart = Scenario(
    "2D.cart", "merging carts loses no items", points: 3, bound: "the same result in any merge order",
    program: "cart", clusterSizes: [1], fullSeeds: FullSeeds(handsOver: false), recovers: false,
    workload: { CartClient($0) },
    script: { trial, run in
      let count = Swarm(trial).shape("items", 4, in: 1...200)
      let items = (["tea", "rice", "soap", "salt"] + (1...count).map { "item\($0)" }).prefix(count)
      for _ in 0..<24 {
        let parents = run.checker.siblings(trial.choices.next(in: 1...3))
        try run.requireSame(parents)
        let some = trial.choices.shuffled(Array(items)).prefix(max(1, count / 2))
        switch trial.choices.next(in: 0...3) {
        case 0, 1: try run.change(parents, add: Array(some))
        case 2: try run.change(parents, remove: Array(some))
        default: try run.change(parents)
        }
      }
    })

  private static let chaos = Scenario(
    "2D.chaos", "all faults combined, with deletions", points: 4, seeds: 48, program: "store",
    clusterSizes: [3, 5],
    fullSeeds: FullSeeds(handsOver: false, lastingFaultsOneIn: 2, clusterSizes: [3, 4, 5, 6]), recovers: false
  ) { trial in
    let swarm = Swarm(trial)
    let clients = StoreClients(
      trial, StoreBehaviour(swarm, concurrency: .siblings).toleratingLostNode(in: swarm), level: .readRepair,
      topics: [.wrongClocks])
    return clients
  } script: { trial, clients in
    try clients.endureFaults(rounds: 11, expendable: Array(trial.nodes))
  }
}

extension StoreClients {
  /// Lets all clients write concurrently, and then one of them replace all siblings.
  fileprivate func requireSiblingOfEveryClient() throws {
    // Random requests of so many clients would cost too much processor time.
    trial.cancelHandOver()
    for client in 0..<behaviour.clients { try requireRead(0, by: client) }
    for client in 0..<behaviour.clients { try requireWrite(0, by: client) }
    try requireRead(0, by: 0)
    try requireWrite(0, by: 0)
    try close()
  }

  /// Requires a read to repair a replica that missed every write to the key.
  fileprivate func requireRepairOfMissingKeys() throws {
    for key in 0..<behaviour.keys {
      let holders = trial.choices.shuffled(try locate(name(of: key), askingNode: 1))
      trial.isolate([holders[0]])
      try requireWrite(key, by: 0, through: holders[1], nodes: 2)
      try trial.advance(milliseconds: trial.choices.next(in: 4_000...6_000))
      trial.heal()
      // With one replica isolated, anti-entropy is less likely to hide a missing repair.
      trial.isolate([holders[2]])
      reachable = trial.nodes.filter { $0 != holders[2] }
      // With R = 1 through the stale replica, the newer record arrives after the reply to the client.
      let isLocal = key.isMultiple(of: 2)
      try requireRead(key, by: 1, through: isLocal ? holders[0] : nil, quorum: isLocal ? 1 : nil, nodes: 2)
      try awaitRepair()
      try requireKnowing(key, [holders[0]])
    }
  }
}
