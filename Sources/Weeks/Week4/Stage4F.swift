import Curriculum
import LabKit
import Localization
import Runner
import WeekSupport
import Workloads

extension Stage {
  /// 4F, a bonus: self-healing (Hayashibara and others, "The φ Accrual Failure Detector", 2004; Kleppmann, "Designing
  /// Data-Intensive Applications", 2017, chapter 8).
  static let selfHealing = Stage(
    "4F", "Failure detection and failover", needs: [], hours: 9, isBonus: true,
    scenarios: [silence, again, failover, still, upgrade, chaos],
    chart: DetectorChart.plan)

  private static let silence = Scenario(
    "4F.silence", "instances with different heartbeat rates crash", points: 5,
    bound:
      """
      detect a crash within \(Double(HealingBounds.detectionMilliseconds) / 1_000) s, with at most \
      \(HealingBounds.falseSuspicions) false suspicions per minute
      """,
    seeds: 16, program: "supervisor", clusterSizes: [1], isShrunk: false, fullSeeds: nil, recovers: false,
    workload: { HealingClients($0) },
    script: { trial, clients in
      clients.testsFailover = false
      try trial.always {
        let watch = SilenceWatch(clients)
        try watch.requireFewFalseSuspicions()
        try clients.crash(
          watch.quick[0], suspectedWithinMilliseconds: HealingBounds.detectionMilliseconds)
        try clients.crash(
          watch.slow[0], suspectedWithinMilliseconds: HealingBounds.slowDetectionSeconds * 1_000)
      }
    })

  private static let again = Scenario(
    "4F.again", "an instance crashes, restarts and crashes again", points: 1,
    bound:
      "detect each crash and each restart within \(Double(HealingBounds.detectionMilliseconds) / 1_000) s",
    seeds: 32, program: "supervisor", clusterSizes: [1], fullSeeds: FullSeeds(handsOver: false),
    recovers: false,
    workload: { HealingClients($0) },
    script: { trial, clients in
      let swarm = Swarm(trial)
      clients.testsFailover = false
      try trial.advance(milliseconds: trial.choices.next(in: 4_000...8_000))
      let node = trial.choices.element(of: HealingClients.instances)
      if swarm.shapeHas("interruption") { try interruptAndRelearn(node, clients) }
      if swarm.shapeHas("repeated-crashes") { try crashRepeatedly(node, clients) }
      for _ in 0..<2 {
        if swarm.shapeHas("clock-jumps") { trial.jumpWallClock(of: HealingClients.supervisor) }
        try clients.crash(node, suspectedWithinMilliseconds: HealingBounds.detectionMilliseconds)
        let downtime = swarm.shape("downtime", trial.choices.next(in: 15_000...25_000), in: 1...300_000)
        try trial.advance(milliseconds: downtime)
        trial.boot(node)
        try trial.pass(milliseconds: HealingBounds.detectionMilliseconds)
        try clients.checker.requireTrust(in: node)
        try trial.advance(milliseconds: trial.choices.next(in: 0...2_000))
      }
    })

  /// Restarts the supervisor or pauses an instance. Two minutes later, the detector must be as quick and accurate as before.
  private static func interruptAndRelearn(_ node: Int, _ clients: HealingClients) throws {
    let trial = clients.trial
    try trial.always {
      if trial.chance(percent: 30) {
        trial.crash(HealingClients.supervisor)
        trial.boot(HealingClients.supervisor)
      } else {
        trial.command(.pause(node: node))
        try trial.advance(milliseconds: trial.choices.next(in: 4_000...9_000))
        trial.command(.resume(node: node))
      }
      try trial.advance(milliseconds: HealingBounds.learningSeconds * 1_000)
      let start = trial.nowMicroseconds
      for _ in 0..<6 {
        trial.jumpWallClock(of: HealingClients.supervisor)
        try trial.advance(milliseconds: 10_000)
      }
      try clients.checker.requireAccuracy(after: node, since: start)
    }
  }

  /// Long outages with only a few heartbeats between them, so that even a short history of intervals spans a restart.
  private static func crashRepeatedly(_ node: Int, _ clients: HealingClients) throws {
    let trial = clients.trial
    for _ in 0..<3 {
      try clients.crash(node, suspectedWithinMilliseconds: HealingBounds.detectionMilliseconds)
      try trial.advance(milliseconds: trial.choices.element(of: [10_000, 20_000, 120_000]))
      trial.boot(node)
      try trial.pass(milliseconds: trial.choices.next(in: 450...750))
    }
  }

  /// What a run of 4F.failover adds to the crashes of the primary.
  private enum FailoverScript {
    case plain, secondFaults, lostPrimary

    init(_ trial: Trial) {
      self = Swarm(trial).shape("failover-script", .plain, or: .secondFaults, .secondFaults, .lostPrimary)
    }
  }

