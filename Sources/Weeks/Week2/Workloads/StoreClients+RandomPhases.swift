import LabKit
import Runner
import Workloads

/// The swarm of stages 2C to 2F, which also continues their scripts.
extension StoreClients {
  /// The members that have not been lost.
  var survivors: [Int] { viewService.members.filter { !trial.lostNodes.contains($0) } }

  func continueScript() throws {
    let swarm = Swarm(trial)
    let script = behaviour
    behaviour = StoreBehaviour(swarm, concurrency: script.concurrency)
    (behaviour.keys, behaviour.isSloppy) = (script.keys, script.isSloppy)
    if level == .membership {
      (behaviour.busyKeys, behaviour.restMilliseconds) = (script.busyKeys, 0...150)
      try trial.always { for node in viewService.gone.sorted() { trial.crashForever(node) } }
      viewService.releaseViews()
      reachable = survivors
      return try churn(changes: 1, endsWithSloppyChange: swarm.shapeHas("sloppy-change"))
    }
    (behaviour.restMilliseconds, reachable) = (0...60, survivors)
    try injectFaults(rounds: 4)
  }

  /// Lets the clients work under random faults, ends those, and runs every check of the level.
  ///
  /// - Parameter expendable: The nodes of which an extended seed may lose one.
  func endureFaults(rounds: Int, expendable: [Int]) throws {
    try injectFaults(rounds: rounds, expendable: expendable)
    try trial.withoutHandOver(recover)
  }

  func injectFaults(rounds: Int) throws { try injectFaults(rounds: rounds, expendable: []) }

  private func injectFaults(rounds: Int, expendable: [Int]) throws {
    let swarm = Swarm(trial)
    behaviour.drawsQuorumKinds = level == .hintedHandoff && swarm.shapeHas("quorum-kinds")
    let nemesis = swarm.storeNemesis()
    if swarm.losesNode { nemesis.lasting.expendable = expendable }
    try nemesis.run(rounds: rounds, milliseconds: 50...600) { try work(milliseconds: $0) }
    reachable = survivors
    if swarm.shapeHas("isolated-writes") { try writeOnIsolatedNodes() }
  }

  /// A membership change ends its own faults, and has its own checks.
  func endFaults() throws { if level != .membership { try repairCluster() } }

  /// Replicas are probed before other requests can repair them.
  func requireGoals() throws {
    switch level {
    case .membership: return
    case .quorums:
      try work(untilSucceeded: 20)
      try close()
    case .readRepair:
      if trial.isComposed {
        try trial.pass(milliseconds: 1)
        try settle()
        for key in histories.indices { try requireRepair(of: key) }
        try repairCluster()
      }
      try work(untilSucceeded: 20)
      try close()
      try requireRepair(of: 0)
    case .antiEntropy, .hintedHandoff:
      try requireAgreement()
      try work(untilSucceeded: 20)
    }
  }

  /// Returns when every node runs and no request is pending.
  func endFaultsAndRequests() throws {
    try repairCluster()
    try trial.pass(milliseconds: 1)
    try settle()
  }

  /// Leaves each key with concurrent writes that only one node has. A restart ends the coordinators' retries.
  private func writeOnIsolatedNodes() throws {
    try trial.always { try endFaultsAndRequests() }
    trial.isolate(Array(trial.nodes))
    for key in histories.indices {
      let nodes = behaviour.isSloppy ? reachable : try locate(name(of: key), askingNode: reachable[0])
      let writers = trial.choices.shuffled(nodes.filter(reachable.contains))
      for (client, node) in writers.prefix(trial.choices.next(in: 1...3)).enumerated() {
        let deletes = trial.choices.chance(partsPerMillion: 300_000)
        guard trial.takesRequest(about: ["client \(client)", name(of: key)]) else { continue }
        try write(key, by: client, through: node, quorum: 1, deletes: deletes)
      }
    }
    try restart(reachable)
  }

  /// Crashes nodes and starts them again at once.
  func restart(_ nodes: [Int]) throws {
    guard trial.takesFault(.crash) else { return }
    for node in nodes { trial.commandAlways(.crash(node: node)) }
    for node in nodes { trial.commandAlways(.boot(node: node)) }
    try trial.pass(milliseconds: 1)
  }

  // MARK: Long waits

  /// The start of the keys that no check reads.
  static let backgroundPrefix: String = "background"

  /// Sends every reachable node a write of a new key, and ignores the replies.
  func writeBackgroundKeys() {
    for node in reachable {
      backgroundWrites += 1
      let version = StoreVersion(WriteID(client: 91, number: backgroundWrites), "v")
      let key = Self.backgroundPrefix + String(backgroundWrites)
      trial.send(StoreRequest.put(key, version, .none, .strict(1)), to: node, client: 91, isStep: true)
    }
  }

  /// Lets a long outage pass. In a composed seed, the reachable nodes serve other keys and restart meanwhile.
  func waitDuringOutage(milliseconds: Int) throws {
    try trial.offerHandOver(beforeWaiting: milliseconds)
    try trial.wait(milliseconds: milliseconds) { burst in
      writeBackgroundKeys()
      try trial.advance(milliseconds: burst)
      if Swarm(trial).shapeHas("restarts-during-outage") {
        try restart([trial.choices.element(of: reachable)])
      }
    }
  }
}
