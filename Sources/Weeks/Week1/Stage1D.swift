import Checkers
import Curriculum
import LabKit
import Runner
import Workloads

extension Stage {
  /// 1D: log compaction (Raft, 7).
  static let logCompaction = Stage(
    "1D", "Log compaction", needs: ["1C"], hours: 7,
    scenarios: [compact, laggard, restart, late, inside, overhang, candidate, between, churn])

  private static let compact = Scenario(
    "1D.compact", "the log is compacted as it grows", points: 2,
    bound: "at most \(RaftBounds.mostAppliedEntries) applied entries in the log", seeds: 32,
    program: "replica",
    clusterSizes: [3, 5], recovers: false,
    workload: { RaftCluster($0, in: .logCompaction, checking: [.discarding, .acceptedIndices]) },
    script: { trial, cluster in
      for _ in 0..<8 {
        try cluster.burst(trial.choices.next(in: 10...40))
        try cluster.checker.requireCompactLogs()
      }
      try cluster.checker.requireSnapshots()
    })

  private static let laggard = Scenario(
    "1D.laggard", "a returning follower needs entries that were compacted", points: 2, seeds: 48,
    program: "replica",
    clusterSizes: [3, 5], recovers: false,
    workload: { RaftCluster($0, in: .logCompaction, checking: [.discarding]) },
    script: { trial, cluster in
      for round in 0..<2 {
        let leader = try cluster.awaitLeader()
        let away = trial.choices.element(of: trial.nodes.filter { $0 != leader })
        let others = trial.nodes.filter { $0 != away }
        let crashes = trial.choices.chance(partsPerMillion: 500_000)
        if crashes { trial.crash(away) } else { trial.isolate([away]) }
        let before = cluster.checker.installations
        // More than any node may keep, so that only a snapshot brings the laggard up to date.
        let bursts = Swarm(trial, phase: round).shape("bursts", 5, in: 4...25)
        for _ in 0..<bursts { try cluster.burst(40, among: others) }
        if crashes { trial.boot(away) } else { trial.heal() }
        try cluster.loseReplies(of: away, to: leader)
        try cluster.agree(on: 2)
        try cluster.checker.requireInstallation(at: away, from: leader, missing: 40 * bursts, beyond: before)
      }
    })

  private static let restart = Scenario(
    "1D.restart", "nodes restart from their snapshots", points: 2, seeds: 32, program: "replica",
    clusterSizes: [3, 4, 5], recovers: false,
    workload: { RaftCluster($0, in: .logCompaction, checking: [.discarding]) },
    script: { trial, cluster in
      for count in [1, trial.majority, trial.nodeCount, trial.nodeCount] {
        try cluster.burst(trial.choices.next(in: 20...60))
        // Now and then the log ends where the snapshot does.
        if trial.choices.chance(partsPerMillion: 500_000) { try cluster.fillUpToSnapshot() }
        let down = Array(trial.choices.shuffled(Array(trial.nodes)).prefix(count))
        for node in down { trial.crash(node) }
        try trial.advance(milliseconds: trial.choices.next(in: 0...800))
        trial.boot(down)
        try cluster.agree(on: 2)
      }
      try cluster.checker.requireSnapshots()
      try cluster.checker.requireRestoredSnapshots()
    })

  private static let late = Scenario(
    "1D.late", "late and duplicate snapshots overlap a newer log", points: 2, seeds: 64,
    program: "replica", clusterSizes: [3],
    workload: { RaftCluster($0, in: .logCompaction) }
  ) { trial, cluster in
    try cluster.letSnapshotMeetLeader()
    for _ in 0..<6 {
      let leader = try cluster.awaitLeader()
      let away = trial.choices.element(of: trial.nodes.filter { $0 != leader })
      trial.isolate([away])
      for _ in 0..<trial.choices.next(in: 1...3) {
        try cluster.burst(40, among: trial.nodes.filter { $0 != away })
      }
      // What is sent to the laggard comes twice, and one copy takes its time.
      trial.heal()
      for node in trial.nodes where node != away {
        trial.command(
          .setLink(
            from: node, to: away,
            LinkProfile(
              delayMicroseconds: 1_000...10_000, duplicationPartsPerMillion: 700_000,
              tailPartsPerMillion: 400_000, tailMicroseconds: 300_000)))
      }
      for _ in 0..<6 {
        cluster.proposeToLeaders(trial.choices.next(in: 1...20))
        try trial.advance(milliseconds: trial.choices.next(in: 5...60))
        if trial.choices.chance(partsPerMillion: 300_000) {
          trial.crash(away)
          trial.boot(away)
        }
      }
      trial.setAllLinks(LinkProfile())
      try trial.advance(milliseconds: 300)
    }
  } epilogue: { _, cluster in
    try cluster.checker.requireSnapshots()
  }
  .reaching("a follower becomes leader before its old leader's delayed message arrives")

  private static let inside = Scenario(
    "1D.inside", "a leader resends entries that a follower has compacted", points: 1,
    program: "replica", clusterSizes: [3], recovers: false,
    workload: { RaftCluster($0, in: .logCompaction) }
  ) { trial, cluster in
    if cluster.plays("missed-request") { return try cluster.resendCompactedEntries() }
    for _ in 0..<4 {
      let leader = try cluster.awaitLeader()
      let silent = trial.choices.element(of: trial.nodes.filter { $0 != leader })
      trial.command(.cut(from: silent, to: leader, true))
      // Until the follower's snapshot ends behind the leader's, which may be a matter of one entry. A leader that sends
      // nothing twice leaves the follower behind instead.
      for _ in 0..<40 {
        cluster.proposeToLeaders(trial.choices.next(in: 1...8))
        try trial.advance(milliseconds: trial.choices.next(in: 3...20))
        guard cluster.snapshotIndex(silent) <= cluster.snapshotIndex(leader) else { break }
      }
      if cluster.snapshotIndex(silent) > cluster.snapshotIndex(leader) { trial.reachSituation() }
      trial.heal()
      try cluster.agree(on: 1)
    }
  }
  .reaching("a follower whose replies are lost compacts further than its leader")

