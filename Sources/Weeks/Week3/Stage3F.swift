import Curriculum
import LabKit
import Localization
import Runner
import WeekSupport
import Workloads

extension Stage {
  /// 3F: dead letters and backpressure (Hohpe and Woolf, "Enterprise Integration Patterns", 2003).
  static let deadLetters = Stage(
    "3F", "Dead letters and backpressure", needs: [], hours: 3,
    scenarios: [calm, poison, redrive, flood, chaos])

  private static let calmBound: Text =
    "each parcel accepted or dead-lettered within \(DispatchBounds.calmMilliseconds) ms"

  private static let calm = Scenario(
    "3F.calm", "parcels stay in order per customer; some need retries", points: 1,
    bound: calmBound, seeds: 48, program: "dispatch", clusterSizes: [1]
  ) { trial in
    let clients = DispatchClients(trial, isFaultFree: true)
    clients.settleMilliseconds = DispatchBounds.calmMilliseconds
    return clients
  } script: { _, clients in
    try clients.work(milliseconds: 1_500)
  }

  private static let poison = Scenario(
    "3F.poison", "the carrier always rejects some parcels; the rest go out", points: 2,
    bound: "\(calmBound); at most \(DispatchBounds.mostAttempts) rejections per parcel",
    program: "dispatch", clusterSizes: [1]
  ) { trial in
    let clients = DispatchClients(trial, isFaultFree: true)
    clients.holdsLong = Swarm(trial).shapeHas("long-hold", oneIn: 8)
    clients.poisonPercent = 8
    clients.rejectedPercent = 4
    trial.reachSituation { event in
      guard event.node == NodeID.log.number, case .output(let body) = event.kind,
        case .appended(_, Parcel.deadLetters)? = try? LogNews(wireBytes: body)
      else { return false }
      return true
    }
    clients.settleMilliseconds = DispatchBounds.calmMilliseconds
    return clients
  } script: { _, clients in
    try clients.work(milliseconds: 2_000)
  }
  .reaching("a parcel reaches the dead-letter queue")

  private static let redrive = Scenario(
    "3F.redrive", "an operator redrives parcels that the carrier now accepts",
    points: 2,
    bound: calmBound, program: "dispatch", clusterSizes: [1]
  ) { trial in
    let clients = DispatchClients(trial, isFaultFree: true)
    clients.auditsRedrives = true
    clients.poisonPercent = 15
    clients.rejectedPercent = 4
    clients.settleMilliseconds = DispatchBounds.calmMilliseconds
    return clients
  } script: { trial, clients in
    if Swarm(trial).shapeHas("long-queue", oneIn: 4) { return try trial.always(clients.redriveLongQueue) }
    for _ in 0..<4 {
      try clients.work(milliseconds: trial.choices.next(in: 200...1_500))
      clients.inspectBlockedCustomer()
    }
    try clients.work(milliseconds: 300)
  } epilogue: { trial, clients in
    if clients.hasRedriven { trial.reachSituation() }
  }
  .reaching("an operator redrives parcels that are held back")

  private static func floodsOneCustomer(_ trial: Trial) -> Bool {
    Swarm(trial).shapeHas("one-customer", oneIn: 8)
  }

  private static func restartsInFlood(_ trial: Trial) -> Int {
    floodsOneCustomer(trial) ? 0 : Swarm(trial).setting("restarts", 0, or: 6)
  }

  private static let flood = Scenario(
    "3F.flood", "parcels arrive faster than the carrier can accept them", points: 2,
    bound: "at most \(DispatchBounds.mostInHand) parcels in flight", program: "dispatch",
    clusterSizes: [1]
  ) { trial in
    let clients = DispatchClients(trial, isFaultFree: restartsInFlood(trial) == 0)
    clients.rejectedPercent = 0
    trial.reachSituation { event in
      guard event.node == NodeID.log.number, case .status(let fields) = event.kind else { return false }
      let lag = fields[1]
      return lag > DispatchBounds.mostInHand
    }
    return clients
  } script: { trial, clients in
    if floodsOneCustomer(trial) { return try trial.always(clients.floodRedrivenCustomer) }
    if Swarm(trial).shapeHas("many-customers", oneIn: 4) { clients.addCustomers(100) }
    try clients.work(milliseconds: 100)
    // A customer's parcel waits its turn for long, or for very long.
    if trial.choices.chance(partsPerMillion: 700_000) {
      clients.flood(parcels: 200, carrierMilliseconds: 10)
    } else {
      clients.flood(parcels: 90, carrierMilliseconds: 60)
    }
    for _ in 0..<restartsInFlood(trial) {
      try clients.work(milliseconds: trial.choices.next(in: 50...300))
      trial.crash(DispatchClients.service)
      try trial.endCrashes()
    }
    try clients.work(milliseconds: 2_000)
  }
  .reaching("the consumer lag exceeds the limit on parcels in flight")

  private static let chaos = Scenario(
    "3F.chaos", "all faults combined", points: 3,
    bound:
      """
      each parcel accepted or dead-lettered within \(DispatchBounds.settleMilliseconds / 1_000) s of \
      the last fault
      """,
    seeds: 96, program: "dispatch", clusterSizes: [1],
    fullSeeds: FullSeeds(handsOver: false, lastingFaultsOneIn: 2)
  ) { trial in
    let clients = DispatchClients(trial, isFaultFree: false)
    let swarm = Swarm(trial)
    clients.poisonPercent = swarm.rate("poison", 8, or: 30)
    clients.rejectedPercent = swarm.rate("rejections", 10, or: 30)
    return clients
  } script: { trial, clients in
    let swarm = Swarm(trial)
    let service = DispatchClients.service
    if swarm.shapeHas("crash-loop") { try clients.restartAfterEachAttempt() }
    if swarm.hasLongOutage { try clients.crashBetweenWritesOfRejections() }
    if swarm.setting("flood", false, or: true) { clients.flood(parcels: 200, carrierMilliseconds: 20) }
    try clients.injectFaults(rounds: 12)
    // What the service has persisted but not committed is delivered again.
    for _ in 0..<3 {
      try trial.endFaults()
      try clients.work(milliseconds: 100)
      trial.planCrashAfterFirstWrite(of: service, at: .persisted)
      try clients.work(milliseconds: 200, untilCrashOf: [service])
    }
    if trial.hasLastingFaults, !swarm.hasLongOutage, swarm.shapeHas("carrier-outage") {
      // The nemesis has had no outage in this seed. It seldom picks the carrier, which never crashes.
      clients.checker.countsReceivedRejections = false
      try clients.holdOutage(ofOneOf: [DispatchClients.carrier, NodeID.log.number])
    }
  }
}
