import LabKit
import Runner

extension RaftCluster {
  /// Figure 8 for leaders that append a no-op or send batches.
  ///
  /// A no-op hides the bug if it arrives together with the old entries. So there are more old entries than fit in a batch,
  /// and each follower is cut off from the leader after its first batch.
  func playFigure8(backlog: Int) throws {
    hasLongBacklog = backlog > 20
    if hasLongBacklog { trial.cancelHandOver() }
    try trial.withoutHandOver { try overwriteReplicatedEntry(backlog: backlog) }
    if !hasLongBacklog { try endScript() }
  }

  private func overwriteReplicatedEntry(backlog: Int) throws {
    let (first, others) = try startSteadyCluster()
    let (rival, voters) = (others[0], Array(others[1..<trial.majority]))
    let (index, oldTerm) = (lastIndex(first) + 1, term(first))
    // (a) and (b): two leaders append different entries at one index. Large commands fill batches that count bytes.
    trial.isolate([first])
    try append(backlog, at: first, payloadBytes: backlog == 5 ? 4_096 : 0)
    guard try electAndIsolate(rival, voters: voters) else { return }
    try append(1, at: rival)
    // (c) The first leader returns and copies its old entry to a majority.
    guard try electAndIsolate(first, voters: voters) else { return }
    let hasEntry = StatusCondition(field: RaftStatus.Field.lastIndex.rawValue, .roseTo, index)
    let watches = voters.map { voter in
      trial.watch(Watch(.statusChanged, on: voter, where: [hasEntry])) { [unowned trial] _, _ in
        trial.command(.cut(from: first, to: voter, true))
      }
    }
    trial.partition([[first] + voters])
    let isOnMajority = try trial.advance(
      until: { voters.allSatisfy { entryTerm($0, at: index) == oldTerm } }, withinMilliseconds: 3_000)
    try trial.advance(milliseconds: Self.roundMilliseconds)
    for watch in watches { trial.unwatch(watch) }
    // (d) The rival wins without that entry.
    guard isOnMajority, try electAndIsolate(rival, voters: voters) else { return }
    trial.reachSituation()
  }
}
