import LabKit
import Runner
import Workloads

/// The swarm of stage 2G, which also continues its scripts.
extension RegisterClients: StageDriver {
  /// Boots all nodes, and makes these clients the run's driver.
  func start() throws {
    trial.register(self)
    try trial.start()
  }

  func takeOver() throws { try endureFaults(rounds: 4) }

  /// Lets the clients work under random faults, ends those, and checks the history.
  ///
  /// - Parameter expendable: The nodes of which an extended seed may lose one.
  func endureFaults(rounds: Int, expendable: [Int] = []) throws {
    let nemesis = Swarm(trial).storeNemesis()
    nemesis.lasting.expendable = expendable
    try nemesis.run(rounds: rounds, milliseconds: 100...500, work: work(milliseconds:))
    try trial.always {
      trial.endFaults(restart: trial.restartCrashedNodes)
      try trial.advance(milliseconds: 1)
      try drain()
    }
    try judge()
    try requirePutsThroughEachNode()
  }

  /// This comes before the audit, whose restart would clear whatever an interrupted request has left in memory.
  func requirePutsThroughEachNode() throws {
    try trial.always {
      try trial.endCrashes(planned: [])
      for node in survivors { try requireRequests([.put], through: node) }
    }
  }

  func audit() throws {
    try drain()
    try trial.restartForAudit(survivors)
    try requireRequests([.get], through: trial.choices.element(of: survivors))
    try requireRequests([.put, .get], through: trial.choices.element(of: survivors), besidePuts: 1)
    try judge()
  }

  private var survivors: [Int] { trial.nodes.filter { !trial.lostNodes.contains($0) } }

  private func requireRequests(_ kinds: [Kind], through node: Int, besidePuts count: Int = 0) throws {
    for key in names.indices {
      for kind in kinds {
        try demand(
          kind, key, through: node, besidePuts: count, "a majority of the key's replicas is reachable")
        try drain()
      }
    }
  }
}
