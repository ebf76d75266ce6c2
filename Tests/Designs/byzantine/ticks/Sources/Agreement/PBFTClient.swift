import LabKit

/// A client that sends each request to all replicas, and counts the first reply of each.
public struct PBFTClient: PBFTNode {
  let group: Membership
  var timestamp: Int = 0
  var caller: Token?
  var totals: Ballot<Int> = Ballot()

  /// Creates a client. `members` lists the replicas.
  public init(id: NodeID, members: [NodeID]) { group = Membership(id: id, members: members) }

  /// A client shows nothing in diagrams.
  public var status: PBFTStatus { PBFTStatus() }

  /// Sends a signed request to add an amount.
  public mutating func handle(_ request: PBFTNumber, replyTo token: Token, _ context: inout Context<Self>) {
    timestamp += 1
    caller = token
    totals = Ballot()
    let signed = context.sign(PBFT.Request(client: group.id, timestamp: timestamp, amount: request.value))
    context.send(.request(signed), to: group.members)
  }

  /// Accepts a total once a correct replica must have sent it.
  public mutating func receive(_ message: PBFTMessage, from sender: NodeID, _ context: inout Context<Self>) {
    guard case .reply(_, timestamp, let total) = message, let token = caller else { return }
    totals.add(total, from: sender)
    guard totals.count(for: total) >= group.weakQuorum else { return }
    caller = nil
    context.reply(PBFTNumber(total), to: token)
  }

  /// A client sets no timers.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
}
