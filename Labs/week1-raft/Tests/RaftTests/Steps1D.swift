import LabKit
import Raft
import Testing

/// The tests that `lab next` runs for the steps of 1D.
@Suite(.serialized) struct Steps1D {
  @Test func appliedEntriesAreDiscarded() throws {
    let run = try Replicas()
    for _ in 0..<2 {
      try run.fillLog()
      try run.propose(2)
      for node in run.cluster.nodes {
        let replica = run.cluster.node(node)
        let covered = run.cluster.status(node).snapshotIndex
        let isGone = replica?.entry(at: 1) == nil && replica?.entry(at: covered) == nil
        try #require(isGone, "expected n\(node) to report no entries up to \(covered), but it has some")
        let (index, command) = (run.appliedIndex(node), run.lastCommand)
        try #require(
          replica?.entry(at: index)?.digest == command,
          "expected n\(node) to report command \(command) at index \(index), but it does not")
      }
    }
  }

  @Test func snapshotSurvivesRestart() throws {
    let run = try Replicas()
    try run.fillLog()
    // The first restart finds no entries after the snapshot, and the second finds some.
    for _ in 0..<2 {
      let index = run.appliedIndex(try run.cluster.waitForLeader())
      for node in run.cluster.nodes {
        try run.expectRestored(node)
        try run.expectLastIndex(of: node, atLeast: index)
      }
      try run.propose(3)
    }
  }

  @Test func followerCatchesUpFromSnapshot() throws {
    let run = try Replicas()
    try run.propose(3)
    let (leader, behind, other) = try run.roles()
    try run.cluster.crash(behind)
    try run.fillLog()
    // The remaining node has only a snapshot, and must still win against the outdated log.
    try run.cluster.crash(leader)
    try run.cluster.restart(behind)
    let seen = try run.cluster.waitForLeader()
    try #require(seen == other, "expected n\(other) to win with its newer log, but n\(seen) won")
    try run.expectApplied(run.appliedIndex(other))
    try run.expectRestored(behind)
    try run.propose(3)
  }

  @Test func snapshotOfOlderTermIsRejected() throws {
    let run = try Replicas()
    let (leader, behind, other) = try run.roles()
    try run.catchUpWithLateSnapshot(behind, from: leader)
    // The third node misses a command, so only the snapshot's receiver can win the next election.
    try run.cluster.crash(other)
    try run.propose()
    try run.cluster.crash(leader)
    try run.cluster.restart(other)
    try run.propose()
    try run.expectNoHarmFromLateMessages()
  }

  @Test func lateRequestsChangeNothing() throws {
    let run = try Replicas()
    try run.propose()
    // When this AppendEntries request arrives, its entry is inside the followers' snapshots.
    try run.proposeOne(isLate: true)
    let (leader, behind, _) = try run.roles()
    try run.catchUpWithLateSnapshot(behind, from: leader)
    try run.expectNoHarmFromLateMessages()
  }
}

/// Gets one command at a time, so that only a node that is down falls behind a snapshot.
private final class Replicas {
  /// Long enough for several elections.
  private static let lateMilliseconds: Int = 12_000

  let cluster: StepCluster<Replica<Raft>>
  private(set) var lastCommand: UInt64 = 0

  init() throws { cluster = try StepCluster() }

  /// The leader and its two followers.
  func roles() throws -> (Int, Int, Int) {
    let leader = try cluster.waitForLeader()
    let followers = cluster.others(than: leader)
    return (leader, followers[0], followers[1])
  }

  func appliedIndex(_ node: Int) -> Int { cluster.node(node)?.ledger.index ?? 0 }

  private func haveApplied(_ index: Int) -> Bool {
    let indices = Set(cluster.running.map(appliedIndex))
    return indices.count == 1 && indices.allSatisfy { $0 >= index }
  }

  func expectLastIndex(of node: Int, atLeast index: Int) throws {
    let seen = cluster.status(node).lastIndex
    try #require(seen >= index, "expected n\(node)'s last index to be at least \(index), but saw \(seen)")
  }

