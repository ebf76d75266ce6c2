import Checkers
import Curriculum
import LabKit
import Runner

extension Stage {
  /// 1B: log replication (Raft, 5.3 and 5.4).
  package static let logReplication = Stage(
    "1B", "Log replication", needs: ["1A"], hours: 9,
    scenarios: [
      agree, followers.composed(), leaders.composed(), minority.composed(), rejoin.composed(), concurrent,
      deaf.composed(), behind.composed(), budget, copies,
    ], exploration: .logReplication)

  private static let agree = Scenario(
    "1B.agree", "all nodes apply the proposed commands in the same order", points: 3, program: "raft",
    clusterSizes: [3, 4, 5, 7]
  ) { trial in
    let cluster = RaftCluster(trial, in: .logReplication)
    trial.boot(trial.nodes)
    try cluster.awaitLeader()
    try cluster.agree(on: 10)
    try cluster.requireAnswers()
  }

  private static let followers = Scenario(
    "1B.followers", "followers are isolated and then reconnect", points: 3, program: "raft",
    clusterSizes: [3, 5, 7]
  ) { trial in
    let cluster = RaftCluster(trial, in: .logReplication)
    cluster.checksResending = true
    trial.boot(trial.nodes)
    try cluster.awaitLeader()
    for _ in 0..<3 {
      let leader = try cluster.awaitLeader()
      let others = trial.choices.shuffled(trial.nodes.filter { $0 != leader })
      let cut = Array(others.prefix(trial.nodeCount - trial.majority))
      trial.isolate(cut)
      try cluster.agree(on: 3, among: trial.nodes.filter { !cut.contains($0) })
      trial.heal()
      try cluster.agree(on: 1)
    }
  }

  private static let leaders = Scenario(
    "1B.leaders", "leaders are isolated, one after another", points: 3, program: "raft",
    clusterSizes: [3, 5, 7]
  ) { trial in
    let cluster = RaftCluster(trial, in: .logReplication)
    cluster.checksResending = true
    trial.boot(trial.nodes)
    for _ in 0..<3 {
      if trial.isExtended {
        try cluster.rejoinAfterTwoElections()
        continue
      }
      let leader = try cluster.awaitLeader()
      try cluster.agree(on: 2)
      trial.isolate([leader])
      // What the lost leader takes in now must never be applied.
      for _ in 0..<3 { cluster.propose(to: leader) }
      try cluster.agree(on: 2, among: trial.nodes.filter { $0 != leader })
      trial.heal()
    }
    try cluster.agree(on: 1)
  }
  .extended(oneIn: 6, clusterSizes: [3, 4, 5])
  .reaching("a follower has a conflicting entry at a new leader's last index")

  private static let minority = Scenario(
    "1B.minority", "a leader without a majority commits nothing", points: 3,
    bound: "no commit in a minority partition", program: "raft",
    clusterSizes: [3, 4, 5, 7]
  ) { trial in
    let cluster = RaftCluster(trial, in: .logReplication)
    trial.boot(trial.nodes)
    let leader = try cluster.awaitLeader()
    try cluster.agree(on: 2)
    let others = trial.choices.shuffled(trial.nodes.filter { $0 != leader })
    // The leader keeps as many followers as a minority has room for.
    let kept = [leader] + others.prefix(trial.majority - 2)
    trial.partition([kept, others.filter { !kept.contains($0) }])
    try trial.advance(milliseconds: 50)
    let commit = cluster.commitIndex(leader)
    let commands = (0..<5).map { _ in cluster.propose(to: leader) }
    try trial.advance(milliseconds: 3_000)
    for node in kept
    where cluster.commitIndex(node) > commit || commands.contains(where: { cluster.hasApplied(node, $0) }) {
      throw Violation(
        node == leader ? .commitNeedsMajority : .followerCommitsAfterLeader,
        seen:
          """
          n\(node) advanced its commit index to \(cluster.commitIndex(node)), although it could reach only \
          \(kept.count) of \(trial.nodeCount) nodes.
          """,
        subjects: [Subject(.entry, commit + 1)], nodes: [NodeID(node)])
    }
    trial.heal()
    try cluster.agree(on: 2)
    if trial.isExtended { try cluster.reelectFormerLeader() }
  }
  .extended(oneIn: 10, clusterSizes: [3])

