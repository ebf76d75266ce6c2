import LabKit

/// Counts the first vote of each node. Only a faulty node votes for a second value.
struct Ballot<Value: Hashable & Sendable>: Hashable, Sendable {
  private var voters: Set<NodeID> = []
  private var counts: [Value: Int] = [:]

  mutating func add(_ value: Value, from voter: NodeID) {
    guard voters.insert(voter).inserted else { return }
    counts[value, default: 0] += 1
  }

  func count(for value: Value) -> Int { counts[value] ?? 0 }
}
