import Curriculum
import LabKit
import Localization
import Runner
import Workloads

extension Stage {
  /// 1C: persistence (Raft, Figure 2 and 5.4.2).
  static let persistence = Stage(
    "1C", "Persistence", needs: ["1B"], hours: 4,
    scenarios: [restart, between, votes, figure8, falling, answers, unreliable, churn],
    exploration: .persistence)

  private static let restart = Scenario(
    "1C.restart", "one node, a majority, then all nodes crash and restart", points: 2, seeds: 32,
    program: "raft",
    clusterSizes: [3, 4, 5], recovers: false,
    workload: { RaftCluster($0, in: .persistence, checking: [.payloads]) },
    script: { trial, cluster in
      for (round, count) in [1, trial.majority, trial.nodeCount, trial.nodeCount].enumerated() {
        // A payload must survive on the disks too.
        cluster.propose(to: try cluster.awaitLeader(), payload: [0, 0x78, 0xff])
        try cluster.agree(on: 1)
        let down = Array(trial.choices.shuffled(Array(trial.nodes)).prefix(count))
        for node in down { trial.crash(node) }
        let downtime = Swarm(trial, phase: round).shape(
          "downtime", trial.choices.next(in: 0...800), in: 0...RaftCluster.maxDowntimeMilliseconds)
        try trial.advance(milliseconds: downtime)
        trial.boot(down)
      }
      try cluster.agree(on: 2)
    })

  private static let between = Scenario(
    "1C.between", "nodes crash between two effects of one handler", points: 4, seeds: 176, program: "raft",
    clusterSizes: [3, 4, 5],
    workload: { RaftCluster($0, in: .persistence, startsNodes: false) },
    script: { trial, cluster in
      cluster.makeHandOverRare()
      // A node may crash in any handler that changes its term, its vote or its log.
      let crashes = StatusCrashes(trial, whenChanged: [.term, .vote, .lastIndex], partsPerMillion: 120_000)
      trial.boot(trial.nodes)
      for _ in 0..<25 {
        cluster.proposeToLeaders(trial.choices.next(in: 0...3))
        try trial.advance(milliseconds: trial.choices.next(in: 1...200))
        trial.boot(trial.nodes.filter { !trial.isUp[$0] && trial.choices.chance(partsPerMillion: 500_000) })
      }
      try crashes.end()
    })

  private static let votes = Scenario(
    "1C.votes", "nodes crash right after granting a vote", points: 3, program: "raft",
    clusterSizes: [3], fullSeeds: FullSeeds(clusterSizes: [5]), recovers: false,
    workload: { RaftCluster($0, in: .persistence, startsNodes: false) },
    script: { trial, cluster in
      if cluster.plays("three-candidates") { return try cluster.requestVotesAcrossRestarts() }
      if cluster.plays("two-majorities") { return try cluster.electOnBothSidesOfVoter() }
      // Delays of the length of a timeout: several candidates ask in one term.
      trial.setAllLinks(LinkProfile(delayMicroseconds: 1_000...120_000))
      let crashes = StatusCrashes(
        trial, whenChanged: [.vote], partsPerMillion: 500_000, at: [.afterLastSend, .afterEverything])
      trial.boot(trial.nodes)
      for _ in 0..<8 {
        // Each voter is back before the next request arrives.
        for _ in 0..<40 {
          try trial.advance(milliseconds: 8)
          trial.boot(trial.nodes.filter { !trial.isUp[$0] })
        }
        if let leader = cluster.leader(among: Array(trial.nodes)) { trial.crash(leader) }
      }
      try crashes.end()
      try cluster.recover()
    })

  private static let figure8 = Scenario(
    "1C.figure8", "Figure 8 of the paper, step by step", points: 2, seeds: 80, program: "raft",
    clusterSizes: [5],
    fullSeeds: FullSeeds(clusterSizes: [3, 4, 5]), recovers: false,
    workload: { RaftCluster($0, in: .persistence) }
  ) { trial, cluster in
    // The paper's own steps need five nodes.
    let backlog = Swarm(trial).shape("backlog", 1, or: 5, 5, 20, 70, 140, 300, 1_030)
    if backlog > 1 || trial.nodeCount != 5 { return try cluster.playFigure8(backlog: backlog) }
    // (a) The leader's entry reaches one follower.
    let first = try cluster.awaitLeader()
    try cluster.agree(on: 2)
    let others = trial.choices.shuffled(trial.nodes.filter { $0 != first })
    let (ally, rest) = (others[0], Array(others[1...]))
    trial.partition([[first, ally], rest])
    cluster.propose(to: first)
    try trial.advance(milliseconds: 60)
    // (b) Another leads with the votes of the rest, appends an entry that no other node gets, and crashes.
    let rival = try cluster.checker.awaitNewLeader(among: rest, after: cluster.term(first))
    trial.partition([[first, ally], [rival], rest.filter { $0 != rival }])
    try trial.advance(milliseconds: 1)
    guard cluster.isLeader(rival) else { throw NotExercised("n\(rival) did not stay the leader") }
    cluster.propose(to: rival)
    try trial.advance(milliseconds: 20)
    trial.crash(rival)
    // (c) The old entry now reaches a majority, under a leader of a newer term.
    trial.heal()
    let survivors = trial.nodes.filter { $0 != rival }
    let second = try cluster.checker.awaitNewLeader(among: survivors, after: cluster.term(rival))
    try trial.advance(milliseconds: 600)
    // (d) The rival comes back, and its log is newer than all of theirs.
    guard cluster.isLeader(second) else { throw NotExercised("n\(second) did not stay the leader") }
    trial.boot(rival)
    trial.isolate([rival])
    try cluster.letLead(rival, insteadOf: second)
    cluster.setClocks(of: Array(trial.nodes), driftPartsPerMillion: 0)
    try cluster.recover()
  }
  .reaching("a node is elected without an older entry that a majority stores")

