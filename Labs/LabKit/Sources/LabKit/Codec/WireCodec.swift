/// A positional binary codec for any `Codable` value: fields in the order in which they are encoded, without names.
///
/// An enum case is named by its text. Sets and dictionaries are written in the order of their encoded bytes, so that
/// equal values have equal bytes. A type that writes `encode(to:)` itself must read in the order in which it wrote.
public enum WireCodec {
  public static func encode(_ value: some Encodable) throws -> [UInt8] { try WireCoder().encode(value) }

  /// The same bytes, found sooner if `memory` holds those of an earlier value that was much the same.
  public static func encode(_ value: some Encodable, remembering memory: WireMemory) throws -> [UInt8] {
    try WireCoder().encode(value, remembering: memory)
  }

  public static func decode<Value: Decodable>(_ type: Value.Type, from bytes: [UInt8]) throws -> Value {
    try WireCoder().decode(type, from: bytes)
  }
}

/// Writes and reads values, and remembers what it has found out about their types: to find that out takes longer than to
/// write a small value.
@usableFromInline final class WireCoder {
  @exclusivity(unchecked) fileprivate var writer = WireWriter()
  @exclusivity(unchecked) fileprivate var reader = WireReader([])
  /// What is known of an earlier value, outside its sequences.
  @exclusivity(unchecked) fileprivate var memory: WireMemory?
  /// The forms of types; nil for a type that writes itself by `encode(to:)`.
  @exclusivity(unchecked) private var forms: [(type: ObjectIdentifier, form: (any WireForm.Type)?)] = []
  /// A `FieldContainers` for each type of coding key; nil if containers are made anew each time.
  @exclusivity(unchecked) private var containers: [(key: ObjectIdentifier, containers: AnyObject)]?

  /// A coder that is kept for many values keeps its containers as well, which does not pay for a single one.
  init(isKept: Bool = false) { containers = isKept ? [] : nil }

  func encode(_ value: some Encodable, remembering memory: WireMemory? = nil) throws -> [UInt8] {
    try write(value, remembering: memory)
    // A copy: what is written next finds room made already.
    return writer.bytes.withUnsafeBufferPointer(Array.init)
  }

  /// Adds a value's bytes to a frame, behind their number.
  @usableFromInline func encode(
    _ value: some Encodable, remembering memory: WireMemory, into frame: inout WireWriter
  ) throws {
    try write(value, remembering: memory)
    frame.raw(writer.bytes)
  }

  private func write(_ value: some Encodable, remembering memory: WireMemory?) throws {
    memory?.begin()
    self.memory = memory
    defer { self.memory = nil }
    writer.bytes.removeAll(keepingCapacity: true)
    try WireEncoder(coder: self).write(value)
  }

  @usableFromInline func decode<Value: Decodable>(_ type: Value.Type, from bytes: [UInt8]) throws -> Value {
    reader = WireReader(bytes)
    let value = try WireDecoder(coder: self).read(type)
    guard reader.isAtEnd else {
      throw WireError.malformed(what: "bytes after the end of a \(Value.self)", offset: reader.offset)
    }
    return value
  }

  fileprivate func form(of type: Any.Type) -> (any WireForm.Type)? {
    let identifier = ObjectIdentifier(type)
    for position in 0..<forms.count where forms[position].type == identifier { return forms[position].form }
    let form = type as? any WireForm.Type
    forms.append((identifier, form))
    return form
  }

  /// The containers that are kept for these keys, if any are.
  fileprivate func containers<Key: CodingKey>(for key: Key.Type) -> FieldContainers<Key>? {
    guard let containers else { return nil }
    let identifier = ObjectIdentifier(key)
    for position in 0..<containers.count where containers[position].key == identifier {
      return unsafeDowncast(containers[position].containers, to: FieldContainers<Key>.self)
    }
    let made = FieldContainers<Key>(coder: self)
    self.containers?.append((identifier, made))
    return made
  }
}

