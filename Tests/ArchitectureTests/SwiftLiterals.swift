import Foundation

/// Finds the messages in Swift source: its string literals, as a catalog lists them.
///
/// Each literal is one message, without the whitespace around it. Its interpolations become `{0}`, `{1}` and so on.
struct SwiftLiterals {
  private let source: [UInt8]
  private var index = 0
  private var found: [String] = []

  /// Stands for an interpolation until it is numbered.
  private static let hole: UInt8 = 1
  /// What the argument parser prints itself, always in English.
  private static let parserLabels = [
    "help:", "abstract:", "discussion:", "ArgumentHelp(", "ValidationError(",
  ]
  private static let units: Set<Substring> = ["ms", "MB", "MiB", "KiB", "µs"]

  /// Every message, with single words among them.
  static func messages(in source: String) -> [String] {
    var scanner = SwiftLiterals(source: Array(source.utf8))
    scanner.scanCode(untilClosingParenthesis: false)
    return scanner.found.map(numbered).filter { !$0.isEmpty }
  }

  /// Whether a message needs a translation: a word of English beside something else. Commands and keys do not.
  static func isProse(_ message: String) -> Bool {
    let words = withoutTags(message).split(whereSeparator: \.isWhitespace)
    return words.count > 1
      && words.contains { word in
        let bare = word.drop { "(\"".contains($0) }.reversed().drop { ".,:;!?)\"".contains($0) }
        return bare.count > 1 && bare.allSatisfy { $0.isASCII && $0.isLetter }
          && !units.contains(Substring(bare.reversed()))
      }
  }

  /// A literal without its HTML tags.
  static func withoutTags(_ text: String) -> String {
    text.contains("<") ? text.replacing(/<[\/!?]?[a-zA-Z{][^>]*(>|$)/, with: "") : text
  }

  private static func numbered(_ literal: String) -> String {
    let text = literal.trimmingCharacters(in: .whitespacesAndNewlines)
    let parts = text.split(separator: Character(Unicode.Scalar(hole)), omittingEmptySubsequences: false)
    return parts.dropFirst().enumerated().reduce(String(parts[0])) { $0 + "{\($1.offset)}" + $1.element }
  }

  private func sees(_ text: String) -> Bool { source[index...].starts(with: text.utf8) }

  private mutating func skip(past end: String) {
    while index < source.count, !sees(end) { index += 1 }
    index = min(source.count, index + end.utf8.count)
  }

  private mutating func skipSpace() {
    while index < source.count, source[index] <= 32 { index += 1 }
  }

  private mutating func scanCode(untilClosingParenthesis: Bool) {
    var depth = 0
    while index < source.count {
      switch Unicode.Scalar(source[index]) {
      case "/" where sees("//"): skip(past: "\n")
      case "#" where sees("#\""): skip(past: "\"#")
      case "#" where sees("#/"): skip(past: "/#")
      case "/" where startsRegex: skipRegex()
      case "\"": scanJoinedLiterals()
      case ")" where depth == 0 && untilClosingParenthesis:
        index += 1
        return
      case let scalar:
        depth += scalar == "(" ? 1 : scalar == ")" ? -1 : 0
        index += 1
      }
    }
  }

  /// A division has a space after its slash.
  private var startsRegex: Bool {
    index > 0 && " (".utf8.contains(source[index - 1]) && !sees("/ ") && !sees("/=")
  }

  private mutating func skipRegex() {
    index += 1
    while index < source.count, !sees("/"), !sees("\n") { index += sees("\\") ? 2 : 1 }
    index += 1
  }

  private mutating func scanJoinedLiterals() {
    let before = String(decoding: source[..<index].suffix(40).filter { $0 > 32 }, as: UTF8.self)
    var texts = [scanLiteral()]
    while true {
      skipSpace()
      guard sees("+"), !sees("+=") else { break }
      index += 1
      skipSpace()
      guard sees("\"") else { break }
      texts.append(scanLiteral())
    }
    if Self.parserLabels.contains(where: before.hasSuffix) { return }
    found += texts
  }

  private mutating func scanLiteral() -> String {
    let end = sees("\"\"\"") ? "\"\"\"" : "\""
    index += end.utf8.count
    var text: [UInt8] = []
    while index + 1 < source.count, !sees(end) {
      if sees("\\(") {
        index += 2
        scanCode(untilClosingParenthesis: true)
        text.append(Self.hole)
      } else {
        let length = sees("\\") ? 2 : 1
        text += source[index..<index + length]
        index += length
      }
    }
    index = min(source.count, index + end.utf8.count)
    let body = String(decoding: text, as: UTF8.self)
    return Self.unescaped(end.count == 1 ? body : Self.unindented(body))
  }

  /// The lines of a multi-line literal, without the indentation of its closing quotes.
  private static func unindented(_ body: String) -> String {
    let lines = body.split(separator: "\n", omittingEmptySubsequences: false)
    return lines.dropFirst().dropLast().map { $0.dropFirst(lines.last?.count ?? 0) }.joined(separator: "\n")
  }

  private static func unescaped(_ body: String) -> String {
    guard body.utf8.contains(UInt8(ascii: "\\")) else { return body }
    let escapes: [Substring: String] = ["n": "\n", "t": "\t", "\n": ""]
    return body.replacing(/\\(u\{(\w+)\}|.|\n)/) { match -> String in
      guard let digits = match.2, let value = UInt32(digits, radix: 16), let scalar = Unicode.Scalar(value)
      else {
        return escapes[match.1] ?? String(match.1)
      }
      return String(scalar)
    }
  }
}
