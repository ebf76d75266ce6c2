/// A node's status when it replied to an operation.
package struct KeyValueResponder {
  let operation: Int
  /// Counted from 1.
  let node: Int
  /// Its term, if it reported itself as the leader.
  let leaderTerm: Int?
  let commitIndex: Int
  /// The last index of the latest snapshot that it had restored since it started, or 0.
  let restoredIndex: Int

  /// Creates the record for the operation with an id.
  package init(operation: Int, node: Int, leaderTerm: Int?, commitIndex: Int, restoredIndex: Int) {
    self.operation = operation
    self.node = node
    self.leaderTerm = leaderTerm
    self.commitIndex = commitIndex
    self.restoredIndex = restoredIndex
  }
}
