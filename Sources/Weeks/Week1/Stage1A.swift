import Checkers
import Curriculum
import LabKit
import Runner
import Workloads

extension Stage {
  /// 1A: leader election (Raft, 5.2).
  static let leaderElection = Stage(
    "1A", "Leader election", needs: [], hours: 5,
    scenarios: [elect, reelect, majority, seven, tie, heard, idle], exploration: .leaderElection)

  private static let elect = Scenario(
    "1A.elect", "a cluster elects one leader and keeps it", points: 3,
    bound: "the same leader for at least \(RaftBounds.stableSeconds) s", seeds: 48, program: "raft",
    clusterSizes: [3, 4, 5, 7], fullSeeds: FullSeeds(handsOver: false), recovers: false,
    workload: { RaftCluster($0, in: .leaderElection) },
    script: { trial, cluster in
      let leader = try cluster.awaitLeader()
      let term = cluster.term(leader)
      let jumps = Swarm(trial).shapeHas("wall-clock-jumps")
      for _ in 0..<RaftBounds.stableSeconds {
        for node in trial.nodes where jumps { trial.jumpWallClock(of: node) }
        try trial.advance(milliseconds: 1_000)
      }
      try cluster.checker.requireStillLeader(leader, term: term)
    })

  private static let reelect = Scenario(
    "1A.reelect", "re-election after the leader crashes or is isolated", points: 3, seeds: 80,
    program: "raft",
    clusterSizes: [3, 4, 5, 7], fullSeeds: FullSeeds(lastingFaultsOneIn: 2, clusterSizes: [3, 4, 5, 6, 7]),
    faultRounds: 15,
    workload: { RaftCluster($0, in: .leaderElection) },
    script: { trial, cluster in
      let downtime = Swarm(trial).shape("follower-downtime", 0, in: 0...RaftCluster.maxDowntimeMilliseconds)
      if downtime > 0 {
        try trial.withoutHandOver { try cluster.restartFollower(afterMilliseconds: downtime) }
      }
      for _ in 0..<3 {
        let old = try cluster.awaitLeader()
        let oldTerm = cluster.term(old)
        let crashes = trial.choices.chance(partsPerMillion: 500_000)
        if crashes { trial.crash(old) } else { trial.isolate([old]) }
        let others = trial.nodes.filter { $0 != old }
        try trial.advance(milliseconds: 1)
        let new = try cluster.checker.awaitNewLeader(among: others, after: oldTerm)
        try trial.advance(milliseconds: trial.choices.next(in: 0...1_000))
        if crashes { trial.boot(old) } else { trial.heal() }
        try cluster.awaitLeader()
        try cluster.checker.requireStepDown(of: old, from: oldTerm, reaching: new)
      }
    })

  private static let majority = Scenario(
    "1A.majority", "no node becomes leader without a majority", points: 2,
    bound: "no leader in a minority partition",
    program: "raft", clusterSizes: [3, 4, 5, 7], recovers: false,
    workload: { RaftCluster($0, in: .leaderElection, startsNodes: false) }
  ) { trial, cluster in
    if cluster.plays("late-votes") {
      try cluster.deliverVotesInLaterTerm()
      return try cluster.electAfterLongQuorumLoss()
    }
    let minority = Array(trial.choices.shuffled(Array(trial.nodes)).prefix(trial.nodeCount / 2))
    let rest = trial.nodes.filter { !minority.contains($0) }
    // The partition is there from the start. Half of an even number is not a majority either.
    trial.partition([minority, rest])
    trial.boot(trial.nodes)
    if rest.count >= trial.majority { try cluster.awaitLeader(among: rest) }
    try trial.advance(milliseconds: 4_000)
    try cluster.checker.requireNoLeader(in: minority)
    trial.heal()
    try cluster.awaitLeader()
  }
  .reaching("a candidate receives the votes from its earlier election")

