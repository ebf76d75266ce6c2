import Checkers
import LabKit
import Runner
import Workloads

/// Checks how replicas catch up. Sending every record all the time would make them agree too.
extension StoreClients {
  /// Connects a stale replica for just one read, which it coordinates. Background messages seldom hit so short a time.
  func requireRepairByRead(of key: Int) throws {
    let holders = trial.choices.shuffled(try locate(name(of: key), askingNode: reachable[0]))
    let stale = holders[0]
    trial.isolate([stale])
    try requireWrite(key, by: 0, through: holders[1], quorum: 2, nodes: 2)
    try trial.pass(milliseconds: trial.choices.next(in: 20...400))
    trial.setAllLinks(LinkProfile(delayMicroseconds: 1_000...1_000))
    trial.heal()
    try requireRead(key, by: 1, through: stale, quorum: replicas)
    // That is enough for a design in which another replica sends the repair.
    try trial.pass(milliseconds: 5)
    trial.isolate([stale])
    try awaitRepair()
    try requireKnowing(key, [stale])
  }

  /// Writes a large value as a hint, and requires the converged replicas to keep comparing without sending it.
  ///
  /// A replica coordinates the write, because any other coordinator may keep a record of its own.
  func requireOnlyDigestsAfterConvergence() throws {
    let (key, value) = (Self.largeKey, largeValue)
    let holders = trial.choices.shuffled(try locate(key, askingNode: reachable[0]))
    let fallbacks = try nodesWithSmallDisks(except: holders)
    let away = Array(holders.suffix(min(2, trial.nodeCount - 2)))
    trial.partition([trial.nodes.filter { !away.contains($0) }, away])
    try ManyKeys(trial, named: [key], client: 92, value: value.text)
      .write(0..<1, quorum: 2, isSloppy: true, through: [holders[0]])
    trial.heal()
    try trial.pass(milliseconds: StoreBounds.agreementMilliseconds)
    if topics.contains(.hintRemoval) {
      try trial.require(
        value, goneFromDisksOf: fallbacks, withinMilliseconds: StoreBounds.agreementMilliseconds,
        citing: .hintsAreDropped)
    }
    let sends = holders.map { trial.watch(Watch(.sent, on: $0)) { _, _ in } }
    try trial.require(value, resentAtMost: 1, citing: .convergedReplicasSendNoData) {
      // A node that only remembers what it has sent, and compares nothing, must now send everything again.
      try restart(reachable)
      // A round that is any rarer would miss the deadline for convergence.
      try trial.pass(milliseconds: StoreBounds.agreementMilliseconds)
      return true
    }
    guard sends.allSatisfy({ trial.hits(of: $0) == 0 }) else { return }
    throw checker.noComparison(of: key, among: holders)
  }

  /// Requires converged nodes to send no large value, although no two of them hold the same set of keys.
  ///
  /// Digests that also cover a key which the peer does not hold differ forever, so the records beside it are sent again.
  func requireDigestsOfSharedKeys() throws {
    let value = LargeValue(trial, size: Self.largeValueBytes, named: "every large value")
    let store = ManyKeys(trial, client: 900)
    manyKeys = store
    try store.write(0..<1_500, quorum: replicas)
    let names = (1...24).map { Self.largeKey + String($0) }
    try ManyKeys(trial, named: names, client: 92, value: value.text).write(names.indices, quorum: replicas)
    try trial.pass(milliseconds: StoreBounds.agreementMilliseconds)
    try trial.require(value, resentAtMost: 1, citing: .convergedReplicasSendNoData) {
      try trial.pass(milliseconds: StoreBounds.agreementMilliseconds)
      return true
    }
  }
}
