import LabKit

/// A pending request, from a client or forwarded by another node.
struct Operation: Hashable, Sendable {
  /// Replies are tracked by node, so that a duplicated message counts once.
  enum Phase: Hashable, Sendable {
    /// A get, with the records received so far.
    case reading(replies: [NodeID: Record])
    /// A put that this node has accepted, with the nodes that have persisted it.
    case replicating(Record, confirmed: Set<NodeID>)
    /// A put that waits for a responsive replica, because this node is not a replica of the key.
    case offering(Put)
    /// A put that was sent to one replica, and waits for the outcome.
    case forwarded(Put, to: NodeID, ticket: Int)
  }

  /// Where the reply goes.
  enum Caller: Hashable, Sendable {
    case client(Token)
    case node(NodeID, operation: Int)
  }

  let key: String
  let quorum: Quorum
  let caller: Caller
  /// This node's uptime when the request arrived.
  let startedAt: Duration
  var phase: Phase
  /// An operation can stay pending after its reply, to reach the replicas outside the quorum.
  var isAnswered: Bool = false
}
