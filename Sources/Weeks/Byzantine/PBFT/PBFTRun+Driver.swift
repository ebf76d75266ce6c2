import Runner
import Workloads

/// A stage of PBFT, which decides the checkers of a run.
enum PBFTStage {
  case normalCase, viewChange
}

/// Stage BD's swarm, which continues from a script's view changes and certificates.
extension PBFTRun: StageDriver {
  /// Lets the script hand over, if the seed is a composed one.
  func allowHandOver() { nodes.trial.register(self) }

  func takeOver() throws {
    let swarm = Swarm(nodes.trial)
    adversary.tricks.formUnion(swarm.subset("tricks", of: Adversary.Trick.allCases))
    addRequestPerClient()
    slowDown(swarm)
    try workAndFinish()
  }

  /// Correct nodes never crash, so nothing is durable.
  func audit() {}
}
