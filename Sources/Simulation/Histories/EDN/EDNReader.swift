import Localization

/// Reads EDN values, and the forms that Clojure's printer adds, such as `#object[…]`. Tags are dropped.
///
/// It also reads JSON, which differs only in its colons and in `null`.
struct EDNReader {
  /// The reader is recursive, so deeper input would overflow the stack.
  static let maxDepth: Int = 64

  private var bytes: ByteStream
  private let file: String
  private let isJSON: Bool
  /// The line of the next byte, counted from 1.
  private(set) var line: Int
  /// The values that have been read.
  var tokens: EDNTokens = EDNTokens()

  init(_ bytes: ByteStream, file: String, line: Int = 1, isJSON: Bool = false) {
    self.bytes = bytes
    self.file = file
    self.line = line
    self.isJSON = isJSON
  }

  /// Skips white space, comments and discarded values, and returns the next character.
  @inline(__always) mutating func peek(depth: Int = 0) throws(HistoryFileError) -> Unicode.Scalar? {
    while let byte = bytes.peek() {
      if Self.isBlank(byte) || isJSON && byte == UInt8(ascii: ":") {
        if byte == UInt8(ascii: "\n") { line += 1 }
        bytes.skip()
      } else if byte == UInt8(ascii: ";") || byte == UInt8(ascii: "#"), try skipComment(depth: depth) {
        continue
      } else {
        return Unicode.Scalar(byte)
      }
    }
    return nil
  }

  /// Consumes one byte.
  @discardableResult @inline(__always) mutating func advance() -> Unicode.Scalar? {
    guard let byte = bytes.peek() else { return nil }
    bytes.skip()
    if byte == UInt8(ascii: "\n") { line += 1 }
    return Unicode.Scalar(byte)
  }

  /// Appends the next value to `tokens`.
  mutating func readValue(depth: Int = 0) throws(HistoryFileError) {
    guard depth <= Self.maxDepth else { throw malformed("at most \(Self.maxDepth) levels of nesting") }
    switch try peek(depth: depth) {
    case ":":
      advance()
      addText(.keyword, from: word())
    case "[": try readElements(of: .vector, until: "]", depth: depth)
    case "(": try readElements(of: .vector, until: ")", depth: depth)
    case "{": try readElements(of: .map, until: "}", depth: depth)
    case "\"": try readString()
    case "#": try readDispatch(depth: depth)
    case "\\":
      let start = tokens.text.count
      for _ in 0..<2 { if let next = advance() { tokens.text.append(UInt8(next.value)) } }
      word()
      addText(.atom, from: start)
    case "]", ")", "}", nil: throw malformed("a value")
    default: readAtom()
    }
  }

