/// A node of your own system. Unlike a week's node, it needs no status, because invariants read its properties.
public protocol ProjectNode: Node
where Request: ProjectValue, Reply: ProjectValue, Output == NoOutput, Status == NoStatus {}

extension ProjectNode {
  /// An empty status.
  @inlinable public var status: NoStatus { NoStatus() }
}

/// A message, request or reply: any enum or struct whose parts are `Codable` and `Hashable`. There is nothing to implement.
public protocol ProjectValue: NodeMessage, WireValue where WireFormat == Never {}

extension ProjectValue {
  /// The name of the enum's case, or of the struct.
  public var kind: String {
    let mirror = Mirror(reflecting: self)
    return mirror.displayStyle == .enum ? mirror.children.first?.label ?? "\(self)" : "\(Self.self)"
  }

  /// Writes the value with its `Codable` conformance.
  public func write(to writer: inout WireWriter) { writer.coded(self) }

  /// Reads the value with its `Codable` conformance.
  public init(from reader: inout WireReader) throws(WireError) { self = try reader.coded() }
}
