import LabKit

/// The messages between the store's nodes. You design this type: rename, split or extend it.
///
/// The sender of a request chooses `operation`, and the reply repeats it so that the two can be matched.
public enum Message: NodeMessage {
  /// Asks for the receiver's record of a key.
  case read(key: String, operation: Int)
  case record(Record, operation: Int)
  /// Asks the receiver to merge this record, and to confirm once it is persisted.
  case replicate(key: String, Record, operation: Int)
  case replicated(operation: Int)

  /// Asks a replica whether it can accept a write, because the coordinator is not a replica of the key.
  case offer(operation: Int)
  /// The replica will accept one write that carries this ticket.
  case ready(ticket: Int, operation: Int)
  case forward(Put, ticket: Int, operation: Int)
  /// The result of a forwarded write, which the coordinator passes on to its client.
  case outcome(StoreReply, operation: Int)

  public var kind: String {
    switch self {
    case .read: "read"
    case .record: "record"
    case .replicate: "replicate"
    case .replicated: "replicated"
    case .offer: "offer"
    case .ready: "ready"
    case .forward: "forward"
    case .outcome: "outcome"
    }
  }
}

/// The arguments of a client's put.
public struct Put: Hashable, Codable, Sendable {
  let key: String
  let version: StoreVersion
  let context: CausalContext
  let quorum: Quorum
}
