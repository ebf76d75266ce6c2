import LabKit

/// Consistent broadcast: correct nodes never deliver different values, but some may deliver nothing from a faulty origin.
public struct EchoBroadcast: BroadcastNode {
  let members: [NodeID]
  /// Who has echoed each value.
  var echoes: [BroadcastValue: Set<NodeID>] = [:]
  var echoed: Set<BroadcastID> = []
  var delivered: Set<BroadcastID> = []

  /// Creates a node. `members` includes `id`.
  public init(id: NodeID, members: [NodeID]) { self.members = members }

  /// Any two quorums have f + 1 nodes in common, and one of those is correct.
  var quorum: Int { (members.count + (members.count - 1) / 3) / 2 + 1 }

  /// Starts a broadcast at its origin.
  public mutating func handle(_ request: BroadcastValue, replyTo token: Token, _ context: inout Context<Self>)
  {
    context.send(.initial(request.id, value: request.value), to: members)
  }

  /// Echoes the first value of a broadcast, and delivers a value that a quorum has echoed.
  public mutating func receive(
    _ message: BroadcastMessage, from sender: NodeID, _ context: inout Context<Self>
  ) {
    switch message {
    case .initial(let id, let value):
      guard sender == id.origin, echoed.insert(id).inserted else { return }
      context.send(.echo(id, value: value), to: members)
    case .echo(let id, let value):
      let candidate = BroadcastValue(id, value: value)
      echoes[candidate, default: []].insert(sender)
      guard echoes[candidate, default: []].count >= quorum, delivered.insert(id).inserted else { return }
      context.output(candidate)
    case .ready: break
    }
  }
}
