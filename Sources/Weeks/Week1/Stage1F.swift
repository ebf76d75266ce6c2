import Checkers
import Curriculum
import LabKit
import Runner
import Workloads

extension Stage {
  /// 1F: pre-vote (thesis, 9.6), leadership transfer (3.10) and membership changes
  /// (4.1 and 4.2).
  static let administration = Stage(
    "1F", "Raft extensions", needs: ["1C"], hours: 8, isBonus: true,
    scenarios: [
      transfer, abandoned, preVote, oneWay, members, removed, early, rollback, snapshot, churn,
    ])

  // MARK: Leadership transfer

  private static let transfer = Scenario(
    "1F.transfer", "leadership is transferred to another node", points: 2,
    bound: "within \(RaftBounds.transferMilliseconds) ms, in the next term", program: "elastic",
    clusterSizes: [3, 5], recovers: false,
    workload: { RaftCluster($0, in: .administration) }
  ) { trial, cluster in
    var count = 0
    for _ in 0..<4 {
      let leader = try cluster.awaitLeader()
      let term = cluster.term(leader)
      try cluster.agree(on: 2)
      let target = trial.choices.element(of: trial.nodes.filter { $0 != leader })
      // Half of the time the target lacks the leader's latest entries.
      if trial.choices.chance(partsPerMillion: 500_000) {
        trial.command(.cut(from: leader, to: target, true))
        for _ in 0..<trial.choices.next(in: 1...20) { cluster.propose(to: leader) }
        try trial.advance(milliseconds: 30)
        trial.heal()
      }
      guard cluster.isLeader(leader), cluster.term(leader) == term else { continue }
      if cluster.lastIndex(target) < cluster.lastIndex(leader) { trial.reachSituation() }
      cluster.administer(.transfer(to: NodeID(target)), at: leader)
      let start = trial.nowMilliseconds
      let limit = RaftBounds.transferMilliseconds
      let isBusy = trial.choices.chance(partsPerMillion: 500_000)
      while !cluster.isLeader(target), trial.nowMilliseconds < start + 2 * limit {
        if isBusy { cluster.propose(to: leader) }
        _ = try trial.advance(
          until: { cluster.isLeader(target) }, withinMilliseconds: isBusy ? 3 : 2 * limit, stepMilliseconds: 1
        )
      }
      try cluster.checker.requireTransfer(from: leader, to: target, term: term, since: start)
      try trial.measure(
        "ms to transfer leadership", trial.nowMilliseconds - start, .atMost(limit),
        requirement: .transferIsFast, nodes: [NodeID(leader), NodeID(target)])
      count += 1
    }
    guard count > 0 else {
      throw NotExercised("the leader changed before the leadership transfer could start")
    }
    try cluster.agree(on: 1)
  }
  .reaching("the target of a leadership transfer lacks entries")

  private static let abandoned = Scenario(
    "1F.abandoned", "a leader aborts a transfer to an unreachable node", points: 1,
    bound: "within \(RaftBounds.abandonMilliseconds) ms", program: "elastic", clusterSizes: [3, 5],
    recovers: false,
    workload: { RaftCluster($0, in: .administration) },
    script: { trial, cluster in
      for _ in 0..<2 {
        let leader = try cluster.awaitLeader()
        try cluster.agree(on: 1)
        let target = trial.choices.element(of: trial.nodes.filter { $0 != leader })
        let others = trial.nodes.filter { $0 != target }
        let crashes = trial.choices.chance(partsPerMillion: 500_000)
        if crashes { trial.crash(target) } else { trial.isolate([target]) }
        // It lacks an entry that it will not get.
        cluster.propose(to: leader)
        try trial.advance(milliseconds: 1)
        let requests = try cluster.interruptTransfer(
          from: leader, to: target, follower: others.first { $0 != leader } ?? leader)
        let limit = RaftBounds.abandonMilliseconds
        let start = trial.nowMilliseconds
        var commands: [UInt64] = []
        try cluster.insist(
          until: { commands.contains { command in others.allSatisfy { cluster.hasApplied($0, command) } } },
          everyMilliseconds: 50, withinMilliseconds: 2 * limit,
          { if let leader = cluster.leader(among: others) { commands.append(cluster.propose(to: leader)) } },
          otherwise: {
            cluster.checker.stuckTransfer(
              from: leader, to: target, among: others, afterMilliseconds: 2 * limit)
          })
        try trial.measure(
          "ms to abort a failed leadership transfer", trial.nowMilliseconds - start,
          .atMost(limit),
          requirement: .noProgressLeadershipTransferIsStuck.headed(
            "A failed leadership transfer is aborted in time"), nodes: [NodeID(leader)])
        if crashes { trial.boot(target) } else { trial.heal() }
        try cluster.agree(on: 1)
        try cluster.checker.requireReplies(to: requests)
      }
      try cluster.reElectAfterInterruptedTransfer()
    })

