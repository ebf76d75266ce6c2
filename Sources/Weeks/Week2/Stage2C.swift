import Checkers
import Curriculum
import LabKit
import Runner
import Workloads

extension Stage {
  /// 2C: replicas and quorums (DeCandia and others, 2007, 4.3 and 4.5).
  static let replication = Stage(
    "2C", "Replication and quorums", needs: ["2B"], hours: 6,
    scenarios: [calm, lag, quorum, overlap, crash, lost, partition, chaos])

  private static let calm = Scenario(
    "2C.calm", "any node can read and write any key", points: 3,
    bound: "each request succeeds within \(StoreBounds.successMilliseconds) ms", seeds: 32, program: "store",
    clusterSizes: [3, 5, 7], fullSeeds: FullSeeds(handsOver: false, clusterSizes: [3, 4, 7]), recovers: false,
    workload: {
      StoreClients($0, topics: [.partitioning, .concurrentRequests, .unusualKeys, .unusualValues])
    },
    script: { trial, clients in
      try clients.requireOnePlacement()
      for round in 0..<6 {
        let key = round % 3
        for node in trial.choices.shuffled(Array(trial.nodes)).prefix(3) {
          let client = trial.choices.next(in: 0...3)
          try clients.requireRead(key, by: client, through: node)
          try clients.requireWrite(
            key, by: client, through: trial.choices.next(in: trial.nodes))
        }
      }
      try clients.close()
      let count = Swarm(trial).shape("many-keys", 0, in: 0...300)
      if count > 0 { clients.manyKeys = try ManyKeys.requireUnusualKeysAfterRestart(trial, count: count) }
    })

  private static let lag = Scenario(
    "2C.lag", "requests do not wait for a replica that lags by seconds", points: 3,
    bound: "each request succeeds within \(StoreBounds.successMilliseconds) ms", seeds: 16, program: "store",
    clusterSizes: [3, 5], recovers: false,
    workload: { StoreClients($0, StoreBehaviour(keys: 2, quorums: [(2, 2), (1, 1)])) },
    script: { trial, clients in
      for _ in 0..<3 {
        let slow = trial.choices.next(in: trial.nodes)
        trial.slow(slow)
        let others = trial.nodes.filter { $0 != slow }
        for key in [0, 1, 0, 1] {
          let reached = clients.replicas - 1
          let (reader, writer) = (trial.choices.next(in: 0...3), trial.choices.next(in: 0...3))
          let node = others[trial.choices.next(in: 0...(others.count - 1))]
          try clients.requireRead(key, by: writer, through: node, nodes: reached)
          try clients.requireWrite(key, by: writer, through: node, nodes: reached)
          try clients.requireRead(
            key, by: reader, through: others[trial.choices.next(in: 0...(others.count - 1))], nodes: reached)
        }
        trial.setAllLinks(LinkProfile())
      }
      try clients.close()
    })

  private static let quorum = Scenario(
    "2C.quorum", "each request sets its own R or W, counted in replicas", points: 4,
    bound: "no request succeeds with too few replicas", seeds: 48, program: "store", clusterSizes: [2, 3, 5],
    fullSeeds: FullSeeds(clusterSizes: [2, 3, 4, 6]), recovers: false,
    workload: { StoreClients($0, StoreBehaviour(keys: 2), topics: [.partitioning]) },
    script: { trial, clients in
      if trial.nodeCount > 2, Swarm(trial).choosesScript("timeout-under-load", oneIn: 4) {
        return try clients.requireTimeoutUnderLoad()
      }
      for round in 0..<4 {
        let key = round % 2
        let holders = try clients.locate(clients.name(of: key), askingNode: 1)
        let reached = trial.choices.next(in: 1...(holders.count - 1))
        let others = trial.choices.shuffled(holders).suffix(holders.count - reached)
        trial.isolate(Array(others))
        let inside = trial.nodes.filter { !others.contains($0) }
        for count in trial.choices.shuffled(Array(1...holders.count)) {
          let node = inside[trial.choices.next(in: 0...(inside.count - 1))]
          let client = trial.choices.next(in: 0...3)
          if count <= reached {
            try clients.requireRead(key, by: client, through: node, quorum: count, nodes: reached)
            try clients.requireWrite(key, by: client, through: node, quorum: count, nodes: reached)
          } else {
            try clients.forbidRead(key, by: client, through: node, quorum: count, nodes: reached)
            try clients.forbidWrite(key, by: client, through: node, quorum: count, nodes: reached)
          }
        }
        trial.heal()
        try trial.advance(milliseconds: trial.choices.next(in: 0...2_000))
      }
      try clients.close()
    })

