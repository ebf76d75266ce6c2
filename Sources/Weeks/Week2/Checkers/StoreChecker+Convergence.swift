import Checkers
import LabKit
import Runner
import Workloads

/// What replicas must keep, and must pass on to each other.
extension StoreChecker {
  /// A store that shows siblings must lose none of them in a change.
  /// One that lets the last writer win may lose them.
  func requireSiblings() throws {
    guard histories.contains(where: { $0.reads.contains { $0.found.count > 1 } }) else { return }
    for key in histories.indices {
      guard case .violated(var violation) = model(.siblings).check(histories[key]) else { continue }
      // The history is valid if the last writer wins, so what is missing is a sibling.
      (violation.requirement, violation.expected) = (.siblingsSurviveChanges, nil)
      try trial.require(.violated(violation))
    }
  }

  func requireLastWrite(of key: Int, inSloppyReadThrough node: Int, reaching replica: Int) throws {
    guard let write = histories[key].writes.last, let read = histories[key].reads.last,
      read.callMicroseconds > write.callMicroseconds, !read.found.contains(where: { $0.name == write.name })
    else { return }
    throw violation(
      .sloppyQuorumRequired.headed("A sloppy read merges the replies of R nodes"),
      """
      A sloppy-quorum read of \(StoreWords.key(histories[key].key)) through n\(node) with R = 2 must merge the \
      reply of n\(replica), the only other reachable node. That replica has \(write.name), but the read \
      returned \(read.result).
      """, about: [Subject(.value, write.name), Subject(.key, histories[key].key)], at: [node, replica],
      witnesses: [write.witness, read.witness])
  }

  /// The violation for replicas that stay silent after a restart.
  func noComparison(of key: String, among holders: [Int]) -> Violation {
    violation(
      .eventualConvergence.headed("Replicas compare their data periodically"),
      """
      No replica of the key \(StoreWords.key(key)) has sent any message in the \
      \(StoreBounds.agreementMilliseconds / 1_000) s since all nodes restarted, so none has compared its data.
      """, about: [Subject(.key, key)], at: holders.sorted())
  }

  func requireConvergence(of key: Int, _ replicas: [Convergence.Replica]) throws {
    if case .violated(let violation) = Convergence().check(replicas) {
      try trial.always { throw histories[key].explaining(divergence: violation, probes: replicas.count) }
    }
  }
}
