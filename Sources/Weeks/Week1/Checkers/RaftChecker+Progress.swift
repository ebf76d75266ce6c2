import Checkers
import LabKit
import Runner
import Workloads

/// What a cluster must achieve in time, in every stage.
extension RaftChecker {
  /// Waits for a leader that a majority of `nodes` could have elected and that they all follow.
  func requireLeader(followedBy nodes: [Int], withinMilliseconds limit: Int) throws -> Int {
    let earlierTerms = (0...trial.nodeCount).map(term)
    var up: [Int] { nodes.filter { trial.isUp[$0] } }
    func agreed() -> Int? {
      guard let leader = leader(among: up) else { return nil }
      return up.allSatisfy { term($0) == term(leader) && ($0 == leader || !isLeader($0)) } ? leader : nil
    }
    if try trial.advance(until: { agreed() != nil }, withinMilliseconds: limit), let leader = agreed() {
      return leader
    }
    throw stuckInOlderTerm(among: up, earlierTerms: earlierTerms, seconds: limit / 1_000)
      ?? violation(
        .noProgressNoLeader.headed("No progress: no leader that all nodes follow"),
        "These nodes did not agree on a leader within \(limit / 1_000) s without new faults: \(describe(nodes))",
        at: leaderFirst(nodes))
  }

  /// Waits for a leader of a term newer than `term` among connected nodes.
  func awaitNewLeader(
    among nodes: [Int], after term: Int, citing requirement: Requirement = .noProgressNoNewLeader
  ) throws -> Int {
    let limit = RaftBounds.progressSeconds * 1_000
    func newer() -> Int? { leader(among: nodes).flatMap { self.term($0) > term ? $0 : nil } }
    guard try trial.advance(until: { newer() != nil }, withinMilliseconds: limit), let leader = newer() else {
      throw violation(
        requirement,
        """
        No new leader was elected within \(limit / 1_000) s of losing the leader of term \(term). Nodes: \
        \(describe(nodes))
        """, at: nodes)
    }
    return leader
  }

  /// A service must pass on its Raft's outputs, or the checkers cannot see what it applies.
  func requireOutputs() throws {
    let committing = trial.nodes.filter { trial.isUp[$0] && commitIndex($0) > 0 }
    func silent() -> Int? { committing.first { !nodesWithOutputs.contains($0) } }
    guard silent() != nil else { return }
    _ = try trial.advance(until: { silent() == nil }, withinMilliseconds: RaftBounds.progressSeconds * 1_000)
    guard let node = silent() else { return }
    throw violation(
      .appliedEntriesAreOutput,
      """
      A node must pass each of its Raft's outputs to `context.output`. n\(node) has committed up to \
      index \(commitIndex(node)), but has output nothing.
      """, at: [node])
  }

  /// Waits for the reply to a proposal, unless its node crashes.
  func requireReply(toProposal request: SentRequest) throws {
    try require(
      trial.advance(until: { request.isAnswered || request.isInterrupted }, withinMilliseconds: 1_000),
      .everyProposalGetsReply,
      """
      n\(request.node) did not reply to a proposal within 1000 ms. A node that is not the leader must reply \
      `.notLeader`.
      """, at: [request.node])
  }

  /// Waits until some nodes have applied up to an index, without a new proposal.
  func requireCatchingUp(_ nodes: [Int], to index: Int) throws {
    // A later leader without a no-op may not know that the entry is committed.
    var goal: Int? { leader(among: nodes).map { min(index, commitIndex($0)) } }
    var laggard: Int? { goal.flatMap { goal in nodes.first { appliedTo[$0] < goal } } }
    _ = try trial.advance(until: { laggard == nil }, withinMilliseconds: RaftBounds.progressSeconds * 1_000)
    guard let laggard, let goal else { return }
    throw violation(
      safety.firstMissingIndex(on: NodeID(laggard)) == nil
        ? .committedEntriesAreApplied : .followersApplyCommands,
      """
      A node must catch up even if no new command is proposed. After \(RaftBounds.progressSeconds) s without \
      faults, n\(laggard) has applied up to index \(appliedTo[laggard]), but the leader has committed up to \
      \(goal).
      """, about: stalledEntry(among: [laggard]), at: stalledNodes(among: nodes))
  }

  func requireNoCandidate(among nodes: [Int], under leader: Int) throws {
    guard let candidate = nodes.first(where: isCandidate) else { return }
    throw violation(
      .healthyLeaderStaysLeader.headed(
        "A candidate follows the leader of its term",
        rule: "A candidate must become a follower when it hears from the leader of its term."),
      """
      n\(candidate) is still a candidate in term \(term(leader)), which n\(leader) has led for \
      \(RaftCluster.stableMilliseconds) ms.
      """, at: [candidate, leader])
  }

  func unstableLeader(_ leader: Int, term: Int, among nodes: [Int]) -> Violation {
    violation(
      .healthyLeaderStaysLeader.headed("A connected majority keeps a stable leader"),
      """
      A majority has been connected for \(RaftBounds.progressSeconds) s, but no leader has lasted for \
      \(RaftCluster.stableMilliseconds) ms. The latest was n\(leader) in term \(term). Nodes: \(describe(nodes))
      """, at: [leader])
  }

  func requireAllApplied(underLoad commands: [UInt64]) throws {
    let applied = commands.count { command in trial.nodes.allSatisfy { hasApplied($0, command) } }
    try require(
      applied == commands.count, .noProgressUnderLoad,
      "Only \(applied) of \(commands.count) commands were applied by all nodes.",
      about: stalledEntry(among: trial.nodes), at: stalledNodes(among: trial.nodes))
  }
}
