import Checkers
import LabKit
import Runner
import Workloads

/// Follows large commands through the messages and the disks, where a node's own status cannot hide them.
extension RaftCluster {
  private static let commandBytes: Int = 4_096

  /// Requires every node to apply a command with a random payload, which the checker compares.
  func requireWholePayload() throws {
    let size = Swarm(trial).shape("payload-bytes", Self.commandBytes, in: 1...100_000)
    let leader = try awaitLeader()
    let command = propose(to: leader, payload: LargeValue(trial, size: size, named: "a large command").bytes)
    try checker.requireLargeCommand(command, bytes: size, at: leader)
  }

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

  /// Requires the ids of compacted commands to leave the disks too.
  ///
  /// A disk grows and shrinks with every compaction, so this compares its largest size before with its smallest afterwards.
  func requireDiscardedIDs() throws {
    let value = LargeValue(trial, size: 2_800, named: "the entries that it has compacted")
    let ids = value.numbers
    let before = try diskSizesDuringCompaction()
    for start in stride(from: 0, to: ids.count, by: 40) {
      let leader = try awaitLeader()
      for id in ids[start...].prefix(40) { propose(id: UInt64(id), to: leader) }
      try agree()
    }
    let after = try diskSizesDuringCompaction()
    // Commands that a change of leader has lost were never compacted.
    guard ids.allSatisfy({ checker.indices[UInt64($0)] != nil }) else { return }
    for node in trial.nodes {
      let growth = (after.map { $0[node] }.min() ?? 0) - (before.map { $0[node] }.max() ?? 0)
      try checker.requireGrowth(growth, onDiskOf: node, below: value.size, commands: ids.count)
    }
  }

  /// Weighs the disks several times, during more commands than any node may keep.
  private func diskSizesDuringCompaction() throws -> [[Int]] {
    let samples = 5
    return try (0..<samples).map { _ in
      try burst(RaftBounds.mostAppliedEntries / samples + 1)
      try trial.weighDisks()
      return trial.bytesOnDisk
    }
  }
}
