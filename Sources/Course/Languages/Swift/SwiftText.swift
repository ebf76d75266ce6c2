import Foundation

/// Swift source as words and signs, without comments and without what strings hold, but with the code in them.
package struct SwiftText {
  package struct Token: Equatable {
    /// A word with the `@` before it, a string's opening quotes, or a single sign.
    package let text: String
    package let line: Int
  }

  /// The offset of the byte after the last token.
  package var offset: Int { place }

  private let bytes: [UInt8]
  private var place = 0
  private var line = 1
  /// The strings that we are in the code of, innermost last, with the parentheses open in each.
  private var interpolations: [(string: Delimiter, parentheses: Int)] = []

  /// What begins and ends a string: `"`, `"""`, `#"`, …
  private struct Delimiter {
    var hashes: Int
    var isMultiline: Bool
  }

  package init(_ source: Data) { bytes = Array(source) }

  /// The next token of code; nil at the end.
  package mutating func next() -> Token? {
    while place < bytes.count {
      let start = place
      let startLine = line
      switch bytes[place] {
      case UInt8(ascii: "\n"):
        line += 1
        place += 1
      case UInt8(ascii: " "), UInt8(ascii: "\t"), UInt8(ascii: "\r"):
        place += 1
      case UInt8(ascii: "/") where looksAt("//"):
        while place < bytes.count && bytes[place] != UInt8(ascii: "\n") { place += 1 }
      case UInt8(ascii: "/") where looksAt("/*"):
        skipComment()
      case UInt8(ascii: "#"), UInt8(ascii: "\""):
        guard let delimiter = openingDelimiter() else {
          place += 1
          return Token(text: "#", line: startLine)
        }
        skipString(delimiter)
        return Token(text: "\"", line: startLine)
      case UInt8(ascii: "("):
        place += 1
        if !interpolations.isEmpty { interpolations[interpolations.count - 1].parentheses += 1 }
        return Token(text: "(", line: startLine)
      case UInt8(ascii: ")"):
        place += 1
        if let (string, parentheses) = interpolations.last {
          if parentheses == 0 {
            interpolations.removeLast()
            skipString(string)
          } else {
            interpolations[interpolations.count - 1].parentheses -= 1
          }
        }
        return Token(text: ")", line: startLine)
      default:
        place += 1
        let isWord = bytes[start].isPartOfWord || bytes[start] == UInt8(ascii: "@")
        while isWord && place < bytes.count && bytes[place].isPartOfWord { place += 1 }
        return Token(text: String(decoding: bytes[start..<place], as: UTF8.self), line: startLine)
      }
    }
    return nil
  }

  private func looksAt(_ text: String) -> Bool { looksAt(Array(text.utf8)) }
  private func looksAt(_ text: [UInt8]) -> Bool { bytes[place...].starts(with: text) }

  /// Comments nest.
  private mutating func skipComment() {
    var depth = 0
    repeat {
      if looksAt("/*") {
        depth += 1
        place += 2
      } else if looksAt("*/") {
        depth -= 1
        place += 2
      } else {
        if bytes[place] == UInt8(ascii: "\n") { line += 1 }
        place += 1
      }
    } while depth > 0 && place < bytes.count
  }

  /// Steps over what begins a string here; nil if nothing does.
  private mutating func openingDelimiter() -> Delimiter? {
    let hashes = bytes[place...].prefix { $0 == UInt8(ascii: "#") }.count
    let quotes = bytes[(place + hashes)...].prefix { $0 == UInt8(ascii: "\"") }.count
    guard quotes > 0 else { return nil }
    // Two quotes are an empty string, and `#"""#` is a string that holds a quote.
    let isMultiline =
      quotes >= 3
      && (hashes == 0 || bytes[(place + hashes + 3)...].prefix { $0 == UInt8(ascii: "#") }.count < hashes)
    place += hashes + (isMultiline ? 3 : 1)
    return Delimiter(hashes: hashes, isMultiline: isMultiline)
  }

  /// Goes on to behind a string's end, or into the code that it holds.
  private mutating func skipString(_ delimiter: Delimiter) {
    let hashes = [UInt8](repeating: UInt8(ascii: "#"), count: delimiter.hashes)
    let end = [UInt8](repeating: UInt8(ascii: "\""), count: delimiter.isMultiline ? 3 : 1) + hashes
    let escape = [UInt8(ascii: "\\")] + hashes
    while place < bytes.count {
      if looksAt(end) {
        place += end.count
        return
      }
      if looksAt(escape) {
        place += escape.count
        guard place < bytes.count else { return }
        if bytes[place] == UInt8(ascii: "(") {
          place += 1
          interpolations.append((delimiter, 0))
          return
        }
        if bytes[place] != UInt8(ascii: "\n") { place += 1 }
        continue
      }
      if bytes[place] == UInt8(ascii: "\n") {
        // A string that was not closed: the compiler will say so.
        if !delimiter.isMultiline { return }
        line += 1
      }
      place += 1
    }
  }
}

extension UInt8 {
  fileprivate var isPartOfWord: Bool {
    (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(self)
      || (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(self)
      || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(self) || self == UInt8(ascii: "_") || self >= 0x80
  }
}
