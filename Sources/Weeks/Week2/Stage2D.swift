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
    bound: "a read returns all siblings and nothing else", seeds: 40, program: "store", clusterSizes: [3, 5],
    recovers: false
  ) { trial in
    let count = trial.isExtended ? 24 : 4
    let clients = StoreClients(trial, StoreBehaviour(clients: count, keys: 1, concurrency: .siblings))
    return clients
  } script: { trial, clients in
    let count = clients.behaviour.clients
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
  .extended(oneIn: 16, clusterSizes: [4, 6])
  .composed()

  private static let coordinator = Scenario(
    "2D.coordinator", "concurrent writes through the same coordinator", points: 2,
    bound: "a read returns all siblings and nothing else",
    seeds: 40, program: "store", clusterSizes: [3], recovers: false,
    workload: { StoreClients($0, StoreBehaviour(keys: 1, concurrency: .siblings)) }
  ) { trial, clients in
    let node = trial.choices.element(of: Array(trial.nodes))
    for _ in 0..<24 {
      let client = trial.choices.next(in: 0...3)
      if trial.choices.chance(partsPerMillion: 450_000) {
        try clients.requireWrite(0, by: client, through: node)
      } else {
        try clients.requireRead(0, by: client, through: node)
      }
    }
    try clients.close()
  }
  .composed()

  private static let merge = Scenario(
    "2D.merge", "siblings with crashes and message loss", points: 4, seeds: 64, program: "store",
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
  .composed()

  private static let repair = Scenario(
    "2D.repair", "a read repairs a stale replica", points: 5,
    bound: "repaired within \(StoreBounds.repairMilliseconds) ms of the read", seeds: 60, program: "store",
    clusterSizes: [3, 5], recovers: false
  ) { trial in
    let clients = StoreClients(
      trial, StoreBehaviour(keys: trial.isExtended ? 4 : 1, concurrency: .siblings), level: .readRepair)
    return clients
  } script: { trial, clients in
    if trial.isExtended { return try clients.requireRepairOfMissingKeys() }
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
  .extended(oneIn: 6, clusterSizes: [3, 4])
  .composed()

  private static let delete = Scenario(
    "2D.delete", "deleted values stay deleted after a long replica outage", points: 4,
    bound: "repaired within \(StoreBounds.repairMilliseconds) ms of the read", seeds: 48, program: "store",
    clusterSizes: [3, 5], recovers: false
  ) { trial in
    let clients = StoreClients(trial, StoreBehaviour(keys: 1, concurrency: .siblings), level: .readRepair)
    return clients
  } script: { trial, clients in
    for _ in 0..<2 {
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
      try clients.waitDuringOutage(milliseconds: trial.choices.next(in: 5_000...120_000))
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
    try clients.close()
  }
  .composed()

  private static let cart = Scenario(
    "2D.cart", "merging carts loses no items", points: 3, bound: "the same result in any merge order",
    program: "cart", clusterSizes: [1], recovers: false, workload: { CartClient($0) },
    script: { trial, run in
      let items = ["tea", "rice", "soap", "salt"]
      for _ in 0..<24 {
        let parents = run.checker.siblings(trial.choices.next(in: 1...3))
        try run.requireSame(parents)
        let some = trial.choices.shuffled(items).prefix(2)
        switch trial.choices.next(in: 0...3) {
        case 0, 1: try run.change(parents, add: Array(some))
        case 2: try run.change(parents, remove: Array(some))
        default: try run.change(parents)
        }
      }
    })

  private static let chaos = Scenario(
    "2D.chaos", "all faults combined, with deletions", points: 4, seeds: 84, program: "store",
    clusterSizes: [3, 5], recovers: false
  ) { trial in
    let swarm = Swarm(trial)
    let clients = StoreClients(
      trial, StoreBehaviour(swarm, concurrency: .siblings).toleratingLostNode(in: swarm), level: .readRepair)
    return clients
  } script: { trial, clients in
    try clients.endureFaults(rounds: 11, expendable: Array(trial.nodes))
  }
  .extended(oneIn: 7, clusterSizes: [3, 4, 6])
  .composed(oneIn: 2)
}

extension StoreClients {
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