  // MARK: Pre-vote

  // Pre-vote needs no transfer or membership change, so its scenarios have the workload of 1C.
  private static let preVote = Scenario(
    "1F.prevote", "an isolated node rejoins without disrupting the leader", points: 2,
    bound: "the term does not increase", seeds: 80, program: "elastic", clusterSizes: [3, 5], recovers: false,
    workload: { RaftCluster($0, in: .persistence) },
    script: { trial, cluster in
      if trial.nodeCount == 3, cluster.plays("older-term") {
        return try cluster.electLongerLogFromOlderTerm()
      }
      if cluster.plays("quiet-minority") { try cluster.requireQuietMinority() }
      try cluster.requireQuietLaggard()
      for _ in 0..<2 {
        let leader = try cluster.awaitLeader()
        try cluster.agree(on: 1)
        let away = trial.choices.element(of: trial.nodes.filter { $0 != leader })
        let others = trial.nodes.filter { $0 != away }
        let term = cluster.term(away)
        trial.isolate([away])
        try cluster.agree(on: trial.choices.next(in: 0...3), among: others)
        try trial.advance(milliseconds: 4_000)
        try cluster.checker.requireTerm(term, atIsolated: away)
        guard cluster.isLeader(leader), cluster.term(leader) == term else {
          throw NotExercised("the leader changed unexpectedly")
        }
        trial.heal()
        try cluster.checker.requireStable(
          leader, milliseconds: 2_000, disruptor: away,
          because: "This happened after the isolated node n\(away) reconnected.")
        try cluster.agree(on: 1)
      }
      // Replies now take as long as a timeout, so some arrive after their election has ended.
      cluster.checker.forbidLeadersToCampaign()
      trial.setAllLinks(LinkProfile(delayMicroseconds: 1_000...120_000))
      for _ in 0..<8 {
        if let leader = cluster.leader(among: Array(trial.nodes)) { trial.crash(leader) }
        try trial.advance(milliseconds: 1_500)
        trial.boot(trial.nodes.filter { !trial.isUp[$0] })
      }
      try cluster.recover()
    })

  private static let oneWay = Scenario(
    "1F.oneway", "a node that misses heartbeats does not disrupt the leader", points: 1,
    bound: "the term does not increase", seeds: 32, program: "elastic", clusterSizes: [3, 5], recovers: false,
    workload: { RaftCluster($0, in: .persistence) },
    script: { trial, cluster in
      let leader = try cluster.awaitLeader()
      try cluster.agree(on: 2)
      let deaf = trial.choices.element(of: trial.nodes.filter { $0 != leader })
      // It hears everyone else, lacks no entry, and would be elected if the others let it.
      trial.command(.cut(from: leader, to: deaf, true))
      try cluster.checker.requireStable(
        leader, milliseconds: 3 * RaftBounds.longestElectionTimeoutMilliseconds,
        disruptor: deaf, because: "Only n\(deaf) missed its heartbeats and asked for votes.")
      trial.heal()
      try cluster.agree(on: 1)
      try cluster.electDespitePreVotes()
    })

  // MARK: Members

