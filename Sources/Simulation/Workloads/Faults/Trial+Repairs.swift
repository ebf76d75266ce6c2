import LabKit
import Runner

/// Starting nodes, and ending faults.
extension Trial {
  /// The nodes that are running or paused.
  package var upNodes: [Int] { nodes.filter { isUp[$0] } }

  /// All nodes except those that never restart.
  package var survivors: [Int] { nodes.filter { !lostNodes.contains($0) } }

  /// Boots all nodes. Shrinking cannot remove that.
  package func start() throws {
    try always {
      boot(nodes)
      try advance(milliseconds: 1)
    }
  }

  /// Restarts the nodes that are down.
  package func restartCrashedNodes() { boot(nodes.filter { !isUp[$0] }) }

  /// Cancels the planned crashes, and restarts the nodes that are down, also one whose crash was just due.
  package func endCrashes() throws {
    cancelPlannedCrashes()
    try advance(milliseconds: 1)
    restartCrashedNodes()
    try advance(milliseconds: 1)
  }

  /// Ends all partitions, and makes all links reliable.
  package func healNetwork() {
    heal()
    setAllLinks(LinkProfile())
  }

  /// Heals the network, and ends the crashes.
  package func endFaults() throws {
    healNetwork()
    try endCrashes()
  }

  /// Starts an audit: heals the network, and crashes and restarts the nodes together, so that none can learn from another
  /// what it has lost.
  package func restartForAudit(_ nodes: some Collection<Int>) throws {
    try endScript()
    healNetwork()
    for node in nodes { crash(node) }
    try pass(milliseconds: 1)
    boot(nodes)
    try pass(milliseconds: 1)
  }
}
