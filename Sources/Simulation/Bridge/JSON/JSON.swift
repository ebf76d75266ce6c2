/// One value in a parsed JSON text.
///
/// The bridge runs without Foundation, which a node's sandbox lacks. It also passes a node's own values on byte for byte,
/// and keeps the order of an object's members.
package struct JSON {
  package enum Kind: UInt8 { case null, bool, number, string, array, object }

  /// A text with an entry for each of its values and keys, in the order in which they begin.
  final class Document {
    struct Entry {
      let kind: Kind
      /// Whether a string has a backslash.
      var hasEscapes: Bool = false
      let start: Int
      var end: Int
      /// The index of the first entry that is not part of this one.
      var next: Int
    }

    let bytes: [UInt8]
    let entries: [Entry]

    init(bytes: [UInt8], entries: [Entry]) {
      self.bytes = bytes
      self.entries = entries
    }
  }

  let document: Document
  let index: Int

  /// Parses a whole text.
  package init(_ bytes: [UInt8]) throws(JSONSyntaxError) {
    self.init(document: Document(bytes: bytes, entries: try JSONParser.entries(of: bytes)), index: 0)
  }

  init(document: Document, index: Int) {
    self.document = document
    self.index = index
  }

  private var entry: Document.Entry { document.entries[index] }

  package var kind: Kind { entry.kind }

  /// The value as it was written.
  package var source: ArraySlice<UInt8> { document.bytes[entry.start..<entry.end] }

  /// A string's bytes, which need not be UTF-8; nil for any other value.
  var stringBytes: ArraySlice<UInt8>? {
    guard kind == .string else { return nil }
    let inside = document.bytes[entry.start + 1..<entry.end - 1]
    return entry.hasEscapes ? JSONParser.unescaped(inside)[...] : inside
  }

  package var string: String? { stringBytes.map { String(decoding: $0, as: UTF8.self) } }

  var isTrue: Bool { kind == .bool && document.bytes[entry.start] == UInt8(ascii: "t") }

  /// Nil unless it is a number without a fraction or an exponent that fits into 64 bits.
  package var integer: Int? { kind == .number ? Int(decimal: source) : nil }

  /// Nil unless it is a finite number.
  var double: Double? {
    guard kind == .number else { return nil }
    let value = integer.map(Double.init) ?? Double(String(decoding: source, as: UTF8.self))
    return value?.isFinite == true ? value : nil
  }

  /// An array's elements, or an object's keys and values in turn.
  package struct Parts: Sequence, IteratorProtocol {
    fileprivate let document: Document
    fileprivate var index: Int
    fileprivate let end: Int

    package mutating func next() -> JSON? {
      guard index < end else { return nil }
      defer { index = document.entries[index].next }
      return JSON(document: document, index: index)
    }
  }

  package var parts: Parts { Parts(document: document, index: index + 1, end: entry.next) }

  /// An object's members in their order.
  package struct Members: Sequence, IteratorProtocol {
    fileprivate var parts: Parts

    package mutating func next() -> (key: JSON, value: JSON)? {
      guard let key = parts.next(), let value = parts.next() else { return nil }
      return (key, value)
    }
  }

  /// Empty unless it is an object.
  package var members: Members {
    Members(parts: kind == .object ? parts : Parts(document: document, index: 0, end: 0))
  }

  /// The member of an object that has exactly one.
  var onlyMember: (key: JSON, value: JSON)? {
    var members = members
    guard let first = members.next(), members.next() == nil else { return nil }
    return first
  }

  /// Whether it is this string.
  func equals(_ text: String) -> Bool {
    let entry = entry
    guard entry.kind == .string, !entry.hasEscapes else { return string == text }
    guard entry.end - entry.start - 2 == text.utf8.count else { return false }
    var text = text
    return text.withUTF8 { expected in
      document.bytes.withUnsafeBufferPointer { bytes in
        expected.indices.allSatisfy { expected[$0] == bytes[entry.start + 1 + $0] }
      }
    }
  }

  package subscript(key: String) -> JSON? { members.first { $0.key.equals(key) }?.value }
}

extension FixedWidthInteger {
  /// Reads digits after an optional minus sign. Unlike `init(_:)`, it needs no `String`.
  init?(decimal text: ArraySlice<UInt8>) {
    let isNegative = Self.isSigned && text.first == UInt8(ascii: "-")
    let digits = text.dropFirst(isNegative ? 1 : 0)
    guard !digits.isEmpty else { return nil }
    self = 0
    for byte in digits {
      guard byte.isDigit else { return nil }
      let digit = Self(truncatingIfNeeded: byte - UInt8(ascii: "0"))
      let shifted = multipliedReportingOverflow(by: 10)
      let sum =
        isNegative
        ? shifted.partialValue.subtractingReportingOverflow(digit)
        : shifted.partialValue.addingReportingOverflow(digit)
      guard !shifted.overflow, !sum.overflow else { return nil }
      self = sum.partialValue
    }
  }
}

extension UInt8 {
  var isDigit: Bool { self &- UInt8(ascii: "0") < 10 }
}
