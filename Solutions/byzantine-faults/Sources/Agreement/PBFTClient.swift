import LabKit

/// A client of PBFT. It has one request at a time. Stage BC.
public struct PBFTClient: PBFTNode {
  let id: NodeID
  let replicas: [NodeID]
  var timestamp: Int = 0
  var pending: Token?
  /// Who has sent each total for the pending request.
  var results: [Int: Set<NodeID>] = [:]

  /// Creates a client. `members` lists the replicas.
  public init(id: NodeID, members: [NodeID]) {
    self.id = id
    replicas = members
  }

  /// Shown in diagrams; never checked.
  public var status: PBFTStatus { PBFTStatus() }

  /// The user wants to add `request.value`. Reply with the new total once you can trust it.
  public mutating func handle(_ request: PBFTNumber, replyTo token: Token, _ context: inout Context<Self>) {
    timestamp += 1
    (pending, results) = (token, [:])
    let signed = context.sign(PBFT.Request(client: id, timestamp: timestamp, amount: request.value))
    context.send(.request(signed), to: replicas)
  }

  /// Handles `.reply`.
  public mutating func receive(_ message: PBFTMessage, from sender: NodeID, _ context: inout Context<Self>) {
    guard case .reply(_, let answered, let total) = message, answered == timestamp, let token = pending else {
      return
    }
    results[total, default: []].insert(sender)
    guard results[total, default: []].count > (replicas.count - 1) / 3 else { return }
    pending = nil
    context.reply(PBFTNumber(total), to: token)
  }

  /// The network loses nothing, so a client that asks every replica needs no timer.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
}
