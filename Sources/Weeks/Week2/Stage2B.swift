import Checkers
import Curriculum
import LabKit
import Runner
import Workloads

extension Stage {
  /// 2B: which nodes hold which keys (Karger and others, 1997; DeCandia and others, 2007, 4.2 and 4.3).
  static let placement = Stage(
    "2B", "Consistent hashing", needs: [], hours: 4,
    scenarios: [owner, list, join, leave, order, collisions, processes, balance, weights],
    chart: ShardingChart.plan)

  private static let owner = Scenario(
    "2B.owner", "every key has one owner as nodes join and leave", points: 1,
    bound: "the owner is first in the key's preference list", program: "placement", clusterSizes: [1],
    fullSeeds: FullSeeds(handsOver: false), recovers: false,
    workload: { PlacementRun($0, keys: 50) },
    script: { trial, run in
      _ = (try run.owners(), try run.lists(1))
      var servers = run.servers(8)
      try run.add(servers[0])
      // Removing a node that is not present must change nothing.
      if Swarm(trial).shapeHas("absent-node") { try run.remove(servers[1]) }
      for _ in 0..<6 {
        servers = trial.choices.shuffled(servers)
        let isThere = run.members().contains(servers[0])
        if isThere, run.members().count > 1 { try run.remove(servers[0]) } else { try run.add(servers[0]) }
        try run.requireOwnerFirst()
      }
      for server in run.members() { try run.remove(server) }
      _ = (try run.owners(), try run.lists(1))
      try run.add(Array(servers.prefix(2)))
      try run.requireOwnerFirst()
    })

  // MARK: Balance

  private static let balance = Scenario(
    "2B.balance",
    "\(PlacementBounds.balancedKeys) keys are spread evenly over \(PlacementBounds.balancedNodes) nodes",
    points: 3, bound: "each node owns at most \(PlacementBounds.mostKeysPercent) % of the mean key count",
    seeds: 32, program: "placement", clusterSizes: [1], fullSeeds: nil, recovers: false,
    workload: { PlacementRun($0, keys: PlacementBounds.balancedKeys) },
    script: { trial, run in
      try run.add(run.servers(PlacementBounds.balancedNodes))
      let owners = try run.owners()
      let counts = counts(owners)
      let mean = PlacementBounds.balancedKeys / PlacementBounds.balancedNodes
      let fullest = counts.max { ($0.value, $0.key) < ($1.value, $1.key) }
      try trial.measure(
        "% of the mean on the fullest node", (fullest?.value ?? 0) * 100 / mean,
        .atMost(PlacementBounds.mostKeysPercent), requirement: .keysSpreadEvenly,
        subjects: fullest.map { [Subject(.member, NodeID($0.key))] } ?? [])
      try run.requireOwnersToStay(owners)
    })

  private static let weights = Scenario(
    "2B.weights", "a node with twice the weight owns twice as many keys", points: 2,
    bound: """
      each node owns \(PlacementBounds.weightedPercent.lowerBound) to \
      \(PlacementBounds.weightedPercent.upperBound) % of its fair share
      """, seeds: 48, program: "placement",
    clusterSizes: [1], fullSeeds: nil, recovers: false,
    workload: { PlacementRun($0, keys: 2_000) },
    script: { _, run in
      let servers = run.servers(6)
      // The first two are sure to differ.
      for (server, weight) in zip(servers, [1, 4, 3, 2, 2, 4]) { try run.add(server, weight: weight) }
      var owners: [Int] = []
      func checkShares() throws {
        owners = try run.owners()
        let (counts, weights) = (counts(owners), run.weights[1])
        let total = weights.values.reduce(0, +)
        for (server, weight) in weights.sorted(by: { $0.key < $1.key }) {
          try run.checker.requireShare(counts[server, default: 0], of: server, weight: weight, total: total)
        }
      }
      try checkShares()
      // A server that is added again has the new weight.
      try run.add(servers[0], weight: 4)
      try run.add(servers[1], weight: 1)
      try checkShares()
      try run.requireOwnersToStay(owners)
    })

  // MARK: Movement

  private static let join = Scenario(
    "2B.join", "a new node takes its share, and no other keys move", points: 3,
    bound: """
      the new node owns \(PlacementBounds.movedPercent.lowerBound) to \
      \(PlacementBounds.movedPercent.upperBound) % of its fair share
      """, program: "placement",
    clusterSizes: [1], fullSeeds: nil, recovers: false,
    workload: { PlacementRun($0, keys: 600) },
    script: { trial, run in
      let servers = run.servers(trial.choices.next(in: 8...11))
      try run.add(Array(servers.dropLast(3)))
      var before = try run.lists(3)
      for server in servers.suffix(3) {
        try run.add(server)
        let after = try run.lists(3)
        try run.checker.requireMinimalMovement(from: before, to: after, joining: server)
        before = after
        let taken = after.count { $0[0] == server }
        try run.checker.requireShare(taken, joining: server, members: run.members().count)
      }
    })