  /// An error at the current position.
  mutating func malformed(_ expected: Text) -> HistoryFileError {
    let text = String(decoding: bytes.peek(250).prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
    return HistoryFileError(
      file: file, line: line, problem: .malformed(expected: expected, found: found(text)))
  }

  /// Skips a comment or a discarded value, and returns whether there was one.
  @inline(never) private mutating func skipComment(depth: Int) throws(HistoryFileError) -> Bool {
    if bytes.peek() == UInt8(ascii: ";") {
      while let next = advance(), next != "\n" {}
      return true
    }
    guard bytes.peek(2).starts(with: "#_".utf8) else { return false }
    bytes.skip(2)
    let count = tokens.list.count
    try readValue(depth: depth + 1)
    tokens.list.removeSubrange(count...)
    return true
  }

  private mutating func readElements(of kind: EDNTokens.Kind, until end: Unicode.Scalar, depth: Int)
    throws(HistoryFileError)
  {
    let (start, index) = (line, tokens.list.count)
    var count = 0
    tokens.list.append(.init(kind: kind))
    advance()
    while case let next = try peek(depth: depth), next != end {
      guard let next, next != "]", next != ")", next != "}" else {
        throw malformed("\(end) to close what line \(start) opens")
      }
      let numbers = "0"..."9" ~= next ? bytes.readNumbers(into: &tokens.list) : 0
      if numbers == 0 { try readValue(depth: depth + 1) }
      count += max(numbers, 1)
    }
    advance()
    guard kind != .map || count.isMultiple(of: 2) else {
      throw malformed("a value for each key of the map that ends here")
    }
    tokens.list[index] = .init(kind: kind, payload: tokens.list.count, count: count)
  }

  /// Reads what begins with `#`.
  @inline(never) private mutating func readDispatch(depth: Int) throws(HistoryFileError) {
    let start = tokens.text.count
    advance()
    switch bytes.peek().map({ Unicode.Scalar($0) }) {
    case "{": try readElements(of: .set, until: "}", depth: depth)
    case "\"": try readString()
    case "#", "'":
      tokens.text += "#".utf8
      word()
      addText(.atom, from: start)
    case "<":
      // A Java object, as Clojure printed it before version 1.7.
      while let next = advance(), next != ">" {}
      tokens.text += "#<…>".utf8
      addText(.atom, from: start)
    default:
      word()
      try readValue(depth: depth + 1)
    }
  }

  @inline(never) private mutating func readAtom() {
    let start = word()
    let word = String(decoding: tokens.text[start...], as: UTF8.self)
    if word == (isJSON ? "null" : "nil") {
      tokens.list.append(.init(kind: .nothing))
    } else if let number = Int(word) ?? (word.last == "N" ? Int(word.dropLast()) : nil) {
      tokens.list.append(.init(kind: .integer, payload: number))
    } else {
      addText(.atom, from: start)
    }
  }

  /// Appends a word to the tokens' text, and returns where it starts.
  @discardableResult private mutating func word() -> Int {
    let start = tokens.text.count
    bytes.read(into: &tokens.text, until: Self.endsWord)
    return start
  }

  private mutating func addText(_ kind: EDNTokens.Kind, from start: Int) {
    tokens.list.append(.init(kind: kind, payload: start, count: tokens.text.count - start))
  }

  @inline(never) private mutating func readString() throws(HistoryFileError) {
    let (firstLine, start) = (line, tokens.text.count)
    var isASCII = true
    advance()
    while let next = advance() {
      switch next {
      case "\"":
        // Repairing invalid bytes would make different values equal.
        guard isASCII || String(validating: tokens.text[start...], as: UTF8.self) != nil else {
          throw HistoryFileError(file: file, line: line, problem: .invalidEncoding)
        }
        return addText(.string, from: start)
      case "\\": tokens.text += try escape().utf8
      default:
        tokens.text.append(UInt8(next.value))
        isASCII = isASCII && next.isASCII
      }
    }
    throw malformed("\" to close the string in line \(firstLine)")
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
      if UTF16.isLeadSurrogate(units[0]), bytes.peek(2).starts(with: "\\u".utf8) {
        bytes.skip(2)
        units.append(try codeUnit())
      }
      return String(decoding: units, as: UTF16.self)
    case let other: return other.map(String.init) ?? ""
    }
  }

  private mutating func codeUnit() throws(HistoryFileError) -> UInt16 {
    guard bytes.peek(4).count == 4,
      let unit = UInt16(String(decoding: bytes.peek(4), as: UTF8.self), radix: 16)
    else {
      throw malformed("four hexadecimal digits after \\u")
    }
    bytes.skip(4)
    return unit
  }

  @inline(__always) private static func endsWord(_ byte: UInt8) -> Bool {
    if UInt8(ascii: "a")...UInt8(ascii: "z") ~= byte { return false }
    return switch Unicode.Scalar(byte) {
    case "[", "]", "(", ")", "{", "}", "\"", ";": true
    default: isBlank(byte)
    }
  }

  /// In EDN a comma is white space.
  private static func isBlank(_ byte: UInt8) -> Bool { byte <= 0x20 || byte == UInt8(ascii: ",") }
}
