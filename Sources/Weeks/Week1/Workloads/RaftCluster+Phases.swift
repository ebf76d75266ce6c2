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
    guard trial.handOver != nil else {
      if stage == .leaderElection { return try requireProgress(commands: 0) }
      if trial.isComposed { try requireSettling() }
      return try agree(on: 2)
    }
    // The script's own checks were skipped, so all those of the stage take their place.
    try requireSettling()
    try requireProgress(commands: 2)
    if stage != .leaderElection { try requireAnswers() }
    if stage == .logCompaction { try checker.requireCompactLogs() }
  }

  /// Each node's state is checked when it restarts, and it must apply every entry again before it can apply a new one.
  func audit() throws {
    let swarm = Swarm(trial)
    let isWhole = trial.lostNodes.isEmpty && !hasLongBacklog
    if checksResending, isWhole, swarm.samples("resending", oneIn: 4) { try requireNoResending() }
    guard stage.isDurable else { return }
    try trial.restartForAudit(trial.survivors)
    if !hasLongBacklog { try requireProgress(commands: 1) }
    if checksMembershipChange, isWhole, swarm.samples("change", oneIn: 4) { try requireMembershipChange() }
    if stage == .logCompaction, isWhole, swarm.samples("discarding", oneIn: 8) {
      try requireDiscardedEntries()
    }
  }

  private func requireProgress(commands: Int) throws {
    switch stage {
    case .leaderElection: try awaitLeader()
    case .administration: try agreeAmongMembers()
    case .logReplication, .persistence, .logCompaction, .keyValueService: try agree(on: commands)
    }
  }
}
