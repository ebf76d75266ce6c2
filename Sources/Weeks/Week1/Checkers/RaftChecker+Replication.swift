import Checkers
import LabKit
import Runner
import Workloads

/// What stage 1B's scripts require.
extension RaftChecker {
  /// How many concurrent proposals `RaftBounds.concurrentSeconds` is for.
  static let concurrentCommands: Int = 20

  /// `minority` begins with its leader.
  func requireNoCommit(beyond commit: Int, of commands: [UInt64], in minority: [Int]) throws {
    for node in minority
    where commitIndex(node) > commit || commands.contains(where: { hasApplied(node, $0) }) {
      throw violation(
        node == minority[0] ? .commitNeedsMajority : .followerCommitsAfterLeader,
        """
        n\(node) advanced its commit index to \(commitIndex(node)), although it could reach only \
        \(minority.count) of \(trial.nodeCount) nodes.
        """, about: [Subject(.entry, commit + 1)], at: [node])
    }
  }

  /// Waits until all nodes have applied some commands, unless their leader loses its term.
  func requireConcurrentCommands(_ commands: [UInt64], at leader: Int, term: Int) throws {
    func isDone() -> Bool {
      commands.allSatisfy { command in trial.nodes.allSatisfy { hasApplied($0, command) } }
    }
    let batches = (commands.count + Self.concurrentCommands - 1) / Self.concurrentCommands
    let seconds = batches * RaftBounds.concurrentSeconds
    try require(
      trial.advance(until: isDone, withinMilliseconds: seconds * 1_000)
        || self.term(leader) != term, .noProgressProposalsLost,
      """
      \(commands.count) commands were proposed to n\(leader) at the same time, but not all were applied within \
      \(seconds) s. Nodes: \(describe(Array(trial.nodes)))
      """, about: stalledEntry(among: trial.nodes), at: stalledNodes(among: trial.nodes))
  }

  func requireCatchUp(of laggard: Int, beyond shared: Int, from leader: Int, hasHappened: Bool) throws {
    try require(
      hasHappened, .noProgressNodeDoesNotCatchUp,
      """
      n\(laggard) did not catch up, although it could reach the leader n\(leader) for \
      \(RaftBounds.progressSeconds) s. Nodes: \(describe(Array(trial.nodes)))
      """, about: [Subject(.entry, shared + 1)], at: [laggard, leader])
  }

  /// Waits until all nodes have applied a command.
  func requireLargeCommand(_ command: UInt64, bytes size: Int, at leader: Int) throws {
    let isApplied = try trial.advance(
      until: { trial.nodes.allSatisfy { hasApplied($0, command) } },
      withinMilliseconds: RaftBounds.progressSeconds * 1_000)
    guard isLeader(leader) else { throw NotExercised("n\(leader) did not stay the leader") }
    try require(
      isApplied, .noProgressNoCommandIsApplied.headed("No progress: a large command is not applied"),
      """
      A command of \(size) bytes proposed to n\(leader) was not applied by all nodes within \
      \(RaftBounds.progressSeconds) s without faults. Nodes: \(describe(Array(trial.nodes)))
      """, about: stalledEntry(among: trial.nodes), at: stalledNodes(among: trial.nodes))
  }
}
