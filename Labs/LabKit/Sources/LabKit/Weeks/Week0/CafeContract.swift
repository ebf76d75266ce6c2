/// What the suite asks of the two nodes of week 0.
public enum CafeRequest: WireValue {
  /// To the client: get this text echoed by the server.
  case echo(String)
  /// To the client: order this item from the server.
  case order(String)
  /// To the server: list the orders that you have processed.
  case listOrders

  /// Writes the wire format.
  public func write(to writer: inout WireWriter) {
    switch self {
    case .echo(let text):
      writer.byte(0)
      writer.text(text)
    case .order(let item):
      writer.byte(1)
      writer.text(item)
    case .listOrders: writer.byte(2)
    }
  }

  /// Reads the wire format.
  public init(from reader: inout WireReader) throws(WireError) {
    switch try reader.byte() {
    case 0: self = .echo(try reader.text())
    case 1: self = .order(try reader.text())
    default: self = .listOrders
    }
  }
}

/// What the nodes of week 0 reply.
public enum CafeReply: WireValue {
  /// The text that came back from the server.
  case echoed(String)
  /// The order's position in the server's list, counted from 1.
  case confirmed(number: Int)
  /// The items of all processed orders, oldest first.
  case orders([String])

  /// Writes the wire format.
  public func write(to writer: inout WireWriter) {
    switch self {
    case .echoed(let text):
      writer.byte(0)
      writer.text(text)
    case .confirmed(let number):
      writer.byte(1)
      writer.integer(number)
    case .orders(let items):
      writer.byte(2)
      writer.coded(items)
    }
  }

  /// Reads the wire format.
  public init(from reader: inout WireReader) throws(WireError) {
    switch try reader.byte() {
    case 0: self = .echoed(try reader.text())
    case 1: self = .confirmed(number: try reader.integer())
    default: self = .orders(try reader.coded())
    }
  }
}

/// What a node of week 0 shows after each handler.
public struct CafeStatus: NodeStatus {
  /// How many orders the server has processed.
  public var orders: Int
  /// How many requests the client is waiting for.
  public var pending: Int

  /// Creates a status.
  public init(orders: Int = 0, pending: Int = 0) {
    self.orders = orders
    self.pending = pending
  }

  /// The names of the fields.
  public static var fieldNames: [String] { ["orders", "pending"] }
  /// The fields as numbers.
  public var fields: SIMD8<Int64> { [Int64(orders), Int64(pending), 0, 0, 0, 0, 0, 0] }
}

/// The client or the server of week 0. For both, `members` is the server alone.
public protocol CafeNode: Node
where Request == CafeRequest, Reply == CafeReply, Output == NoOutput, Status == CafeStatus {}
