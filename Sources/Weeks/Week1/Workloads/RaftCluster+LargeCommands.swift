import Checkers
import LabKit
import Runner
import Workloads

/// Follows large commands through the messages and the disks, where a node's own status cannot hide them.
extension RaftCluster {
  private static let commandBytes: Int = 4_096

  /// Requires the leader to stop sending a command once every follower has it.
  func requireNoResending() throws {
    try trial.endScript()
    trial.healNetwork()
    trial.restartCrashedNodes()
    try agree()
    let leader = try awaitLeader()
    let leaderTerm = term(leader)
    let value = LargeValue(trial, size: Self.commandBytes, named: "a large command")
    propose(to: leader, payload: value.bytes)
    try agree()
    try trial.require(value, resentAtMost: RaftBounds.mostCopiesToAPeer, citing: .entriesAreNotResent) {
      try agree(on: 10)
      return isLeader(leader) && term(leader) == leaderTerm
    }
  }

  /// Requires old entries to leave the disks, and a follower that has missed them to catch up from a snapshot.
  func requireDiscardedEntries() throws {
    let leader = try awaitLeader()
    let away = trial.choices.element(of: trial.nodes.filter { $0 != leader })
    let value = LargeValue(trial, size: 8 * Self.commandBytes, named: "the entries that it has compacted")
    let commands = try trial.without(away) { others in
      let bytes = value.bytes
      let commands = stride(from: 0, to: bytes.count, by: Self.commandBytes).map { start in
        propose(to: leader, payload: Array(bytes[start..<start + Self.commandBytes]))
      }
      // Together, these are more entries than any node may keep.
      for _ in 0..<4 { try burst(RaftBounds.mostAppliedEntries / 4 + 2, among: others) }
      try checker.requireCompactLogs()
      try trial.require(
        value, goneFromDisksOf: others, withinMilliseconds: RaftBounds.progressSeconds * 1_000,
        citing: .logIsCompacted.headed("Compacted entries leave the disk"))
      return commands
    }
    try agree()
    try checker.requireSnapshot(at: away, from: leader, replacing: commands)
  }
}
