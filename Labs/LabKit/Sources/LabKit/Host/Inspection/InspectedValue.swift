/// A node's state, a persisted value or a message, as the tree that an inspected run reports to `lab`.
public struct InspectedValue: Hashable, Sendable, Codable {
  /// What kind of value it is. Only the last four have children.
  public enum Shape: UInt8, Sendable, Codable {
    case atom, duration, list, set, dictionary, record
  }

  /// An element or a field.
  public struct Child: Hashable, Sendable, Codable {
    /// Its index, key or name; for a member of a set, the member. It is unique among its siblings.
    public let key: String
    /// Its value.
    public var value: InspectedValue

    /// Creates a child.
    public init(_ key: String, _ value: InspectedValue) {
      self.key = key
      self.value = value
    }
  }

  /// What kind of value it is.
  public let shape: Shape
  /// An atom as its language writes it, or else what stands before the children: "[" or "Entry(".
  public var text: String
  /// What stands between a key and its value, such as "=".
  public var separator: String = ""
  /// What stands after the children.
  public var closing: String = ""
  /// How many elements at the start of a long list are not reported.
  public var omittedCount: Int = 0
  /// The elements or fields, in order.
  public var children: [Child] = []

  /// A record without fields: a node before its start, or an empty disk.
  public static let empty = InspectedValue(.record, "", separator: ": ")

  /// Creates a value.
  public init(
    _ shape: Shape, _ text: String, separator: String = "", closing: String = "", children: [Child] = []
  ) {
    self.shape = shape
    self.text = text
    self.separator = separator
    self.closing = closing
    self.children = children
  }

  /// The child with a key. Setting nil removes it, and a new one comes last.
  public subscript(key: String) -> InspectedValue? {
    get { children.last { $0.key == key }?.value }
    set {
      let index = children.lastIndex { $0.key == key }
      let range = index.map { $0..<$0 + 1 } ?? children.count..<children.count
      children.replaceSubrange(range, with: newValue.map { [Child(key, $0)] } ?? [])
    }
  }
}

extension InspectedValue: WireValue {
  /// A deeper tree is refused, so that no program can exhaust `lab`'s stack.
  static let maxDepth: Int = 12

  /// Writes the wire format.
  public func write(to writer: inout WireWriter) {
    writer.byte(shape.rawValue)
    for part in [text, separator, closing] { writer.text(part) }
    writer.integer(omittedCount)
    writer.unsigned(UInt64(children.count))
    for child in children {
      writer.text(child.key)
      child.value.write(to: &writer)
    }
  }

  /// Reads the wire format.
  public init(from reader: inout WireReader) throws(WireError) { try self.init(from: &reader, depth: 0) }

  init(from reader: inout WireReader, depth: Int) throws(WireError) {
    guard let shape = Shape(rawValue: try reader.byte()), depth <= Self.maxDepth else {
      throw .malformed(what: "unknown-output", offset: reader.offset)
    }
    try self.init(shape, reader.text(), separator: reader.text(), closing: reader.text())
    omittedCount = try reader.integer()
    for _ in 0..<(try reader.count()) {
      try children.append(Child(reader.text(), InspectedValue(from: &reader, depth: depth + 1)))
    }
  }
}
