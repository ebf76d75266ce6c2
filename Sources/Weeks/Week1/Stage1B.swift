import Checkers
import Curriculum
import LabKit
import Runner
import Workloads

extension Stage {
  /// 1B: log replication (Raft, 5.3 and 5.4).
  package static let logReplication = Stage(
    "1B", "Log replication", needs: ["1A"], hours: 9,
    scenarios: [agree, followers, leaders, minority, rejoin, concurrent, deaf, behind, budget, copies],
    exploration: .logReplication)

  private static let agree = Scenario(
    "1B.agree", "all nodes apply the proposed commands in the same order", points: 3, seeds: 32,
    program: "raft",
    clusterSizes: [3, 4, 5, 7], fullSeeds: FullSeeds(handsOver: false), recovers: false,
    workload: { RaftCluster($0, in: .logReplication, checking: [.acceptedIndices, .payloads]) },
    script: { _, cluster in
      try cluster.awaitLeader()
      try cluster.agree(on: 10)
      try cluster.requireAnswers()
      try cluster.requireWholePayload()
    })

  private static let followers = Scenario(
    "1B.followers", "followers are isolated and then reconnect", points: 3, seeds: 48, program: "raft",
    clusterSizes: [3, 5, 7], recovers: false,
    workload: { RaftCluster($0, in: .logReplication, checking: [.resending]) },
    script: { trial, cluster in
      let backlog = Swarm(trial).shape("backlog", 0, in: 0...300)
      if backlog > 0 { try trial.withoutHandOver { try cluster.catchUpFollower(missing: backlog) } }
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
      try cluster.loseRejections()
    })

  private static let leaders = Scenario(
    "1B.leaders", "leaders are isolated, one after another", points: 3, seeds: 80, program: "raft",
    clusterSizes: [3, 5, 7], fullSeeds: FullSeeds(clusterSizes: [3, 4, 5]), recovers: false,
    workload: { RaftCluster($0, in: .logReplication, checking: [.resending]) }
  ) { trial, cluster in
    let returnsLate = cluster.plays("two-elections")
    for _ in 0..<3 {
      if returnsLate {
        try cluster.rejoinAfterTwoElections()
        continue
      }
      let leader = try cluster.awaitLeader()
      try cluster.agree(on: 2)
      trial.isolate([leader])
      // What the isolated leader appends now must never be applied.
      for _ in 0..<3 { cluster.propose(to: leader) }
      try cluster.agree(on: 2, among: trial.nodes.filter { $0 != leader })
      trial.heal()
    }
    try cluster.agree(on: 1)
  }
  .reaching("a follower has a conflicting entry at a new leader's last index")

  private static let minority = Scenario(
    "1B.minority", "a leader without a majority commits nothing", points: 3,
    bound: "no commit in a minority partition", program: "raft",
    clusterSizes: [3, 4, 5, 7], fullSeeds: FullSeeds(clusterSizes: [3]), recovers: false,
    workload: { RaftCluster($0, in: .logReplication, checking: [.proposalReplies]) },
    script: { trial, cluster in
      let reelects = cluster.plays("former-leader")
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
      try cluster.checker.requireNoCommit(beyond: commit, of: commands, in: kept)
      // By now, some nodes may know of no leader.
      try cluster.requireAnswers()
      trial.heal()
      try cluster.agree(on: 2)
      if reelects { try cluster.reelectFormerLeader() }
    })

  private static let rejoin = Scenario(
    "1B.rejoin", "rejoining nodes discard conflicting entries and catch up", points: 3, seeds: 96,
    program: "raft",
    clusterSizes: [3, 5], fullSeeds: FullSeeds(lastingFaultsOneIn: 2, clusterSizes: [3, 4, 5, 6]),
    faultRounds: 15,
    workload: { RaftCluster($0, in: .logReplication, checking: [.resending, .proposalReplies]) },
    script: { trial, cluster in
      for _ in 0..<4 {
        let leader = try cluster.awaitLeader()
        let others = trial.choices.shuffled(trial.nodes.filter { $0 != leader })
        let kept =
          [leader] + others.prefix(trial.choices.next(in: 0...(trial.nodeCount - trial.majority - 1)))
        let rest = trial.nodes.filter { !kept.contains($0) }
        trial.partition([kept, rest])
        for _ in 0..<trial.choices.next(in: 1...12) { cluster.propose(to: leader) }
        try cluster.agree(on: trial.choices.next(in: 1...6), among: rest)
        trial.heal()
        try cluster.agree(on: 1)
      }
    })

  private static let concurrent = Scenario(
    "1B.concurrent", "many concurrent proposals", points: 1,
    bound:
      "all applied within \(RaftBounds.concurrentSeconds) s per \(RaftChecker.concurrentCommands) proposals",
    seeds: 32, program: "raft", clusterSizes: [3, 5], fullSeeds: FullSeeds(handsOver: false), recovers: false,
    workload: { RaftCluster($0, in: .logReplication, checking: [.acceptedIndices]) },
    script: { trial, cluster in
      let leader = try cluster.awaitLeader()
      let term = cluster.term(leader)
      let count = Swarm(trial).shape("proposals", RaftChecker.concurrentCommands, in: 2...300)
      let commands = (0..<count).map { _ in cluster.propose(to: leader) }
      try cluster.checker.requireConcurrentCommands(commands, at: leader, term: term)
    })