  private static let overhang = Scenario(
    "1D.overhang", "a follower's log conflicts after the snapshot's last index", points: 1, seeds: 80,
    program: "replica",
    clusterSizes: [3], recovers: false,
    workload: { RaftCluster($0, in: .logCompaction) }
  ) { trial, cluster in
    cluster.observeSnapshotBeforeConflict()
    if cluster.plays("delayed-requests") {
      try cluster.provokeSnapshotBeforeConflict()
      return try cluster.endScript()
    }
    let victim = try cluster.awaitLeader()
    let others = trial.nodes.filter { $0 != victim }
    // A leader hears of a majority before its followers do, and so its snapshot often ends earlier than theirs.
    for _ in 0..<40 {
      cluster.proposeToLeaders(trial.choices.next(in: 1...8))
      try trial.advance(milliseconds: trial.choices.next(in: 3...20))
      if others.allSatisfy({ cluster.snapshotIndex($0) > cluster.snapshotIndex(victim) }) { break }
    }
    try trial.advance(milliseconds: 200)
    trial.isolate([victim])
    for _ in 0..<trial.choices.next(in: 3...10) { cluster.propose(to: victim) }
    try trial.advance(milliseconds: 20)
    // It forgets what is committed beyond its snapshot, and how much of its log the others share.
    trial.crash(victim)
    try cluster.agree(on: trial.choices.next(in: 1...2), among: others)
    trial.boot(victim)
    trial.heal()
    try cluster.agree(on: 2)
    try cluster.installSnapshotOverConflict()
  }
  .reaching("a follower receives a snapshot that ends before its conflicting entries")

  private static let candidate = Scenario(
    "1D.candidate", "a leader's first message to a candidate is a snapshot", points: 1, seeds: 32,
    program: "replica",
    clusterSizes: [3, 5], recovers: false,
    workload: { RaftCluster($0, in: .logCompaction) }
  ) { trial, cluster in
    // With pre-vote a laggard never becomes a candidate, so one round is enough.
    let canBeRival = try cluster.campaignsAlone()
    for _ in 0..<(canBeRival ? 40 : 1) {
      let leader = try cluster.awaitLeader()
      let away = trial.choices.element(of: trial.nodes.filter { $0 != leader })
      let others = trial.nodes.filter { $0 != away }
      trial.crash(away)
      for _ in 0..<4 { try cluster.burst(40, among: others) }
      // The leader crashes, and the laggard starts. It can only receive.
      trial.crash(leader)
      for node in others { trial.command(.cut(from: away, to: node, true)) }
      trial.boot(away)
      let rivals = others.filter { $0 != leader }
      if rivals.count < trial.majority { trial.boot(leader) }
      let electorate = rivals.count < trial.majority ? others : rivals
      let isElected = try trial.advance(
        until: { cluster.leader(among: electorate) != nil }, withinMilliseconds: 5_000, stepMilliseconds: 1)
      let new = cluster.leader(among: electorate)
      let isRival = new.map { cluster.isCandidate(away) && cluster.term(away) == cluster.term($0) } ?? false
      // Time for one message, but not for another campaign.
      try trial.advance(milliseconds: 25)
      if isElected, isRival, let new, cluster.isLeader(new), cluster.term(away) == cluster.term(new) {
        trial.reachSituation()
        try cluster.checker.requireFollower(away, of: new)
        trial.boot(trial.nodes.filter { !trial.isUp[$0] })
        trial.heal()
        try cluster.agree(on: 1)
        return
      }
      trial.boot(trial.nodes.filter { !trial.isUp[$0] })
      trial.heal()
      try cluster.agree(on: 1)
    }
  }
  .reaching("a node that needs a snapshot is a candidate in a term that another node wins")

  private static let between = Scenario(
    "1D.between", "crashes between effects while taking or installing snapshots", points: 2,
    seeds: 64, program: "replica", clusterSizes: [3, 5],
    workload: { RaftCluster($0, in: .logCompaction, checking: [.discarding], startsNodes: false) },
    script: { trial, cluster in
      // A node that takes or installs a snapshot may crash before, between or after the effects of that handler.
      let crashes = StatusCrashes(trial, whenChanged: [.snapshotIndex], partsPerMillion: 500_000)
      trial.boot(trial.nodes)
      for _ in 0..<25 {
        cluster.proposeToLeaders(trial.choices.next(in: 5...30))
        try trial.advance(milliseconds: trial.choices.next(in: 20...250))
        for node in trial.nodes where !trial.isUp[node] && trial.choices.chance(partsPerMillion: 600_000) {
          trial.boot(node)
        }
      }
      try crashes.end()
    })

  private static let churn = Scenario(
    "1D.churn", "snapshots under crashes, partitions and message loss", points: 2, seeds: 96,
    program: "replica", clusterSizes: [3, 4, 5, 7],
    fullSeeds: FullSeeds(lastingFaultsOneIn: 2, clusterSizes: [3, 4, 5, 6]), faultRounds: 36,
    workload: { RaftCluster($0, in: .logCompaction) },
    epilogue: { _, cluster in
      try cluster.checker.requireCompactLogs()
    }
  )
}
