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
    bound: calmBound, program: "dispatch", clusterSizes: [1]
  ) { trial in
    let clients = DispatchClients(trial, isCalm: true)
    try trial.start()
    try clients.work(milliseconds: 1_500)
    try clients.closeInCalm(withinMilliseconds: DispatchBounds.calmMilliseconds)
  }
  .composed()

  private static let poison = Scenario(
    "3F.poison", "the carrier always rejects some parcels; the rest go out", points: 2,
    bound: "\(calmBound); at most \(DispatchBounds.mostAttempts) rejections per parcel",
    program: "dispatch", clusterSizes: [1]
  ) { trial in
    let clients = DispatchClients(trial, isCalm: true)
    clients.refusedPercent = 8
    clients.rejectedPercent = 4
    trial.reachSituation { record in
      guard case .output(ServiceRun.log, let body) = record,
        case .appended(_, Parcel.deadLetters)? = try? LogNews(wireBytes: body)
      else { return false }
      return true
    }
    try trial.start()
    try clients.work(milliseconds: 2_000)
    try clients.closeInCalm(withinMilliseconds: DispatchBounds.calmMilliseconds)
  }
  .reaching("a parcel reaches the dead-letter queue")
  .composed()

  private static let redrive = Scenario(
    "3F.redrive", "an operator redrives parcels that the carrier now accepts",
    points: 2,
    bound: calmBound, program: "dispatch", clusterSizes: [1]
  ) { trial in
    let clients = DispatchClients(trial, isCalm: true)
    clients.auditsRedrives = true
    clients.refusedPercent = 15
    clients.rejectedPercent = 4
    try trial.start()
    for _ in 0..<4 {
      try clients.work(milliseconds: trial.choices.next(in: 200...1_500))
      clients.redrive()
    }
    try clients.work(milliseconds: 300)
    try clients.closeInCalm(withinMilliseconds: DispatchBounds.calmMilliseconds)
    if clients.hasRedriven { trial.reachSituation() }
  }
  .reaching("an operator redrives parcels that are held back")
  .composed()

  private static let flood = Scenario(
    "3F.flood", "parcels arrive faster than the carrier can accept them", points: 2,
    bound: "at most \(DispatchBounds.mostInHand) parcels in flight", seeds: 70, program: "dispatch",
    clusterSizes: [1]
  ) { trial in
    let restarts = Swarm(trial).setting("restarts", 0, or: 6)
    let clients = DispatchClients(trial, isCalm: restarts == 0)
    clients.rejectedPercent = 0
    trial.reachSituation { record in
      guard case .status(ServiceRun.log, let fields) = record else { return false }
      let lag = fields[1]
      return lag > DispatchBounds.mostInHand
    }
    try trial.start()
    try clients.work(milliseconds: 100)
    // A customer's parcel waits its turn for long, or for very long.
    if trial.choices.chance(partsPerMillion: 700_000) {
      clients.flood(parcels: 200, carrierMilliseconds: 10)
    } else {
      clients.flood(parcels: 90, carrierMilliseconds: 60)
    }
    for _ in 0..<restarts {
      try clients.work(milliseconds: trial.choices.next(in: 50...300))
      trial.crash(DispatchClients.service)
      try clients.run.raiseTheFallen()
    }
    try clients.work(milliseconds: 2_000)
    try clients.closeInCalm()
  }
  .reaching("the consumer lag exceeds the limit on parcels in flight")
  .composed()

  private static let chaos = Scenario(
    "3F.chaos", "all faults combined", points: 3,
    bound:
      """
      each parcel accepted or dead-lettered within \(DispatchBounds.settleMilliseconds / 1_000) s of \
      the last fault
      """,
    program: "dispatch", clusterSizes: [1]
  ) { trial in
    let clients = DispatchClients(trial, isCalm: false)
    let (log, carrier, service) = (ServiceRun.log, DispatchClients.carrier, DispatchClients.service)
    let swarm = Swarm(trial)
    clients.refusedPercent = swarm.rate("poison", 8, or: 30)
    clients.rejectedPercent = swarm.rate("rejections", 10, or: 30)
    trial.cancelHandOver()
    try trial.start()
    if swarm.shapeHas("crash-loop") { try clients.restartAfterEachAttempt() }
    if swarm.hasLongOutage { try clients.crashBetweenWritesOfRejections() }
    if swarm.setting("flood", false, or: true) { clients.flood(parcels: 200, carrierMilliseconds: 20) }
    try clients.endureFaults(rounds: 12)
    // What it has written down and not committed comes again.
    for _ in 0..<3 {
      try clients.run.endFaults()
      try clients.work(milliseconds: 100)
      clients.run.strikeAfterWrite(service, at: .persisted)
      try clients.work(milliseconds: 200, untilServiceFalls: true)
    }
    if trial.isExtended, !swarm.hasLongOutage {
      // The nemesis has had no outage in this seed. It seldom picks the carrier, which never crashes.
      clients.countsReceivedRejections = false
      try clients.run.holdOutage(ofOneOf: [carrier, log]) { try clients.work(milliseconds: $0) }
    }
    try clients.closeInCalm()
  }
  .extended(oneIn: 6)
  .composed(oneIn: 3)
}
