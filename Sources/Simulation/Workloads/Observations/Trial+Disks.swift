import Checkers
import LabKit
import Runner

/// Checks where data is stored, by the sizes of the disks.
extension Trial {
  private static let weighingIntervalMilliseconds: Int = 500

  /// Requires a node to persist a value within some time. A smaller disk proves that it has not.
  package func require(
    _ value: LargeValue, onDiskOf node: Int, withinMilliseconds limit: Int, citing requirement: Requirement
  ) throws {
    guard try !awaitDisks(withinMilliseconds: limit, until: { bytesOnDisk[node] >= value.size }) else {
      return
    }
    throw Violation(
      requirement,
      seen: """
        n\(node) must store \(value.name), which takes at least \(value.size) bytes. After \(limit / 1_000) s, \
        its whole disk has only \(bytesOnDisk[node]) bytes.
        """,
      subjects: value.subjects, nodes: [NodeID(node)])
  }

  /// Requires nodes to remove a value from their disks within some time. It must be much larger than their other data.
  package func require(
    _ value: LargeValue, goneFromDisksOf nodes: [Int], withinMilliseconds limit: Int,
    citing requirement: Requirement
  ) throws {
    func holder() -> Int? { nodes.first { bytesOnDisk[$0] >= value.size } }
    guard try !awaitDisks(withinMilliseconds: limit, until: { holder() == nil }), let node = holder() else {
      return
    }
    throw Violation(
      requirement,
      seen: """
        n\(node) must discard \(value.name), and then needs less than \(value.size) bytes. After \(limit / 1_000) s, its \
        disk still has \(bytesOnDisk[node]) bytes.
        """,
      subjects: value.subjects, nodes: [NodeID(node)])
  }

  private func awaitDisks(withinMilliseconds limit: Int, until condition: () -> Bool) throws -> Bool {
    let end = nowMilliseconds + limit
    // Most designs need one more message, so the first waits are short.
    var wait = 20
    while true {
      try weighDisks()
      if condition() { return true }
      guard nowMilliseconds < end else { return false }
      try pass(milliseconds: min(wait, end - nowMilliseconds))
      wait = min(2 * wait, Self.weighingIntervalMilliseconds)
    }
  }
}