/// The containers of one type's fields, used again for each of its values.
private final class FieldContainers<Key: CodingKey> {
  /// The case of an enum that was read last: its name, and what its decoding asks for.
  private var lastName: ArraySlice<UInt8> = []
  private var lastKeys: [Key] = []
  let writer: KeyedEncodingContainer<Key>
  let reader: KeyedDecodingContainer<Key>

  init(coder: WireCoder) {
    writer = KeyedEncodingContainer(KeyedWriter<Key>(coder: coder))
    reader = KeyedDecodingContainer(KeyedReader<Key>(coder: coder))
  }

  /// The same as `Key.all(named:)`.
  func keys(named name: ArraySlice<UInt8>) -> [Key] {
    if name == lastName { return lastKeys }
    lastName = Array(name)[...]
    lastKeys = Key.all(named: name)
    return lastKeys
  }
}

extension CodingKey {
  /// The key of this name alone; nothing if there is none.
  fileprivate static func all(named name: ArraySlice<UInt8>) -> [Self] {
    guard let key = Self(stringValue: String(decoding: name, as: UTF8.self)) else { return [] }
    return [key]
  }
}

// MARK: Forms

/// A type whose values are written in a form of their own, and not as their `encode(to:)` says.
private protocol WireForm {
  func write(into encoder: WireEncoder) throws
  static func read(from decoder: WireDecoder) throws -> Self
}

extension WireForm {
  // A coder finds a form by the value's type: both are the same, and a cast would only cost time.
  static func write<Value>(_ value: Value, into encoder: WireEncoder) throws {
    try unsafeBitCast(value, to: Self.self).write(into: encoder)
  }

  static func read<Value>(_ type: Value.Type, from decoder: WireDecoder) throws -> Value {
    unsafeBitCast(try read(from: decoder), to: type)
  }
}

extension Int: WireForm {
  fileprivate func write(into encoder: WireEncoder) { encoder.coder.writer.integer(self) }
  fileprivate static func read(from decoder: WireDecoder) throws -> Int { try decoder.coder.reader.integer() }
}

// Nothing is written as often as nodes and commands: the same bytes as by their fields, without containers.
extension NodeID: WireForm {
  fileprivate func write(into encoder: WireEncoder) { encoder.coder.writer.integer(number) }
  fileprivate static func read(from decoder: WireDecoder) throws -> NodeID {
    NodeID(try decoder.coder.reader.integer())
  }
}

extension Command: WireForm {
  fileprivate func write(into encoder: WireEncoder) {
    encoder.coder.writer.unsigned(id)
    encoder.coder.writer.raw(payload)
  }
  fileprivate static func read(from decoder: WireDecoder) throws -> Command {
    Command(id: try decoder.coder.reader.unsigned(), payload: try decoder.coder.reader.array())
  }
}

/// An optional is announced by a byte, wherever it stands.
extension Optional: WireForm where Wrapped: Codable {
  fileprivate func write(into encoder: WireEncoder) throws {
    let isPresent: UInt8 = if case .none = self { 0 } else { 1 }
    encoder.coder.writer.byte(isPresent)
    if let self { try encoder.write(self) }
  }

  fileprivate static func read(from decoder: WireDecoder) throws -> Wrapped? {
    try decoder.coder.reader.byte() == 0 ? nil : try decoder.read(Wrapped.self)
  }
}

/// Bytes are written as they are. Of anything else each element is announced by a one, and a zero ends them.
extension Array: WireForm where Element: Codable {
  fileprivate func write(into encoder: WireEncoder) throws {
    let coder = encoder.coder
    if Element.self == UInt8.self {
      coder.writer.raw(unsafeBitCast(self, to: [UInt8].self))
    } else if let memory = coder.memory {
      // Sequences within elements are not counted, for their number may change.
      coder.memory = nil
      defer { coder.memory = memory }
      let known = memory.nextSequence(of: Element.self)
      let kept = known.keep(self)
      coder.writer.bytes.append(contentsOf: known.bytes)
      for position in kept..<count {
        let (element, start) = (self[position], coder.writer.bytes.count)
        try encoder.writeElement(element)
        known.add(element, coder.writer.bytes[start...])
      }
      coder.writer.byte(0)
    } else {
      for element in self { try encoder.writeElement(element) }
      coder.writer.byte(0)
    }
  }

