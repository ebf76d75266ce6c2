/// A node of an exercise. Its requests, replies and outputs are enums, which the starter declares.
public protocol ExerciseNode: Node where Request: ProjectValue, Reply: ProjectValue, Status == NoStatus {
  associatedtype Output = NoOutput
}

extension ExerciseNode {
  /// An empty status.
  @inlinable public var status: NoStatus { NoStatus() }
}

/// A value of your own type in a message to a provided node, which can store it and send it on, but not read it.
public struct OpaqueValue<Value: Codable & Hashable & Sendable>: Codable, Hashable, Sendable {
  /// Your value.
  public let value: Value

  /// Wraps a value.
  public init(_ value: Value) { self.value = value }

  /// Reads what `encode(to:)` wrote.
  public init(from decoder: any Decoder) throws {
    value = try WireCodec.decode(Value.self, from: decoder.singleValueContainer().decode([UInt8].self))
  }

  /// Writes the value as bytes.
  public func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    try container.encode(WireCodec.encode(value))
  }
}

extension OpaqueValue: EncodedContent {
  var decodedContent: Any? { value }
}
