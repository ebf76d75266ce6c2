import LabKit
import Runner
import Workloads

/// Scripts that put one coordinator in a difficult position.
extension StoreClients {
  /// Keeps a coordinator busy while one request there cannot reach its quorum. That request must still get its reply.
  func requireTimeoutUnderLoad() throws {
    let holders = trial.choices.shuffled(try locate(name(of: 0), askingNode: 1))
    trial.isolate([holders[1]])
    (reachable, behaviour.busyKeys, behaviour.restMilliseconds) = ([holders[0]], 1, 0...20)
    if trial.choices.chance(partsPerMillion: 500_000) {
      openRead(0, by: 0, through: holders[0], quorum: replicas)
    } else {
      openWrite(0, by: 0, through: holders[0], quorum: replicas)
    }
    _ = try work(
      polling: { pendingRequest(of: 0) == nil }, withinMilliseconds: 2 * StoreBounds.answerMilliseconds)
    reachable = Array(trial.nodes)
    try closeInCalm()
  }

  /// Crashes the only other reachable replica before it persists a write, and then reads without the coordinator.
  func writeWhileSecondReplicaCrashes() throws {
    let holders = trial.choices.shuffled(try locate(name(of: 0), askingNode: 1))
    trial.isolate([holders[2]])
    trial.planCrashBeforeLastWrite(of: holders[1])
    try write(0, through: holders[0], quorum: 2)
    trial.isolate([holders[0]])
    try restartCrashedMembers()
    try read(0, by: 1, through: holders[1], quorum: 2)
    try checker.checkHistories()
    try writeThroughNonReplicaWhileReplicaCrashes()
    try closeInCalm()
  }

  /// Crashes the only replica that a non-replica coordinator can reach during a write, and then reads from all replicas.
  private func writeThroughNonReplicaWhileReplicaCrashes() throws {
    let holders = trial.choices.shuffled(try locate(name(of: 1), askingNode: 1))
    guard let coordinator = trial.nodes.first(where: { !holders.contains($0) }) else { return }
    trial.partition([
      [coordinator, holders[0]], trial.nodes.filter { $0 != coordinator && $0 != holders[0] },
    ])
    trial.planCrashBeforeLastWrite(of: holders[0])
    try write(1, through: coordinator, quorum: 1)
    // The coordinator's retries could otherwise replace the lost copy.
    trial.isolate([coordinator])
    try restartCrashedMembers()
    try read(1, by: 1, through: holders[0], quorum: replicas)
    try checker.checkHistories()
  }

  /// Requires every node to accept a sloppy write with W = 1 while it reaches no other node.
  func requireWritesOnIsolatedNodes() throws {
    // Random faults and requests would cost too much processor time on so many nodes.
    trial.cancelHandOver()
    trial.isolate(Array(trial.nodes))
    for node in trial.nodes {
      try requireWrite(
        0, by: node % behaviour.clients, through: node, quorum: 1, nodes: 1)
    }
  }

  /// Restarts a fallback replica right after it acknowledges the only copy of a write, and keeps it isolated for long.
  func requireLoneHintsToSurvive() throws {
    // This key's hint supersedes another client's version, and the replicas can learn that only from the hint.
    try requireWrite(1, by: 1)
    try requireRead(1, by: 0)
    try leaveLoneHints()
    try waitDuringExtremeOutage(usualMilliseconds: trial.choices.element(of: [5_000, 120_000]))
    trial.heal()
    try requireAgreement()
  }

  /// Requires the only copy of a write to reach the other replicas, although its hint may name one that stays down.
  func requireHandoffWithoutReplica() throws {
    let holders = try locate(name(of: 0), askingNode: 1)
    loseReplica(among: holders)
    try leaveLoneHints()
    try trial.advance(milliseconds: trial.choices.next(in: 1...8_000))
    trial.heal()
    try requireAgreement()
  }

  /// Crashes a replica, which stays down until the audit. It is usually the first, which a single hint most likely names.
  private func loseReplica(among holders: [Int]) {
    let node =
      trial.choices.chance(partsPerMillion: 500_000) ? holders[0] : trial.choices.element(of: holders)
    trial.crash(node)
    reachable.removeAll { $0 == node }
  }

  /// Writes each key through an isolated fallback replica, whose restart ends its retries.
  private func leaveLoneHints() throws {
    let fallbacks = try (0..<behaviour.keys).map { key in
      let holders = try locate(name(of: key), askingNode: reachable[0])
      return trial.choices.element(of: reachable.filter { !holders.contains($0) })
    }
    trial.isolate(fallbacks)
    for (key, fallback) in fallbacks.enumerated() {
      planCrashAfterReply(fallback)
      try write(key, through: fallback, quorum: 1)
      try restartCrashedMembers()
    }
  }

  /// Leaves the only copies of many writes on one fallback replica, which must hand them all off in time.
  func requireBacklogHandoff() throws {
    let candidates = (0..<Self.backlog * trial.nodeCount * 5 / 4).map(KeyRange.key)
    let lists = try locate(candidates, askingNodes: [1])[1, default: []]
    let holders = trial.choices.element(of: lists)
    let fallback = trial.choices.element(of: trial.nodes.filter { !holders.contains($0) })
    let keys = zip(candidates, lists).filter { Set($1) == Set(holders) }.prefix(Self.backlog).map(\.0)
    let store = ManyKeys(trial, named: keys, client: 900)
    manyKeys = store
    // Random faults and requests would cost too much processor time with so many keys.
    trial.cancelHandOver()
    try trial.always {
      if Swarm(trial).shapeHas("replica-stays-down") { loseReplica(among: holders) }
      trial.isolate([fallback])
      try store.write(keys.indices, quorum: 1, isSloppy: true, through: [fallback])
      // Until the coordinator stops retrying, it could deliver the writes without a handoff.
      try trial.advance(milliseconds: StoreBounds.answerMilliseconds)
      trial.heal()
      try trial.advance(milliseconds: StoreBounds.agreementMilliseconds)
      let replica = trial.choices.element(of: holders.filter(reachable.contains))
      trial.isolateToProbe(replica)
      try store.requireNewest(keys.indices, through: replica, citing: .hintedHandoff)
    }
  }

  private static let backlog: Int = 400
}
