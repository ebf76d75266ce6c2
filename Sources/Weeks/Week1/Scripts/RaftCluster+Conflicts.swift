import LabKit
import Runner

/// Scripts in which a former leader returns with uncommitted entries.
extension RaftCluster {
  /// An old leader returns two elections later, so the first AppendEntries that it gets points into its conflicting entries.
  /// After only one election, the request would point at the last entry that both logs share.
  func rejoinAfterTwoElections() throws {
    try agree()
    let old = try awaitLeader()
    let others = trial.nodes.filter { $0 != old }
    trial.isolate([old])
    try append(trial.choices.next(in: 4...12), at: old)
    try agree(on: trial.choices.next(in: 1...2), among: others)
    let second = try awaitLeader(among: others)
    let index = lastIndex(second)
    let conflicts = lastIndex(old) >= index && entryTerm(old, at: index) != entryTerm(second, at: index)
    trial.isolate([second])
    try agree(among: trial.nodes.filter { $0 != second })
    if conflicts { trial.reachSituation() }
    trial.heal()
  }

  /// An old leader returns with so many uncommitted entries that the new leader's snapshot ends among them. It may restart
  /// right after it has installed that snapshot.
  func installSnapshotOverConflict() throws {
    let old = try awaitLeader()
    trial.isolate([old])
    try append(2 * RaftBounds.compactionEntries, at: old)
    try burst(RaftBounds.compactionEntries + 8, among: trial.nodes.filter { $0 != old })
    let restarts = trial.choices.chance(partsPerMillion: 500_000)
    let installs = StatusCondition(field: RaftStatus.Field.snapshotIndex.rawValue, .changed)
    let watch = trial.watch(Watch(.statusChanged, on: old, where: [installs])) { [unowned trial] hit, _ in
      guard restarts, trial.takesFault(.crash) else { return }
      trial.applyFirst(hit.effects.count)
      trial.commandAlways(.crash(node: old))
      trial.commandAlways(.boot(node: old))
    }
    trial.heal()
    try agree(on: 2)
    trial.unwatch(watch)
  }

  /// Notes the situation when a follower's commit index jumps to the leader's snapshot while its last entry conflicts.
  /// A follower that has the snapshot's last entry need not install it, so there may be no `.restored` to look for.
  func observeSnapshotBeforeConflict() {
    let commit = RaftStatus.Field.commitIndex.rawValue
    checker.statusChanged = { [unowned self] node, before, after in
      guard after[commit] > before[commit], lastIndex(node) > commitIndex(node),
        let leader = trial.nodes.first(where: { isLeader($0) && term($0) == term(node) }),
        commitIndex(node) == snapshotIndex(leader),
        entryTerm(node, at: lastIndex(node)) != entryTerm(leader, at: lastIndex(node))
      else { return }
      trial.reachSituation()
    }
  }

  /// Makes a leader send its snapshot to a follower whose log matches up to the snapshot's end and conflicts later.
  ///
  /// A leader that finds the last matching entry exactly has no reason to send it. But the rejection of a request from its
  /// own earlier term says nothing about the follower's log, and makes many leaders back up to the start.
  func provokeSnapshotBeforeConflict() throws {
    let delay = 8_000
    let (leader, others) = try startSteadyCluster()
    let (follower, voters) = (others[0], Array(others[1...]))
    try compact(at: leader, aheadOf: follower, extraEntries: 1, link: .constant(milliseconds: delay))
    stopClocks(of: others)
    for voter in voters { trial.command(.cut(from: leader, to: voter, true)) }
    try trial.advance(milliseconds: Self.roundMilliseconds)
    trial.setAllLinks(.steady)
    guard try electAndIsolate(follower, voters: voters) else { return }
    try append(trial.choices.next(in: 1...6), at: follower)
    guard try electAndIsolate(leader, voters: others) else { return }
    trial.command(.setLink(from: leader, to: follower, .losingEverything))
    trial.heal()
    let arrival = trial.watch(Watch(.received, on: follower, peer: leader)) { [unowned trial] _, _ in
      trial.command(.setLink(from: leader, to: follower, .steady))
    }
    try append(8, at: leader)
    _ = try trial.advance(until: { commitIndex(follower) > snapshotIndex(leader) }, withinMilliseconds: delay)
    trial.unwatch(arrival)
  }
}
