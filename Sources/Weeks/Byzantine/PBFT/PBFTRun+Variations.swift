import LabKit
import Runner
import Workloads

/// The scripts that some full seeds run in place of their scenario's usual one.
extension PBFTRun {
  private static let maxIdleMilliseconds: Int = 120_000
  /// How long a script waits for each request on a fast network.
  private static let maxRequestMilliseconds: Int = 400

  /// Requests keep arriving while one correct replica falls behind.
  static func withSlowReplica(
    _ trial: Trial, _ stage: PBFTStage, faulty: [Int], tricks: [Adversary.Trick]
  ) -> PBFTRun {
    // With fewer than f faulty replicas, the others have a quorum without the slow one.
    let spared = trial.choices.chance(percent: 60) ? 1 : 0
    let run = PBFTRun(
      trial, stage, faulty: faulty.dropLast(spared), tricks: Swarm(trial).subset("tricks", of: tricks),
      workload: .spread(trial, maxPauseMilliseconds: 1_500))
    run.isNetworkFast = false
    run.script = { run in
      let rounds = 40
      try SlowNode(trial, among: run.nodes.correct).slowDown(rounds: rounds) { _ in
        try run.serve(milliseconds: faultMilliseconds / rounds)
      }
    }
    return run
  }

  /// Every message takes the longest delay until the client has its result, which needs a timeout that grows.
  static func withLastingDelay(_ trial: Trial) -> PBFTRun {
    let run = PBFTRun(trial, .viewChange, faulty: [], tricks: [], workload: .singleRequest)
    run.isNetworkFast = false
    run.script = { run in
      trial.delay(trial.links, milliseconds: ByzantineBounds.maxDelayMilliseconds)
      try run.requireResultsOnSlowNetwork()
    }
    return run
  }

  /// The view must stay the same while the service is never idle, and while the replicas' wall clocks jump.
  static func withSteadyLoad(_ trial: Trial, faulty: [Int]) -> PBFTRun {
    let run = PBFTRun(trial, .viewChange, faulty: faulty, tricks: [], workload: .steady(trial))
    run.script = { run in
      // Both are delays of a fast network. A client's next request arrives while the other client's still waits.
      trial.delay(trial.links.filter { max($0.from, $0.to) <= trial.firstMembers }, milliseconds: 10)
      trial.delay(trial.links.filter { max($0.from, $0.to) > trial.firstMembers }, milliseconds: 1)
      trial.note(situation: "steady-load")
      try run.serve(milliseconds: 100)
      for replica in run.nodes.correct { trial.jumpWallClock(of: replica.number) }
      try run.serve(milliseconds: faultMilliseconds)
    }
    return run
  }

  /// The view must stay the same while the service is idle for minutes.
  static func withIdleClients(_ trial: Trial, faulty: [Int], tricks: [Adversary.Trick]) -> PBFTRun {
    let run = PBFTRun(
      trial, .viewChange, faulty: faulty, tricks: tricks,
      workload: .spread(trial, maxPauseMilliseconds: maxIdleMilliseconds))
    run.script = { run in
      trial.note(situation: "idle-clients")
      try run.serve(milliseconds: maxIdleMilliseconds)
    }
    return run
  }

  /// The log first grows by some requests, which the primary of view 0 orders correctly even if it is faulty.
  static func withHistory(_ trial: Trial, _ stage: PBFTStage, faulty: [Int]) -> PBFTRun {
    let history = Swarm(trial).shape("history", 0, in: 0...PBFTWorkload.maxHistory)
    let run = PBFTRun(trial, stage, faulty: faulty, tricks: [], workload: .drawn(trial, history: history))
    if faulty.contains(1) { run.adversary.leadCorrectly(requests: history) }
    run.script = { try $0.serve(milliseconds: faultMilliseconds + history * maxRequestMilliseconds) }
    return run
  }

  /// The faulty primary orders every request correctly, and proposes the oldest again much later.
  static func withLateReplay(_ trial: Trial, faulty: [Int]) -> PBFTRun {
    let swarm = Swarm(trial)
    let history = swarm.shape("history", PBFTWorkload.maxHistory, in: 2...PBFTWorkload.maxHistory)
    let workload = PBFTWorkload.drawn(trial, history: history, allowsPauses: false)
    let run = PBFTRun(trial, .normalCase, faulty: faulty, tricks: [], workload: workload)
    run.adversary.leadCorrectly(requests: workload.requestCount)
    run.script = { run in
      try run.serve(milliseconds: workload.requestCount * maxRequestMilliseconds)
      try trial.advance(milliseconds: swarm.shape("idle", maxIdleMilliseconds, in: 0...maxIdleMilliseconds))
      run.adversary.proposeOldestAgain()
      try trial.advance(milliseconds: maxRequestMilliseconds)
    }
    return run
  }
}

extension Trial {
  /// Every link between two nodes.
  fileprivate var links: [(from: Int, to: Int)] {
    nodes.flatMap { from in nodes.filter { $0 != from }.map { (from: from, to: $0) } }
  }
}
