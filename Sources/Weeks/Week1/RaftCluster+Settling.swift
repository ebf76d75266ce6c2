import Checkers
import LabKit
import Runner
import Workloads

/// What a cluster must do after its faults while nothing is proposed. Proposals would hide a missing retry or needless elections.
extension RaftCluster {
  /// Longer than any election timeout.
  private static let stableMilliseconds: Int = RaftBounds.longestElectionTimeoutMilliseconds + 300

  /// Requires the nodes to catch up with a leader, and that leader to stay, in some seeds with a bare majority.
  func requireSettling() throws {
    let (leader, members) = try awaitGroup(among: survivors)
    var nodes = members
    if stage != .leaderElection { try requireCatchingUp(nodes, to: commitIndex(leader)) }
    if stage != .administration, Swarm(trial).shapeHas("bare-majority") {
      nodes = [leader] + trial.choices.shuffled(nodes.filter { $0 != leader }).prefix(trial.majority - 1)
      trial.isolate(trial.nodes.filter { !nodes.contains($0) })
    }
    try requireLastingLeader(among: nodes)
    trial.heal()
  }

  /// Waits for a leader, and returns it with the nodes that must follow it.
  ///
  /// In 1F these are its members, and finding them takes a proposal: a removed node may win an election, and leads until a new
  /// entry lets it commit its removal.
  private func awaitGroup(among nodes: [Int]) throws -> (leader: Int, nodes: [Int]) {
    guard stage == .administration else { return (try awaitLeader(among: nodes), nodes) }
    let leader = try agreeAmongMembers()
    return (leader, members(leader))
  }

  private func requireCatchingUp(_ nodes: [Int], to index: Int) throws {
    // A later leader without a no-op may not know that the entry is committed.
    var goal: Int? { leader(among: nodes).map { min(index, commitIndex($0)) } }
    var laggard: Int? { goal.flatMap { goal in nodes.first { appliedTo[$0] < goal } } }
    _ = try trial.advance(until: { laggard == nil }, withinMilliseconds: RaftBounds.progressSeconds * 1_000)
    guard let laggard, let goal else { return }
    throw Violation(
      safety.firstMissingIndex(on: NodeID(laggard)) == nil
        ? .committedEntriesAreApplied : .followersApplyCommands,
      seen: """
        A node must catch up even if no new command is proposed. After \(RaftBounds.progressSeconds) s without \
        faults, n\(laggard) has applied up to index \(appliedTo[laggard]), but the leader has committed up to \
        \(goal).
        """,
      subjects: stalledEntry(among: [laggard]), nodes: stalledNodes(among: nodes))
  }

  /// Delayed messages and returning nodes may still cause elections, so any long enough stretch will do.
  private func requireLastingLeader(among nodes: [Int]) throws {
    let end = trial.nowMilliseconds + trial.timeLimit(RaftBounds.progressSeconds * 1_000)
    while true {
      let (leader, nodes) = try awaitGroup(among: nodes)
      let term = term(leader)
      let hasChanged = try trial.advance(
        until: { !isLeader(leader) || nodes.contains { self.term($0) != term } },
        withinMilliseconds: Self.stableMilliseconds)
      guard hasChanged else { return try requireNoCandidate(among: nodes, under: leader) }
      guard trial.nowMilliseconds < end else {
        throw Violation(
          .healthyLeaderStaysLeader.headed("A connected majority keeps a stable leader"),
          seen: """
            A majority has been connected for \(RaftBounds.progressSeconds) s, but no leader has lasted for \
            \(Self.stableMilliseconds) ms. The latest was n\(leader) in term \(term). Nodes: \(describe(nodes))
            """,
          nodes: [NodeID(leader)])
      }
    }
  }

  private func requireNoCandidate(among nodes: [Int], under leader: Int) throws {
    guard let candidate = nodes.first(where: isCandidate) else { return }
    throw Violation(
      .healthyLeaderStaysLeader.headed(
        "A candidate follows the leader of its term",
        rule: "A candidate must become a follower when it hears from the leader of its term."),
      seen: """
        n\(candidate) is still a candidate in term \(term(leader)), which n\(leader) has led for \
        \(Self.stableMilliseconds) ms.
        """,
      nodes: [NodeID(candidate), NodeID(leader)])
  }
}
