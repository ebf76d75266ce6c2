/// Finds the messages in Swift source: its string literals, as a catalog lists them.
///
/// Literals joined by `+` are one message, each line is one, and interpolations become `{0}`, `{1}` and so on.
struct SwiftLiterals {
  private let source: [UInt8]
  private var index = 0
  private var found: [String] = []

  /// Stands for an interpolation until the lines are numbered.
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
    return scanner.found.map(withoutTags).flatMap { $0.split(separator: "\n") }.map(numbered).filter {
      !$0.isEmpty
    }
  }

  /// Whether a message needs a translation: a word of English beside something else. Commands and keys do not.
  static func isProse(_ message: String) -> Bool {
    let words = message.split(separator: " ")
    return words.count > 1
      && words.contains { word in
        let bare = word.drop { "(\"".contains($0) }.reversed().drop { ".,:;!?)\"".contains($0) }
        return bare.count > 1 && bare.allSatisfy { $0.isASCII && $0.isLetter }
          && !units.contains(Substring(bare.reversed()))
      }
  }

  /// In HTML, each text between tags is a message.
  private static func withoutTags(_ text: String) -> String {
    text.contains("<") ? text.replacing(/<[\/!?]?[a-zA-Z\u{1}][^>]*(>|$)/, with: "\n") : text
  }

  private static func numbered(_ line: Substring) -> String {
    let isEdge = { (character: Character) in " ,;:".contains(character) }
    var text = line.drop(while: isEdge)
    while let last = text.last, isEdge(last) { text.removeLast() }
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
    var text = scanLiteral()
    while true {
      skipSpace()
      guard sees("+"), !sees("+=") else { break }
      index += 1
      skipSpace()
      guard sees("\"") else { break }
      text += scanLiteral()
    }
    if Self.parserLabels.contains(where: before.hasSuffix) { return }
    found.append(String(decoding: text, as: UTF8.self))
  }

  private mutating func scanLiteral() -> [UInt8] {
    let end = sees("\"\"\"") ? "\"\"\"" : "\""
    index += end.utf8.count
    var text: [UInt8] = []
    while index + 1 < source.count, !sees(end) {
      guard source[index] == UInt8(ascii: "\\") else {
        text.append(source[index])
        index += 1
        continue
      }
      index += 2
      switch Unicode.Scalar(source[index - 1]) {
      case "(":
        scanCode(untilClosingParenthesis: true)
        text.append(Self.hole)
      case "\n": skipSpace()
      case "n": text.append(UInt8(ascii: "\n"))
      default: text.append(source[index - 1])
      }
    }
    index = min(source.count, index + end.utf8.count)
    return text
  }
}