  fileprivate static func read(from decoder: WireDecoder) throws -> [Element] {
    if Element.self == UInt8.self {
      return unsafeBitCast(try decoder.coder.reader.array(), to: [Element].self)
    }
    var elements: [Element] = []
    while try decoder.coder.reader.byte() != 0 { elements.append(try decoder.read(Element.self)) }
    return elements
  }
}

extension Set: WireForm where Element: Codable {
  fileprivate func write(into encoder: WireEncoder) throws {
    try encoder.writeSorted(self) { try encoder.write($0) }
  }

  fileprivate static func read(from decoder: WireDecoder) throws -> Set<Element> {
    let count = try decoder.coder.reader.count()
    var set = Set<Element>(minimumCapacity: count)
    for _ in 0..<count { set.insert(try decoder.read(Element.self)) }
    return set
  }
}

extension Dictionary: WireForm where Key: Codable, Value: Codable {
  fileprivate func write(into encoder: WireEncoder) throws {
    try encoder.writeSorted(self) {
      try encoder.write($0.key)
      try encoder.write($0.value)
    }
  }

  fileprivate static func read(from decoder: WireDecoder) throws -> [Key: Value] {
    let count = try decoder.coder.reader.count()
    var dictionary = [Key: Value](minimumCapacity: count)
    for _ in 0..<count {
      let key = try decoder.read(Key.self)
      dictionary[key] = try decoder.read(Value.self)
    }
    return dictionary
  }
}

// Types of the course that are `Codable` as well are coded as they write themselves: what the compiler would make for each
// of them takes a fifth of the time that LabKit needs to build, for which a student's first run waits.
extension WireValue where WireFormat == Void {
  public func encode(to encoder: any Encoder) throws {
    if let encoder = encoder as? WireEncoder { return write(to: &encoder.coder.writer) }
    var container = encoder.singleValueContainer()
    try container.encode(wireBytes)
  }

  public init(from decoder: any Decoder) throws {
    if let decoder = decoder as? WireDecoder {
      try self.init(from: &decoder.coder.reader)
    } else {
      try self.init(wireBytes: try decoder.singleValueContainer().decode([UInt8].self))
    }
  }
}

// MARK: Encoding

// Encoders and containers live no longer than a call of their coder, which holds the containers: they do not hold it.
private struct WireEncoder: Encoder {
  unowned(unsafe) let coder: WireCoder
  var codingPath: [any CodingKey] { [] }
  var userInfo: [CodingUserInfoKey: Any] { [:] }

  func write<Value: Encodable>(_ value: Value) throws {
    guard let form = coder.form(of: Value.self) else { return try value.encode(to: self) }
    try form.write(value, into: self)
  }

  func writeElement<Element: Encodable>(_ element: Element) throws {
    coder.writer.byte(1)
    try write(element)
  }

  /// Writes elements that come in any order, and puts them in that of their bytes.
  func writeSorted<Elements: Collection>(_ elements: Elements, _ write: (Elements.Element) throws -> Void)
    throws
  {
    // Sequences within elements are not remembered, for which comes first may change.
    let memory = coder.memory
    coder.memory = nil
    defer { coder.memory = memory }
    coder.writer.unsigned(UInt64(elements.count))
    guard elements.count > 1 else { return try elements.forEach(write) }
    let start = coder.writer.bytes.count
    var ranges: [Range<Int>] = []
    ranges.reserveCapacity(elements.count)
    for element in elements {
      let position = coder.writer.bytes.count - start
      try write(element)
      ranges.append(position..<coder.writer.bytes.count - start)
    }
    let written = Array(coder.writer.bytes[start...])
    coder.writer.bytes.removeSubrange(start...)
    for range in ranges.sorted(by: { written[$0].lexicographicallyPrecedes(written[$1]) }) {
      coder.writer.bytes.append(contentsOf: written[range])
    }
  }

