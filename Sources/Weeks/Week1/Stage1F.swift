import Checkers
import Curriculum
import LabKit
import Runner
import Workloads

extension Stage {
  /// 1F: what Raft needs to be run for years: pre-vote (thesis, 9.6), handing over the lead (3.10) and changes of members
  /// (4.1 and 4.2).
  static let administration = Stage(
    "1F", "Raft extensions", needs: ["1C"], hours: 8, isBonus: true,
    scenarios: [
      transfer, abandoned, preVote, oneWay, members, removed, early, rollback, snapshot, churn,
    ].map { $0.composed() })

  // MARK: The lead

  private static let transfer = Scenario(
    "1F.transfer", "leadership is transferred to another node", points: 2,
    bound: "within \(RaftBounds.transferMilliseconds) ms, in the next term", program: "elastic",
    clusterSizes: [3, 5]
  ) { trial in
    let cluster = RaftCluster(trial, in: .administration)
    trial.boot(trial.nodes)
    var count = 0
    for _ in 0..<4 {
      let leader = try cluster.awaitLeader()
      let term = cluster.term(leader)
      try cluster.agree(on: 2)
      let target = trial.choices.element(of: trial.nodes.filter { $0 != leader })
      // Half of the time the one who is to lead lacks what the leader has just taken in.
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
      guard cluster.isLeader(target), cluster.term(target) == term + 1 else {
        throw Violation(
          .leadershipTransfer,
          seen:
            """
            n\(leader), leader of term \(term), was asked to transfer leadership to n\(target). After \
            \(trial.nowMilliseconds - start) ms without faults, the target is not leader of the next term. \
            Nodes: \(cluster.describe(Array(trial.nodes)))
            """,
          subjects: [Subject(.member, NodeID(target))], nodes: [NodeID(leader), NodeID(target)])
      }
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
    bound: "within \(RaftBounds.abandonMilliseconds) ms", program: "elastic", clusterSizes: [3, 5]
  ) { trial in
    let cluster = RaftCluster(trial, in: .administration)
    trial.boot(trial.nodes)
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
          Violation(
            .noProgressLeadershipTransferIsStuck,
            seen:
              """
              n\(leader) was asked to transfer leadership to n\(target), which is unreachable. No new command \
              was applied in the next \(2 * limit) ms. Nodes: \(cluster.describe(others))
              """,
            subjects: [Subject(.member, NodeID(target))], nodes: [NodeID(leader), NodeID(target)])
        })
      try trial.measure(
        "ms to abort a failed leadership transfer", trial.nowMilliseconds - start,
        .atMost(limit),
        requirement: .noProgressLeadershipTransferIsStuck.headed(
          "A failed leadership transfer is aborted in time"), nodes: [NodeID(leader)])
      if crashes { trial.boot(target) } else { trial.heal() }
      try cluster.agree(on: 1)
      try cluster.requireReplies(to: requests)
    }
    try cluster.reElectAfterInterruptedTransfer()
  }

  // MARK: Pre-vote

  private static let preVote = Scenario(
    "1F.prevote", "an isolated node rejoins without disrupting the leader", points: 2,
    bound: "the term does not increase", program: "elastic", clusterSizes: [3, 5]
  ) { trial in
    let cluster = RaftCluster(trial, in: .administration)
    trial.boot(trial.nodes)
    if trial.isExtended { return try cluster.electLongerLogFromOlderTerm() }
    if trial.isComposed { try cluster.requireQuietMinority() }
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
      guard cluster.term(away) == term else {
        throw Violation(
          .noElectionWithoutSuccessfulPreVote,
          seen:
            """
            n\(away) was isolated for 4 s and could not win a pre-vote, but raised its term from \(term) to \
            \(cluster.term(away)).
            """,
          nodes: [NodeID(away)])
      }
      guard cluster.isLeader(leader), cluster.term(leader) == term else {
        throw NotExercised("the leader changed unexpectedly")
      }
      trial.heal()
      try cluster.requireStable(
        leader, milliseconds: 2_000, disruptor: away,
        because: "This happened after the isolated node n\(away) reconnected.")
      try cluster.agree(on: 1)
    }
    // Answers now take as long as a timeout: some come when their question is settled.
    cluster.claimChanged = { node, before, after in
      guard before[0] == 2, after[0] == 1, after[1] > before[1] else { return }
      throw Violation(
        .leaderDoesNotStartElection,
        seen:
          "n\(node) went directly from leader of term \(before[1]) to candidate in term \(after[1]).",
        nodes: [NodeID(node)])
    }
    trial.setAllLinks(LinkProfile(delayMicroseconds: 1_000...120_000))
    for _ in 0..<8 {
      if let leader = cluster.leader(among: Array(trial.nodes)) { trial.crash(leader) }
      try trial.advance(milliseconds: 1_500)
      trial.boot(trial.nodes.filter { !trial.isUp[$0] })
    }
    try cluster.calm()
  }
  .extended(oneIn: 21, clusterSizes: [3])

  private static let oneWay = Scenario(
    "1F.oneway", "a node that misses heartbeats does not disrupt the leader", points: 1,
    bound: "the term does not increase", program: "elastic", clusterSizes: [3, 5]
  ) { trial in
    let cluster = RaftCluster(trial, in: .administration)
    trial.boot(trial.nodes)
    let leader = try cluster.awaitLeader()
    try cluster.agree(on: 2)
    let deaf = trial.choices.element(of: trial.nodes.filter { $0 != leader })
    // It hears everyone else, lacks no entry, and would be elected if the others let it.
    trial.command(.cut(from: leader, to: deaf, true))
    try cluster.requireStable(
      leader, milliseconds: 3 * RaftBounds.longestElectionTimeoutMilliseconds,
      disruptor: deaf, because: "Only n\(deaf) missed its heartbeats and asked for votes.")
    trial.heal()
    try cluster.agree(on: 1)
  }

  // MARK: Members

  private static let members = Scenario(
    "1F.members", "nodes join and leave, one at a time", points: 2, program: "elastic", clusterSizes: [3],
    spareNodes: 2
  ) { trial in
    let cluster = RaftCluster(trial, in: .administration)
    trial.boot(trial.nodes)
    var members = cluster.firstMembers
    try cluster.awaitLeader(among: members)
    try cluster.requireMembersShown()
    try cluster.agree(on: 3, among: members)
    for _ in 0..<2 {
      for node in trial.nodes where !members.contains(node) {
        members = try cluster.add(node, to: members)
      }
      // Three of five are enough now, whoever they are.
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
      let fallen = trial.choices.element(of: members)
      trial.crash(fallen)
      try cluster.agree(on: 2, among: members.filter { $0 != fallen })
      trial.boot(fallen)
      try cluster.agree(on: 1, among: members)
    }
    // One alone is a majority as well.
    while members.count > 1 {
      let leader = try cluster.awaitLeader(among: members)
      members = try cluster.remove(
        trial.choices.element(of: members.filter { $0 != leader }), from: members)
    }
    try cluster.agree(on: 2, among: members)
  }

  private static let removed = Scenario(
    "1F.removed", "a leader removes itself and does not disrupt the cluster", points: 1,
    program: "elastic", clusterSizes: [3, 5]
  ) { trial in
    let cluster = RaftCluster(trial, in: .administration)
    trial.boot(trial.nodes)
    let old = try cluster.awaitLeader()
    try cluster.requireMembersShown()
    try cluster.agree(on: 2)
    let rest = try cluster.remove(old, from: Array(trial.nodes))
    guard
      try trial.advance(
        until: { !cluster.isLeader(old) }, withinMilliseconds: RaftBounds.progressSeconds * 1_000)
    else {
      throw Violation(
        .removedLeaderStepsDown,
        seen: "n\(old) is still leader, although its removal from the cluster is committed.",
        subjects: [Subject(.member, NodeID(old))], nodes: [NodeID(old)])
    }
    let leader = try cluster.awaitLeader(among: rest)
    try cluster.agree(on: 1, among: rest)
    guard cluster.isLeader(leader) else { throw NotExercised("the leader changed unexpectedly") }
    try cluster.requireStable(
      leader, milliseconds: 2 * RaftBounds.longestElectionTimeoutMilliseconds,
      disruptor: old, because: "The removed node n\(old) was still running.")
    // The next one to remove itself falls before it has told anyone. It alone holds that entry, and so many of the others are
    // down that nobody leads without its vote: it has to be elected once more.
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
    _ = try cluster.awaitNewLeader(
      among: [leader] + kept, after: term,
      citing: cluster.members(leader).contains(leader) ? .noProgressNoNewLeader : .removedNodeCanBeElected)
  }
  .reaching("a leader crashes with the only copy of its own removal")

  private static let early = Scenario(
    "1F.early", "a membership change reaches a leader before its first commit", points: 2,
    program: "elastic", clusterSizes: [3, 4, 5], spareNodes: 1
  ) { trial in
    let cluster = RaftCluster(trial, in: .administration)
    cluster.checksMembershipChange = true
    trial.boot(trial.nodes)
    var members = cluster.firstMembers
    let spare = trial.nodeCount
    try cluster.awaitLeader(among: members)
    try cluster.requireMembersShown()
    try cluster.agree(on: 1, among: members)
    for _ in 0..<3 {
      let old = try cluster.awaitLeader(among: members)
      let others = members.filter { $0 != old }
      let request: AdminRequest = members.contains(spare) ? .remove(NodeID(spare)) : .add(NodeID(spare))
      trial.isolate([old])
      // A change that it alone knows of, and another one on top: that has to wait.
      cluster.administer(request, at: old)
      try trial.advance(milliseconds: 5)
      cluster.administer(.remove(NodeID(trial.choices.element(of: others))), at: old)
      try trial.advance(milliseconds: 5)
      let new = try cluster.awaitNewLeader(among: others, after: cluster.term(old))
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
    "1F.rollback", "an uncommitted membership change is rolled back", points: 1, program: "elastic",
    clusterSizes: [3, 5], spareNodes: 1
  ) { trial in
    let cluster = RaftCluster(trial, in: .administration)
    trial.boot(trial.nodes)
    let members = cluster.firstMembers
    let spare = trial.nodeCount
    try cluster.awaitLeader(among: members)
    try cluster.requireMembersShown()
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
      _ = try cluster.awaitNewLeader(among: rest, after: term)
      try cluster.agree(on: 2, among: rest)
      trial.heal()
      try cluster.agree(on: 1, among: members)
      for node in members where cluster.members(node) != members {
        throw Violation(
          .discardedMembershipChangeIsRolledBack,
          expected: "the members \(names(members.map { NodeID($0) }))",
          seen:
            """
            The entry that added n\(spare) was removed from the log, but a node did not return to the \
            previous membership. Nodes: \(cluster.describeMembers(members))
            """,
          subjects: [Subject(.member, NodeID(spare))], nodes: [NodeID(node)])
      }
    }
    _ = try cluster.add(spare, to: members)
  }
  .reaching("a leader without a majority appends a membership change")

  private static let snapshot = Scenario(
    "1F.snapshot", "the membership is restored from a snapshot", points: 1, program: "elastic-replica",
    clusterSizes: [3],
    spareNodes: 1
  ) { trial in
    let cluster = RaftCluster(trial, in: .administration, replicatesLedger: true)
    trial.boot(trial.nodes)
    var members = cluster.firstMembers
    let leader = try cluster.awaitLeader(among: members)
    try cluster.requireMembersShown()
    try cluster.burst(40, among: members)
    let away = trial.choices.element(of: members.filter { $0 != leader })
    trial.isolate([away])
    let present = trial.nodes.filter { $0 != away }
    members = try cluster.add(trial.nodeCount, to: members, reachable: present)
    // The entry that made the change is under everyone's snapshot by then.
    for _ in 0..<5 { try cluster.burst(40, among: present) }
    let before = cluster.installations
    trial.heal()
    try cluster.agree(on: 1)
    guard cluster.installations > before else { throw NotExercised("n\(away) caught up without a snapshot") }
    for node in members { trial.crash(node) }
    try trial.advance(milliseconds: trial.choices.next(in: 1...300))
    trial.boot(members)
    try cluster.agree(on: 1)
    for node in members where cluster.members(node) != members {
      throw Violation(
        .snapshotIncludesMembership, expected: "the members \(names(members.map { NodeID($0) }))",
        seen: """
          A node reports the wrong members after restarting from its snapshot. Nodes: \
          \(cluster.describeMembers(members))
          """,
        subjects: [Subject(.member, NodeID(trial.nodeCount))], nodes: [NodeID(node)])
    }
  }

  private static let churn = Scenario(
    "1F.churn", "membership changes under all kinds of faults", points: 2, program: "elastic-replica",
    clusterSizes: [3, 5], spareNodes: 2
  ) { trial in
    let cluster = RaftCluster(trial, in: .administration, replicatesLedger: true)
    cluster.checksMembershipChange = true
    trial.boot(trial.nodes)
    try trial.advance(milliseconds: 1)
    try cluster.requireMembersShown()
    try cluster.endureFaults(rounds: 36)
    try cluster.endFaults()
    try cluster.agreeAmongMembers()
  }
  .extended(oneIn: 6, clusterSizes: [3, 4])
}