  private static let overlap = Scenario(
    "2C.overlap", "R + W > N: reads see the latest write despite loss and delay", points: 3,
    seeds: 48, program: "store", clusterSizes: [3, 5], recovers: false
  ) { trial in
    let clients = StoreClients(
      trial, StoreBehaviour(quorums: [(1, 3), (2, 2), (3, 1)], restMilliseconds: 0...20),
      topics: [.quorumSizes, .wrongClocks])
    trial.setAllLinks(.harsh)
    return clients
  } script: { trial, clients in
    let maxOffset = ClockBounds.jumpMilliseconds * 1_000
    for _ in 0..<6 {
      // Whoever takes the newest for the one with the latest time loses writes, and who measures time by such a clock has none.
      for node in trial.nodes {
        let offset = trial.choices.next(in: -maxOffset...maxOffset)
        trial.command(.setClock(node: node, driftPartsPerMillion: 0, wallOffsetMicroseconds: offset))
      }
      try clients.work(milliseconds: 1_000)
    }
    try clients.closeInCalm()
  }

  private static let crash = Scenario(
    "2C.crash", "nodes crash between two effects and restart", points: 3, program: "store",
    clusterSizes: [3, 5], fullSeeds: FullSeeds(clusterSizes: [3, 4, 6]), recovers: false,
    workload: {
      StoreClients(
        $0, StoreBehaviour(keys: 2, quorums: [(2, 2), (1, 3)]), topics: [.quorumSizes, .unusualKeys])
    }
  ) { trial, clients in
    if Swarm(trial).choosesScript("second-replica-crashes", oneIn: 4) {
      return try clients.writeWhileSecondReplicaCrashes()
    }
    for round in 0..<8 {
      let (key, client) = (round % 2, trial.choices.next(in: 0...3))
      let holders = trial.choices.shuffled(try clients.locate(clients.name(of: key), askingNode: 1))
      trial.setAllLinks(.lossy)
      if trial.choices.chance(partsPerMillion: 500_000) {
        // Its next life knows nothing of what it asks now.
        trial.planCrash(of: holders[0])
        try clients.write(key, by: (client + 1) % 4, through: holders[0])
        try clients.restartCrashedMembers()
      }
      try clients.read(key, by: client, through: holders[0])
      if trial.choices.chance(partsPerMillion: 300_000) {
        for node in holders { trial.planCrashBeforeLastWrite(of: node) }
      } else {
        trial.planCrash(
          of: holders[trial.choices.next(in: 0...1)], at: trial.choices.element(of: [.persisted, .replied]))
      }
      try clients.write(key, by: client, through: holders[0])
      trial.setAllLinks(LinkProfile())
      try clients.restartCrashedMembers()
      if round >= 6 {
        // All fall at once: only their disks know of the write.
        for node in holders { trial.crash(node) }
        trial.boot(holders)
        try trial.advance(milliseconds: 1)
      }
      // Whoever took the write in is out of reach: the others must know of it, if they said so.
      if key == 0 { trial.isolate([holders[0]]) }
      try clients.requireRead(key, by: (client + 2) % 4, through: holders[1], nodes: key == 0 ? 2 : 3)
      trial.heal()
    }
    try clients.writeBeforeLateAnswers()
    try clients.closeInCalm()
  }
  .reaching("a coordinator restarts during a write, and delayed messages reach it during its next write")

  private static let lost = Scenario(
    "2C.lost", "acknowledged writes survive permanent loss of W - 1 replicas", points: 3,
    bound: "each read succeeds within \(StoreBounds.successMilliseconds) ms", seeds: 32, program: "store",
    clusterSizes: [3, 5], recovers: false,
    workload: {
      StoreClients($0, StoreBehaviour(keys: 2, quorums: [(2, 2), (3, 1)]), topics: [.partitioning])
    }
  ) { trial, clients in
    trial.setAllLinks(.lossy)
    try clients.work(milliseconds: 1_500)
    // It falls just when it has given an answer.
    let first = trial.choices.next(in: trial.nodes)
    let strike = trial.watch(Watch(.replied, on: first, occurrence: trial.choices.next(in: 1...4))) {
      [unowned trial] hit, effect in
      trial.applyFirst((effect ?? hit.effects.count - 1) + 1)
      trial.crash(hit.node)
    }
    try clients.work(milliseconds: 3_000)
    if trial.hits(of: strike) > 0 {
      trial.reachSituation()
    } else {
      trial.unwatch(strike)
      trial.crash(first)
    }
    clients.reachable.removeAll { $0 == first }
    try clients.work(milliseconds: 2_000)
    trial.setAllLinks(LinkProfile())
    // A few requests are enough for those who repair when they read.
    clients.behaviour.restMilliseconds = 0...800
    try clients.work(milliseconds: 13_000)
    try clients.settle()
    try clients.requireRead(0, by: 0, through: clients.reachable[0], nodes: 2)
    let second = trial.choices.element(of: clients.reachable)
    trial.crash(second)
    clients.reachable.removeAll { $0 == second }
    for node in clients.reachable { try clients.requireRead(1, by: 1, through: node, nodes: 1) }
    try clients.requireWrite(1, by: 1, quorum: 1, nodes: 1)
    try clients.checker.checkHistories()
  }
  .reaching("a node stops permanently right after it replies to a client")

