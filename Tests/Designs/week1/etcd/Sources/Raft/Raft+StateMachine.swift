import LabKit

/// Applying entries, and taking and installing snapshots.
extension Raft {
  mutating func commit(upTo index: Int, _ context: inout Context<Self>) {
    committed = max(committed, index)
    while applied < committed, let entry = log.entry(at: applied + 1) {
      applied += 1
      context.output(.applied(index: applied, term: entry.term, command: entry.command))
    }
  }

  /// Replaces the entries up to an applied index with the state machine's snapshot.
  public mutating func compact(upTo index: Int, snapshot data: [UInt8], _ context: inout Context<Self>) {
    guard let last = log.entry(at: index) else { return }
    let snapshot = Snapshot(index: index, term: last.term, members: log.members(at: index), data: data)
    log = Log(snapshot, entries: log.slice(from: index + 1))
    persistLog(&context)
  }

  mutating func install(_ snapshot: Snapshot, _ context: inout Context<Self>) {
    guard snapshot.index > committed else { return }
    if log.term(at: snapshot.index) == snapshot.term { return commit(upTo: snapshot.index, &context) }
    log = Log(snapshot)
    persistLog(&context)
    restoreStateMachine(&context)
  }

  mutating func restoreStateMachine(_ context: inout Context<Self>) {
    committed = log.snapshot.index
    applied = log.snapshot.index
    context.output(.restored(index: applied, snapshot: log.snapshot.data))
  }
}
