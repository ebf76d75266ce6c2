import LabKit
import Runner
import WeekSupport
import Workloads

extension ChoreographyClients: StageDriver {
  func endureFaults(rounds: Int) throws {
    let services = Array(Self.services)
    let provided = Array(ServiceRun.log...SagaStep.shipping.participant.number)
    let nemesis = Nemesis(
      Swarm(trial),
      FaultTargets(crashable: services, crashableBetweenHandlers: provided, connected: Array(trial.nodes)))
    nemesis.preferredVictim = { [unowned self] in trial.choices.element(of: services) }
    // Six polling consumers make idle time expensive.
    nemesis.lasting.maxOutageSeconds = 60
    try nemesis.run(rounds: rounds, milliseconds: 50...800) { try work(milliseconds: $0) }
  }

  func takeOver() throws {
    try endureFaults(rounds: Trial.roundsAfterHandOver)
    try closeInCalm()
  }

  func audit() throws {
    try trial.restartForAudit(trial.nodes)
    try requireOldAndNewOrders()
  }
}
