import LabKit
import Runner
import WeekSupport
import Workloads

extension ConsumerClients: StageDriver {
  func endureFaults(rounds: Int) throws {
    let node = service.node
    let nemesis = Nemesis(
      Swarm(trial),
      FaultTargets(
        crashable: [node, ServiceRun.log],
        crashableBetweenHandlers: service == .payments ? [Self.provider] : [],
        connected: Array(trial.nodes)))
    nemesis.preferredVictim = { node }
    nemesis.add("rebalance") { [unowned self] _ in idlerComes() }
    nemesis.didHeal = { [unowned self] in idlerGoes(leaving: trial.choices.chance(partsPerMillion: 500_000)) }
    try nemesis.run(rounds: rounds, milliseconds: 50...600) { try work(milliseconds: $0) }
  }

  func takeOver() throws {
    try endureFaults(rounds: Trial.roundsAfterHandOver)
    try closeInCalm()
  }

  /// The log's records are deleted by now, so the service must recognize old orders from its own disk.
  func audit() throws {
    try trial.restartForAudit(trial.nodes)
    revisitOldOrders()
    try requireAllProcessed(withinMilliseconds: ConsumerBounds.settleMilliseconds)
  }
}