  func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
    if let kept = coder.containers(for: type) { return kept.writer }
    return KeyedEncodingContainer(KeyedWriter<Key>(coder: coder))
  }
  func unkeyedContainer() -> any UnkeyedEncodingContainer { SequenceWriter(encoder: self) }
  func singleValueContainer() -> any SingleValueEncodingContainer { ScalarWriter(encoder: self) }
}

private struct KeyedWriter<Key: CodingKey>: KeyedEncodingContainerProtocol {
  unowned(unsafe) let coder: WireCoder
  private var encoder: WireEncoder { WireEncoder(coder: coder) }
  var codingPath: [any CodingKey] { [] }

  func encodeNil(forKey key: Key) { coder.writer.byte(0) }
  func encode(_ value: Int, forKey key: Key) { coder.writer.integer(value) }
  func encode(_ value: Bool, forKey key: Key) { coder.writer.byte(value ? 1 : 0) }
  func encode(_ value: String, forKey key: Key) { coder.writer.text(value) }
  func encode(_ value: UInt64, forKey key: Key) { coder.writer.unsigned(value) }
  func encode<T: Encodable>(_ value: T, forKey key: Key) throws { try encoder.write(value) }

  func encodeIfPresent(_ value: Int?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: Bool?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: String?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: UInt64?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: Int64?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: Double?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: UInt8?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: Int8?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: Int16?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: Int32?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: UInt?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: UInt16?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: UInt32?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent(_ value: Float?, forKey key: Key) throws { try optional(value) }
  func encodeIfPresent<T: Encodable>(_ value: T?, forKey key: Key) throws { try optional(value) }

  private func optional<T: Encodable>(_ value: T?) throws {
    coder.writer.byte(value == nil ? 0 : 1)
    if let value { try encoder.write(value) }
  }

  func nestedContainer<Nested: CodingKey>(keyedBy type: Nested.Type, forKey key: Key)
    -> KeyedEncodingContainer<Nested>
  {
    coder.writer.text(key.stringValue)
    return encoder.container(keyedBy: type)
  }
  func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer { encoder.unkeyedContainer() }
  func superEncoder() -> any Encoder { encoder }
  func superEncoder(forKey key: Key) -> any Encoder { encoder }
}

/// A sequence ends with a zero byte; each element is announced by a one, for its length is not known beforehand.
private final class SequenceWriter: UnkeyedEncodingContainer {
  let encoder: WireEncoder
  var count = 0
  var codingPath: [any CodingKey] { [] }

  init(encoder: WireEncoder) { self.encoder = encoder }
  deinit { encoder.coder.writer.byte(0) }

  func encodeNil() {
    encoder.coder.writer.byte(1)
    encoder.coder.writer.byte(0)
    count += 1
  }
  func encode<T: Encodable>(_ value: T) throws {
    encoder.coder.writer.byte(1)
    try encoder.write(value)
    count += 1
  }
  func nestedContainer<Nested: CodingKey>(keyedBy type: Nested.Type) -> KeyedEncodingContainer<Nested> {
    encoder.coder.writer.byte(1)
    return encoder.container(keyedBy: type)
  }
  func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer {
    encoder.coder.writer.byte(1)
    return encoder.unkeyedContainer()
  }
  func superEncoder() -> any Encoder { encoder }
}

private struct ScalarWriter: SingleValueEncodingContainer {
  let encoder: WireEncoder
  var codingPath: [any CodingKey] { [] }

