import LabKit

/// Passes a customer's requests to the server, and the server's responses back.
public struct Client: CafeNode {
  /// A request that the server has not answered yet.
  struct Pending: Hashable {
    let message: CafeMessage
    let token: Token
  }

  let server: NodeID
  var lastID: Int = 0
  var pending: [Int: Pending] = [:]

  /// Creates the client.
  public init(id: NodeID, members: [NodeID]) { server = members[0] }

  /// Shown in diagrams.
  public var status: CafeStatus { CafeStatus(pending: pending.count) }

  /// The client never crashes this week, so it has nothing to load.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  /// The customer asks for something. `token` is what you reply to later.
  public mutating func handle(_ request: CafeRequest, replyTo token: Token, _ context: inout Context<Self>) {
    lastID += 1
    let message: CafeMessage
    switch request {
    case .echo(let text): message = .echo(id: lastID, text: text)
    case .order(let item): message = .order(id: lastID, item: item)
    case .listOrders: return
    }
    pending[lastID] = Pending(message: message, token: token)
    context.send(message, to: server)
  }

  /// A message from the server has arrived.
  public mutating func receive(_ message: CafeMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .echoed(let id, let text): finish(id, with: .echoed(text), &context)
    case .confirmed(let id, let number): finish(id, with: .confirmed(number: number), &context)
    case .echo, .order: break
    }
  }

  /// A timer that you set has fired.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// Replies to the customer. A second response with the same id finds nothing, and is ignored.
  mutating func finish(_ id: Int, with reply: CafeReply, _ context: inout Context<Self>) {
    guard let request = pending.removeValue(forKey: id) else { return }
    context.reply(reply, to: request.token)
  }
}
