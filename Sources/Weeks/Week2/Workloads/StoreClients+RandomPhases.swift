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
  /// - Parameter expendable: The nodes of which lasting faults may lose one.
  func endureFaults(rounds: Int, expendable: [Int]) throws {
    try injectFaults(rounds: rounds, expendable: expendable)
    try trial.withoutHandOver(recover)
  }

  func injectFaults(rounds: Int) throws { try injectFaults(rounds: rounds, expendable: []) }

  private func injectFaults(rounds: Int, expendable: [Int]) throws {
    let swarm = Swarm(trial)
    behaviour.drawsQuorumKinds = level == .hintedHandoff && swarm.shapeHas("quorum-kinds")
    let nemesis = swarm.storeNemesis(allowsWrongClocks: topics.contains(.wrongClocks))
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
      if Swarm(trial).shapeHas("reads-after-faults") { try requireReadsOfAllReplicas() }
      try work(untilSucceeded: 20)
      try close()
    case .readRepair:
      try endFaultsAndRequests()
      for key in histories.indices { try requireRepair(of: key) }
      try work(untilSucceeded: 20)
      try close()
      try requireRepair(of: 0)
    case .antiEntropy, .hintedHandoff:
      try requireAgreement()
      try work(untilSucceeded: 20)
    }
  }

  /// A coordinator must use a replica as soon as that is reachable again, however long it was not.
  private func requireReadsOfAllReplicas() throws {
    try endFaultsAndRequests()
    for node in reachable {
      try requireRead(0, by: 0, through: node, quorum: survivingReplicas, nodes: survivingReplicas)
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
    for node in reachable { writeBackgroundKey("v", through: node) }
  }

  private func writeBackgroundKey(_ value: String?, through node: Int, afterMicroseconds delay: Int = 0) {
    backgroundWrites += 1
    let version = StoreVersion(WriteID(client: 91, number: backgroundWrites), value)
    let put = StoreRequest.put(Self.backgroundPrefix + String(backgroundWrites), version, .none, .strict(1))
    trial.send(put, to: node, client: 91, afterMicroseconds: delay, isStep: true)
  }

  /// Lets an outage pass that may outlast what a store keeps only for some time, or only up to some number.
  func waitDuringExtremeOutage(usualMilliseconds usual: Int) throws {
    let swarm = Swarm(trial)
    for index in 0..<swarm.shape("deletions-during-outage", 0, in: 0...300) {
      writeBackgroundKey(nil, through: reachable[index % reachable.count], afterMicroseconds: index * 200)
    }
    try waitDuringOutage(milliseconds: swarm.shape("outage", usual, in: 5_000...900_000))
  }

  /// Lets a long outage pass. In some runs, the reachable nodes serve other keys and restart meanwhile.
  func waitDuringOutage(milliseconds: Int) throws {
    try trial.offerHandOver(beforeWaiting: milliseconds)
    // A restart would hide an expiry that counts uptime, so the longest outages have none.
    let hasRestarts = milliseconds <= 120_000 && Swarm(trial).shapeHas("restarts-during-outage")
    try trial.wait(milliseconds: milliseconds) { burst in
      writeBackgroundKeys()
      try trial.advance(milliseconds: burst)
      if hasRestarts { try restart([trial.choices.element(of: reachable)]) }
    }
  }
}