  private static let members = Scenario(
    "1F.members", "nodes join and leave, one at a time", points: 2, seeds: 32, program: "elastic",
    clusterSizes: [3],
    spareNodes: 2, recovers: false,
    workload: { RaftCluster($0, in: .administration, checking: [.membershipReplies]) },
    script: { trial, cluster in
      var members = cluster.firstMembers
      try cluster.awaitLeader(among: members)
      try cluster.checker.requireMembersShown()
      try cluster.agree(on: 3, among: members)
      for _ in 0..<2 {
        for node in trial.nodes where !members.contains(node) {
          members = try cluster.add(node, to: members)
        }
        // Any three of the five are enough now.
        let down = Array(trial.choices.shuffled(members).prefix(2))
        for node in down { trial.crash(node) }
        try cluster.agree(on: 2, among: members.filter { !down.contains($0) })
        trial.boot(down)
        try cluster.agree(on: 1, among: members)
        for _ in 0..<2 {
          let leader = try cluster.awaitLeader(among: members)
          let leaving = trial.choices.element(of: members.filter { $0 != leader })
          members = try cluster.remove(leaving, from: members)
        }
        // And two of three.
        let victim = trial.choices.element(of: members)
        trial.crash(victim)
        try cluster.agree(on: 2, among: members.filter { $0 != victim })
        trial.boot(victim)
        try cluster.agree(on: 1, among: members)
      }
      // One alone is a majority as well.
      while members.count > 1 {
        let leader = try cluster.awaitLeader(among: members)
        members = try cluster.remove(
          trial.choices.element(of: members.filter { $0 != leader }), from: members)
      }
      try cluster.agree(on: 2, among: members)
    })

  private static let removed = Scenario(
    "1F.removed", "a leader removes itself and does not disrupt the cluster", points: 1,
    program: "elastic", clusterSizes: [3, 5], recovers: false,
    workload: { RaftCluster($0, in: .administration) }
  ) { trial, cluster in
    let old = try cluster.awaitLeader()
    try cluster.checker.requireMembersShown()
    try cluster.agree(on: 2)
    let rest = try cluster.remove(old, from: Array(trial.nodes))
    try cluster.checker.requireStepDown(ofRemoved: old)
    let leader = try cluster.awaitLeader(among: rest)
    try cluster.agree(on: 1, among: rest)
    guard cluster.isLeader(leader) else { throw NotExercised("the leader changed unexpectedly") }
    try cluster.checker.requireStable(
      leader, milliseconds: 2 * RaftBounds.longestElectionTimeoutMilliseconds,
      disruptor: old, because: "The removed node n\(old) was still running.")
    // The next leader crashes with the only copy of its own removal. So many others are down that no node can win
    // without its vote, so it must be elected once more.
    let others = trial.choices.shuffled(rest.filter { $0 != leader })
    let kept = Array(others.prefix(rest.count / 2))
    for node in others where !kept.contains(node) { trial.crash(node) }
    trial.isolate([leader])
    cluster.administer(.remove(NodeID(leader)), at: leader)
    _ = try trial.advance(until: { !cluster.members(leader).contains(leader) }, withinMilliseconds: 100)
    if !cluster.members(leader).contains(leader) { trial.reachSituation() }
    let term = cluster.term(leader)
    trial.crash(leader)
    trial.heal()
    trial.boot(leader)
    // It leads for a moment, and one of the others after it.
    _ = try cluster.checker.awaitNewLeader(
      among: [leader] + kept, after: term,
      citing: cluster.members(leader).contains(leader) ? .noProgressNoNewLeader : .removedNodeCanBeElected)
  }
  .reaching("a leader crashes with the only copy of its own removal")

  private static let early = Scenario(
    "1F.early", "a membership change reaches a leader before its first commit", points: 2,
    seeds: 32, program: "elastic", clusterSizes: [3, 4, 5], spareNodes: 1, recovers: false,
    workload: { RaftCluster($0, in: .administration, checking: [.membershipChange]) }
  ) { trial, cluster in
    var members = cluster.firstMembers
    let spare = trial.nodeCount
    try cluster.awaitLeader(among: members)
    try cluster.checker.requireMembersShown()
    try cluster.agree(on: 1, among: members)
    for _ in 0..<3 {
      let old = try cluster.awaitLeader(among: members)
      let others = members.filter { $0 != old }
      let request: AdminRequest = members.contains(spare) ? .remove(NodeID(spare)) : .add(NodeID(spare))
      trial.isolate([old])
      // A change that it alone knows of, and another one on top: that has to wait.
      cluster.administer(request, at: old)
      try trial.advance(milliseconds: 5)
      let leaving = trial.choices.element(of: others)
      let removal = cluster.administer(.remove(NodeID(leaving)), at: old)
      try trial.advance(milliseconds: 5)
      let new = try cluster.checker.awaitNewLeader(among: others, after: cluster.term(old))
      try cluster.checker.requireRemoval(of: leaving, ifAccepted: removal)
      if cluster.entryTerm(new, at: cluster.commitIndex(new)) != cluster.term(new) { trial.reachSituation() }
      // Another change, which need not have a node in common with the first.
      let other = trial.choices.element(of: others.filter { $0 != new })
      cluster.administer(.remove(NodeID(other)), at: new)
      cluster.administer(request, at: new)
      try trial.advance(milliseconds: 300)
      trial.heal()
      members = cluster.members(try cluster.agreeAmongMembers())
      for node in cluster.firstMembers where !members.contains(node) {
        members = try cluster.add(node, to: members)
      }
    }
  }
  .reaching("a leader gets a membership request before it has committed in its term")

