import LabKit
import Runner
import Workloads

/// The swarm of stage 2G, which also continues its scripts.
extension RegisterClients {
  func continueScript() throws { try injectFaults(rounds: 4) }

  func injectFaults(rounds: Int) throws { try injectFaults(rounds: rounds, expendable: []) }

  /// - Parameter expendable: The nodes of which lasting faults may lose one.
  func injectFaults(rounds: Int, expendable: [Int]) throws {
    let nemesis = Swarm(trial).storeNemesis(allowsWrongClocks: true)
    nemesis.lasting.expendable = expendable
    try nemesis.run(rounds: rounds, milliseconds: 100...500) { try work(milliseconds: $0) }
  }

  func endFaults() throws {
    trial.healNetwork()
    trial.restartCrashedNodes()
    try trial.advance(milliseconds: 1)
  }

  func requireGoals() throws {
    try drain()
    try checker.checkHistory()
    try requirePutsThroughEachNode()
  }

  /// This comes before the audit, whose restart would clear whatever an interrupted request has left in memory.
  func requirePutsThroughEachNode() throws {
    try trial.always {
      try trial.endCrashes()
      for node in trial.survivors { try requireRequests([.put], through: node) }
    }
  }

  func audit() throws {
    try drain()
    try trial.restartForAudit(trial.survivors)
    try requireRequests([.get], through: trial.choices.element(of: trial.survivors))
    try requireRequests([.put, .get], through: trial.choices.element(of: trial.survivors), besidePuts: 1)
    try checker.checkHistory()
  }

  private func requireRequests(_ kinds: [Kind], through node: Int, besidePuts count: Int = 0) throws {
    for key in names.indices {
      for kind in kinds {
        try requireSuccess(
          kind, key, through: node, besidePuts: count, "a majority of the key's replicas is reachable")
        try drain()
      }
    }
  }
}