  /// Compares the status with what the node's state machine has received.
  private func expectStatus(_ node: Int) throws {
    let (index, seen) = (appliedIndex(node), cluster.status(node).commitIndex)
    try #require(seen == index, "expected n\(node) to report commit index \(index), but saw \(seen)")
    try expectLastIndex(of: node, atLeast: index)
  }

  func expectApplied(_ minIndex: Int) throws {
    try cluster.wait { haveApplied(minIndex) }
    let index = cluster.running.map { cluster.status($0).commitIndex }.reduce(minIndex, max)
    let first = cluster.running[0]
    for node in cluster.running {
      let seen = appliedIndex(node)
      try #require(seen == index, "expected n\(node)'s state machine at index \(index), but saw \(seen)")
      try expectStatus(node)
      let isSame = cluster.node(node)?.ledger == cluster.node(first)?.ledger
      try #require(isSame, "expected the same state on n\(first) and n\(node), but they differ")
    }
  }

  func propose(_ count: Int = 1) throws {
    for _ in 0..<count { try proposeOne(isLate: false) }
  }

  /// If `isLate`, the leader's first messages about the command arrive much later.
  func proposeOne(isLate: Bool) throws {
    let index = cluster.status(try cluster.waitForLeader()).lastIndex + 1
    // A change of leader can lose a proposal.
    for _ in 0..<3 {
      let leader = try cluster.waitForLeader()
      lastCommand += 1
      try cluster.setDelay(milliseconds: isLate ? Self.lateMilliseconds : 2)
      try cluster.request(.propose(Command(id: lastCommand)), to: leader)
      try cluster.setDelay(milliseconds: 2)
      if try cluster.wait(milliseconds: 3_000, until: { haveApplied(index) }) { break }
    }
    try expectApplied(index)
  }

  /// Stops right after every running node has taken a new snapshot.
  func fillLog() throws {
    for (node, old) in cluster.running.map({ ($0, cluster.status($0).snapshotIndex) }) {
      for _ in 0...RaftBounds.mostAppliedEntries where cluster.status(node).snapshotIndex <= old {
        try propose()
      }
      let seen = cluster.status(node).snapshotIndex
      try #require(seen > old, "expected a new snapshot on n\(node), but its index is still \(seen)")
    }
  }

  /// Restarts the node.
  func expectRestored(_ node: Int) throws {
    let index = cluster.status(node).snapshotIndex
    try cluster.restart(node)
    let seen = appliedIndex(node)
    try #require(seen >= index, "expected n\(node) to restore index \(index) on start, but saw \(seen)")
    try expectStatus(node)
  }

  /// The first snapshot for `behind` is delayed, so it catches up through a later one.
  func catchUpWithLateSnapshot(_ behind: Int, from leader: Int) throws {
    try cluster.crash(behind)
    try fillLog()
    try propose(3)
    // Some leaders send the snapshot with every command, and others only after a rejection.
    try proposeOne(isLate: true)
    try cluster.restart(behind)
    try cluster.wait { cluster.status(behind).leader != nil || appliedIndex(behind) > 0 }
    try cluster.setDelay(milliseconds: Self.lateMilliseconds)
    try cluster.advance(milliseconds: 3)
    try cluster.setDelay(milliseconds: 2)
    try expectApplied(appliedIndex(leader))
  }

  func expectNoHarmFromLateMessages() throws {
    let leader = try cluster.waitForLeader()
    let before = cluster.running.map { ($0, appliedIndex($0)) }
    try cluster.wait(milliseconds: Self.lateMilliseconds) {
      cluster.status(leader).role != .leader || before.contains { appliedIndex($0) < $1 }
    }
    let role = cluster.status(leader).role
    try #require(role == .leader, "expected n\(leader) to stay leader, but a late message deposed it")
    for (node, index) in before {
      let seen = appliedIndex(node)
      try #require(
        seen >= index, "expected n\(node) to stay at index \(index), but a late message set it to \(seen)")
    }
    try propose(2)
  }
}
