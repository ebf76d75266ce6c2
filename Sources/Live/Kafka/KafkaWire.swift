import NIOCore

/// Bytes that are not a request. The connection is closed, because there is nothing to respond to.
struct MalformedRequest: Error {}

/// Reads the protocol's primitive types.
struct KafkaReader {
  private var buffer: ByteBuffer
  /// Each topic and partition in a request costs a call to the log, so their number is limited.
  private var remainingElements: Int = 1_024

  init(_ buffer: ByteBuffer) { self.buffer = buffer }

  var isAtEnd: Bool { buffer.readableBytes == 0 }
  var remainingBytes: ByteBufferView { buffer.readableBytesView }

  mutating func integer(_ type: (some FixedWidthInteger).Type) throws -> Int {
    guard let value = buffer.readInteger(as: type) else { throw MalformedRequest() }
    return Int(value)
  }

  /// A zigzag-encoded integer of variable length.
  mutating func varint() throws -> Int {
    let bits = try unsignedVarint()
    return Int(bits >> 1) ^ -Int(bits & 1)
  }

  mutating func unsignedVarint() throws -> UInt64 {
    var bits: UInt64 = 0
    for shift in stride(from: 0, to: 64, by: 7) {
      let byte = UInt64(try integer(UInt8.self))
      bits |= (byte & 0x7F) << shift
      if byte < 0x80 { return bits }
    }
    throw MalformedRequest()
  }

  @discardableResult mutating func bytes(_ count: Int) throws -> ByteBuffer {
    guard (0...buffer.readableBytes).contains(count), let slice = buffer.readSlice(length: count) else {
      throw MalformedRequest()
    }
    return slice
  }

  /// Bytes after their length, where null reads as none.
  mutating func bytes() throws -> ByteBuffer {
    let count = try integer(Int32.self)
    return try bytes(count == -1 ? 0 : count)
  }

  /// A string, where null reads as the empty one.
  @discardableResult mutating func string() throws -> String {
    let count = try integer(Int16.self)
    guard let text = String(validating: try bytes(count == -1 ? 0 : count).readableBytesView, as: UTF8.self)
    else {
      throw MalformedRequest()
    }
    return text
  }

  /// An array, or nil for a null one.
  mutating func array<Element>(_ element: (inout Self) throws -> Element) throws -> [Element]? {
    let count = try integer(Int32.self)
    if count == -1 { return nil }
    guard (0...remainingElements).contains(count) else { throw MalformedRequest() }
    remainingElements -= count
    return try (0..<count).map { _ in try element(&self) }
  }

  /// Topics with their partitions, as most requests have them. `details` reads what follows a partition's number.
  mutating func topics<Details>(_ details: (inout Self) throws -> Details) throws -> [KafkaTopic<Details>]? {
    try array { reader in
      KafkaTopic(
        name: try reader.string(),
        partitions: try reader.array { (try $0.integer(Int32.self), try details(&$0)) } ?? [])
    }
  }
}

/// A topic in a request or a response, with something for each of its partitions.
struct KafkaTopic<Details> {
  let name: String
  let partitions: [(number: Int, details: Details)]
}

extension Array {
  /// Computes the result for each partition of some topics, in order.
  func results<Details, Result>(_ result: (_ topic: String, _ partition: Int, Details) async -> Result) async
    -> [KafkaTopic<Result>]
  where Element == KafkaTopic<Details> {
    var topics: [KafkaTopic<Result>] = []
    for topic in self {
      var partitions: [(Int, Result)] = []
      for (number, details) in topic.partitions {
        partitions.append((number, await result(topic.name, number, details)))
      }
      topics.append(KafkaTopic(name: topic.name, partitions: partitions))
    }
    return topics
  }
}

/// Writes the protocol's primitive types.
struct KafkaWriter {
  private(set) var buffer: ByteBuffer = ByteBuffer()

  mutating func int8(_ value: Int) { buffer.writeInteger(Int8(truncatingIfNeeded: value)) }
  mutating func int16(_ value: Int) { buffer.writeInteger(Int16(truncatingIfNeeded: value)) }
  mutating func int32(_ value: Int) { buffer.writeInteger(Int32(truncatingIfNeeded: value)) }
  mutating func int64(_ value: Int) { buffer.writeInteger(Int64(value)) }
  mutating func error(_ error: KafkaError?) { int16(error?.rawValue ?? 0) }
  mutating func append(_ bytes: ByteBuffer) { buffer.writeImmutableBuffer(bytes) }
  /// The time for which a quota delayed the response. There are no quotas.
  mutating func throttleTime() { int32(0) }

  mutating func varint(_ value: Int) {
    var bits = UInt(bitPattern: (value << 1) ^ (value >> 63))
    while bits >= 0x80 {
      buffer.writeInteger(UInt8(bits & 0x7F | 0x80))
      bits >>= 7
    }
    buffer.writeInteger(UInt8(bits))
  }

  mutating func string(_ text: String?) {
    int16(text?.utf8.count ?? -1)
    buffer.writeString(text ?? "")
  }

  /// Bytes after their length.
  mutating func bytes(_ bytes: ByteBuffer) {
    int32(bytes.readableBytes)
    append(bytes)
  }

  mutating func bytes(_ bytes: [UInt8]) { self.bytes(ByteBuffer(bytes: bytes)) }

  mutating func array<Element>(_ elements: some Collection<Element>, _ element: (inout Self, Element) -> Void)
  {
    int32(elements.count)
    for each in elements { element(&self, each) }
  }

  /// Topics with their partitions. `details` writes what follows a partition's number.
  mutating func topics<Details>(_ topics: [KafkaTopic<Details>], _ details: (inout Self, Details) -> Void) {
    array(topics) { writer, topic in
      writer.string(topic.name)
      writer.array(topic.partitions) { writer, partition in
        writer.int32(partition.number)
        details(&writer, partition.details)
      }
    }
  }
}
