import Checkers
import LabKit
import Runner
import Workloads

/// The end of every run: all members restart, and must still have every acknowledged write and accept new ones.
extension StoreClients {
  func audit() throws {
    reachable = survivors
    behaviour.isSloppy = false
    try settle()
    if Swarm(trial).shapeHas("writes-before-restart") { try requireWritesThroughEachNode() }
    if manyKeys == nil, !diskKeys.isEmpty { try writeKeysNamedAfterDiskKeys() }
    try trial.restartForAudit(reachable)
    if level == .membership { try requirePlacement(viewService) }
    for key in histories.indices { try readBack(key) }
    if topics.contains(.quorumSizes) {
      try checker.requireQuorums(replicas: histories.map { try locate($0.key, askingNode: reachable[0]) })
    }

    let key = trial.choices.next(in: 0...histories.count - 1)
    try sendConcurrentRequests(key, through: trial.choices.element(of: reachable))
    try readBack(key)
    if Swarm(trial).shapeHas("deletion-after-restart") { try deleteAndWriteAgain(key) }
    if level == .hintedHandoff {
      try useFallbackReplica(of: key)
      try requireAgreement()
    } else {
      try checker.checkHistories()
    }
    if level == .membership { try checker.requireSiblings() }
    try manyKeys?.requireSample(
      through: trial.choices.element(of: reachable), quorum: survivingReplicas,
      citing: level == .membership ? .restartAfterChanges : .acknowledgedWritesVisible)
    guard trial.lostNodes.isEmpty else { return }
    if topics.contains(.contextOfDeletion) { try writeAfterUnreplicatedDeletion(key) }
    if topics.contains(.partitioning) { try requirePartitioning() }
    let swarm = Swarm(trial)
    if level == .readRepair, swarm.samples("repair-by-read", oneIn: 3) { try requireRepairByRead(of: key) }
    if level == .hintedHandoff, swarm.samples("silence", oneIn: 5) {
      try requireOnlyDigestsAfterConvergence()
    }
  }

  /// The restart would clear whatever an interrupted request has left in memory.
  private func requireWritesThroughEachNode() throws {
    try endFaultsAndRequests()
    for key in histories.indices.prefix(2) {
      let quorum = min(quorums(of: key).write, survivingReplicas)
      try readBack(key)
      for node in reachable {
        try requireWrite(key, by: 0, through: node, quorum: quorum, nodes: survivingReplicas)
      }
    }
  }

  private func readBack(_ key: Int) throws {
    try requireRead(
      key, by: 0, quorum: min(quorums(of: key).read, survivingReplicas), nodes: survivingReplicas)
  }

  private func deleteAndWriteAgain(_ key: Int) throws {
    for deletes in [true, false] {
      let quorum = min(quorums(of: key).write, survivingReplicas)
      try requireWrite(key, by: 0, quorum: quorum, deletes: deletes, nodes: survivingReplicas)
      try readBack(key)
    }
  }

  /// Only the client's context can tell the other replicas that their version was deleted.
  private func writeAfterUnreplicatedDeletion(_ key: Int) throws {
    let holders = trial.choices.shuffled(try locate(name(of: key), askingNode: reachable[0]))
    try read(key, by: 0, through: holders[0], quorum: replicas)
    try write(key, by: 0, through: holders[0], quorum: replicas)
    trial.isolate([holders[0]])
    try read(key, by: 1, through: holders[0], quorum: 1)
    try write(key, by: 1, through: holders[0], quorum: 1, deletes: true)
    try read(key, by: 2, through: holders[0], quorum: 1)
    try write(key, by: 2, through: holders[1], quorum: 2)
    try read(key, by: 2, through: holders[1], quorum: 2)
    trial.heal()
    try checker.checkHistories()
  }

  /// Reads through a fallback replica that reaches one replica, and then leaves it with the only copy of a write.
  private func useFallbackReplica(of key: Int) throws {
    let holders = try locate(name(of: key), askingNode: reachable[0])
    guard let fallback = trial.choices.shuffled(reachable).first(where: { !holders.contains($0) }) else {
      return
    }
    try requireWrite(key, by: 0, quorum: replicas)
    let replica = trial.choices.element(of: holders)
    behaviour.isSloppy = true
    trial.isolate(trial.nodes.filter { $0 != fallback && $0 != replica })
    try read(key, by: 1, through: fallback, quorum: 2)
    try checker.requireLastWrite(of: key, inSloppyReadThrough: fallback, reaching: replica)
    trial.isolate([fallback])
    try write(key, by: 2, through: fallback, quorum: 1)
    trial.heal()
  }

  /// Collects what the checks above need from the trace, in the runs that have them.
  var invariants: [Invariant] {
    let participants = Invariant(.everything, checker.participants.see)
    let writes = Invariant(.everything) { [self] event in
      if case .persisted(let key) = event.kind { diskKeys.insert(key) }
    }
    let drawsDiskKeys = topics.contains(.unusualKeys) && Swarm(trial).shapeHas("disk-keys")
    return (topics.contains(.quorumSizes) ? [participants] : [])
      + (drawsDiskKeys || recordsDiskKeys ? [writes] : [])
  }

  // MARK: Keys named after disk keys

  /// The disk keys that no client has used as a key.
  var unusedDiskKeys: [String] {
    diskKeys.subtracting(histories.map(\.key)).filter { !$0.isEmpty && !$0.hasPrefix(Self.backgroundPrefix) }
      .sorted()
  }

  private func writeKeysNamedAfterDiskKeys() throws {
    let names = Array(trial.choices.shuffled(unusedDiskKeys).prefix(12))
    try endFaultsAndRequests()
    manyKeys = ManyKeys(trial, named: names, client: 900)
    try manyKeys?.write(names.indices, quorum: 2, through: reachable)
  }
}