  private static let rejoin = Scenario(
    "1B.rejoin", "rejoining nodes discard conflicting entries and catch up", points: 3, program: "raft",
    clusterSizes: [3, 5]
  ) { trial in
    let cluster = RaftCluster(trial, in: .logReplication)
    cluster.checksResending = true
    trial.boot(trial.nodes)
    for _ in 0..<4 {
      let leader = try cluster.awaitLeader()
      let others = trial.choices.shuffled(trial.nodes.filter { $0 != leader })
      let kept = [leader] + others.prefix(trial.choices.next(in: 0...(trial.nodeCount - trial.majority - 1)))
      let rest = trial.nodes.filter { !kept.contains($0) }
      trial.partition([kept, rest])
      for _ in 0..<trial.choices.next(in: 1...12) { cluster.propose(to: leader) }
      try cluster.agree(on: trial.choices.next(in: 1...6), among: rest)
      trial.heal()
      try cluster.agree(on: 1)
    }
    try cluster.endureFaults(rounds: 15)
    try cluster.calm()
  }
  .extended(oneIn: 6, clusterSizes: [3, 4, 5, 6])

  private static let concurrent = Scenario(
    "1B.concurrent", "many concurrent proposals", points: 1,
    bound: "all applied within \(RaftBounds.concurrentSeconds) s", program: "raft", clusterSizes: [3, 5]
  ) { trial in
    let cluster = RaftCluster(trial, in: .logReplication)
    trial.boot(trial.nodes)
    let leader = try cluster.awaitLeader()
    let term = cluster.term(leader)
    let commands = (0..<20).map { _ in cluster.propose(to: leader) }
    let isDone = {
      commands.allSatisfy { command in trial.nodes.allSatisfy { cluster.hasApplied($0, command) } }
    }
    guard
      try trial.advance(until: isDone, withinMilliseconds: RaftBounds.concurrentSeconds * 1_000)
        || cluster.term(leader) != term
    else {
      throw Violation(
        .noProgressProposalsLost,
        seen:
          """
          20 commands were proposed to n\(leader) at the same time, but not all were applied within \
          \(RaftBounds.concurrentSeconds) s. Nodes: \(cluster.describe(Array(trial.nodes)))
          """,
        subjects: cluster.stalledEntry(among: trial.nodes), nodes: cluster.stalledNodes(among: trial.nodes))
    }
  }

  private static let deaf = Scenario(
    "1B.deaf", "commits continue despite a send-only node with a fast clock", points: 1,
    bound: "at least \(RaftBounds.leastCommandsBesideDeafNode) commands in \(RaftBounds.deafSeconds) s",
    program: "raft", clusterSizes: [3, 5]
  ) { trial in
    let cluster = RaftCluster(trial, in: .logReplication)
    trial.boot(trial.nodes)
    let leader = try cluster.awaitLeader()
    let deaf = trial.choices.element(of: trial.nodes.filter { $0 != leader })
    let others = trial.nodes.filter { $0 != deaf }
    // It hears nobody, and is heard by all. What it lacks keeps it from being elected.
    for node in others { trial.command(.cut(from: node, to: deaf, true)) }
    try cluster.agree(on: 1, among: others)
    cluster.setClocks(of: [deaf], driftPartsPerMillion: 1_000_000)
    var commands: [UInt64] = []
    let end = trial.nowMilliseconds + RaftBounds.deafSeconds * 1_000
    while trial.nowMilliseconds < end {
      if let leader = cluster.leader(among: others) { commands.append(cluster.propose(to: leader)) }
      try trial.advance(milliseconds: 30)
    }
    if cluster.vote(deaf) == deaf, cluster.isCandidate(deaf) { trial.reachSituation() }
    let agreed = commands.count { command in others.allSatisfy { cluster.hasApplied($0, command) } }
    try trial.measure(
      "commands applied while one node receives no messages", agreed,
      .atLeast(RaftBounds.leastCommandsBesideDeafNode),
      requirement: .noProgressDisruptiveNodeBlocksCommits)
    trial.heal()
    cluster.setClocks(of: [deaf], driftPartsPerMillion: 0)
    try cluster.agree(on: 1)
  }
  .reaching("a node that receives no messages starts elections")

