import Checkers
import LabKit

extension NodeID {
  /// The node at a position in `RaftSafety`'s arrays and bit sets, which start at 0.
  package init(index: Int) { self.init(index + 1) }

  /// The node's position in `RaftSafety`'s arrays and bit sets.
  var index: Int { number - 1 }
}

extension RaftSafety {
  func name(_ index: Int) -> String { NodeID(index: index).description }

  func names(_ indices: [Int]) -> Text { Checkers.names(indices.map(NodeID.init(index:))) }
}

extension Violation {
  /// Creates a violation that `RaftSafety` found.
  init(_ requirement: Requirement, seen: Text, subjects: [Subject] = [], nodeIndices: [Int]) {
    self.init(requirement, seen: seen, subjects: subjects, nodes: nodeIndices.map(NodeID.init(index:)))
  }
}