extension RaftCluster {
  /// A node hears only others that hold an entry more. They have no leader, and would not vote for it: it does not campaign.
  func requireQuietLaggard() throws {
    let leader = try awaitLeader()
    let laggard = trial.choices.element(of: trial.nodes.filter { $0 != leader })
    let others = trial.nodes.filter { $0 != laggard }
    trial.isolate([laggard])
    try agree(among: others)
    // Started anew, they remember no leader; and their clocks hardly run, so that they do not campaign themselves.
    for node in others { trial.crash(node) }
    let voters = others.filter { $0 != leader }
    setClocks(of: voters, driftPartsPerMillion: -999_000)
    trial.boot(voters)
    trial.heal()
    let newest = trial.nodes.map { term($0) }.max() ?? 0
    let patience = RaftBounds.longestElectionTimeoutMilliseconds
    _ = try trial.advance(until: { self.term(laggard) > newest }, withinMilliseconds: patience)
    // It may have heard of a newer term, if another one campaigns for whatever reason: who does votes for itself.
    guard term(laggard) <= newest || vote(laggard) != laggard else {
      throw Violation(
        .preVoteComparesLogs,
        seen:
          """
          n\(laggard) lacks an entry that all reachable nodes have, so it could not win a pre-vote. The \
          highest term was \(newest), but it started an election in term \(term(laggard)).
          """,
        nodes: ([laggard] + voters).map { NodeID($0) })
    }
    setClocks(of: voters, driftPartsPerMillion: 0)
    trial.boot(leader)
    try agree()
  }
}
