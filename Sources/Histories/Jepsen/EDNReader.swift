import Checkers

/// Reads EDN values, and the forms that Clojure's printer adds, such as `#object[…]`. Tags are dropped.
struct EDNReader {
  /// The reader is recursive, so deeper input would overflow the stack.
  static let maxDepth: Int = 64

  private var rest: ArraySlice<UInt8>
  private let file: String
  /// The line of the next byte, counted from 1.
  private(set) var line: Int

  init(_ bytes: ArraySlice<UInt8>, file: String, line: Int = 1) {
    rest = bytes
    self.file = file
    self.line = line
  }

  /// Skips white space, comments and discarded values, and returns the next character.
  mutating func peek(depth: Int = 0) throws(HistoryFileError) -> Unicode.Scalar? {
    while let byte = rest.first {
      if Self.isBlank(byte) {
        advance()
      } else if byte == UInt8(ascii: ";") {
        rest = rest.drop { $0 != UInt8(ascii: "\n") }
      } else if byte == UInt8(ascii: "#"), rest.starts(with: "#_".utf8) {
        rest = rest.dropFirst(2)
        _ = try value(depth: depth + 1)
      } else {
        return Unicode.Scalar(byte)
      }
    }
    return nil
  }

  /// Consumes one byte.
  @discardableResult mutating func advance() -> Unicode.Scalar? {
    let next = rest.popFirst().map { Unicode.Scalar($0) }
    if next == "\n" { line += 1 }
    return next
  }

  mutating func value(depth: Int = 0) throws(HistoryFileError) -> EDN {
    guard depth <= Self.maxDepth else { throw malformed("at most \(Self.maxDepth) levels of nesting") }
    switch try peek(depth: depth) {
    case "[": return .vector(try elements(until: "]", depth: depth))
    case "(": return .vector(try elements(until: ")", depth: depth))
    case "{":
      let elements = try elements(until: "}", depth: depth)
      guard elements.count.isMultiple(of: 2) else {
        throw malformed("a value for each key of the map that ends here")
      }
      return .map(elements)
    case "\"": return .string(try string())
    case "#": return try dispatch(depth: depth)
    case ":":
      advance()
      return .keyword(word())
    case "\\":
      advance()
      let first = advance().map(String.init) ?? ""
      return .atom("\\" + first + word())
    case "]", ")", "}", nil: throw malformed("a value")
    default:
      let word = word()
      return word == "nil"
        ? .nothing : Int(word.last == "N" ? word.dropLast() : word[...]).map(EDN.integer) ?? .atom(word)
    }
  }

  /// An error at the current position.
  func malformed(_ expected: Text) -> HistoryFileError {
    let text = String(decoding: rest.prefix(250).prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
    return HistoryFileError(
      file: file, line: line, problem: .malformed(expected: expected, found: found(text)))
  }

  private mutating func elements(until end: Unicode.Scalar, depth: Int) throws(HistoryFileError) -> [EDN] {
    let start = line
    var elements: [EDN] = []
    advance()
    while true {
      switch try peek(depth: depth) {
      case end:
        advance()
        return elements
      case "]", ")", "}", nil: throw malformed("\(end) to close what line \(start) opens")
      default: elements.append(try value(depth: depth + 1))
      }
    }
  }

  /// Reads what begins with `#`.
  private mutating func dispatch(depth: Int) throws(HistoryFileError) -> EDN {
    advance()
    switch rest.first.map({ Unicode.Scalar($0) }) {
    case "{": return .set(try elements(until: "}", depth: depth))
    case "\"": return .string(try string())
    case "#", "'": return .atom("#" + word())
    case "<":
      // A Java object, as Clojure printed it before version 1.7.
      while let next = advance(), next != ">" {}
      return .atom("#<…>")
    default:
      _ = word()
      return try value(depth: depth + 1)
    }
  }

  private mutating func word() -> String {
    let bytes = rest.prefix { byte in
      switch Unicode.Scalar(byte) {
      case "[", "]", "(", ")", "{", "}", "\"", ";": false
      default: !Self.isBlank(byte)
      }
    }
    rest = rest.dropFirst(bytes.count)
    return String(decoding: bytes, as: UTF8.self)
  }

  private mutating func string() throws(HistoryFileError) -> String {
    let start = line
    var bytes: [UInt8] = []
    advance()
    while let next = advance() {
      switch next {
      case "\"": return String(decoding: bytes, as: UTF8.self)
      case "\\": bytes += try escape().utf8
      default: bytes.append(UInt8(next.value))
      }
    }
    throw malformed("\" to close the string in line \(start)")
  }

  /// Reads what follows a backslash in a string.
  private mutating func escape() throws(HistoryFileError) -> String {
    switch advance() {
    case "n": return "\n"
    case "t": return "\t"
    case "r": return "\r"
    case "b": return "\u{8}"
    case "f": return "\u{C}"
    case "u":
      var units = [try codeUnit()]
      if UTF16.isLeadSurrogate(units[0]), rest.starts(with: "\\u".utf8) {
        rest = rest.dropFirst(2)
        units.append(try codeUnit())
      }
      return String(decoding: units, as: UTF16.self)
    case let other: return other.map(String.init) ?? ""
    }
  }

  private mutating func codeUnit() throws(HistoryFileError) -> UInt16 {
    guard let unit = UInt16(String(decoding: rest.prefix(4), as: UTF8.self), radix: 16) else {
      throw malformed("four hexadecimal digits after \\u")
    }
    rest = rest.dropFirst(4)
    return unit
  }

  /// In EDN a comma is white space.
  private static func isBlank(_ byte: UInt8) -> Bool { byte <= 0x20 || byte == UInt8(ascii: ",") }
}
