import Checkers
import LabKit

extension RaftState {
  /// Reads the status record of a node, counted from 1.
  init(_ fields: SIMD8<Int64>, of node: Int) throws(Violation) {
    guard let role = Role(rawValue: Int(fields[0])) else {
      throw Violation(
        .validStatus, seen: "n\(node) reports the invalid role \(fields[0]).", nodes: [NodeID(node)])
    }
    self.init(
      role: role, term: Int(fields[1]), vote: max(0, Int(fields[2])) - 1, leader: max(0, Int(fields[3])) - 1,
      commitIndex: Int(fields[4]), lastIndex: Int(fields[5]), snapshotIndex: Int(fields[6]),
      members: UInt64(bitPattern: fields[7]))
  }
}

extension Violation {
  init(unproposed command: UInt64, appliedAt index: Int, by node: Int) {
    self.init(
      .onlyProposedCommandsAreApplied,
      seen:
        "n\(node) applied \(Command(id: command)) at index \(index), but no client proposed that command.",
      subjects: [Subject(.entry, index)], nodes: [NodeID(node)])
  }
}
