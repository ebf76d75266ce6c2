import LabKit
import Runner
import WeekSupport
import Workloads

extension HealingClients {
  func continueScript() throws {
    let swarm = Swarm(trial)
    (checker.isPlanned, newcomers) = (false, swarm.shape("newcomers", 1, or: 0, 1))
    // The script may have slowed down the store's links.
    trial.setAllLinks(LinkProfile())
    if testsUpgrades { startUpgrade(to: checker.version + swarm.shape("version-step", 1, or: 3)) }
    try endureFaults(swarm, rounds: 6)
  }

  func requireGoals() throws {
    try requireNumber(withinMilliseconds: recoveryMilliseconds)
    try finishUpgrade(since: lastFaultMicroseconds)
    try requireTrustInAll()
    guard testsUpgrades, trial.lostNodes.isEmpty else { return }
    // Delayed commands have arrived by then, and the clients have made any old primary step down.
    newcomers = 1
    try work(milliseconds: 4_000)
    try settle()
    planUpgrades()
    try upgrade(to: checker.version + 1)
    try settle()
  }

  /// The supervisor must continue with a new epoch, and must not expect an upgrade that is complete to do anything.
  func audit() throws {
    guard testsFailover else { return }
    checker.isPlanned = false
    try trial.restartForAudit(Self.restartable)
    try requireNumber(withinMilliseconds: recoveryMilliseconds)
    if checker.version > 1 { try upgrade(to: checker.version) }
    guard testsSharedHosts, Swarm(trial).samples("shared-hosts", oneIn: 8) else { return }
    // A fixed timeout survives every other fault. After a restart, the supervisor has a new learning period.
    for node in Self.restartable { trial.crash(node) }
    try trial.pass(milliseconds: 1)
    forgetHistory()
    try trial.start()
    try SilenceWatch(self).requireFewFalseSuspicions()
  }

  /// Runs the nemesis. No client has a deadline meanwhile.
  func endureFaults(_ swarm: Swarm, rounds: Int) throws {
    (patienceMilliseconds, recoveryMilliseconds) = (.max / 1_000, HealingBounds.upgradeSeconds * 1_000)
    // The provided instances rely on a store that never fails and whose replies do not outlive their restart.
    let nemesis = Nemesis(swarm, FaultTargets(crashable: Self.restartable, connected: Self.restartable))
    nemesis.preferredVictim = { Self.supervisor }
    if trial.handOver != nil {
      nemesis.preferredVictim = { [unowned self] in trial.chance(percent: 50) ? leaders.last : Self.supervisor
      }
      nemesis.add("pause") { [unowned self] in if $0 != Self.supervisor { trial.command(.pause(node: $0)) } }
      nemesis.add("clock") { [unowned self] _ in trial.jumpWallClock(of: Self.supervisor) }
      nemesis.didHeal = { [unowned self] in resumeInstances() }
    }
    try nemesis.run(rounds: rounds, milliseconds: 200...1_500) { try work(milliseconds: $0) }
  }

  /// Requires a number for every waiting client and for a new one. The last fault has just happened.
  func requireNumber(withinMilliseconds limit: Int) throws {
    try trial.always {
      (lastFaultMicroseconds, patienceMilliseconds) = (trial.nowMicroseconds, limit)
      try trial.advance(milliseconds: 1)
      addClient()
      try settle()
    }
  }

  /// From now on, no request may be lost or wait long.
  func planUpgrades() {
    (checker.isPlanned, patienceMilliseconds, newcomers) = (true, HealingBounds.patienceMilliseconds, 3)
    // A number takes long enough to be written for a primary to be told meanwhile that it is to retire.
    for instance in Self.instances {
      for (from, to) in [(Self.store, instance), (instance, Self.store)] {
        trial.command(.setLink(from: from, to: to, LinkProfile(delayMicroseconds: 10_000...100_000)))
      }
    }
  }

  func resumeInstances() { for instance in Self.instances { trial.command(.resume(node: instance)) } }

  func endFaults() throws {
    resumeInstances()
    try trial.endFaults()
  }

  private func requireTrustInAll() throws {
    var suspected = Self.instances.filter { trial.isUp[$0] }
    let seconds = 2 * HealingBounds.detectionMilliseconds / 1_000
    _ = try trial.advance(
      until: {
        suspected.removeAll { checker.suspicions.suspectedSince($0) == nil }
        return suspected.isEmpty
      }, withinMilliseconds: seconds * 1_000)
    if let node = suspected.first { throw checker.neverTrusted(node, seconds: seconds) }
  }
}