  private static let leave = Scenario(
    "2B.leave", "when a node leaves, only its keys move", points: 2,
    bound: "adding the node back restores the same placement", seeds: 32, program: "placement",
    clusterSizes: [1], fullSeeds: FullSeeds(handsOver: false), recovers: false,
    workload: { PlacementRun($0, keys: 300) },
    script: { trial, run in
      let servers = run.servers(Swarm(trial).shape("nodes", trial.choices.next(in: 5...9), in: 5...30))
      try run.add(servers)
      let whole = try run.lists(3)
      var before = whole
      for server in servers.prefix(2) {
        try run.remove(server)
        let after = try run.lists(3)
        try run.checker.requireMinimalMovement(from: before, to: after, removing: server)
        before = after
      }
      try run.add(Array(servers.prefix(2)))
      try run.checker.requireRestored(run.lists(3), to: whole, rejoining: Array(servers.prefix(2)))
    })

  // MARK: Replicas

  private static let list = Scenario(
    "2B.list", "replicas are placed on distinct nodes", points: 1,
    bound: "the requested number of nodes, or all if there are fewer",
    seeds: 48, program: "placement", clusterSizes: [1], fullSeeds: FullSeeds(handsOver: false),
    recovers: false,
    workload: { PlacementRun($0, keys: 50) },
    script: { trial, run in
      let servers = run.servers(Swarm(trial).shape("nodes", 6, in: 2...20))
      for (number, server) in servers.enumerated() {
        try run.add([server])
        let count = trial.choices.next(in: 1...servers.count - 1)
        let lists = try run.lists(count)
        // A longer list goes on where a shorter one ends.
        let longer = try run.lists(count + 2)
        try run.checker.requirePrefixes(lists, of: longer, count: count, ringSize: number + 1)
      }
    })

  // MARK: The same everywhere

  private static let order = Scenario(
    "2B.order", "placement does not depend on the order nodes were added in", points: 1,
    bound: "all preference lists are identical",
    seeds: 32, program: "placement", clusterSizes: [2], fullSeeds: FullSeeds(handsOver: false),
    recovers: false,
    workload: { PlacementRun($0, keys: 150) },
    script: { _, run in
      try run.buildAlike(run.servers(5))
    })

  private static let processes = Scenario(
    "2B.processes", "every process computes the same placement", points: 1,
    bound: "all preference lists are identical", seeds: 32, program: "placement",
    clusterSizes: [2, 3], isScattered: true, fullSeeds: FullSeeds(handsOver: false), recovers: false,
    workload: { PlacementRun($0, keys: 150) },
    script: { _, run in
      try run.buildAlike(run.servers(5))
    })

  private static let collisions = Scenario(
    "2B.collisions", "virtual nodes collide under a small hash range", points: 1,
    bound: "hashes have only \(PlacementBounds.collidingBits) bits", program: "placement",
    clusterSizes: [2], fullSeeds: FullSeeds(handsOver: false), recovers: false
  ) { trial in
    let run = PlacementRun(
      trial, keys: 150, hash: PlacementHash(seed: trial.choices.next(), bits: PlacementBounds.collidingBits))
    return run
  } script: { trial, run in
    let bits = PlacementBounds.collidingBits
    let servers = run.servers(Swarm(trial).shape("nodes", 4, or: 8, 8))
    let lists = try run.buildAlike(servers)
    try run.requireOwnerFirst()
    let gone = servers[trial.choices.next(in: 0...3)]
    try run.remove(gone)
    try run.checker.requireMinimalMovement(from: lists, to: run.lists(servers.count), removing: gone)
    // The lists come from the hash function that was given.
    try run.begin(PlacementHash(seed: trial.choices.next(), bits: bits))
    try run.add(servers)
    guard try run.lists(servers.count) != lists || run.followsWiderHash(servers) else {
      throw run.checker.ignoredHashFunction()
    }
  }

  /// How many keys each server owns.
  private static func counts(_ owners: [Int]) -> [Int: Int] {
    owners.reduce(into: [:]) { $0[$1, default: 0] += 1 }
  }
}

extension PlacementRun {
  /// Removes a member, and requires a sample of the others' keys to stay. Any hash spreads keys, also a modulo.
  fileprivate func requireOwnersToStay(_ before: [Int]) throws {
    let gone = trial.choices.element(of: members())
    try remove(gone)
    let after = try owners(ofFirst: 100)
    try checker.requireOwnersToStay(from: before, to: after, removing: gone)
  }

  fileprivate func requireOwnerFirst() throws {
    try checker.requireOwnersFirst(in: lists(1), owners: owners())
  }

  /// Whether the lists depend on the key and on a 16-bit hash function. With thousands of virtual nodes, every server is at
  /// every 8-bit position, so that all lists are the same under any such function.
  fileprivate func followsWiderHash(_ servers: [Int]) throws -> Bool {
    let placements = try (0..<2).map { _ in
      try begin(PlacementHash(seed: trial.choices.next(), bits: 16))
      try add(servers)
      return try lists(servers.count)
    }
    return placements[0] != placements[1] && placements.allSatisfy { Set($0).count > 1 }
  }

  /// Lets every probe add the same servers, each in an order of its own, and one more that goes again. Returns the whole
  /// preference lists, which must be alike.
  @discardableResult
  fileprivate func buildAlike(_ servers: [Int]) throws -> [[Int]] {
    var lists: [[Int]] = []
    for node in trial.nodes {
      let visitor = 100 + node
      var coming = trial.choices.shuffled(servers)
      coming.insert(visitor, at: trial.choices.next(in: 0...servers.count))
      try add(coming, at: node)
      try remove(visitor, at: node)
      let mine = try self.lists(servers.count, at: node)
      if node > 1 {
        try checker.requireAgreement(of: mine, at: node, with: lists)
      }
      lists = node > 1 ? lists : mine
    }
    return lists
  }
}