  private static let deaf = Scenario(
    "1B.deaf", "commits continue despite a send-only node with a fast clock", points: 1,
    bound: "at least \(RaftBounds.leastCommandsBesideDeafNode) commands in \(RaftBounds.deafSeconds) s",
    seeds: 48, program: "raft", clusterSizes: [3, 5], recovers: false,
    workload: { RaftCluster($0, in: .logReplication) }
  ) { trial, cluster in
    let leader = try cluster.awaitLeader()
    let deaf = trial.choices.element(of: trial.nodes.filter { $0 != leader })
    let others = trial.nodes.filter { $0 != deaf }
    // It can only send. Its log is behind, so it cannot be elected.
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
    bound: "at most \(RaftBounds.mostRoundTripsToCatchUp) round trips", program: "raft", clusterSizes: [5],
    recovers: false,
    workload: { RaftCluster($0, in: .logReplication) }
  ) { trial, cluster in
    let laggard = try cluster.awaitLeader()
    try cluster.agree(on: 2)
    let shared = cluster.lastIndex(laggard)
    let others = trial.choices.shuffled(trial.nodes.filter { $0 != laggard })
    let (deposer, voters) = (others[0], Array(others[1...]))
    // It is isolated whenever it wins, so no other node gets its entries.
    trial.isolate(Array(trial.nodes))
    let elections = trial.watch(
      Watch(
        .statusChanged, on: laggard,
        where: [
          StatusCondition(field: RaftStatus.Field.role.rawValue, .became, RaftState.Role.leader.rawValue)
        ],
        maximumHits: 100)
    ) { [unowned trial] _, _ in trial.isolate(Array(trial.nodes)) }
    for round in 1...5 {
      for _ in 0..<10 { cluster.propose(to: laggard) }
      try trial.advance(milliseconds: 30)
      if round == 1 {
        // After this wait, no node refuses a vote because it has just heard a leader. Then the voters' clocks almost stop,
        // so that they reply but do not campaign.
        try trial.advance(milliseconds: RaftBounds.longestElectionTimeoutMilliseconds)
        cluster.setClocks(of: voters, driftPartsPerMillion: -999_000)
      }
      guard round < 5 else { break }
      // It hears a candidate of a newer term, which cannot hear it.
      let term = cluster.term(laggard)
      trial.command(.cut(from: deposer, to: laggard, false))
      // With pre-vote no node campaigns alone, so there are fewer terms.
      guard try trial.advance(until: { cluster.term(laggard) > term }, withinMilliseconds: 4_000) else {
        break
      }
      trial.partition([[laggard] + voters, [deposer]])
      guard try trial.advance(until: { cluster.isLeader(laggard) }, withinMilliseconds: 10_000) else {
        trial.unwatch(elections)
        return try cluster.endScript()
      }
    }
    trial.unwatch(elections)
    cluster.setClocks(of: [laggard], driftPartsPerMillion: -999_000)
    cluster.setClocks(of: voters, driftPartsPerMillion: 0)
    trial.isolate([laggard])
    let first = try cluster.awaitLeader(among: others)
    for _ in 0..<60 { cluster.propose(to: first) }
    try cluster.agree(on: 1, among: others)
    // Another may have won meanwhile, and would stay.
    guard cluster.isLeader(first) else { throw NotExercised("n\(first) did not stay the leader") }
    // The next leader has a long log, and knows nothing yet about the others' logs.
    trial.isolate([laggard, first])
    let rest = others.filter { $0 != first }
    let second = try cluster.checker.awaitNewLeader(among: rest, after: cluster.term(first))
    try cluster.agree(on: 1, among: rest)
    // On a link slower than the heartbeat interval, the time measures the round trips. On a fast link they are counted,
    // because there no heartbeat helps a leader that backs up one entry at a time.
    let near = 100
    let far = 100_000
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
    try cluster.checker.requireCatchUp(of: laggard, beyond: shared, from: second, hasHappened: hasCaughtUp)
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
    seeds: 16, program: "raft", clusterSizes: [3], fullSeeds: nil, recovers: false,
    workload: { RaftCluster($0, in: .logReplication) },
    script: { trial, cluster in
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
    })

  private static let copies = Scenario(
    "1B.copies", "each command is sent to each peer about once", points: 1,
    bound: "at most \(RaftBounds.mostCopiesToAPeer) copies of each 4 KiB command per peer",
    seeds: 16, program: "raft", clusterSizes: [3, 5], fullSeeds: nil, recovers: false,
    workload: { RaftCluster($0, in: .logReplication, startsNodes: false) },
    script: { trial, cluster in
      // Where no message overtakes another, nothing looks lost.
      trial.setAllLinks(LinkProfile(delayMicroseconds: 5_000...5_000))
      trial.boot(trial.nodes)
      let leader = try cluster.awaitLeader()
      try cluster.agree(on: 1)
      let count = 20
      let size = 4_096
      trial.weighMessages()
      for _ in 0..<count {
        // The commands go one at a time, so that batching cannot explain a second copy.
        let command = cluster.propose(to: leader, payload: Array(repeating: 0x78, count: size))
        try cluster.checker.requireLargeCommand(command, bytes: size, at: leader)
      }
      let most = trial.nodes.filter { $0 != leader }.map { trial.bytesSent[$0] }.max() ?? 0
      try trial.measure(
        "KiB sent to one peer for \(count) commands of 4 KiB", most / 1_024,
        .atMost(RaftBounds.mostCopiesToAPeer * count * size / 1_024), requirement: .payloadBudget,
        nodes: [NodeID(leader)])
    })
}
