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
    "4F.silence", "instances with different heartbeat rates crash", points: 4,
    bound:
      """
      detect a crash within \(Double(HealingBounds.detectionMilliseconds) / 1_000) s, with at most \
      \(HealingBounds.falseSuspicions) false suspicions per minute
      """,
    seeds: 20, program: "supervisor", clusterSizes: [1], isShrunk: false
  ) { trial in
    try trial.always {
      let watch = SilenceWatch(trial)
      try watch.requireTrust(try watch.liveAMinute())
      try watch.clients.letFall(
        watch.quick[0], suspectedWithinMilliseconds: HealingBounds.detectionMilliseconds)
      try watch.clients.letFall(
        watch.slow[0], suspectedWithinMilliseconds: HealingBounds.slowDetectionSeconds * 1_000)
    }
  }

  private static let again = Scenario(
    "4F.again", "an instance crashes, restarts and crashes again", points: 2,
    bound:
      "detect each crash and each restart within \(Double(HealingBounds.detectionMilliseconds) / 1_000) s",
    seeds: 30,
    program: "supervisor", clusterSizes: [1]
  ) { trial in
    let clients = HealingClients(trial)
    try trial.start()
    try trial.advance(milliseconds: trial.choices.next(in: 4_000...8_000))
    let node = trial.choices.element(of: HealingClients.instances)
    if trial.isExtended { try crashRepeatedly(node, clients) }
    for _ in 0..<2 {
      try clients.letFall(node, suspectedWithinMilliseconds: HealingBounds.detectionMilliseconds)
      try trial.advance(milliseconds: trial.choices.next(in: 15_000...25_000))
      trial.boot(node)
      try trial.pass(milliseconds: HealingBounds.detectionMilliseconds)
      try clients.requireTrust(in: node)
      try trial.advance(milliseconds: trial.choices.next(in: 0...2_000))
    }
  }.extended()

  /// Long outages with only a few heartbeats between them, so that even a short history of intervals spans a restart.
  private static func crashRepeatedly(_ node: Int, _ clients: HealingClients) throws {
    let trial = clients.trial
    for _ in 0..<3 {
      try clients.letFall(node, suspectedWithinMilliseconds: HealingBounds.detectionMilliseconds)
      try trial.advance(milliseconds: trial.choices.element(of: [10_000, 20_000, 120_000]))
      trial.boot(node)
      try trial.pass(milliseconds: trial.choices.next(in: 450...750))
    }
  }

  private static let failover = Scenario(
    "4F.failover", "the primary crashes and another instance takes over", points: 2, bound: failoverBound,
    seeds: 50, program: "supervisor", clusterSizes: [1]
  ) { trial in
    let clients = HealingClients(trial)
    try trial.start()
    try clients.begin()
    for _ in 0..<2 {
      guard let primary = clients.leaders.last else { continue }
      if trial.isExtended, trial.lostNodes.isEmpty {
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
  }.extended()

  private static let still = Scenario(
    "4F.still", "a paused or partitioned primary returns after failover", points: 3,
    bound: failoverBound, program: "supervisor", clusterSizes: [1]
  ) { trial in
    let clients = HealingClients(trial)
    try trial.start()
    try clients.begin()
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
    for instance in HealingClients.instances { trial.command(.resume(node: instance)) }
    trial.heal()
    try clients.work(milliseconds: trial.choices.next(in: 200...1_000))
    try clients.settle()
  }.reaching("an old primary returns while its successor is the primary")

  private static let upgrade = Scenario(
    "4F.upgrade", "a rolling upgrade of all instances under client load", points: 3,
    bound:
      """
      no request fails or waits more than \(HealingBounds.patienceMilliseconds) ms; finish within \
      \(HealingBounds.upgradeSeconds) s
      """,
    program: "supervisor", clusterSizes: [1]
  ) { trial in
    let clients = HealingClients(trial)
    try trial.start()
    try clients.begin()
    clients.isPlanned = true
    clients.patienceMilliseconds = HealingBounds.patienceMilliseconds
    clients.newcomers = 3
    // A number takes long enough to be written for a primary to be told meanwhile that it is to retire.
    for instance in HealingClients.instances {
      for (from, to) in [(HealingClients.store, instance), (instance, HealingClients.store)] {
        trial.command(.setLink(from: from, to: to, LinkProfile(delayMicroseconds: 10_000...100_000)))
      }
    }
    try clients.upgrade(to: 2)
    try clients.work(milliseconds: 500)
    try clients.upgrade(to: 3)
    try clients.settle()
  }.reaching("a primary steps down with requests in flight")

  private static let chaos = Scenario(
    "4F.chaos", "supervisor and instances crash, and messages are lost", points: 1,
    bound: "recover fully within \(HealingBounds.upgradeSeconds) s after the last fault", seeds: 30,
    program: "supervisor", clusterSizes: [1]
  ) { trial in
    let clients = HealingClients(trial)
    clients.patienceMilliseconds = .max / 1_000
    try trial.start()
    // The provided instances rely on a store that never fails and whose replies do not outlive their restart.
    let nodes = HealingClients.instances + [HealingClients.supervisor]
    for phase in 0..<2 {
      let nemesis = Nemesis(Swarm(trial, phase: phase), FaultTargets(crashable: nodes, connected: nodes))
      nemesis.preferredVictim = { HealingClients.supervisor }
      try nemesis.run(rounds: 5, milliseconds: 200...1_500) { try clients.work(milliseconds: $0) }
      try clients.run.endFaults()
      try clients.work(milliseconds: trial.choices.next(in: 200...1_000))
    }
    try trial.always {
      try clients.run.endFaults()
      // Whoever waits begins to wait now.
      try clients.upgrade(to: 2)
      // Without a limit, the run would never end if the upgrade left no primary.
      clients.patienceMilliseconds = trial.nowMilliseconds + HealingBounds.upgradeSeconds * 1_000
      try clients.settle()
      // A supervisor that has just restarted knows an instance by a single heartbeat.
      trial.crash(HealingClients.supervisor)
      trial.boot(HealingClients.supervisor)
      try trial.advance(milliseconds: HealingBounds.beatMilliseconds + 20)
      try clients.letFall(
        trial.choices.element(of: HealingClients.instances),
        suspectedWithinMilliseconds: HealingBounds.slowDetectionSeconds * 1_000)
    }
  }.extended(oneIn: 3)

  private static let failoverBound: Text =
    "every client gets a number within \(HealingBounds.failoverMilliseconds / 1_000) s"
}
