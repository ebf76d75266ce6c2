import Checkers
import LabKit
import Runner
import Workloads

/// What a cluster must do after its faults while nothing is proposed. Proposals would hide a missing retry or needless elections.
extension RaftCluster {
  /// Longer than any election timeout.
  static let stableMilliseconds: Int = RaftBounds.longestElectionTimeoutMilliseconds + 300

  /// Requires the nodes to catch up with a leader, and that leader to stay, in some seeds with a bare majority.
  func requireSettling() throws {
    let (leader, members) = try awaitGroup(among: trial.survivors)
    var nodes = members
    if stage != .leaderElection { try checker.requireCatchingUp(nodes, to: commitIndex(leader)) }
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

  /// Delayed messages and returning nodes may still cause elections, so any long enough stretch will do.
  private func requireLastingLeader(among nodes: [Int]) throws {
    let end = trial.nowMilliseconds + trial.timeLimit(RaftBounds.progressSeconds * 1_000)
    while true {
      let (leader, nodes) = try awaitGroup(among: nodes)
      let term = term(leader)
      let hasChanged = try trial.advance(
        until: { !isLeader(leader) || nodes.contains { self.term($0) != term } },
        withinMilliseconds: Self.stableMilliseconds)
      guard hasChanged else { return try checker.requireNoCandidate(among: nodes, under: leader) }
      guard trial.nowMilliseconds < end else {
        throw checker.unstableLeader(leader, term: term, among: nodes)
      }
    }
  }
}
