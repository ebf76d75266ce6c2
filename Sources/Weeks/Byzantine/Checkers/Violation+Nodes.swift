import Checkers
import LabKit

extension Violation {
  /// Creates a violation at some nodes, the wrong or stuck one first. A node may be listed twice.
  init(_ requirement: Requirement, expected: Text? = nil, seen: Text, subjects: [Subject], at nodes: [NodeID])
  {
    self.init(requirement, expected: expected, seen: seen, subjects: subjects)
    include(nodes: nodes)
  }
}

extension [NodeID] {
  /// The nodes in words: "n1, n2 and n4".
  var text: Text { list(verbatim: map(\.description)) }
}
