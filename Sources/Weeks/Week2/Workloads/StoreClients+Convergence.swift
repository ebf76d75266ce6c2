import Checkers
import LabKit
import Runner
import Workloads

/// Checks that replicas catch up, by read repair or in the background.
extension StoreClients {
  /// Lets as much time pass as replicas have to agree, and requires that they do: each of them, asked alone, knows of every
  /// write that was acknowledged, and all say the same.
  func requireAgreement() throws {
    trial.cancelPlannedCrashes()
    try settle()
    keepAllUp()
    // A smaller run waits as long: sooner, nobody promises to agree.
    try trial.always { try awaitAgreement() }
    for key in 0..<behaviour.keys {
      let holders = try locate(name(of: key), askingNode: reachable[0])
      var replicas: [Convergence.Replica] = []
      for holder in holders where reachable.contains(holder) {
        let words = try requireVersions(of: key, at: holder).filter {
          $0.value != nil
        }
        .map { "\($0.write)" }.sorted().joined(separator: " ")
        replicas.append(
          Convergence.Replica(node: NodeID(holder), values: words.isEmpty ? [:] : [name(of: key): words]))
      }
      try checker.requireConvergence(of: key, replicas)
    }
    try checker.checkHistories()
  }

  /// In some runs, requests for other keys keep arriving, which must not postpone the background work.
  private func awaitAgreement() throws {
    guard Swarm(trial).shape("busy-convergence", false, or: false, false, true) else {
      return try trial.advance(milliseconds: StoreBounds.agreementMilliseconds)
    }
    let interval = 750
    for _ in 0..<StoreBounds.agreementMilliseconds / interval {
      writeBackgroundKeys()
      try trial.advance(milliseconds: interval)
    }
  }

  /// Requires a node, asked alone, to have the latest write of those keys of which it is a replica.
  func requireOwnKeys(
    among keys: Range<Int>, of store: ManyKeys, at node: Int, citing requirement: Requirement
  ) throws {
    trial.isolateToProbe(node)
    let lists = try locate(keys.map(store.key), askingNodes: [node])[node, default: []]
    let ownKeys = zip(keys, lists).filter { $1.contains(node) }.map(\.0)
    try store.requireNewest(ownKeys, through: node, citing: requirement)
    trial.heal()
  }

  /// Requires one read of all surviving replicas to repair them.
  func requireRepair(of key: Int) throws {
    try requireRead(key, by: 0, quorum: survivingReplicas, nodes: survivingReplicas)
    try awaitRepair()
    let holders = try locate(name(of: key), askingNode: reachable[0])
    try requireKnowing(key, holders.filter(reachable.contains))
  }

  /// Lets as much time pass as a repair may take, and a little more: who looks at the time twice a second only sends it at the
  /// very end. A smaller run waits as long: sooner, nobody promises it.
  func awaitRepair() throws {
    try trial.always { try trial.advance(milliseconds: StoreBounds.repairMilliseconds + 100) }
  }

  /// Requires that each of a key's replicas, asked alone, knows of every write that was acknowledged.
  func requireKnowing(_ key: Int, _ holders: [Int]) throws {
    checker.repairingRead = histories[key].reads.indices.last
    defer { checker.repairingRead = nil }
    for holder in trial.choices.shuffled(holders).prefix(2) {
      _ = try requireVersions(of: key, at: holder)
    }
    try checker.checkHistories()
  }
}
