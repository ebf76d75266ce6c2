import Checkers
import LabKit

/// Which instance was the primary in each epoch. No epoch may have two.
package struct PrimaryEpochs {
  private var primaries: [Int: (node: Int, at: Int)] = [:]
  /// About the first epoch that had two primaries.
  package private(set) var violation: Violation?

  /// Creates an empty record.
  package init() {}

  /// Records that an instance is the primary, at a time in microseconds.
  package mutating func add(_ node: Int, in epoch: Int, at time: Int) {
    guard let first = primaries[epoch] else {
      primaries[epoch] = (node, time)
      return
    }
    guard first.node != node, violation == nil else { return }
    let nodes = [NodeID(first.node), NodeID(node)]
    violation = Violation(
      .uniqueNumbers.headed(
        "One primary per epoch",
        rule: "Give each new primary a higher, unused epoch, so that the store fences the old one."),
      seen: """
        n\(first.node) became the primary in epoch \(epoch) at \(first.at / 1_000) ms, and n\(node) in the \
        same epoch at \(time / 1_000) ms. The store cannot fence either of them, so both may issue the same number.
        """, subjects: [Subject(.view, epoch)] + nodes.map { Subject(.member, $0) }, nodes: nodes,
      witnesses: [.event(node: nodes[0], microseconds: first.at), .event(node: nodes[1], microseconds: time)])
  }
}