  private static let partition = Scenario(
    "2C.partition", "in a partition, only the side with a quorum serves requests", points: 3,
    bound: "each request succeeds within \(StoreBounds.successMilliseconds) ms", seeds: 32, program: "store",
    clusterSizes: [3, 5], recovers: false,
    workload: { StoreClients($0, StoreBehaviour(keys: 2), topics: [.partitioning]) },
    script: { trial, clients in
      for _ in 0..<3 {
        try clients.work(milliseconds: 300)
        try clients.settle()
        let shuffled = trial.choices.shuffled(Array(trial.nodes))
        let cut = trial.choices.next(in: 1...(trial.nodeCount - 1))
        let sides = [Array(shuffled[..<cut]), Array(shuffled[cut...])]
        trial.partition(sides)
        for key in 0...1 {
          let holders = try clients.locate(clients.name(of: key), askingNode: 1)
          for side in sides {
            let reached = holders.count { side.contains($0) }
            let node = side[trial.choices.next(in: 0...(side.count - 1))]
            let client = trial.choices.next(in: 0...3)
            if reached >= 2 {
              try clients.requireRead(key, by: client, through: node, nodes: reached)
              try clients.requireWrite(key, by: client, through: node, nodes: reached)
            } else {
              try clients.forbidWrite(key, by: client, through: node, quorum: 2, nodes: reached)
            }
          }
        }
        trial.heal()
      }
      try trial.always { try clients.close() }
    })

  private static let chaos = Scenario(
    "2C.chaos", "all faults combined", points: 3, program: "store", clusterSizes: [3, 5],
    fullSeeds: FullSeeds(handsOver: false, lastingFaultsOneIn: 2, clusterSizes: [3, 4, 5, 6]), recovers: false
  ) { trial in
    let swarm = Swarm(trial)
    let clients = StoreClients(
      trial, StoreBehaviour(swarm, concurrency: .lastWriterWins).toleratingLostNode(in: swarm),
      topics: [.quorumSizes, .concurrentRequests, .wrongClocks])
    return clients
  } script: { trial, clients in
    try clients.endureFaults(rounds: 11, expendable: Array(trial.nodes))
  }
}

extension Trial {
  /// Lets everything that a node sends and is sent take seconds.
  func slow(_ node: Int) {
    guard takesFault(.link) else { return }
    let delay = StoreBounds.slowMilliseconds
    let profile = LinkProfile(
      delayMicroseconds: (delay.lowerBound * 1_000)...(delay.upperBound * 1_000))
    for other in nodes where other != node {
      commandAlways(.setLink(from: node, to: other, profile))
      commandAlways(.setLink(from: other, to: node, profile))
    }
  }
}

extension LinkProfile {
  /// Every second message is lost.
  static let lossy = LinkProfile(lossPartsPerMillion: 500_000)
}

extension StoreClients {
  /// A node falls when it has asked others to write something, and is back before they answer. What it is asked to write then
  /// it can tell nobody: if it calls that stored, it has counted the answers to its earlier life.
  fileprivate func writeBeforeLateAnswers() throws {
    let holders = try [0, 1].map { try locate(name(of: $0), askingNode: 1) }
    let node = holders[0].first(where: holders[1].contains) ?? holders[0][0]
    let others = trial.nodes.filter { $0 != node }
    // The write is to supersede what is there.
    try read(0, by: 0, through: others[0])
    // Whoever counts requests from the beginning in each life does so now.
    trial.crash(node)
    trial.boot(node)
    try trial.advance(milliseconds: 1)
    for other in others {
      trial.command(
        .setLink(from: other, to: node, LinkProfile(delayMicroseconds: 200_000...400_000)))
    }
    trial.planCrash(of: node) { hit, _ in hit.effects.count...hit.effects.count }
    let isInterrupted = try write(1, by: 1, through: node, quorum: 2) == .none
    try restartCrashedMembers()
    for other in others { trial.command(.cut(from: node, to: other, true)) }
    let isReached = try trial.deliversMessage(to: node) { try write(0, by: 0, through: node) }
    if isInterrupted, isReached { trial.reachSituation() }
    trial.isolate([node])
    try requireRead(0, by: 2, through: holders[0].first { $0 != node }, nodes: 2)
  }

  /// Every node says the same of where keys lie.
  fileprivate func requireOnePlacement() throws {
    for key in 0..<3 {
      let first = try locate(name(of: key), askingNode: 1)
      for node in trial.nodes.dropFirst() {
        let other = try locate(name(of: key), askingNode: node)
        try checker.requireSameReplicas(of: key, other, at: node, as: first)
      }
    }
  }
}
