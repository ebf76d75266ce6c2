import LabKit

/// An order service that loses no event. Stage 3B.
///
/// It gets prices from `.catalogue`, stores orders on its own disk, and publishes every change to `.log`.
/// Both are provided nodes and reply by message.
public struct OrderService: OrderNode {
  public init(id: NodeID, members: [NodeID]) {}

  /// Shown in diagrams; not checked.
  public var status: OrderStatus { OrderStatus(orders: 0) }

  // MARK: Events

  /// The process has started. `disk` holds what was persisted earlier.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    notImplemented()
  }

  public mutating func handle(
    _ request: OrderRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    switch request {
    case .place(let user, let key, let order):
      place(order, for: user, key: key, replyTo: token, &context)
    case .cancel(let id): cancel(id, replyTo: token, &context)
    case .orders: listOrders(replyTo: token, &context)
    }
  }

  public mutating func receive(
    _ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>
  ) {
    switch message {
    case .price(let cents, let call): receivePrice(cents, call: call, &context)
    case .answer(let reply, let call): receiveAnswer(reply, call: call, &context)
    default: return
    }
  }

  /// A timer has fired. Setting a running timer again resets it.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    notImplemented()
  }

  // MARK: Client requests

  /// Places an order. A retry with the same user and key is the same order. Request the price from the
  /// catalogue, and reply once the order is on disk.
  mutating func place(
    _ order: Order, for user: String, key: String, replyTo token: Token, _ context: inout Context<Self>
  ) {
    notImplemented()
  }

  /// Cancels an order.
  mutating func cancel(_ id: String, replyTo token: Token, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// Replies with all orders that were placed.
  func listOrders(replyTo token: Token, _ context: inout Context<Self>) {
    notImplemented()
  }

  // MARK: Messages from other nodes

  /// The catalogue has replied with the unit price.
  mutating func receivePrice(_ cents: Int, call: Int, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// The log has replied to this call.
  mutating func receiveAnswer(_ reply: LogReply, call: Int, _ context: inout Context<Self>) {
    notImplemented()
  }
}
