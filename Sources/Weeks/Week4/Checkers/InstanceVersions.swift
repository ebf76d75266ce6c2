import Checkers
import LabKit

/// The version that each instance ran last.
package struct InstanceVersions {
  private var versions: [Int: Int] = [:]

  /// Creates an empty record.
  package init() {}

  /// Records the version in an instance's status, which is 0 while the instance is down for an upgrade.
  package mutating func record(_ version: Int, of node: Int) {
    versions[node] = max(version, versions[node, default: 0])
  }

  /// Checks the supervisor's reply to the operator: every instance must run exactly the requested version.
  package func requireAll(toRun requested: Int) throws(Violation) {
    for node in HealingClients.instances {
      let version = versions[node, default: 0]
      guard version != requested else { continue }
      throw Violation(
        .acknowledgedUpgradeComplete,
        seen: """
          The supervisor told the operator that the upgrade to version \(requested) was complete, but the last \
          version that n\(node) started is \(version).
          """, subjects: [Subject(.member, NodeID(node))],
        nodes: [NodeID(HealingClients.supervisor), NodeID(node)])
    }
  }
}
