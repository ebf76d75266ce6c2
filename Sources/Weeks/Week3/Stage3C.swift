import Curriculum
import LabKit
import Localization
import Runner
import WeekSupport
import Workloads

extension Stage {
  /// 3C: idempotent consumers (Helland, "Life beyond Distributed Transactions", CIDR 2007, section 4).
  package static let consumers = Stage(
    "3C", "Idempotent consumers", needs: [], hours: 5,
    scenarios: [calm, twice, between, members, pay, unsure, chaos])

  private static let calmBound: Text =
    "all events applied and committed within \(ConsumerBounds.calmMilliseconds) ms of the last event"
  private static let settleBound: Text =
    """
    all events applied and committed within \(ConsumerBounds.settleMilliseconds / 1_000) s of the \
    last fault
    """

  private static let calm = Scenario(
    "3C.calm", "inventory reserves ordered items and commits its offsets", points: 3,
    bound: calmBound, seeds: 32, program: "inventory", clusterSizes: [1],
    fullSeeds: FullSeeds(handsOver: false)
  ) { trial in
    let clients = ConsumerClients(trial, .inventory)
    clients.mix.repeatsPercent = 0
    clients.settleMilliseconds = ConsumerBounds.calmMilliseconds
    return clients
  } script: { _, clients in
    try clients.work(milliseconds: 1_500)
  }

  private static let twice = Scenario(
    "3C.twice", "events are redelivered much later and arrive out of order", points: 3,
    bound: calmBound, seeds: 32, program: "inventory", clusterSizes: [1],
    fullSeeds: FullSeeds(handsOver: false)
  ) { trial in
    let clients = ConsumerClients(trial, .inventory)
    clients.mix = .init(restMilliseconds: 0...20, repeatsPercent: 30, overtakenPercent: 30)
    clients.settleMilliseconds = ConsumerBounds.calmMilliseconds
    return clients
  } script: { _, clients in
    try clients.work(milliseconds: 1_500)
    try clients.ageOrders()
    clients.placeWithheldOrders()
    clients.repeatEvents(40)
    try clients.work(milliseconds: 200)
  }

  private static let between = Scenario(
    "3C.between", "the inventory service crashes between any two effects", points: 3, bound: settleBound,
    seeds: 48, program: "inventory", clusterSizes: [1]
  ) { trial in
    let clients = ConsumerClients(trial, .inventory)
    clients.mix.restMilliseconds = 0...20
    trial.reachSituationAtCrashInHandler()
    return clients
  } script: { trial, clients in
    for _ in 0..<8 {
      trial.planCrash(of: clients.service.node, withinNext: 6, of: [.persisted, .persisted, .sent])
      try clients.work(milliseconds: trial.choices.next(in: 50...500), untilCrashOf: [clients.service.node])
      if Swarm(trial).shapeHas("retention") { try clients.deleteCommittedRecords() }
      try trial.endCrashes()
    }
  }
  .reaching("a node crashes between two effects of a handler")

  private static let members = Scenario(
    "3C.members", "an idle member takes partitions mid-batch, then disappears", points: 3,
    bound: settleBound, seeds: 80, program: "inventory", clusterSizes: [1]
  ) { trial in
    let clients = ConsumerClients(trial, .inventory)
    clients.mix.restMilliseconds = 0...15
    return clients
  } script: { trial, clients in
    if Swarm(trial).shapeHas("late-replies") { return try clients.rebalanceWithLateReplies() }
    for _ in 0..<3 {
      try clients.work(milliseconds: trial.choices.next(in: 100...400))
      clients.addIdleMember()
      try clients.work(milliseconds: trial.choices.next(in: 50...1_500))
      clients.removeIdleMember(leaving: trial.choices.chance(partsPerMillion: 600_000))
    }
  } epilogue: { trial, clients in
    if trial.sentCount(like: ConsumerClients.refusal) > 0 { trial.reachSituation() }
  }
  .reaching("the log refuses a commit after a rebalance")

  private static let pay = Scenario(
    "3C.pay", "each order is charged once and refunded at most once", points: 3, bound: calmBound,
    seeds: 16, program: "payments", clusterSizes: [1], fullSeeds: FullSeeds(handsOver: false)
  ) { trial in
    let clients = ConsumerClients(trial, .payments)
    clients.mix = .init(restMilliseconds: 0...80, repeatsPercent: 25, overtakenPercent: 20)
    clients.settleMilliseconds = ConsumerBounds.calmMilliseconds
    return clients
  } script: { _, clients in
    try clients.work(milliseconds: 1_500)
    try clients.ageOrders()
  }

  private static let unsure = Scenario(
    "3C.unsure", "provider messages lost, duplicated or late; service crashes",
    points: 3, bound: settleBound, seeds: 80, program: "payments", clusterSizes: [1]
  ) { trial in
    let clients = ConsumerClients(trial, .payments)
    clients.mix = .init(restMilliseconds: 0...40, repeatsPercent: 10, overtakenPercent: 35)
    return clients
  } script: { trial, clients in
    if Swarm(trial).shapeHas("long-outage", oneIn: 4) {
      let provider = ConsumerClients.provider
      return try clients.holdOutage(ofOneOf: [provider, provider, NodeID.log.number])
    }
    // The service crashes while it has nothing else for the provider. Its orders may be returned before it restarts.
    for _ in 0..<2 {
      trial.planCrashBeforeLastWrite(of: clients.service.node)
      try clients.work(milliseconds: 200, untilCrashOf: [clients.service.node])
      if Swarm(trial).shapeHas("retention") { try clients.deleteCommittedRecords() }
      if trial.choices.chance(partsPerMillion: 500_000) { clients.returnAll() }
      try trial.endCrashes()
    }
    for _ in 0..<5 {
      if trial.choices.chance(partsPerMillion: 700_000) {
        trial.disturb(ConsumerClients.provider, clients.service.node)
      } else {
        trial.heal()
      }
      try clients.work(milliseconds: trial.choices.next(in: 50...500))
      if trial.choices.chance(partsPerMillion: 500_000) {
        trial.planCrash(of: clients.service.node, withinNext: 8)
      } else {
        // The crash comes around a request to the provider.
        trial.planCrash(
          of: clients.service.node, at: .sent, peer: ConsumerClients.provider,
          occurrence: trial.choices.next(in: 1...6))
      }
      try clients.work(milliseconds: trial.choices.next(in: 50...600), untilCrashOf: [clients.service.node])
      try trial.endCrashes()
    }
  } epilogue: { trial, clients in
    if trial.sentCount(like: .transferred(id: "")) > clients.checker.transfers.count {
      trial.reachSituation()
    }
  }
  .reaching("the provider receives a transfer that it has already executed")

  private static let chaos = Scenario(
    "3C.chaos", "all faults combined", points: 2, bound: settleBound, program: "payments",
    clusterSizes: [1],
    fullSeeds: FullSeeds(lastingFaultsOneIn: 2)
  ) { trial in
    let clients = ConsumerClients(trial, .payments)
    let swarm = Swarm(trial)
    clients.mix = .init(
      restMilliseconds: swarm.setting("think-time", 0...60, or: 0...600),
      repeatsPercent: swarm.rate("redelivery", 20, or: 60),
      overtakenPercent: swarm.rate("reordering", 15, or: 80))
    return clients
  } script: { trial, clients in
    try clients.injectFaults(rounds: 12)
    // The last commit may be lost.
    trial.disturb(NodeID.log.number, clients.service.node)
    try clients.work(milliseconds: 300)
  }
}
