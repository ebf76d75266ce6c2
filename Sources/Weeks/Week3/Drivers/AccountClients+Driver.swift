import LabKit
import Runner
import Workloads

extension AccountClients: StageDriver {
  func endureFaults(rounds: Int) throws {
    let (services, provided) = (Array(Self.services), [Self.store, Self.post])
    let nemesis = Nemesis(
      Swarm(trial),
      FaultTargets(crashable: services, crashableBetweenHandlers: provided, connected: provided + services))
    nemesis.preferredVictim = { [unowned self] in trial.choices.element(of: services) }
    nemesis.add("rebuild") { [unowned self] _ in rebuild(trial.choices.element(of: services)) }
    try nemesis.run(rounds: rounds, milliseconds: 50...600) { try work(milliseconds: $0) }
  }

  func takeOver() throws {
    try endureFaults(rounds: Trial.roundsAfterHandOver)
    try closeInCalm()
  }

  /// `closeInCalm` has read back the projections. Snapshots and command ids show only in commands.
  func audit() throws {
    guard isAudited else { return }
    try trial.restartForAudit(trial.nodes)
    checksFreshness = true
    // Clients retry only in the scenarios with faults.
    if !isCalm { try retryDoneCommands() }
    try withdrawEverything()
    try requireFreshTotalsAfterPause()
    try lookAtAll()
    try demandEnd(before: trial.nowMilliseconds + AccountBounds.settleMilliseconds)
  }
}