  private static let behind = Scenario(
    "1B.behind", "a node with 50 conflicting entries from 5 terms catches up", points: 1,
    bound: "at most \(RaftBounds.mostRoundTripsToCatchUp) round trips", program: "raft", clusterSizes: [5]
  ) { trial in
    let cluster = RaftCluster(trial, in: .logReplication)
    trial.boot(trial.nodes)
    let laggard = try cluster.awaitLeader()
    try cluster.agree(on: 2)
    let shared = cluster.lastIndex(laggard)
    let others = trial.choices.shuffled(trial.nodes.filter { $0 != laggard })
    let (deposer, voters) = (others[0], Array(others[1...]))
    // Whenever it wins, nobody hears of it: what it takes in, it keeps to itself.
    trial.isolate(Array(trial.nodes))
    let reigns = trial.watch(
      Watch(
        .statusChanged, on: laggard,
        where: [
          StatusCondition(field: RaftStatus.Field.role.rawValue, .became, RaftState.Role.leader.rawValue)
        ],
        maximumHits: 100)
    ) { [unowned trial] _, _ in trial.isolate(Array(trial.nodes)) }
    for reign in 1...5 {
      for _ in 0..<10 { cluster.propose(to: laggard) }
      try trial.advance(milliseconds: 30)
      if reign == 1 {
        // Nobody refuses a vote because it has just heard a leader. From now on the voters' clocks hardly run: they answer,
        // and do not campaign.
        try trial.advance(milliseconds: RaftBounds.longestElectionTimeoutMilliseconds)
        cluster.setClocks(of: voters, driftPartsPerMillion: -999_000)
      }
      guard reign < 5 else { break }
      // It hears a candidate of a newer term, who cannot hear it.
      let term = cluster.term(laggard)
      trial.command(.cut(from: deposer, to: laggard, false))
      // With pre-vote nobody campaigns alone, and the terms are fewer.
      guard try trial.advance(until: { cluster.term(laggard) > term }, withinMilliseconds: 4_000) else {
        break
      }
      trial.partition([[laggard] + voters, [deposer]])
      guard try trial.advance(until: { cluster.isLeader(laggard) }, withinMilliseconds: 10_000) else {
        trial.unwatch(reigns)
        return try cluster.endScript()
      }
    }
    trial.unwatch(reigns)
    cluster.setClocks(of: [laggard], driftPartsPerMillion: -999_000)
    cluster.setClocks(of: voters, driftPartsPerMillion: 0)
    trial.isolate([laggard])
    let first = try cluster.awaitLeader(among: others)
    for _ in 0..<60 { cluster.propose(to: first) }
    try cluster.agree(on: 1, among: others)
    // Another may have won meanwhile, and would stay.
    guard cluster.isLeader(first) else { throw NotExercised("n\(first) did not stay the leader") }
    // A leader with a long log, who knows nothing yet of the others'.
    trial.isolate([laggard, first])
    let rest = others.filter { $0 != first }
    let second = try cluster.awaitNewLeader(among: rest, after: cluster.term(first))
    try cluster.agree(on: 1, among: rest)
    // A long way takes longer than a heartbeat's interval, so that round trips are what the time goes into. On a short one
    // they are counted: there no heartbeat helps a leader along that steps back by one.
    let (near, far) = (100, 100_000)
    let delay = trial.choices.element(of: [near, far])
    for (from, to) in [(laggard, second), (second, laggard)] {
      trial.command(.setLink(from: from, to: to, LinkProfile(delayMicroseconds: delay...delay)))
    }
    var (trips, heardAt, shortest) = (0, Int.max, Int.max)
    trial.watch(Watch(.received, on: laggard, peer: second, maximumHits: 1_000)) {
      [unowned trial, unowned cluster] _, _ in
      let (now, last) = (trial.nowMicroseconds, cluster.lastIndex(laggard))
      // Heartbeats are further apart. Once its log grows, the last common entry is found.
      if now > heardAt, now - heardAt < 1_000, last <= shortest { trips += 1 }
      (heardAt, shortest) = (now, min(shortest, last))
    }
    if cluster.lastIndex(laggard) >= shared + 50 { trial.reachSituation() }
    let start = trial.nowMilliseconds
    trial.partition([rest + [laggard], [first]])
    let hasCaughtUp = try trial.advance(
      until: { cluster.commitIndex(laggard) > shared },
      withinMilliseconds: RaftBounds.progressSeconds * 1_000)
    guard cluster.isLeader(second) else { throw NotExercised("n\(second) did not stay the leader") }
    guard hasCaughtUp else {
      throw Violation(
        .noProgressNodeDoesNotCatchUp,
        seen:
          """
          n\(laggard) did not catch up, although it could reach the leader n\(second) for \
          \(RaftBounds.progressSeconds) s. Nodes: \(cluster.describe(Array(trial.nodes)))
          """,
        subjects: [Subject(.entry, shared + 1)], nodes: [NodeID(laggard), NodeID(second)])
    }
    if delay == far { trips = (trial.nowMilliseconds - start) * 1_000 / (2 * delay) }
    try trial.measure(
      "round trips to find the last matching entry", trips,
      .atMost(RaftBounds.mostRoundTripsToCatchUp), requirement: .laggingFollowerCatchesUpQuickly,
      nodes: [NodeID(second), NodeID(laggard)])
  }
  .reaching("a follower returns with 50 conflicting entries")

