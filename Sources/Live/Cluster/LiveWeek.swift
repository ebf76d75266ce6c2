/// What a week provides to run as a live cluster.
package protocol LiveWeek: Sendable {
  /// The week's name, as a cluster's state has it.
  var name: String { get }
  /// A fresh service for the week's nodes; nil if the week has no live cluster.
  func makeService() -> (any LiveService)?
  /// Clients that use the nodes while faults are injected; nil if there are none.
  func makeWorkload(firstPort: Int, nodes: Int) -> (any ChaosWorkload)?
}