  private static let seven = Scenario(
    "1A.seven", "three of seven nodes are repeatedly isolated", points: 2, seeds: 32, program: "raft",
    clusterSizes: [7], fullSeeds: nil, recovers: false,
    workload: { RaftCluster($0, in: .leaderElection) },
    script: { trial, cluster in
      try cluster.awaitLeader()
      for _ in 0..<6 {
        let cut = Array(trial.choices.shuffled(Array(trial.nodes)).prefix(3))
        trial.isolate(cut)
        try cluster.awaitLeader(among: trial.nodes.filter { !cut.contains($0) })
        try trial.advance(milliseconds: trial.choices.next(in: 0...500))
      }
      trial.heal()
      try cluster.awaitLeader()
    })

  private static let tie = Scenario(
    "1A.tie", "split votes are resolved", points: 2, program: "raft", clusterSizes: [3, 4, 5],
    recovers: false,
    workload: { RaftCluster($0, in: .leaderElection, startsNodes: false) }
  ) { trial, cluster in
    cluster.checker.statusChanged = { [unowned cluster, unowned trial] node, _, _ in
      let candidates = trial.nodes.count { cluster.isCandidate($0) && cluster.term($0) == cluster.term(node) }
      if candidates > 1 { trial.reachSituation() }
    }
    // With equal delays and one start, nodes with a fixed timeout always campaign together.
    trial.setAllLinks(LinkProfile(delayMicroseconds: 5_000...5_000))
    trial.boot(trial.nodes)
    try cluster.awaitLeader()
    // Random faults begin with all nodes up.
    try trial.handOverIfPlanned()
    try cluster.forceSplitVote()
  }
  .reaching("two nodes are candidates in the same term")

  private static let heard = Scenario(
    "1A.heard", "a leader learns of a higher term from a reply", points: 1, seeds: 48, program: "raft",
    clusterSizes: [3, 4, 5], recovers: false,
    workload: { RaftCluster($0, in: .leaderElection) }
  ) { trial, cluster in
    let leader = try cluster.awaitLeader()
    let away = trial.choices.element(of: trial.nodes.filter { $0 != leader })
    trial.isolate([away])
    // Alone, it campaigns in newer and newer terms; with pre-vote it would not, and there would be nothing to hear.
    let hasCampaigned = try trial.advance(
      until: { cluster.term(away) >= cluster.term(leader) + 2 }, withinMilliseconds: 6_000)
    guard hasCampaigned else {
      trial.heal()
      try cluster.awaitLeader()
      // Pre-vote avoids the situation, but a follower that never starts an election must not pass for that.
      try trial.handOverIfPlanned()
      return try cluster.replaceLeader()
    }
    trial.reachSituation()
    // Its clock almost stops, so it asks for no votes, and only its replies show its term.
    cluster.setClocks(of: [away], driftPartsPerMillion: -999_000)
    trial.heal()
    try cluster.awaitLeader()
    cluster.setClocks(of: [away], driftPartsPerMillion: 0)
  }
  .reaching("a follower returns with a higher term than the leader's")

  private static let idleMessages = RaftBounds.idleMessagesASecond

  private static let idle = Scenario(
    "1A.idle", "few messages and no new terms when idle", points: 2,
    bound: "\(idleMessages.lowerBound) to \(idleMessages.upperBound) messages per second", seeds: 16,
    program: "raft",
    clusterSizes: [3], fullSeeds: nil, recovers: false,
    workload: { RaftCluster($0, in: .leaderElection) },
    script: { trial, cluster in
      let leader = try cluster.awaitLeader()
      let before = trial.messagesSent.values.reduce(0, +)
      let term = cluster.term(leader)
      try trial.advance(milliseconds: 10_000)
      let perSecond = (trial.messagesSent.values.reduce(0, +) - before) / 10
      try cluster.checker.requireIdleLeader(leader, term: term, messagesPerSecond: perSecond)
    })
}
