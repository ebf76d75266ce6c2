import LabKit

/// Which nodes have voted for each candidate, and which nodes can know that.
struct Votes<Candidate: Hashable> {
  private var toAll: [Candidate: Set<NodeID>] = [:]
  private var toOne: [NodeID: [Candidate: Set<NodeID>]] = [:]

  /// A vote without `receivers` counts as sent to all nodes.
  mutating func add(_ candidate: Candidate, by voter: NodeID, to receivers: [NodeID]?) {
    if receivers == nil { toAll[candidate, default: []].insert(voter) }
    for receiver in receivers ?? [] { toOne[receiver, default: [:]][candidate, default: []].insert(voter) }
  }

  /// A node's own vote always counts.
  func voters(for candidate: Candidate, knownTo node: NodeID) -> Set<NodeID> {
    toAll[candidate, default: []].union(toOne[node]?[candidate] ?? []).union([node])
  }
}
