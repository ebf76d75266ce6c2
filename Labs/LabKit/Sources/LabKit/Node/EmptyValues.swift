/// A message of nodes that send none.
public struct NoMessage: NodeMessage {
  public var kind: String { "none" }
}

/// What nodes announce that announce nothing.
public struct NoOutput: WireValue {
  public func write(to writer: inout WireWriter) {}
  public init(from reader: inout WireReader) throws(WireError) {}
}

/// Nothing to claim.
public struct NoStatus: NodeStatus {
  public init() {}

  public static var fieldNames: [String] { [] }
  public var fields: SIMD8<Int64> { .zero }
}
