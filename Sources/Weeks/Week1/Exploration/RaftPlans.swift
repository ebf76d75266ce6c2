import Localization
import Runner

extension Exploration {
  static let leaderElection: Exploration = raft([
    SearchPlan("elections", "competing elections, the first at n1", members: 3, .electing([.elections: 2])),
    SearchPlan(
      "four-nodes", "an election at n1 in a cluster of even size", members: 4,
      .electing([.elections: 1, .duplicates: 1])),
    SearchPlan(
      "reelection", "an election while n1 is leader", members: 3, after: [.stableLeader],
      .electing([.elections: 1, .heartbeats: 1]).losingMessages),
  ])

  static let logReplication: Exploration = raft([
    SearchPlan(
      "replication", "commands while n1 is leader", members: 3, after: [.stableLeader],
      .committing([.requests: 2, .heartbeats: 1])),
    SearchPlan(
      "duplicates", "a command and a duplicate while n1 is leader", members: 3, after: [.stableLeader],
      .committing([.requests: 1, .heartbeats: 1, .duplicates: 1])),
    SearchPlan(
      "new-leader", "a command and an election while n1 is leader", members: 3, after: [.stableLeader],
      .committing([.requests: 1, .elections: 1, .heartbeats: 1])),
    SearchPlan(
      "conflict", "n1 and the new leader n2 have different entries at index 1", members: 3,
      after: SearchPhase.conflictingLogs,
      .committing([.requests: 1, .heartbeats: 2])),
    SearchPlan(
      "stale-log", "an election while n1 and n2 have different entries at index 1", members: 3,
      after: SearchPhase.conflictingLogs,
      .electing([.elections: 1, .heartbeats: 1]).losingMessages),
  ])

  static let persistence: Exploration = raft([
    SearchPlan(
      "votes", "a crash during elections, the first at n1", members: 3,
      .electing([.elections: 2, .crashes: 1])),
    SearchPlan(
      "entries", "a command, a crash and an election while n1 is leader", members: 3, after: [.stableLeader],
      .committing([.requests: 1, .elections: 1, .crashes: 1])),
    SearchPlan(
      "figure8", "n1 leads again, and has copied its old entry to n3; n2 has a newer one", members: 3,
      after: SearchPhase.conflictingLogs + [.leaderAgain, .oldEntryCopied], .electing([.elections: 1])),
  ])

  private static func raft(_ plans: [SearchPlan]) -> Exploration {
    Exploration(program: "raft", plans: plans) { trial, _ in RaftMonitor(nodes: trial.nodeCount) }
  }
}

extension SearchPhase {
  fileprivate static let stableLeader: SearchPhase = raft(
    [.elections: 1, .heartbeats: 2], reaching: "n1 is leader, and all nodes know it"
  ) { raft in
    raft[1].role == .leader && raft[1].commitIndex == raft[1].lastIndex
      && raft.nodes.allSatisfy { $0 == 1 || raft[$0].leader == 0 && raft[$0].lastIndex == raft[1].lastIndex }
  }

  /// Steps (a) and (b) of the Raft paper's Figure 8, on three nodes.
  fileprivate static let conflictingLogs: [SearchPhase] = [1, 2].map { node in
    raft(
      [.elections: node, .requests: 1], reaching: "n\(node) is leader, with an entry that no other node has"
    ) {
      $0[node].role == .leader && $0[node].lastIndex > 0 && $0[3].lastIndex == 0
    }.among([node, 3]).losingMessages
  }

  fileprivate static let leaderAgain: SearchPhase = raft(
    [.elections: 2, .crashes: 1], reaching: "n1 is leader again, and still has its entry"
  ) { $0[1].role == .leader && $0[1].term > $0[2].term && $0[1].lastIndex > 0 }.among([1, 3]).losingMessages

  fileprivate static let oldEntryCopied: SearchPhase = raft([.heartbeats: 3], reaching: "n3 has n1's entry") {
    $0[3].lastIndex > 0
  }.among([1, 3])

  fileprivate static func electing(_ bounds: [SearchBound: Int]) -> SearchPhase {
    raft(bounds, reaching: "a leader") { !$0.leaders.isEmpty }
  }

  fileprivate static func committing(_ bounds: [SearchBound: Int]) -> SearchPhase {
    raft(bounds, reaching: "a committed command") { $0.hasAppliedCommand }.losingMessages
  }

  private static func raft(
    _ bounds: [SearchBound: Int], reaching goal: Text, where isGoal: @escaping @Sendable (RaftMonitor) -> Bool
  ) -> SearchPhase {
    SearchPhase(bounds, reaching: goal, where: isGoal, requests: \.nextProposals) { raft, node in
      if raft[node].role == .leader { return .heartbeats }
      // The nodes are alike, so any other first candidate would give the same runs under other names.
      return node == 1 || raft.nodes.contains { raft[$0].term > 0 } ? .elections : nil
    }
  }

  fileprivate var losingMessages: SearchPhase {
    var phase = self
    phase.dropsMessages = true
    return phase
  }

  fileprivate func among(_ nodes: [Int]) -> SearchPhase {
    var phase = self
    phase.activeNodes = nodes
    return phase
  }
}
