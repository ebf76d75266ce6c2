import Runner
import Workloads

/// The runs of extended seeds.
extension PBFTRun {
  private static let maxIdleMilliseconds: Int = 120_000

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

  /// The view must stay the same while the service is either never idle, or idle for minutes.
  static func withStableView(_ trial: Trial, faulty: [Int], tricks: [Adversary.Trick]) -> PBFTRun {
    let isBusy = trial.choices.chance(percent: 75)
    let run = PBFTRun(
      trial, .viewChange, faulty: faulty, tricks: isBusy ? [] : tricks,
      workload: isBusy ? .steady(trial) : .spread(trial, maxPauseMilliseconds: maxIdleMilliseconds))
    run.script = { run in
      if isBusy {
        // Both are delays of a fast network. A client's next request arrives while the other client's still waits.
        let links = trial.nodes.flatMap { from in
          trial.nodes.filter { $0 != from }.map { (from: from, to: $0) }
        }
        trial.delay(links.filter { max($0.from, $0.to) <= trial.firstMembers }, milliseconds: 10)
        trial.delay(links.filter { max($0.from, $0.to) > trial.firstMembers }, milliseconds: 1)
      }
      trial.note(situation: isBusy ? "steady-load" : "idle-clients")
      try run.serve(milliseconds: isBusy ? faultMilliseconds : maxIdleMilliseconds)
    }
    return run
  }
}
