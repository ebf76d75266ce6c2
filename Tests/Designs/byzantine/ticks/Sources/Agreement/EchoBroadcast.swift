import LabKit

/// Consistent broadcast, with one record per broadcast.
public struct EchoBroadcast: BroadcastNode {
  struct Instance: Hashable, Sendable {
    var echoes: Ballot<String> = Ballot()
    var hasEchoed: Bool = false
    var hasDelivered: Bool = false
  }

  let group: Membership
  var instances: [BroadcastID: Instance] = [:]

  /// Creates a node. `members` includes `id`.
  public init(id: NodeID, members: [NodeID]) { group = Membership(id: id, members: members) }

  private subscript(id: BroadcastID) -> Instance {
    get { instances[id] ?? Instance() }
    set { instances[id] = newValue }
  }

  /// Starts a broadcast at its origin.
  public mutating func handle(_ request: BroadcastValue, replyTo token: Token, _ context: inout Context<Self>)
  {
    broadcast(.initial(request.id, value: request.value), &context)
  }

  /// Handles a message from a peer or from this node.
  public mutating func receive(
    _ message: BroadcastMessage, from sender: NodeID, _ context: inout Context<Self>
  ) {
    switch message {
    case .initial(let id, let value):
      guard sender == id.origin, !self[id].hasEchoed else { return }
      self[id].hasEchoed = true
      broadcast(.echo(id, value: value), &context)
    case .echo(let id, let value):
      self[id].echoes.add(value, from: sender)
      guard self[id].echoes.count(for: value) >= group.echoQuorum, !self[id].hasDelivered else { return }
      self[id].hasDelivered = true
      context.output(BroadcastValue(id, value: value))
    case .ready: break
    }
  }

  private mutating func broadcast(_ message: BroadcastMessage, _ context: inout Context<Self>) {
    context.send(message, to: group.peers)
    receive(message, from: group.id, &context)
  }
}
