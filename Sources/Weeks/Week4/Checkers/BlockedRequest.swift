import Checkers
import LabKit

/// A bank request that aborts or hangs, and the locks that it most probably waits for.
///
/// The nodes' status only selects what a report shows. It never decides whether a run passes.
package struct BlockedRequest {
  let operation: BankOperation
  /// The node that the client asked, counted from 1.
  let coordinator: Int
  /// How many locked accounts each node reports in its status.
  let lockCounts: [Int: Int]
  /// When the last served request on each account began. Every earlier lock on it was released.
  let lastServedMicroseconds: [AccountID: Int]

  /// Creates the description of a blocked request.
  package init(
    operation: BankOperation, coordinator: Int, lockCounts: [Int: Int],
    lastServedMicroseconds: [AccountID: Int]
  ) {
    self.operation = operation
    self.coordinator = coordinator
    self.lockCounts = lockCounts
    self.lastServedMicroseconds = lastServedMicroseconds
  }

  /// A violation about at most four of the request's accounts: those on nodes that report locks, the longest unserved first.
  package func violation(of requirement: Requirement, seen: Text) -> Violation {
    let reported = operation.accounts.filter { lockCounts[$0.home.number, default: 0] > 0 }
    let accounts = (reported.isEmpty ? operation.accounts : reported).sorted {
      (lastServedMicroseconds[$0] ?? -1, $0) < (lastServedMicroseconds[$1] ?? -1, $1)
    }.prefix(4)
    let homes = accounts.map(\.home.number)
    let locks = Set(reported.map(\.home.number)).sorted().map { node in
      "n\(node) = \(lockCounts[node, default: 0])"
    }
    var listed: Set<Int> = []
    let nodes = (reported.isEmpty ? [coordinator] + homes : homes + [coordinator]).filter {
      listed.insert($0).inserted
    }
    return Violation(
      requirement,
      seen: locks.isEmpty
        ? seen
        : seen + " Number of accounts still locked, from each node's status: \(list(verbatim: locks)).",
      subjects: accounts.map { Subject(.lock, $0) }, nodes: nodes.map { NodeID($0) })
  }
}
