/// Appends numbers and texts to a byte array in LabKit's wire format.
///
/// Integers are variable-length, seven bits a byte, lowest first; signed ones are zigzag-coded before that.
public struct WireWriter: Sendable {
  public var bytes: [UInt8] = []

  @inlinable public init() {}

  @inlinable public mutating func byte(_ value: UInt8) { bytes.append(value) }

  @inlinable public mutating func unsigned(_ value: UInt64) { value.forEachWireByte { bytes.append($0) } }

  /// Eight bytes, lowest first: shorter than `unsigned` for numbers that use them all, and faster.
  mutating func word(_ value: UInt64) {
    withUnsafeBytes(of: value.littleEndian) { bytes.append(contentsOf: $0) }
  }

  @inlinable public mutating func integer(_ value: Int) { unsigned(UInt64(zigzag: value)) }

  @inlinable public mutating func raw(_ value: some Collection<UInt8>) {
    unsigned(UInt64(value.count))
    bytes.append(contentsOf: value)
  }

  @inlinable public mutating func text(_ value: String) {
    var value = value
    value.withUTF8 { raw($0) }
  }

  mutating func optional(_ text: String?) {
    byte(text == nil ? 0 : 1)
    if let text { self.text(text) }
  }
}

extension UInt64 {
  /// A signed number as the wire format codes it: one near zero stays small.
  @inlinable init(zigzag value: Int) { self.init(bitPattern: Int64((value << 1) ^ (value >> 63))) }

  /// Hands over the number's bytes in the wire format, in order. Always inlined: a call for each byte would take longer than
  /// to write it.
  @inlinable @inline(__always) func forEachWireByte(_ body: (UInt8) -> Void) {
    var rest = self
    while rest >= 0x80 {
      body(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    body(UInt8(truncatingIfNeeded: rest))
  }
}

/// Why bytes could not be read.
public enum WireError: Error, Sendable, Equatable, CustomStringConvertible {
  case truncated(offset: Int)
  case malformed(what: String, offset: Int)

  public var description: String {
    switch self {
    case .truncated(let offset): "the data ends at byte \(offset), in the middle of a value"
    case .malformed(let what, let offset): "\(what) at byte \(offset)"
    }
  }
}

/// Reads what a `WireWriter` wrote. Every read is checked against the end.
public struct WireReader: Sendable {
  public let bytes: ArraySlice<UInt8>
  public var offset: Int

  @inlinable public init(_ bytes: [UInt8]) {
    self.bytes = bytes[...]
    offset = 0
  }

  @inlinable public init(_ bytes: ArraySlice<UInt8>) {
    self.bytes = bytes
    offset = bytes.startIndex
  }

  @inlinable public var isAtEnd: Bool { offset >= bytes.endIndex }

  @inlinable public mutating func byte() throws(WireError) -> UInt8 {
    guard offset < bytes.endIndex else { throw .truncated(offset: offset) }
    defer { offset += 1 }
    return bytes[offset]
  }

  @inlinable public mutating func unsigned() throws(WireError) -> UInt64 {
    var value: UInt64 = 0
    var shift: UInt64 = 0
    while true {
      let next = try byte()
      value |= UInt64(next & 0x7F) &<< shift
      if next < 0x80 { return value }
      shift += 7
      if shift > 63 { throw .malformed(what: "a number of more than 64 bits", offset: offset) }
    }
  }

  mutating func word() throws(WireError) -> UInt64 {
    guard bytes.endIndex - offset >= 8 else { throw .truncated(offset: offset) }
    defer { offset += 8 }
    return bytes.withUnsafeBytes { [offset, start = bytes.startIndex] in
      UInt64(littleEndian: $0.loadUnaligned(fromByteOffset: offset - start, as: UInt64.self))
    }
  }

  @inlinable public mutating func integer() throws(WireError) -> Int {
    let value = try unsigned()
    return Int(truncatingIfNeeded: value >> 1) ^ -Int(truncatingIfNeeded: value & 1)
  }

  /// A count of things that take at least a byte each, so that damaged data cannot ask for endless memory.
  @inlinable public mutating func count() throws(WireError) -> Int {
    let value = try unsigned()
    guard value <= UInt64(bytes.endIndex - offset) else {
      throw .malformed(what: "a count of \(value) with \(bytes.endIndex - offset) bytes left", offset: offset)
    }
    return Int(value)
  }

  @inlinable public mutating func raw() throws(WireError) -> ArraySlice<UInt8> {
    let count = try count()
    defer { offset += count }
    return bytes[offset..<(offset + count)]
  }

  /// Raw bytes in an array of their own.
  ///
  /// `Array(raw())` would look first whether they are all of an array, which takes longer than to copy a few of them.
  @inlinable public mutating func array() throws(WireError) -> [UInt8] {
    let slice = try raw()
    return slice.withUnsafeBufferPointer(Array.init)
  }

  @inlinable public mutating func text() throws(WireError) -> String {
    String(decoding: try raw(), as: UTF8.self)
  }

  mutating func optionalText() throws(WireError) -> String? {
    try byte() == 0 ? nil : try text()
  }
}

/// A type of the course that writes itself in LabKit's wire format.
public protocol WireValue: Hashable, Sendable {
  /// `Void` if the type has a format of its own, which `Codable` then uses too. `Never` if it is the other way round.
  associatedtype WireFormat = Void

  func write(to writer: inout WireWriter)
  init(from reader: inout WireReader) throws(WireError)
}

extension WireValue {
  public var wireBytes: [UInt8] {
    var writer = WireWriter()
    // Most fit, and an array that grows from nothing is moved three times on the way.
    writer.bytes.reserveCapacity(64)
    write(to: &writer)
    return writer.bytes
  }

  public init(wireBytes: [UInt8]) throws(WireError) {
    var reader = WireReader(wireBytes)
    try self.init(from: &reader)
    guard reader.isAtEnd else {
      throw .malformed(what: "bytes after the end of a \(Self.self)", offset: reader.offset)
    }
  }
}
