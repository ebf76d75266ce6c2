import LabKit
import Runner
import Workloads

extension RaftCluster {
  /// Proposes one command after another until some node's log is empty behind its snapshot.
  func fillUpToSnapshot() throws {
    for _ in 0..<(2 * RaftBounds.compactionEntries) {
      if trial.nodes.contains(where: {
        trial.isUp[$0] && snapshotIndex($0) > 0 && lastIndex($0) == snapshotIndex($0)
      }) {
        return
      }
      try agree()
    }
  }

  /// Delays a snapshot until its receiver leads a newer term. That node must stay the leader.
  func letSnapshotMeetLeader() throws {
    let old = try awaitLeader()
    let new = trial.choices.element(of: trial.nodes.filter { $0 != old })
    trial.crash(new)
    try burst(40, among: trial.nodes.filter { $0 != new })
    let delay = 2_000
    var arrival = 0
    trial.watch(Watch(.received, on: old, peer: new)) { [unowned self] hit, _ in
      guard isLeader(old) else { return }
      // Only the answer to the node's first message is delayed. Later messages bring it up to date.
      arrival = trial.nowMilliseconds + delay
      trial.command(
        .setLink(from: old, to: new, LinkProfile(delayMicroseconds: delay * 1_000...delay * 1_000)))
      trial.applyFirst(hit.effects.count)
      trial.command(.setLink(from: old, to: new, LinkProfile()))
    }
    trial.boot(new)
    try agree()
    try letLead(new, insteadOf: old)
    // In a design with slow elections, it is still a follower when the snapshot arrives.
    let rest = arrival - 10 - trial.nowMilliseconds
    if isLeader(new), rest > 0 {
      try trial.advance(milliseconds: rest)
      let wasLeader = isLeader(new)
      if wasLeader { trial.reachSituation() }
      let term = term(new)
      // It may step down for another reason at the same time, so only the handler of this message counts.
      let roleChange = trial.watch(
        Watch(
          .received, on: new, peer: old,
          where: [StatusCondition(field: RaftStatus.Field.role.rawValue, .changed)])
      ) { _, _ in }
      try trial.advance(milliseconds: 20)
      trial.unwatch(roleChange)
      if wasLeader, trial.hits(of: roleChange) > 0 {
        throw checker.steppedDown(new, term: term, onDelayedMessageOf: old)
      }
    }
    setClocks(of: Array(trial.nodes), driftPartsPerMillion: 0)
    trial.boot(old)
  }
}
