import Checkers
import LabKit
import Runner
import Workloads

/// Checks how replicas catch up. Sending every record all the time would make them agree too.
extension StoreClients {
  /// Over three times the largest message of digests that the bound of `2E.payload` leaves room for.
  private static let largeValueBytes: Int = 16_384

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
    let key = "photo"
    let value = LargeValue(
      trial, size: Self.largeValueBytes, named: "the value of the key \(StoreWords.key(key))",
      about: [Subject(.key, key)])
    let holders = trial.choices.shuffled(try locate(key, askingNode: reachable[0]))
    let away = Array(holders.suffix(min(2, trial.nodeCount - 2)))
    trial.partition([trial.nodes.filter { !away.contains($0) }, away])
    try ManyKeys(trial, named: [key], client: 92, value: value.text)
      .write(0..<1, quorum: 2, isSloppy: true, through: [holders[0]])
    trial.heal()
    try trial.pass(milliseconds: StoreBounds.agreementMilliseconds)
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
}
