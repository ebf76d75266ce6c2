import LabKit
import Runner
import Workloads

/// A stage of week 1, which decides the faults that a cluster must tolerate.
enum RaftStage {
  case leaderElection, logReplication, persistence, logCompaction, keyValueService, administration

  /// Whether nodes must persist their state.
  var isDurable: Bool { self != .leaderElection && self != .logReplication }

  /// The most proposals that each leader usually gets between two faults.
  var maxProposals: Int {
    switch self {
    case .leaderElection: 0
    case .logReplication, .persistence, .keyValueService: 3
    case .logCompaction: 25
    case .administration: 12
    }
  }

  /// How often a leader may get up to 100 proposals at once. Without snapshots, a follower needs every one of them.
  var maxBursts: Int {
    switch self {
    case .leaderElection, .keyValueService: 0
    case .logReplication, .persistence, .administration: 1
    case .logCompaction: 4
    }
  }
}

extension RaftCluster {
  func continueScript() throws { try injectFaults(rounds: 8) }

  /// Ends the faults, and lets the last delayed message arrive.
  func endFaults() throws {
    trial.healNetwork()
    trial.restartCrashedNodes()
    try trial.advance(milliseconds: 1_300)
    trial.restartCrashedNodes()
  }

  func requireGoals() throws {
    if trial.hasRandomFaults { try requireSettling() }
    try requireProgress(commands: 2)
    if extraChecks.contains(.proposalReplies) { try requireAnswers() }
    if extraChecks.contains(.discarding) { try checker.requireCompactLogs() }
  }

  /// Each node's state is checked when it restarts, and it must apply every entry again before it can apply a new one.
  func audit() throws {
    if samples(.resending, "resending", oneIn: 4) { try requireNoResending() }
    guard stage.isDurable else { return }
    try trial.restartForAudit(trial.survivors)
    if !hasLongBacklog { try requireProgress(commands: 1) }
    if samples(.membershipChange, "change", oneIn: 4) { try requireMembershipChange() }
    if samples(.discarding, "discarding", oneIn: 8) { try requireDiscardedEntries() }
    if samples(.discarding, "discarded-ids", oneIn: 8) { try requireDiscardedIDs() }
  }

  /// Whether this run ends with a check that needs all nodes.
  private func samples(_ check: ExtraCheck, _ name: String, oneIn period: Int) -> Bool {
    let isWhole = trial.lostNodes.isEmpty && !hasLongBacklog
    return extraChecks.contains(check) && isWhole && Swarm(trial).samples(name, oneIn: period)
  }

  private func requireProgress(commands: Int) throws {
    switch stage {
    case .leaderElection: try awaitLeader()
    case .administration: try agreeAmongMembers()
    case .logReplication, .persistence, .logCompaction, .keyValueService: try agree(on: commands)
    }
  }
}