  private static let failover = Scenario(
    "4F.failover", "the primary crashes and another instance takes over", points: 2, bound: failoverBound,
    program: "supervisor", clusterSizes: [1], fullSeeds: FullSeeds(lastingFaultsOneIn: 4),
    recovers: false, workload: { HealingClients($0, startsUnevenly: FailoverScript($0) == .secondFaults) },
    script: { trial, clients in
      let script = FailoverScript(trial)
      if script == .secondFaults {
        let faults = trial.choices.shuffled(HealingClients.SecondFault.allCases).prefix(3)
        return try trial.withoutHandOver { for fault in faults { try clients.failOver(with: fault) } }
      }
      if script == .lostPrimary { trial.cancelHandOver() }
      try clients.awaitPrimary()
      for _ in 0..<2 {
        guard let primary = clients.leaders.last else { continue }
        if script == .lostPrimary, trial.lostNodes.isEmpty {
          trial.crashForever(primary)
        } else {
          trial.crash(primary)
        }
        try clients.workUntilAnotherLeads(than: primary)
        try clients.work(milliseconds: trial.choices.next(in: 0...500))
        trial.boot(primary)
        try trial.advance(milliseconds: trial.choices.next(in: 1_000...3_000))
      }
      try clients.settle()
    })

  private static let still = Scenario(
    "4F.still", "a paused or partitioned primary returns after failover", points: 2,
    bound: failoverBound, program: "supervisor", clusterSizes: [1], recovers: false,
    workload: { HealingClients($0) }
  ) { trial, clients in
    try clients.awaitPrimary()
    guard let primary = clients.leaders.last else { return }
    if trial.choices.chance(partsPerMillion: 300_000) {
      trial.separate(primary, HealingClients.supervisor)
    } else {
      trial.command(.pause(node: primary))
      clients.ask(primary, clients: 3)
    }
    switch trial.choices.next(in: 0...3) {
    case 0: try clients.restartSupervisor()
    case 1, 2: clients.hinderAppointment(after: primary)
    default: break
    }
    try clients.workUntilAnotherLeads(than: primary)
    try clients.work(milliseconds: 300)
    if clients.leaders.count > 1 { trial.reachSituation() }
    clients.resumeInstances()
    trial.heal()
    try clients.work(milliseconds: trial.choices.next(in: 200...1_000))
    try clients.settle()
  }.reaching("an old primary returns while its successor is the primary")

  private static let upgrade = Scenario(
    "4F.upgrade", "a rolling upgrade of all instances under client load", points: 2,
    bound:
      """
      no request fails or waits more than \(HealingBounds.patienceMilliseconds) ms; finish within \
      \(HealingBounds.upgradeSeconds) s
      """,
    seeds: 96, program: "supervisor", clusterSizes: [1], recovers: false,
    workload: { HealingClients($0) }
  ) { trial, clients in
    let swarm = Swarm(trial)
    let hasFailovers = swarm.shapeHas("failovers")
    if hasFailovers { trial.cancelHandOver() }
    clients.testsUpgrades = true
    try clients.awaitPrimary()
    clients.planUpgrades()
    clients.newcomers = swarm.shape("script-newcomers", clients.newcomers, or: 0, 1)
    try clients.upgrade(to: swarm.shape("first-version", 2, in: 2...1_000))
    try clients.work(milliseconds: swarm.shape("pause", 500, or: 0))
    try clients.upgrade(to: clients.checker.version + 1)
    try clients.settle()
    if hasFailovers { try clients.failOverAroundUpgrade() }
  }.reaching("a primary steps down with requests in flight")

  private static let chaos = Scenario(
    "4F.chaos", "supervisor and instances crash, and messages are lost", points: 3,
    bound: "recover fully within \(HealingBounds.upgradeSeconds) s after the last fault",
    program: "supervisor", clusterSizes: [1], fullSeeds: FullSeeds(lastingFaultsOneIn: 2), recovers: false,
    workload: { HealingClients($0) },
    script: { trial, clients in
      clients.testsUpgrades = true
      clients.testsSharedHosts = true
      if Swarm(trial).shapeHas("faults-during-upgrade") { return try clients.awaitPrimary() }
      for phase in 0..<2 {
        try clients.endureFaults(Swarm(trial, phase: phase), rounds: 5)
        try trial.endFaults()
        try clients.work(milliseconds: trial.choices.next(in: 200...1_000))
      }
      try trial.always {
        try trial.endFaults()
        try clients.upgrade(to: 2)
        // Without a limit, the run would never end if the upgrade left no primary.
        clients.patienceMilliseconds = trial.nowMilliseconds + HealingBounds.upgradeSeconds * 1_000
        try clients.settle()
        // A supervisor that has just restarted knows an instance by a single heartbeat.
        trial.crash(HealingClients.supervisor)
        trial.boot(HealingClients.supervisor)
        try trial.advance(milliseconds: HealingBounds.beatMilliseconds + 20)
        try clients.crash(
          trial.choices.element(of: HealingClients.instances),
          suspectedWithinMilliseconds: HealingBounds.slowDetectionSeconds * 1_000)
      }
    })

  private static let failoverBound: Text =
    "every client gets a number within \(HealingBounds.failoverMilliseconds / 1_000) s"
}
