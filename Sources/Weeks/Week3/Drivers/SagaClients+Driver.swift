import LabKit
import Runner
import Workloads

extension SagaClients: StageDriver {
  func endureFaults(rounds: Int) throws {
    let nemesis = Nemesis(
      Swarm(trial),
      FaultTargets(
        crashable: [Self.service], crashableBetweenHandlers: Array(1...4), connected: Array(trial.nodes)))
    nemesis.preferredVictim = { Self.service }
    try nemesis.run(rounds: rounds, milliseconds: 50...800) { try work(milliseconds: $0) }
  }

  func takeOver() throws {
    // A script that starts its own orders has set no refusals or slow steps.
    if trouble.refusedPercent == 0 {
      trouble = Trouble(refusedPercent: 25, slowPercent: 25, mostTimesPutOff: 3, restMilliseconds: 0...200)
    }
    try endureFaults(rounds: Trial.roundsAfterHandOver)
    try closeInCalm()
  }

  /// `closeInCalm` has just requested every outcome after a restart.
  func audit() throws {
    try awaitReplies()
    try trial.restartForAudit(trial.nodes)
    try requireOldAndNewOrders()
    if trial.isComposed, !isCalm { try requireRecoveryWithoutRequests() }
  }
}
