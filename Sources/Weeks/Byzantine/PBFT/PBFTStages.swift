import Curriculum
import LabKit
import Localization
import Runner
import Workloads

extension Stage {
  /// BC: pre-prepare, prepare, commit, and the client.
  static let normalCase: Stage = Stage(
    "BC", "PBFT's normal case", needs: ["BB"], hours: 3,
    scenarios: [
      pbft("BC.calm", "two clients send requests, and no replica is faulty", points: 7, seeds: 40) { trial in
        try PBFTRun(trial, .normalCase, faulty: [], tricks: [])
      }.composed(oneIn: 2),
      pbft("BC.backups", "f backups stay silent, or forge votes and results", points: 10, seeds: 400) {
        trial in
        try PBFTRun(
          trial, .normalCase, faulty: trial.randomMembers(trial.maxFaulty, from: 2),
          tricks: [.vote, .cheat, .misinform].filter { Swarm(trial).enables("\($0)") })
      }.composed(),
      Scenario(
        "BC.primary", "the primary equivocates, forges and replays", points: 10, bound: "safety only",
        seeds: 200,
        program: PBFTRun.program,
        clusterSizes: [4, 7], spareNodes: PBFTRun.clientCount
      ) { trial in
        let run = try PBFTRun(
          trial, .normalCase, faulty: [1] + trial.randomMembers(trial.maxFaulty - 1, from: 2),
          tricks: [.vote, .cheat, .misinform, .mislead], workload: .drawn(trial, allowsPauses: false))
        // The view-change timeout is longer, so this needs nothing from stage BD.
        try run.work(milliseconds: ByzantineBounds.timeoutMilliseconds.lowerBound)
        guard run.hasSeenPrepare else { throw NotExercised("no correct replica sent a prepare") }
      }.composed(oneIn: 2),
      pbft("BC.chaos", "faulty backups on a slow network", points: 8, seeds: 60) { trial in
        let swarm = Swarm(trial)
        let run = try PBFTRun(
          trial, .normalCase, faulty: trial.randomMembers(trial.maxFaulty, from: 2),
          tricks: swarm.subset("tricks", of: [.vote, .cheat, .misinform]))
        run.slowDown(swarm)
        return run
      } inExtendedSeeds: { trial in
        try PBFTRun.checkSlowReplica(
          trial, .normalCase, faulty: trial.randomMembers(trial.maxFaulty, from: 2),
          tricks: [.vote, .cheat, .misinform])
      }.extended().composed(),
    ])

  /// BD: replacing a faulty primary.
  static let viewChange: Stage = Stage(
    "BD", "View change", needs: ["BC"], hours: 4,
    scenarios: [
      pbft(
        "BD.silent", "the first f primaries stay silent", points: 6, seeds: 40,
        reaching: .correctPrimaryTakesOver
      ) { trial in
        try PBFTRun(trial, .viewChange, faulty: Array(1...trial.maxFaulty), tricks: [])
      }.composed(oneIn: 2),
      pbft("BD.stable", "faulty backups ask for new views", points: 5, seeds: 60) { trial in
        try PBFTRun(
          trial, .viewChange, faulty: trial.randomMembers(trial.maxFaulty, from: 2),
          tricks: [.disrupt, .cheat])
      } inExtendedSeeds: { trial in
        try PBFTRun.checkStableView(
          trial, faulty: trial.randomMembers(trial.maxFaulty, from: 2), tricks: [.disrupt, .cheat])
      }.extended(oneIn: 6, clusterSizes: [4]).composed(),
      pbft(
        "BD.handover", "primaries stop with requests half prepared", points: 8, seeds: 260,
        reaching: .partlyExecutedRequestIsCarried
      ) { trial in
        let run = try PBFTRun(trial, .viewChange, faulty: Array(1...trial.maxFaulty), tricks: [.vote, .lead])
        // The other composed seeds keep the fast network, on which a needless view change shows.
        if Swarm(trial).shape("hand-over", false, or: false, false, true) { run.allowHandOver() }
        return run
      }.composed(oneIn: 2),
      pbft(
        "BD.forged", "faulty replicas forge certificates and new views", points: 8, seeds: 160,
        reaching: .takeoverAfterForgery
      ) { trial in
        try PBFTRun(
          trial, .viewChange, faulty: Array(1...trial.maxFaulty), tricks: [.vote, .mislead, .forgeViews])
      }.composed(oneIn: 2),
      pbft(
        "BD.chaos", "any f replicas use every trick on a slow network", points: 8,
        reaching: .primaryProposesAgain
      ) { trial in
        let swarm = Swarm(trial)
        let faulty = trial.choices.shuffled(Array(1...trial.maxFaulty + 2)).prefix(trial.maxFaulty)
        let run = try PBFTRun(
          trial, .viewChange, faulty: Array(faulty),
          tricks: swarm.subset("tricks", of: Adversary.Trick.allCases))
        run.slowDown(swarm)
        return run
      } inExtendedSeeds: { trial in
        if trial.firstMembers == PrimaryRotation.clusterSize, trial.choices.chance(percent: 50) {
          return try PrimaryRotation(trial).play()
        }
        try PBFTRun.checkSlowReplica(
          trial, .viewChange, faulty: trial.randomMembers(trial.maxFaulty), tricks: Adversary.Trick.allCases)
      }.extended(oneIn: 3, clusterSizes: [4, 4, 4, 7]).composed(),
    ])

  /// A scenario in which the clients must get their results.
  private static func pbft(
    _ id: String, _ title: Text, points: Int, seeds: Int = 100, reaching situation: PBFTSituation? = nil,
    start: @escaping @Sendable (Trial) throws -> PBFTRun,
    inExtendedSeeds extended: (@Sendable (Trial) throws -> Void)? = nil
  ) -> Scenario {
    let scenario = Scenario(
      id, title, points: points, bound: "results within \(ByzantineBounds.progressSeconds) s", seeds: seeds,
      program: PBFTRun.program,
      clusterSizes: [4, 7], spareNodes: PBFTRun.clientCount
    ) { trial in
      if trial.isExtended, let extended { return try extended(trial) }
      let run = try start(trial)
      run.situation = situation
      try run.workAndFinish()
    }
    return situation.map { scenario.reaching($0.text) } ?? scenario
  }
}
