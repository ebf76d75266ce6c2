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
      // Only this scenario has more clients, because each is a column in every diagram of its scenario.
      pbft("BC.calm", "clients send requests, and no replica is faulty", points: 7, seeds: 16, clients: 5) {
        PBFTRun.withHistory($0, .normalCase, faulty: [])
      },
      pbft("BC.backups", "f backups stay silent, or forge votes and results", points: 10, seeds: 192) {
        trial in
        PBFTRun(
          trial, .normalCase, faulty: trial.randomMembers(trial.maxFaulty, from: 2),
          tricks: [.vote, .cheat, .misinform].filter { Swarm(trial).enables("\($0)") })
      },
      Scenario(
        "BC.primary", "the primary equivocates, forges and replays", points: 10, bound: "safety only",
        seeds: 160, program: PBFTRun.program, clusterSizes: [4, 7], spareNodes: PBFTRun.clientCount,
        fullSeeds: FullSeeds(handsOver: false), recovers: false
      ) { trial in
        let faulty = [1] + trial.randomMembers(trial.maxFaulty - 1, from: 2)
        if Swarm(trial).shapeHas("late-replay", oneIn: 8) {
          return PBFTRun.withLateReplay(trial, faulty: faulty)
        }
        let run = PBFTRun(
          trial, .normalCase, faulty: faulty, tricks: [.vote, .cheat, .misinform, .mislead],
          workload: .drawn(trial, allowsPauses: false))
        // The view-change timeout is longer, so this needs nothing from stage BD.
        run.script = { try $0.serve(milliseconds: ByzantineBounds.timeoutMilliseconds.lowerBound) }
        return run
      } script: { _, run in
        try run.script(run)
        guard run.hasSeenPrepare else { throw NotExercised("no correct replica sent a prepare") }
      },
      pbft("BC.chaos", "faulty backups on a slow network", points: 8, seeds: 80) { trial in
        let swarm = Swarm(trial)
        let faulty = trial.randomMembers(trial.maxFaulty, from: 2)
        let tricks: [Adversary.Trick] = [.vote, .cheat, .misinform]
        if swarm.shapeHas("slow-replica") {
          return PBFTRun.withSlowReplica(trial, .normalCase, faulty: faulty, tricks: tricks)
        }
        let run = PBFTRun(trial, .normalCase, faulty: faulty, tricks: swarm.subset("tricks", of: tricks))
        run.startsSlow = true
        return run
      },
    ])

  /// BD: replacing a faulty primary.
  static let viewChange: Stage = Stage(
    "BD", "View change", needs: ["BC"], hours: 4,
    scenarios: [
      pbft(
        "BD.silent", "the first f primaries stay silent", points: 6, seeds: 16,
        reaching: .correctPrimaryTakesOver
      ) { trial in
        PBFTRun.withHistory(trial, .viewChange, faulty: Array(1...trial.maxFaulty))
      },
      pbft(
        "BD.stable", "faulty backups ask for new views", points: 5, seeds: 48,
        fullSeeds: FullSeeds(handsOver: false, clusterSizes: [4])
      ) { trial in
        let faulty = trial.randomMembers(trial.maxFaulty, from: 2)
        let tricks: [Adversary.Trick] = [.disrupt, .cheat]
        switch Swarm(trial).shape(
          "load", Load.usual, or: .usual, .usual, .usual, .steady, .steady, .steady, .idle)
        {
        case .usual: return PBFTRun(trial, .viewChange, faulty: faulty, tricks: tricks)
        case .steady: return PBFTRun.withSteadyLoad(trial, faulty: faulty)
        case .idle: return PBFTRun.withIdleClients(trial, faulty: faulty, tricks: tricks)
        }
      },
      pbft(
        "BD.handover", "primaries stop with requests half prepared", points: 8, seeds: 144,
        fullSeeds: FullSeeds(), reaching: .partlyExecutedRequestIsCarried
      ) { trial in
        // The other full seeds keep the fast network, on which a needless view change shows.
        PBFTRun(
          trial, .viewChange, faulty: Array(1...trial.maxFaulty), tricks: [.vote, .lead],
          handsOver: Swarm(trial).shapeHas("hand-over", oneIn: 4))
      },
      pbft(
        "BD.forged", "faulty replicas forge certificates and new views", points: 8, seeds: 160,
        reaching: .takeoverAfterForgery
      ) { trial in
        PBFTRun(
          trial, .viewChange, faulty: Array(1...trial.maxFaulty), tricks: [.vote, .mislead, .forgeViews])
      },
      pbft(
        "BD.chaos", "any f replicas use every trick on a slow network", points: 8, seeds: 144,
        fullSeeds: FullSeeds(clusterSizes: [4, 4, 4, 7]), reaching: .primaryProposesAgain, start: chaos),
    ])

  private enum Load {
    case usual, steady, idle
  }

  private enum Slowness {
    case random, oneReplica, eachPrimary, lasting
  }

  private static func chaos(_ trial: Trial) -> PBFTRun {
    let swarm = Swarm(trial)
    switch swarm.shape(
      "slowness", Slowness.random, or: .random, .oneReplica, .oneReplica, .oneReplica, .eachPrimary,
      .eachPrimary,
      .lasting)
    {
    case .random:
      let faulty = trial.choices.shuffled(Array(1...trial.maxFaulty + 2)).prefix(trial.maxFaulty)
      let run = PBFTRun(
        trial, .viewChange, faulty: Array(faulty),
        tricks: swarm.subset("tricks", of: Adversary.Trick.allCases))
      run.startsSlow = true
      return run
    case .eachPrimary where trial.firstMembers == PrimaryRotation.clusterSize:
      return PrimaryRotation.run(trial)
    case .oneReplica, .eachPrimary:
      return PBFTRun.withSlowReplica(
        trial, .viewChange, faulty: trial.randomMembers(trial.maxFaulty), tricks: Adversary.Trick.allCases)
    case .lasting: return PBFTRun.withLastingDelay(trial)
    }
  }

  /// A scenario in which the clients must get their results.
  private static func pbft(
    _ id: String, _ title: Text, points: Int, seeds: Int, clients: Int = PBFTRun.clientCount,
    fullSeeds: FullSeeds = FullSeeds(handsOver: false), reaching situation: PBFTSituation? = nil,
    start: @escaping @Sendable (Trial) -> PBFTRun
  ) -> Scenario {
    let scenario = Scenario(
      id, title, points: points, bound: "results within \(ByzantineBounds.progressSeconds) s", seeds: seeds,
      program: PBFTRun.program, clusterSizes: [4, 7], spareNodes: clients, fullSeeds: fullSeeds
    ) { trial in
      let run = start(trial)
      run.situation = situation
      return run
    } script: { _, run in
      try run.script(run)
    }
    return situation.map { scenario.reaching($0.text) } ?? scenario
  }
}