  private static let rollback = Scenario(
    "1F.rollback", "an uncommitted membership change is rolled back", points: 1, seeds: 32,
    program: "elastic",
    clusterSizes: [3, 5], spareNodes: 1, recovers: false,
    workload: { RaftCluster($0, in: .administration) }
  ) { trial, cluster in
    let members = cluster.firstMembers
    let spare = trial.nodeCount
    try cluster.awaitLeader(among: members)
    try cluster.checker.requireMembersShown()
    for _ in 0..<2 {
      try cluster.agree(on: 1, among: members)
      let old = try cluster.awaitLeader(among: members)
      let others = members.filter { $0 != old }
      // A majority of the old members never hears of the change; one of them may.
      let kept = [old, spare] + others.prefix(trial.choices.next(in: 0...(trial.firstMembers / 2 - 1)))
      trial.partition([kept, others.filter { !kept.contains($0) }])
      cluster.administer(.add(NodeID(spare)), at: old)
      let term = cluster.term(old)
      // It may let the new node catch up first.
      _ = try trial.advance(until: { cluster.members(old).contains(spare) }, withinMilliseconds: 1_000)
      if cluster.members(old).contains(spare) { trial.reachSituation() }
      let rest = others.filter { !kept.contains($0) }
      _ = try cluster.checker.awaitNewLeader(among: rest, after: term)
      try cluster.agree(on: 2, among: rest)
      trial.heal()
      try cluster.agree(on: 1, among: members)
      try cluster.checker.requireRollback(to: members, without: spare)
    }
    _ = try cluster.add(spare, to: members)
  }
  .reaching("a leader without a majority appends a membership change")

  private static let snapshot = Scenario(
    "1F.snapshot", "the membership is restored from a snapshot", points: 1, seeds: 32,
    program: "elastic-replica",
    clusterSizes: [3],
    spareNodes: 1, recovers: false,
    workload: { RaftCluster($0, in: .administration, replicatesLedger: true) },
    script: { trial, cluster in
      var members = cluster.firstMembers
      let leader = try cluster.awaitLeader(among: members)
      try cluster.checker.requireMembersShown()
      try cluster.burst(40, among: members)
      let away = trial.choices.element(of: members.filter { $0 != leader })
      trial.isolate([away])
      let present = trial.nodes.filter { $0 != away }
      members = try cluster.add(trial.nodeCount, to: members, reachable: present)
      // Afterwards every snapshot covers the entry that made the change.
      for _ in 0..<5 { try cluster.burst(40, among: present) }
      let before = cluster.checker.installations
      trial.heal()
      try cluster.agree(on: 1)
      guard cluster.checker.installations > before else {
        throw NotExercised("n\(away) caught up without a snapshot")
      }
      for node in members { trial.crash(node) }
      try trial.advance(milliseconds: trial.choices.next(in: 1...300))
      trial.boot(members)
      try cluster.agree(on: 1)
      try cluster.checker.requireRestoredMembers(members)
    })

  private static let churn = Scenario(
    "1F.churn", "membership changes under all kinds of faults", points: 2, seeds: 160,
    program: "elastic-replica",
    clusterSizes: [3, 5], spareNodes: 2,
    fullSeeds: FullSeeds(lastingFaultsOneIn: 4, clusterSizes: [3, 4, 5]), recovers: false,
    workload: { RaftCluster($0, in: .administration, checking: [.membershipChange], replicatesLedger: true) },
    script: { trial, cluster in
      try trial.advance(milliseconds: 1)
      try cluster.checker.requireMembersShown()
      try cluster.injectFaults(rounds: 36)
      try cluster.endFaults()
      try cluster.agreeAmongMembers()
    })
}