  private static let falling = Scenario(
    "1C.falling", "leaders crash right after appending an entry", points: 2, seeds: 48, program: "raft",
    clusterSizes: [5],
    workload: { RaftCluster($0, in: .persistence, checking: [.olderEntries]) },
    script: { trial, cluster in
      try cluster.awaitLeader()
      for _ in 0..<40 {
        cluster.proposeToLeaders(1)
        // Short enough that an entry often reaches some of the others only.
        try trial.advance(
          milliseconds: trial.choices.next(
            in: 1...(trial.choices.chance(partsPerMillion: 100_000) ? 700 : 14)))
        if let leader = cluster.leader(among: Array(trial.nodes)),
          trial.choices.chance(partsPerMillion: 700_000)
        {
          trial.crash(leader)
          try trial.advance(milliseconds: 1)
        }
        let down = trial.nodes.filter { !trial.isUp[$0] }
        if trial.nodeCount - down.count < trial.majority { trial.boot(trial.choices.element(of: down)) }
        _ = try trial.advance(
          until: { cluster.leader(among: Array(trial.nodes)) != nil }, withinMilliseconds: 1_500,
          stepMilliseconds: 3)
      }
    })

  private static let unreliable = Scenario(
    "1C.unreliable", "message loss, duplicates, long delays and reordering", points: 2, seeds: 48,
    program: "raft",
    clusterSizes: [3, 5],
    workload: { RaftCluster($0, in: .persistence, startsNodes: false) },
    script: { trial, cluster in
      trial.setAllLinks(.harsh)
      trial.boot(trial.nodes)
      for _ in 0..<40 {
        cluster.proposeToLeaders(trial.choices.next(in: 1...3))
        try trial.advance(milliseconds: trial.choices.next(in: 10...300))
      }
    })

  private static let churn = Scenario(
    "1C.churn", "crashes, partitions and an unreliable network together", points: 3, seeds: 192,
    program: "raft", clusterSizes: [3, 4, 5, 7],
    fullSeeds: FullSeeds(lastingFaultsOneIn: 4, clusterSizes: [3, 4, 5, 6]), faultRounds: 36,
    workload: { RaftCluster($0, in: .persistence) })

  private static let answers = Scenario(
    "1C.answers", "AppendEntries replies from an earlier term arrive late", points: 2, seeds: 48,
    program: "raft",
    clusterSizes: [5], recovers: false,
    workload: { RaftCluster($0, in: .persistence, startsNodes: false) }
  ) { trial, cluster in
    let delay = 8_000
    trial.boot(trial.nodes)
    let leader = try cluster.awaitLeader()
    try cluster.agree(on: 2)
    // A minority appends entries that will be discarded, and the follower's replies are delayed.
    let others = trial.choices.shuffled(trial.nodes.filter { $0 != leader })
    let (follower, rest) = (others[0], Array(others[1...]))
    trial.partition([[leader, follower], rest])
    let slow = LinkProfile(delayMicroseconds: delay * 1_000...delay * 1_000)
    trial.command(.setLink(from: follower, to: leader, slow))
    for _ in 0..<8 { cluster.propose(to: leader) }
    let sent = trial.nowMilliseconds
    try trial.advance(milliseconds: 100)
    trial.command(.setLink(from: follower, to: leader, LinkProfile()))
    let rival = try cluster.checker.awaitNewLeader(among: rest, after: cluster.term(leader))
    trial.heal()
    try cluster.agree(on: 1)
    // The first leader leads again: the clocks of the others hardly run, and the rival crashes.
    try cluster.letLead(leader, insteadOf: rival)
    guard cluster.isLeader(leader), trial.nowMilliseconds < sent + delay - 100 else {
      // Elections may be too slow for this script. Progress was already required after the partition.
      return
    }
    try trial.advance(milliseconds: sent + delay - 60 - trial.nowMilliseconds)
    // One follower hears it: with the late answers of the other, it may believe in a majority.
    guard cluster.isLeader(leader), let ally = rest.first(where: { $0 != rival }) else {
      throw NotExercised("n\(leader) did not stay the leader")
    }
    trial.partition([[leader, ally], trial.nodes.filter { $0 != leader && $0 != ally }])
    trial.command(.cut(from: follower, to: leader, false))
    for _ in 0..<12 { cluster.propose(to: leader) }
    trial.reachSituation()
    try trial.advance(milliseconds: 400)
    cluster.setClocks(of: Array(trial.nodes), driftPartsPerMillion: 0)
    try cluster.recover()
  }
  .reaching("a leader is re-elected before the replies from its earlier term arrive")
}
