import LabKit

/// A record that a node keeps for a replica of its key.
struct Hint: Hashable, Sendable {
  let replica: NodeID
  let key: String
  let record: Record
}
