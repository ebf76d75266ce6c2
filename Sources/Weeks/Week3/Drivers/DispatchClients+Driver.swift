import LabKit
import Runner
import WeekSupport
import Workloads

extension DispatchClients: StageDriver {
  func endureFaults(rounds: Int) throws {
    // The log crashes only between handlers, so that it holds each parcel once.
    let nemesis = Nemesis(
      Swarm(trial),
      FaultTargets(
        crashable: [Self.service], crashableBetweenHandlers: [ServiceRun.log], connected: Array(trial.nodes)))
    nemesis.preferredVictim = { Self.service }
    nemesis.add("redrive") { [unowned self] _ in redrive() }
    (strikesRedrives, auditsRedrives) = (true, true)
    (hasUnreliableNetwork, countsReceivedRejections) = (nemesis.disturbsNetwork, !nemesis.disturbsNetwork)
    try nemesis.run(rounds: rounds, milliseconds: 50...600) { try work(milliseconds: $0) }
    endFlood()
  }

  func takeOver() throws {
    (refusedPercent, rejectedPercent) = (8, 10)
    try endureFaults(rounds: Trial.roundsAfterHandOver)
    try closeInCalm()
  }

  /// New parcels show whether the service remembers its holds and offsets, and redrives whether it has the held-back parcels.
  func audit() throws {
    let limit = DispatchBounds.settleMilliseconds
    try trial.restartForAudit(trial.nodes)
    try judgeHeldBack()
    // A hold has no time limit.
    if trial.isComposed, !blockedCustomers.isEmpty, Swarm(trial).isRare("long-hold") { try trial.waitLong() }
    for customer in customers { append(for: customer) }
    try requireAllSettled(withinMilliseconds: limit)
    guard auditsRedrives, !blockedCustomers.isEmpty else { return }
    let customer = trial.choices.element(of: blockedCustomers)
    // A redrive of a customer without held-back parcels must not affect the others.
    redrive(customer + "x")
    if trial.choices.chance(partsPerMillion: 300_000) { try redriveInVain(customer) }
    fixParcel(of: customer)
    redrive(customer)
    append(for: customer)
    try requireAllSettled(withinMilliseconds: limit)
  }
}
