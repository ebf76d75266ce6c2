/// Names one broadcast. Several run at the same time, and independently.
public struct BroadcastID: Hashable, Codable, Sendable, CustomStringConvertible {
  /// The node that broadcasts.
  public let origin: NodeID
  /// Counts that node's broadcasts.
  public let number: Int

  /// Creates an id.
  public init(origin: NodeID, number: Int) {
    self.origin = origin
    self.number = number
  }

  /// "n2#1"
  public var description: String { "\(origin)#\(number)" }
}

/// What nodes send to each other in stages BA and BB.
public enum BroadcastMessage: NodeMessage {
  /// The origin proposes a value.
  case initial(BroadcastID, value: String)
  /// The sender received this value from the origin.
  case echo(BroadcastID, value: String)
  /// The sender knows that no other value can be delivered. Stage BB only.
  case ready(BroadcastID, value: String)

  /// The name of the case.
  public var kind: String {
    switch self {
    case .initial: "initial"
    case .echo: "echo"
    case .ready: "ready"
    }
  }
}

/// A broadcast's value: as a request it starts the broadcast at its origin, and as an output it is delivered.
public struct BroadcastValue: WireValue {
  private static let tag: UInt8 = 0xB0

  /// Which broadcast it is.
  public let id: BroadcastID
  /// The value.
  public let value: String

  /// Creates a request or an output.
  public init(_ id: BroadcastID, value: String) {
    self.id = id
    self.value = value
  }

  /// Writes the wire format.
  public func write(to writer: inout WireWriter) {
    writer.byte(Self.tag)
    writer.coded(id)
    writer.text(value)
  }

  /// Reads the wire format.
  public init(from reader: inout WireReader) throws(WireError) {
    guard try reader.byte() == Self.tag else {
      throw .malformed(what: "unknown-output", offset: reader.offset)
    }
    id = try reader.coded()
    value = try reader.text()
  }
}

/// A node of a broadcast protocol.
public protocol BroadcastNode: Node
where
  Message == BroadcastMessage, Request == BroadcastValue, Reply == NoOutput, Output == BroadcastValue,
  Status == NoStatus
{}

extension BroadcastNode {
  /// Nothing is shown.
  public var status: NoStatus { NoStatus() }
  /// Correct nodes never crash here, so there is nothing to load.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {}
  /// The network loses nothing here, so no timer is needed.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
}
