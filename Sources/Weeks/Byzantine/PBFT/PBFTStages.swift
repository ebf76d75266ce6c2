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
        PBFTRun(trial, .normalCase, faulty: [], tricks: [])
      }.composed(oneIn: 2),
      pbft("BC.backups", "f backups stay silent, or forge votes and results", points: 10, seeds: 400) {
        trial in
        PBFTRun(
          trial, .normalCase, faulty: trial.randomMembers(trial.maxFaulty, from: 2),
          tricks: [.vote, .cheat, .misinform].filter { Swarm(trial).enables("\($0)") })
      }.composed(),
      Scenario(
        "BC.primary", "the primary equivocates, forges and replays", points: 10, bound: "safety only",
        seeds: 200,
        program: PBFTRun.program,
        clusterSizes: [4, 7], spareNodes: PBFTRun.clientCount, recovers: false
      ) { trial in
        PBFTRun(
          trial, .normalCase, faulty: [1] + trial.randomMembers(trial.maxFaulty - 1, from: 2),
          tricks: [.vote, .cheat, .misinform, .mislead], workload: .drawn(trial, allowsPauses: false))
      } script: { _, run in
        // The view-change timeout is longer, so this needs nothing from stage BD.
        try run.serve(milliseconds: ByzantineBounds.timeoutMilliseconds.lowerBound)
        guard run.hasSeenPrepare else { throw NotExercised("no correct replica sent a prepare") }
      }.composed(oneIn: 2),
      pbft("BC.chaos", "faulty backups on a slow network", points: 8, seeds: 60) { trial in
        let swarm = Swarm(trial)
        let run = PBFTRun(
          trial, .normalCase, faulty: trial.randomMembers(trial.maxFaulty, from: 2),
          tricks: swarm.subset("tricks", of: [.vote, .cheat, .misinform]))
        run.startsSlow = true
        return run
      } inExtendedSeeds: { trial in
        PBFTRun.withSlowReplica(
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
        PBFTRun(trial, .viewChange, faulty: Array(1...trial.maxFaulty), tricks: [])
      }.composed(oneIn: 2),
      pbft("BD.stable", "faulty backups ask for new views", points: 5, seeds: 60) { trial in
        PBFTRun(
          trial, .viewChange, faulty: trial.randomMembers(trial.maxFaulty, from: 2),
          tricks: [.disrupt, .cheat])
      } inExtendedSeeds: { trial in
        PBFTRun.withStableView(
          trial, faulty: trial.randomMembers(trial.maxFaulty, from: 2), tricks: [.disrupt, .cheat])
      }.extended(oneIn: 6, clusterSizes: [4]).composed(),
      pbft(
        "BD.handover", "primaries stop with requests half prepared", points: 8, seeds: 260,
        reaching: .partlyExecutedRequestIsCarried
      ) { trial in
        // The other composed seeds keep the fast network, on which a needless view change shows.
        PBFTRun(
          trial, .viewChange, faulty: Array(1...trial.maxFaulty), tricks: [.vote, .lead],
          handsOver: Swarm(trial).shape("hand-over", false, or: false, false, true))
      }.composed(oneIn: 2),
      pbft(
        "BD.forged", "faulty replicas forge certificates and new views", points: 8, seeds: 160,
        reaching: .takeoverAfterForgery
      ) { trial in
        PBFTRun(
          trial, .viewChange, faulty: Array(1...trial.maxFaulty), tricks: [.vote, .mislead, .forgeViews])
      }.composed(oneIn: 2),
      pbft(
        "BD.chaos", "any f replicas use every trick on a slow network", points: 8,
        reaching: .primaryProposesAgain
      ) { trial in
        let swarm = Swarm(trial)
        let faulty = trial.choices.shuffled(Array(1...trial.maxFaulty + 2)).prefix(trial.maxFaulty)
        let run = PBFTRun(
          trial, .viewChange, faulty: Array(faulty),
          tricks: swarm.subset("tricks", of: Adversary.Trick.allCases))
        run.startsSlow = true
        return run
      } inExtendedSeeds: { trial in
        if trial.firstMembers == PrimaryRotation.clusterSize, trial.choices.chance(percent: 50) {
          return PrimaryRotation.run(trial)
        }
        return PBFTRun.withSlowReplica(
          trial, .viewChange, faulty: trial.randomMembers(trial.maxFaulty), tricks: Adversary.Trick.allCases)
      }.extended(oneIn: 3, clusterSizes: [4, 4, 4, 7]).composed(),
    ])

  /// A scenario in which the clients must get their results.
  private static func pbft(
    _ id: String, _ title: Text, points: Int, seeds: Int = 100, reaching situation: PBFTSituation? = nil,
    start: @escaping @Sendable (Trial) -> PBFTRun,
    inExtendedSeeds extended: (@Sendable (Trial) -> PBFTRun)? = nil
  ) -> Scenario {
    let scenario = Scenario(
      id, title, points: points, bound: "results within \(ByzantineBounds.progressSeconds) s", seeds: seeds,
      program: PBFTRun.program,
      clusterSizes: [4, 7], spareNodes: PBFTRun.clientCount
    ) { trial in
      if trial.isExtended, let extended { return extended(trial) }
      let run = start(trial)
      run.situation = situation
      return run
    } script: { _, run in
      try run.script(run)
    }
    return situation.map { scenario.reaching($0.text) } ?? scenario
  }
}
