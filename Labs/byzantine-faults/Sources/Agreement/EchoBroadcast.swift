import LabKit

/// A broadcast that tolerates crashes, but not lies. In stage BA you find out why, and fix it.
public struct EchoBroadcast: BroadcastNode {
  let members: [NodeID]
  /// How many echoes each value has received.
  var echoes: [BroadcastValue: Int] = [:]
  var echoed: Set<BroadcastID> = []
  var delivered: Set<BroadcastID> = []

  /// Creates a node. `members` includes `id`.
  public init(id: NodeID, members: [NodeID]) { self.members = members }

  /// Any two majorities have a node in common.
  var quorum: Int { members.count / 2 + 1 }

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
      guard echoed.insert(id).inserted else { return }
      context.send(.echo(id, value: value), to: members)
    case .echo(let id, let value):
      let candidate = BroadcastValue(id, value: value)
      echoes[candidate, default: 0] += 1
      guard echoes[candidate, default: 0] >= quorum, delivered.insert(id).inserted else { return }
      context.output(candidate)
    case .ready: break
    }
  }
}
