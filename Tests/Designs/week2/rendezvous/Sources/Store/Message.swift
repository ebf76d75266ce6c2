import LabKit

/// A key with its record.
struct Entry: Hashable, Codable, Sendable {
  let key: String
  let record: Record
}

/// An envelope that carries its sender's view, so that views also spread between nodes.
public struct Message: NodeMessage {
  enum Body: Hashable, Codable, Sendable {
    case read(key: String, operation: Int)
    case record(Record, operation: Int)
    case store(key: String, Record, operation: Int)
    case stored(operation: Int)
    case repair([Entry])
    /// Hints and transfers.
    case push([Entry])
    /// The digests of the pushed records, which are now persisted.
    case pushed([String: UInt64])
    /// Digests from one level of the Merkle tree, by index.
    case compare([Int: UInt64])
    /// The leaves that differ, and the sender's records in them.
    case leaves([Int], [Entry])
  }

  let view: MembershipView
  let body: Body

  /// The message's name in traces.
  public var kind: String {
    switch body {
    case .read: "read"
    case .record: "record"
    case .store: "store"
    case .stored: "stored"
    case .repair: "repair"
    case .push: "push"
    case .pushed: "pushed"
    case .compare: "compare"
    case .leaves: "leaves"
    }
  }
}