  private static let budget = Scenario(
    "1B.budget", "ten commands on three nodes take few messages", points: 1,
    bound: "at most \(RaftBounds.mostMessagesForTenCommands) messages, not counting heartbeats",
    program: "raft",
    clusterSizes: [3]
  ) { trial in
    let cluster = RaftCluster(trial, in: .logReplication)
    trial.boot(trial.nodes)
    try cluster.awaitLeader()
    try cluster.agree(on: 1)
    let idleStart = trial.messagesSent.values.reduce(0, +)
    try trial.advance(milliseconds: 1_000)
    let idle = trial.messagesSent.values.reduce(0, +) - idleStart
    let start = trial.messagesSent.values.reduce(0, +)
    let startTime = trial.nowMilliseconds
    try cluster.agree(on: 10)
    let elapsed = trial.nowMilliseconds - startTime
    let used = trial.messagesSent.values.reduce(0, +) - start - idle * elapsed / 1_000
    try trial.measure(
      "messages for ten commands", used, .atMost(RaftBounds.mostMessagesForTenCommands),
      requirement: .messageBudget)
  }

  private static let copies = Scenario(
    "1B.copies", "each command is sent to each peer about once", points: 1,
    bound: "at most \(RaftBounds.mostCopiesToAPeer) copies of each 4 KiB command per peer",
    program: "raft",
    clusterSizes: [3, 5]
  ) { trial in
    let cluster = RaftCluster(trial, in: .logReplication)
    // Where no message overtakes another, nothing looks lost.
    trial.setAllLinks(LinkProfile(delayMicroseconds: 5_000...5_000))
    trial.boot(trial.nodes)
    let leader = try cluster.awaitLeader()
    try cluster.agree(on: 1)
    let count = 20
    let size = 4_096
    trial.weighMessages()
    for _ in 0..<count {
      // One after another: what is under way twice was sent twice.
      let command = cluster.propose(to: leader, payload: Array(repeating: 0x78, count: size))
      let isApplied = try trial.advance(
        until: { trial.nodes.allSatisfy { cluster.hasApplied($0, command) } },
        withinMilliseconds: RaftBounds.progressSeconds * 1_000)
      guard cluster.isLeader(leader) else { throw NotExercised("n\(leader) did not stay the leader") }
      guard isApplied else {
        throw Violation(
          .noProgressNoCommandIsApplied.headed("No progress: a large command is not applied"),
          seen:
            """
            A command of \(size) bytes proposed to n\(leader) was not applied by all nodes within \
            \(RaftBounds.progressSeconds) s without faults. Nodes: \(cluster.describe(Array(trial.nodes)))
            """,
          subjects: cluster.stalledEntry(among: trial.nodes), nodes: cluster.stalledNodes(among: trial.nodes))
      }
    }
    let most = trial.nodes.filter { $0 != leader }.map { trial.bytesSent[$0] }.max() ?? 0
    try trial.measure(
      "KiB sent to one peer for \(count) commands of 4 KiB", most / 1_024,
      .atMost(RaftBounds.mostCopiesToAPeer * count * size / 1_024), requirement: .payloadBudget,
      nodes: [NodeID(leader)])
  }
}
