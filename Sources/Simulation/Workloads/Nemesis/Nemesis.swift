import LabKit
import Runner

/// Injects and repairs faults at random, of the kinds that a `Swarm` enables.
package final class Nemesis {
  /// A fault to inject at a node.
  package typealias Fault = (_ victim: Int) -> Void

  /// Which of its faults and settings this seed has.
  package let swarm: Swarm
  /// The node that most faults aim at, such as the leader.
  package var preferredVictim: () -> Int? = { nil }
  /// Called when the network is repaired, to end the faults that were added with `add`.
  package var didHeal: () -> Void = {}
  /// Called when a node restarts while messages of its previous incarnation are still in flight.
  package var didRestartWithDelayedMessages: (_ node: Int) -> Void = { _ in }
  /// How far the lasting faults go, in a seed that has them.
  package var lasting: LastingFaults = LastingFaults()
  /// Strikes right after rare events.
  package let followUps: FollowUps

  let trial: Trial
  let targets: FaultTargets
  /// Whether this seed has any crashes.
  package let crashesNodes: Bool
  /// Whether this seed has any network faults.
  package let disturbsNetwork: Bool
  /// What the links are like between faults.
  let usualLink: LinkProfile
  /// The second half of a fault that is in progress.
  var continuation: (() -> Void)?
  private var faults: [Fault] = []
  var lastVictim: Int?
  /// How many steps of the trial's fault script were taken.
  var scriptedSteps: Int = 0
  private var isRepeatingVictim: Bool = false
  private var victimCount: Int = 0

  /// Creates a nemesis. It does nothing until `run` or `step`.
  package init(_ swarm: Swarm, _ targets: FaultTargets) {
    self.swarm = swarm
    self.targets = targets
    trial = swarm.trial
    let hasNetworkFaults = targets.allowsPartitions || targets.allowsUnreliableLinks
    let possible = (hasNetworkFaults ? ["network"] : []) + (targets.crashable.isEmpty ? [] : ["crashes"])
    let isScripted = !trial.faultScript.isEmpty
    let families = isScripted || possible.isEmpty ? possible : swarm.subset("families", of: possible)
    (crashesNodes, disturbsNetwork) = (families.contains("crashes"), families.contains("network"))
    usualLink =
      disturbsNetwork && !isScripted && swarm.enables("always-unreliable")
      ? targets.allowed(of: swarm.link()) : LinkProfile()
    followUps = FollowUps(swarm, crashing: crashesNodes ? targets.crashable : [])
    if crashesNodes { faults += swarm.subset("crashes", of: crashFaults) }
    if disturbsNetwork {
      faults += swarm.subset("network", of: networkFaults)
      if targets.allowsPartitions { followUps.isolate = { [unowned self] in isolate($0) } }
    }
  }

  /// Adds a fault or an operator's action that is specific to a stage. Only some seeds have it.
  package func add(_ name: String, _ fault: @escaping Fault) {
    if swarm.enables(name) || faults.isEmpty { faults.append(fault) }
  }

  /// Alternates between a fault or a repair, and the clients' `work`. The last faults stay in effect.
  package func run(rounds: Int, milliseconds: ClosedRange<Int>, work: (_ milliseconds: Int) throws -> Void)
    throws
  {
    let pace = swarm.setting("pace", 1, or: 3)
    begin()
    if let handOver = trial.handOver { try continueScript(after: handOver, work: work) }
    let lastingRound = trial.hasLastingFaults ? trial.choices.next(in: 0...max(0, rounds * pace - 1)) : nil
    for round in 0..<max(rounds * pace, trial.faultScript.count) {
      if round == lastingRound { try injectLastingFaults(work: work) }
      let length = try step() ?? trial.choices.next(in: milliseconds) / pace
      try work(length)
      guard continuation != nil else { continue }
      try work(step() ?? trial.choices.next(in: milliseconds))
    }
    end()
  }

  /// Makes the links unreliable, if this seed has them so, and starts watching for rare operations.
  package func begin() {
    trial.cancelHandOver()
    trial.hasRandomFaults = true
    if usualLink != LinkProfile() { setLinks(to: usualLink) }
    followUps.begin()
  }

  /// Cancels the faults that are planned and not yet injected.
  package func end() {
    continuation = nil
    followUps.end()
  }

  /// Injects one fault or repairs some. Returns the milliseconds until the next step, if that is to follow at once.
  @discardableResult
  package func step() throws -> Int? {
    guard trial.faultScript.isEmpty else { return try followScript() }
    guard !faults.isEmpty else { return nil }
    if !swarm.enables("long-outages") { try restartCrashedNodes() }
    followUps.plan()
    if let next = continuation.take() {
      next()
    } else if isRepeatingVictim || trial.choices.chance(partsPerMillion: 620_000) {
      trial.choices.element(of: faults)(nextVictim())
      isRepeatingVictim =
        followUps.isEnabled && !isRepeatingVictim && trial.choices.chance(partsPerMillion: 200_000)
    } else {
      try repair()
    }
    // Clients must know which nodes are up before they send the next request.
    try trial.pass(milliseconds: 1)
    return continuation != nil || isRepeatingVictim ? trial.choices.next(in: 5...120) : nil
  }

  func nextVictim() -> Int {
    let candidates = crashesNodes ? targets.restartable : targets.connected
    victimCount += 1
    if victimCount <= Self.aimedFaults, let involved = trial.handOver?.nodes.filter(candidates.contains),
      !involved.isEmpty
    {
      return trial.choices.element(of: involved)
    }
    let (random, prefers) = (
      trial.choices.element(of: candidates), trial.choices.chance(partsPerMillion: 500_000)
    )
    let keepsVictim = isRepeatingVictim || !swarm.enables("many-victims") && prefers
    let victim = (keepsVictim ? lastVictim : nil) ?? (prefers ? preferredVictim() : nil) ?? random
    lastVictim = victim
    return victim
  }

  private func repair() throws {
    let choice = trial.choices.next(in: 0...3)
    if choice != 0 { try restartCrashedNodes() }
    if choice != 1 { healNetwork() }
  }

  func healNetwork() {
    // A script may have left faults of its own.
    if disturbsNetwork || trial.handOver != nil {
      trial.heal()
      for (from, to) in targets.links { trial.commandAlways(.setLink(from: from, to: to, LinkProfile())) }
      if usualLink != LinkProfile() { setLinks(to: usualLink) }
    }
    didHeal()
  }

  func restartCrashedNodes() throws {
    let crashed = targets.restartable.filter { !trial.isUp[$0] }
    guard !crashed.isEmpty else { return }
    trial.boot(crashed)
    try trial.pass(milliseconds: 1)
  }
}
