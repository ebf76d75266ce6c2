import Checkers
import LabKit
import Runner
import Workloads

/// What stage 1D's scripts require.
extension RaftChecker {
  /// Requires a node that was down to have skipped some commands.
  func requireSnapshot(at away: Int, from leader: Int, replacing commands: [UInt64]) throws {
    // A node can output `.restored` at any time, so the snapshot must have replaced these very entries.
    guard let index = commands.compactMap({ indices[$0] }).min(),
      !skippedEntries.contains(where: { $0.node == away && $0.indices.contains(index) })
    else { return }
    throw violation(
      .snapshotsAreSent,
      "n\(away) was down while the others compacted entry \(index), but later applied it instead of a snapshot.",
      about: [Subject(.entry, index)], at: [away, leader])
  }

  /// Requires more installed snapshots than `before`.
  func requireInstallation(at away: Int, from leader: Int, missing count: Int, beyond before: Int) throws {
    try require(
      installations > before, .snapshotsAreSent,
      """
      n\(away) missed \(count) entries but caught up without a snapshot, so the other nodes did not compact \
      their logs.
      """, at: [away, leader])
  }

  func requireRestoredSnapshots() throws {
    for node in trial.nodes where snapshotIndex(node) > 0 && restoredTo[node] == 0 {
      throw violation(
        .restartedNodeRestoresItsSnapshot,
        """
        n\(node) has a snapshot up to index \(snapshotIndex(node)), but has not output \
        `.restored` since it started.
        """, about: [Subject(.entry, snapshotIndex(node))], at: [node])
    }
  }

  func requireFollower(_ node: Int, of leader: Int) throws {
    try require(
      !isCandidate(node), .candidateFollowsLeaderOfItsTerm,
      """
      n\(node) is still a candidate in term \(term(node)), although it received a message from \
      n\(leader), the leader of that term.
      """, at: [node, leader])
  }

  func steppedDown(_ new: Int, term: Int, onDelayedMessageOf old: Int) -> Violation {
    violation(
      .requestsFromOlderTermsAreRejected,
      """
      n\(new), leader of term \(term), stepped down on a delayed message that n\(old) sent as leader of \
      an older term. Now: \(describe([new]))
      """, at: [new, old])
  }

  /// Requires each node to hold few applied entries.
  func requireCompactLogs() throws {
    let allowed = RaftBounds.mostAppliedEntries
    for node in trial.nodes where trial.isUp[node] && commitIndex(node) - snapshotIndex(node) > allowed {
      throw violation(
        .logIsCompacted,
        """
        n\(node) has commit index \(commitIndex(node)) and its snapshot ends at \(snapshotIndex(node)), \
        so its log still has \(commitIndex(node) - snapshotIndex(node)) applied entries. At most \
        \(allowed) are allowed.
        """, at: [node])
    }
  }

  /// Requires a disk to have grown by less than the ids of the commands that were compacted meanwhile.
  func requireGrowth(_ growth: Int, onDiskOf node: Int, below idBytes: Int, commands: Int) throws {
    try require(
      growth < idBytes,
      .logIsCompacted.headed(
        "Compacted entries leave the disk", rule: "A node must discard a compacted entry, including its id."),
      """
      The disk of n\(node) grew by \(growth) bytes during \(commands) commands without payloads, although its \
      snapshot covers them all. Their random ids alone take \(idBytes) bytes.
      """, at: [node])
  }

  /// Requires every node to have compacted its log.
  func requireSnapshots() throws {
    for node in trial.nodes where snapshotIndex(node) == 0 {
      throw violation(
        .logIsCompacted,
        "n\(node) has committed up to index \(commitIndex(node)) but has no snapshot.", at: [node])
    }
  }

  /// `silence` is the milliseconds from the leader's last message to the follower's election.
  func requireTimerReset(at follower: Int, by leader: Int, silence: Int) throws {
    // No election timeout is as short as the shortest heartbeat interval.
    try require(
      silence >= RaftBounds.heartbeatMilliseconds.lowerBound,
      .healthyLeaderStaysLeader.headed(
        "The leader's requests reset the election timer",
        rule:
          "Every request from the leader must reset the election timer, also a snapshot or a rejected one."),
      "n\(follower) started an election only \(silence) ms after it heard from the leader n\(leader).",
      at: [follower, leader])
  }
}