  func encodeNil() { encoder.coder.writer.byte(0) }
  func encode(_ value: Bool) { encoder.coder.writer.byte(value ? 1 : 0) }
  func encode(_ value: String) { encoder.coder.writer.text(value) }
  func encode(_ value: Double) { encoder.coder.writer.unsigned(value.bitPattern) }
  func encode(_ value: Float) { encoder.coder.writer.unsigned(UInt64(value.bitPattern)) }
  func encode(_ value: Int) { encoder.coder.writer.integer(value) }
  func encode(_ value: Int8) { encoder.coder.writer.integer(Int(value)) }
  func encode(_ value: Int16) { encoder.coder.writer.integer(Int(value)) }
  func encode(_ value: Int32) { encoder.coder.writer.integer(Int(value)) }
  func encode(_ value: Int64) { encoder.coder.writer.integer(Int(value)) }
  func encode(_ value: UInt) { encoder.coder.writer.unsigned(UInt64(value)) }
  func encode(_ value: UInt8) { encoder.coder.writer.byte(value) }
  func encode(_ value: UInt16) { encoder.coder.writer.unsigned(UInt64(value)) }
  func encode(_ value: UInt32) { encoder.coder.writer.unsigned(UInt64(value)) }
  func encode(_ value: UInt64) { encoder.coder.writer.unsigned(value) }
  func encode<T: Encodable>(_ value: T) throws { try encoder.write(value) }
}

// MARK: Decoding

private struct WireDecoder: Decoder {
  unowned(unsafe) let coder: WireCoder
  var codingPath: [any CodingKey] { [] }
  var userInfo: [CodingUserInfoKey: Any] { [:] }

  func read<Value: Decodable>(_ type: Value.Type) throws -> Value {
    guard let form = coder.form(of: type) else { return try type.init(from: self) }
    return try form.read(type, from: self)
  }

  func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedDecodingContainer<Key> {
    if let kept = coder.containers(for: type) { return kept.reader }
    return KeyedDecodingContainer(KeyedReader<Key>(coder: coder))
  }
  func unkeyedContainer() throws -> any UnkeyedDecodingContainer { try SequenceReader(decoder: self) }
  func singleValueContainer() -> any SingleValueDecodingContainer { ScalarReader(decoder: self) }
}

private struct KeyedReader<Key: CodingKey>: KeyedDecodingContainerProtocol {
  unowned(unsafe) let coder: WireCoder
  private var decoder: WireDecoder { WireDecoder(coder: coder) }
  var codingPath: [any CodingKey] { [] }

  /// Asked for by an enum's decoding alone: its case is the text that comes next.
  var allKeys: [Key] {
    let start = coder.reader.offset
    defer { coder.reader.offset = start }
    guard let name = try? coder.reader.raw() else { return [] }
    if let kept = coder.containers(for: Key.self) { return kept.keys(named: name) }
    return Key.all(named: name)
  }
  func contains(_ key: Key) -> Bool { true }
  func decodeNil(forKey key: Key) throws -> Bool { try coder.reader.byte() == 0 }
  func decode(_ type: Int.Type, forKey key: Key) throws -> Int { try coder.reader.integer() }
  func decode(_ type: Bool.Type, forKey key: Key) throws -> Bool { try coder.reader.byte() != 0 }
  func decode(_ type: String.Type, forKey key: Key) throws -> String { try coder.reader.text() }
  func decode(_ type: UInt64.Type, forKey key: Key) throws -> UInt64 { try coder.reader.unsigned() }
  func decode<T: Decodable>(_ type: T.Type, forKey key: Key) throws -> T { try decoder.read(type) }

  func nestedContainer<Nested: CodingKey>(keyedBy type: Nested.Type, forKey key: Key) throws
    -> KeyedDecodingContainer<Nested>
  {
    _ = try coder.reader.raw()
    return decoder.container(keyedBy: type)
  }
  func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer {
    try decoder.unkeyedContainer()
  }
  func superDecoder() -> any Decoder { decoder }
  func superDecoder(forKey key: Key) -> any Decoder { decoder }
}

private struct SequenceReader: UnkeyedDecodingContainer {
  let decoder: WireDecoder
  var currentIndex = 0
  var isAtEnd = false
  var count: Int? { nil }
  var codingPath: [any CodingKey] { [] }

