import Foundation
import Languages

/// Rewrites syntax that is newer than Swift 5.4, JPlag's grammar. After a syntax error JPlag ignores the rest of a file.
///
/// The result is for comparing, and need not compile. Every line keeps its number.
package struct OlderSwiftSyntax {
  private struct Token {
    let text: String
    let line: Int
    /// The offset of the byte after it.
    let end: Int
    var start: Int { end - text.utf8.count }
  }

  private var tokens: [Token] = []
  /// For each opening bracket, the index of the one that closes it.
  private var closers: [Int: Int] = [:]
  private var edits: [(range: Range<Int>, text: String)] = []

  /// Words that older Swift does not have, and that can be dropped before a name or a declaration.
  private static let droppedWords: Set<String> = [
    "any", "borrowing", "consuming", "sending", "nonisolated", "package", "await",
  ]

  /// Returns `source` with shorthand bindings, `if` and `switch` expressions, typed throws and newer modifiers rewritten.
  package static func rewrite(_ source: Data) -> Data {
    var syntax = OlderSwiftSyntax(source)
    for index in syntax.tokens.indices { syntax.visit(index) }
    let bytes = Array(source)
    var result = Data()
    var copied = 0
    for edit in syntax.edits.sorted(by: {
      ($0.range.lowerBound, $0.range.count) < ($1.range.lowerBound, $1.range.count)
    })
    where edit.range.lowerBound >= copied {
      result += bytes[copied..<edit.range.lowerBound] + edit.text.utf8
      copied = edit.range.upperBound
    }
    return result + bytes[copied...]
  }

  static func applies(to path: String) -> Bool { path.hasSuffix(".swift") }

  private init(_ source: Data) {
    var text = SwiftText(source)
    var open: [Int] = []
    while let token = text.next() {
      if ["{", "(", "["].contains(token.text) { open.append(tokens.count) }
      // The end of a string interpolation is a parenthesis that no token opened.
      if let last = open.last,
        ["{}", "()", "[]"].contains(tokens.indices.contains(last) ? tokens[last].text + token.text : "")
      {
        closers[open.removeLast()] = tokens.count
      }
      tokens.append(Token(text: token.text, line: token.line, end: text.offset))
    }
  }

  private func text(_ index: Int) -> String { tokens.indices.contains(index) ? tokens[index].text : "" }

  private func isName(_ index: Int) -> Bool { text(index).first.map { $0.isLetter || $0 == "_" } ?? false }

  private mutating func insert(_ text: String, at offset: Int) { edits.append((offset..<offset, text)) }

  private mutating func visit(_ index: Int) {
    guard text(index - 1) != ".", text(index - 1) != "#" else { return }
    switch text(index) {
    case "if", "guard", "while": expandBindings(after: index)
    case "throws" where text(index + 1) == "(":
      if let end = closers[index + 1], tokens[end].line == tokens[index].line {
        edits.append(
          ((text(index - 1) == "do" ? tokens[index].start : tokens[index].end)..<tokens[end].end, ""))
      }
    case let word where Self.droppedWords.contains(word):
      let isOperand = ["in", "else", "as", "is", "where"].contains(text(index + 1))
      // Before a colon it is an argument label: "func f(any name: Int)".
      if isName(index + 1), !isOperand, text(index + 2) != ":", tokens[index + 1].line == tokens[index].line {
        edits.append((tokens[index].start..<tokens[index + 1].start, ""))
      }
    default: break
    }
    let isValue =
      text(index - 1) == "="
      || (["return", "throw"].contains(text(index - 1)) && tokens[index - 1].line == tokens[index].line)
    if ["if", "switch"].contains(text(index)), isValue, let end = endOfBranches(from: index) {
      insert("{ ", at: tokens[index].start)
      insert(" }()", at: tokens[end].end)
    }
  }

  /// The indexes of the tokens of a condition list that are outside brackets, and of the token that ends the list.
  private func conditions(after keyword: Int) -> [Int] {
    var found: [Int] = []
    var index = keyword + 1
    while index < tokens.count, found.count < 500 {
      found.append(index)
      if text(index) == (text(keyword) == "guard" ? "else" : "{") {
        // A trailing closure in a condition is followed by more of the list, or by the body.
        guard let end = closers[index], ["{", ","].contains(text(end + 1)) else { break }
      }
      index = (closers[index] ?? index) + 1
    }
    return found
  }

  /// "if let x {" becomes "if let x = x {".
  private mutating func expandBindings(after keyword: Int) {
    for index in conditions(after: keyword)
    where ["let", "var"].contains(text(index)) && (index == keyword + 1 || text(index - 1) == ",")
      && isName(index + 1) && [",", "{", "else"].contains(text(index + 2))
    {
      insert(" = \(text(index + 1))", at: tokens[index + 1].end)
    }
  }

  /// The closing brace of a `switch`, or of the last branch of an `if`.
  private func endOfBranches(from keyword: Int) -> Int? {
    var end = conditions(after: keyword).last.flatMap { closers[$0] }
    while let brace = end, text(brace + 1) == "else" {
      end =
        text(brace + 2) == "if"
        ? conditions(after: brace + 2).last.flatMap { closers[$0] } : closers[brace + 2]
    }
    return end
  }
}
