import LabKit

/// Echoes texts, and keeps the list of orders.
public struct Server: CafeNode {
  /// The items that were ordered, oldest first.
  var orders: [String] = []

  /// Creates the server. After a crash it is created again, with an empty memory.
  public init(id: NodeID, members: [NodeID]) {}

  /// The checker reads `orders` here after every handler.
  public var status: CafeStatus { CafeStatus(orders: orders.count) }

  /// Called at the first start and after every crash. `disk` has what you persisted.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    orders = disk.value(under: "orders") ?? []
  }

  /// A message from the client has arrived.
  public mutating func receive(_ message: CafeMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .echo(let id, let text): echo(text, id: id, to: sender, &context)
    case .order(let id, let item): order(item, id: id, from: sender, &context)
    case .echoed, .confirmed: break
    }
  }

  func echo(_ text: String, id: Int, to client: NodeID, _ context: inout Context<Self>) {
    context.send(.echoed(id: id, text: text), to: client)
  }

  mutating func order(_ item: String, id: Int, from client: NodeID, _ context: inout Context<Self>) {
    orders.append(item)
    context.persist(orders, under: "orders")
    context.send(.confirmed(id: id, number: orders.count), to: client)
  }

  /// The suite asks for the list at the end of a run.
  public mutating func handle(_ request: CafeRequest, replyTo token: Token, _ context: inout Context<Self>) {
    context.reply(.orders(orders), to: token)
  }

  /// The server sets no timers.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
}
