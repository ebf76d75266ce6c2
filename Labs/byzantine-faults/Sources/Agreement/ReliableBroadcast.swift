import LabKit

/// Bracha's reliable broadcast: all correct nodes deliver the same value, or none does. Stage BB.
public struct ReliableBroadcast: BroadcastNode {
  let members: [NodeID]

  /// Creates a node. `members` includes `id`.
  public init(id: NodeID, members: [NodeID]) { self.members = members }

  /// Starts a broadcast at its origin.
  public mutating func handle(_ request: BroadcastValue, replyTo token: Token, _ context: inout Context<Self>)
  {
    context.send(.initial(request.id, value: request.value), to: members)
  }

  /// Handles `.initial`, `.echo` and `.ready`. Deliver a value with `context.output`.
  public mutating func receive(
    _ message: BroadcastMessage, from sender: NodeID, _ context: inout Context<Self>
  ) {
    notImplemented()
  }
}
