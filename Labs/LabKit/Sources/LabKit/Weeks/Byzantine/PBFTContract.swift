/// The request that a user gives to a client node, and the client's answer.
public struct PBFTNumber: WireValue {
  /// In a request, the amount to add. In a reply, the total after it was added.
  public let value: Int

  /// Creates a request or a reply.
  public init(_ value: Int) { self.value = value }

  /// Writes the wire format.
  public func write(to writer: inout WireWriter) {
    writer.integer(value)
  }

  /// Reads the wire format.
  public init(from reader: inout WireReader) throws(WireError) {
    value = try reader.integer()
  }
}

/// A replica's output: it has applied a request to its total.
public struct PBFTExecution: WireValue {
  private static let tag: UInt8 = 0xB1

  /// The request.
  public let request: PBFT.Request
  /// Its sequence number.
  public let sequence: Int

  /// Creates an output.
  public init(_ request: PBFT.Request, sequence: Int) {
    self.request = request
    self.sequence = sequence
  }

  /// Writes the wire format.
  public func write(to writer: inout WireWriter) {
    writer.byte(Self.tag)
    writer.coded(request)
    writer.integer(sequence)
  }

  /// Reads the wire format.
  public init(from reader: inout WireReader) throws(WireError) {
    guard try reader.byte() == Self.tag else {
      throw .malformed(what: "unknown-output", offset: reader.offset)
    }
    request = try reader.coded()
    sequence = try reader.integer()
  }
}

/// What diagrams show about a replica. It is never checked.
public struct PBFTStatus: NodeStatus {
  /// The view that the replica is in, or is moving to.
  public var view: Int
  /// The last sequence number that it has executed.
  public var executed: Int
  /// The service's state.
  public var total: Int

  /// Creates a status.
  public init(view: Int = 0, executed: Int = 0, total: Int = 0) {
    self.view = view
    self.executed = executed
    self.total = total
  }

  /// The names of the fields.
  public static var fieldNames: [String] { ["view", "executed", "total"] }
  /// The fields as numbers.
  public var fields: SIMD8<Int64> { [Int64(view), Int64(executed), Int64(total), 0, 0, 0, 0, 0] }
}

/// A replica or a client of PBFT. For both, `members` lists the replicas.
public protocol PBFTNode: Node
where
  Message == PBFTMessage, Request == PBFTNumber, Reply == PBFTNumber, Output == PBFTExecution,
  Status == PBFTStatus
{}

extension PBFTNode {
  /// Correct nodes never crash here, so there is nothing to load.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {}
}

/// The numbers that the handout states and the suite relies on.
public enum ByzantineBounds {
  /// The range for a replica's first view-change timeout.
  public static let timeoutMilliseconds: ClosedRange<Int> = 200...1_000
  /// The longest delay of a message on a slow network.
  public static let maxDelayMilliseconds: Int = 1_500
  /// How soon a broadcast is delivered once the network is fast.
  public static let deliverySeconds: Int = 15
  /// How soon the clients have all their results once the network is fast.
  public static let progressSeconds: Int = 120
}
