import LabKit

/// Bracha's reliable broadcast: all correct nodes deliver the same value, or none does.
public struct ReliableBroadcast: BroadcastNode {
  let members: [NodeID]
  var echoes: [BroadcastValue: Set<NodeID>] = [:]
  var readies: [BroadcastValue: Set<NodeID>] = [:]
  var echoed: Set<BroadcastID> = []
  var announced: Set<BroadcastID> = []
  var delivered: Set<BroadcastID> = []

  /// Creates a node. `members` includes `id`.
  public init(id: NodeID, members: [NodeID]) { self.members = members }

  var maxFaulty: Int { (members.count - 1) / 3 }

  /// Starts a broadcast at its origin.
  public mutating func handle(_ request: BroadcastValue, replyTo token: Token, _ context: inout Context<Self>)
  {
    context.send(.initial(request.id, value: request.value), to: members)
  }

  /// Handles `.initial`, `.echo` and `.ready`.
  public mutating func receive(
    _ message: BroadcastMessage, from sender: NodeID, _ context: inout Context<Self>
  ) {
    switch message {
    case .initial(let id, let value):
      if sender == id.origin, echoed.insert(id).inserted {
        context.send(.echo(id, value: value), to: members)
      }
    case .echo(let id, let value):
      let candidate = BroadcastValue(id, value: value)
      echoes[candidate, default: []].insert(sender)
      if echoes[candidate, default: []].count > (members.count + maxFaulty) / 2 {
        announce(candidate, &context)
      }
    case .ready(let id, let value):
      let candidate = BroadcastValue(id, value: value)
      readies[candidate, default: []].insert(sender)
      let count = readies[candidate, default: []].count
      // One of f + 1 is correct, so the value has had a quorum of echoes somewhere.
      if count > maxFaulty { announce(candidate, &context) }
      if count > 2 * maxFaulty, delivered.insert(id).inserted { context.output(candidate) }
    }
  }

  private mutating func announce(_ candidate: BroadcastValue, _ context: inout Context<Self>) {
    guard announced.insert(candidate.id).inserted else { return }
    context.send(.ready(candidate.id, value: candidate.value), to: members)
  }
}