  init(decoder: WireDecoder) throws {
    self.decoder = decoder
    isAtEnd = try decoder.coder.reader.byte() == 0
  }

  private mutating func advance() throws {
    currentIndex += 1
    isAtEnd = try decoder.coder.reader.byte() == 0
  }
  mutating func decodeNil() throws -> Bool { false }
  mutating func decode<T: Decodable>(_ type: T.Type) throws -> T {
    guard !isAtEnd else {
      throw WireError.malformed(what: "a sequence that is too short", offset: decoder.coder.reader.offset)
    }
    let value = try decoder.read(type)
    try advance()
    return value
  }
  mutating func nestedContainer<Nested: CodingKey>(keyedBy type: Nested.Type) throws
    -> KeyedDecodingContainer<Nested>
  {
    throw WireError.malformed(what: "nested containers in a sequence", offset: decoder.coder.reader.offset)
  }
  mutating func nestedUnkeyedContainer() throws -> any UnkeyedDecodingContainer {
    throw WireError.malformed(what: "nested containers in a sequence", offset: decoder.coder.reader.offset)
  }
  mutating func superDecoder() -> any Decoder { decoder }
}

private struct ScalarReader: SingleValueDecodingContainer {
  let decoder: WireDecoder
  var codingPath: [any CodingKey] { [] }

  private func signed<T: FixedWidthInteger>(_ type: T.Type) throws -> T {
    let value = try decoder.coder.reader.integer()
    guard let narrowed = T(exactly: value) else {
      throw WireError.malformed(
        what: "\(value) does not fit a \(T.self)", offset: decoder.coder.reader.offset)
    }
    return narrowed
  }
  private func unsigned<T: FixedWidthInteger>(_ type: T.Type) throws -> T {
    let value = try decoder.coder.reader.unsigned()
    guard let narrowed = T(exactly: value) else {
      throw WireError.malformed(
        what: "\(value) does not fit a \(T.self)", offset: decoder.coder.reader.offset)
    }
    return narrowed
  }
  /// Optionals at top level and in sequences: nil is a zero byte, anything else follows a one.
  func decodeNil() -> Bool {
    var ahead = decoder.coder.reader
    guard let flag = try? ahead.byte(), flag == 0 else { return false }
    decoder.coder.reader = ahead
    return true
  }
  func decode(_ type: Bool.Type) throws -> Bool { try decoder.coder.reader.byte() != 0 }
  func decode(_ type: String.Type) throws -> String { try decoder.coder.reader.text() }
  func decode(_ type: Double.Type) throws -> Double {
    Double(bitPattern: try decoder.coder.reader.unsigned())
  }
  func decode(_ type: Float.Type) throws -> Float {
    Float(bitPattern: try unsigned(UInt32.self))
  }
  func decode(_ type: Int.Type) throws -> Int { try decoder.coder.reader.integer() }
  func decode(_ type: Int8.Type) throws -> Int8 { try signed(type) }
  func decode(_ type: Int16.Type) throws -> Int16 { try signed(type) }
  func decode(_ type: Int32.Type) throws -> Int32 { try signed(type) }
  func decode(_ type: Int64.Type) throws -> Int64 { try signed(type) }
  func decode(_ type: UInt.Type) throws -> UInt { try unsigned(type) }
  func decode(_ type: UInt8.Type) throws -> UInt8 { try decoder.coder.reader.byte() }
  func decode(_ type: UInt16.Type) throws -> UInt16 { try unsigned(type) }
  func decode(_ type: UInt32.Type) throws -> UInt32 { try unsigned(type) }
  func decode(_ type: UInt64.Type) throws -> UInt64 { try unsigned(type) }
  func decode<T: Decodable>(_ type: T.Type) throws -> T { try decoder.read(type) }
}
