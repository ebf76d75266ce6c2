/// Where a text stops being JSON.
package struct JSONSyntaxError: Error {
  /// Counted from 0.
  package let offset: Int
}

/// Checks a text against RFC 8259, and finds its values.
struct JSONParser {
  /// Deeper nesting is refused, which bounds every recursion over a value.
  static let maxDepth: Int = 1_000

  private let bytes: UnsafeBufferPointer<UInt8>
  private var offset: Int = 0
  private var entries: [JSON.Document.Entry] = []

  static func entries(of text: [UInt8]) throws(JSONSyntaxError) -> [JSON.Document.Entry] {
    try text.withUnsafeBufferPointer { (bytes) throws(JSONSyntaxError) in
      var parser = JSONParser(bytes: bytes)
      parser.entries.reserveCapacity(text.count / 6 + 4)
      try parser.value(depth: 0)
      try parser.require(parser.offset == bytes.count)
      return parser.entries
    }
  }

  /// The next byte, or 0 at the end.
  private var next: UInt8 { offset < bytes.count ? bytes[offset] : 0 }

  private func require(_ condition: Bool) throws(JSONSyntaxError) {
    guard condition else { throw JSONSyntaxError(offset: offset) }
  }

  private mutating func accept(_ character: Unicode.Scalar) -> Bool {
    guard next == UInt8(ascii: character) else { return false }
    offset += 1
    return true
  }

  private mutating func skipSpace() {
    while accept(" ") || accept("\t") || accept("\r") || accept("\n") {}
  }

  /// Reads a value with the spaces around it.
  private mutating func value(depth: Int) throws(JSONSyntaxError) {
    skipSpace()
    let start = offset
    switch next {
    case UInt8(ascii: "{"): try container(.object, closing: "}", depth: depth)
    case UInt8(ascii: "["): try container(.array, closing: "]", depth: depth)
    case UInt8(ascii: "\""): try string()
    case UInt8(ascii: "t"): try word("true", .bool)
    case UInt8(ascii: "f"): try word("false", .bool)
    case UInt8(ascii: "n"): try word("null", .null)
    default:
      try number()
      add(.number, from: start)
    }
    skipSpace()
  }

  private mutating func add(_ kind: JSON.Kind, from start: Int, hasEscapes: Bool = false) {
    entries.append(
      JSON.Document.Entry(
        kind: kind, hasEscapes: hasEscapes, start: start, end: offset, next: entries.count + 1))
  }

  private mutating func container(_ kind: JSON.Kind, closing: Unicode.Scalar, depth: Int)
    throws(JSONSyntaxError)
  {
    try require(depth < Self.maxDepth)
    let index = entries.count
    add(kind, from: offset)
    offset += 1
    skipSpace()
    if !accept(closing) {
      repeat {
        if kind == .object {
          skipSpace()
          try string()
          skipSpace()
          try require(accept(":"))
        }
        try value(depth: depth + 1)
      } while accept(",")
      try require(accept(closing))
    }
    entries[index].end = offset
    entries[index].next = entries.count
  }

  private mutating func word(_ word: String, _ kind: JSON.Kind) throws(JSONSyntaxError) {
    let start = offset
    for character in word.unicodeScalars { try require(accept(character)) }
    add(kind, from: start)
  }

  private mutating func number() throws(JSONSyntaxError) {
    _ = accept("-")
    if !accept("0") { try digits() }
    if accept(".") { try digits() }
    if accept("e") || accept("E") {
      _ = accept("+") || accept("-")
      try digits()
    }
  }

  private mutating func digits() throws(JSONSyntaxError) {
    try require(next.isDigit)
    while next.isDigit { offset += 1 }
  }

  private mutating func string() throws(JSONSyntaxError) {
    let start = offset
    var hasEscapes = false
    try require(accept("\""))
    while !accept("\"") {
      if accept("\\") {
        hasEscapes = true
        try escape()
      } else {
        try require(next >= UInt8(ascii: " "))
        offset += 1
      }
    }
    add(.string, from: start, hasEscapes: hasEscapes)
  }

  private mutating func escape() throws(JSONSyntaxError) {
    let isCodeUnit = accept("u")
    for _ in 0..<(isCodeUnit ? 4 : 1) {
      try require(isCodeUnit ? Character(Unicode.Scalar(next)).isHexDigit : Self.escapes[next] != nil)
      offset += 1
    }
  }

  /// By the letter after the backslash.
  private static let escapes: [UInt8: UInt8] = Dictionary(
    uniqueKeysWithValues: zip("\"\\/bfnrt".utf8, "\"\\/\u{8}\u{C}\n\r\t".utf8))

  /// The contents of a string that has been checked. Half of a surrogate pair becomes U+FFFD.
  static func unescaped(_ text: ArraySlice<UInt8>) -> [UInt8] {
    var rest = text
    var result: [UInt8] = []
    while let byte = rest.first {
      var units: [UInt16] = []
      while rest.starts(with: "\\u".utf8) {
        units.append(UInt16(String(decoding: rest.dropFirst(2).prefix(4), as: UTF8.self), radix: 16) ?? 0)
        rest = rest.dropFirst(6)
      }
      guard units.isEmpty else {
        result += String(decoding: units, as: UTF16.self).utf8
        continue
      }
      rest.removeFirst()
      result.append(byte == UInt8(ascii: "\\") ? escapes[rest.removeFirst()] ?? byte : byte)
    }
    return result
  }
}
