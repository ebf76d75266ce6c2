import Foundation

/// Text that students must not get, and how to recognise it in another file.
struct Secret {
  /// A file, as it is searched for secrets.
  struct Content {
    fileprivate let lines: [Substring]
    /// Without white space, so that indentation and quoting hide no line.
    fileprivate let text: Data

    init(_ lines: [Substring]) {
      self.lines = lines
      text = Secret.withoutWhiteSpace(lines.joined())
    }
  }

  /// Shorter lines, such as `else:`, occur anywhere.
  private static let minLineBytes: Int = 12
  /// Enough to recognise a file, and few enough to search for quickly.
  private static let maxLineCount: Int = 200
  /// A quotation often leaves out comments and imports.
  private static let prefixesOfOtherLines: [String] = ["#", "//", "\"\"\"", "import ", "from "]

  /// Its path in the exercise's folder.
  let path: String
  private let lines: [Substring]
  /// The lines that its public version lacks: all of them, and those that are code.
  private let ownLines: (all: [Data], code: [Data])

  /// - Parameter known: The lines of its public version, such as the starter's. They give nothing away.
  init(path: String, lines: [Substring], known: [Substring] = []) {
    self.path = path
    self.lines = lines
    var seen = Set(known.map { Self.withoutWhiteSpace(String($0)) })
    let own = lines.map { $0.trimmingCharacters(in: .whitespaces) }.filter { line in
      let text = Self.withoutWhiteSpace(line)
      return text.count >= Self.minLineBytes && seen.insert(text).inserted
    }.prefix(Self.maxLineCount)
    let code = own.filter { !Self.prefixesOfOtherLines.contains(where: $0.hasPrefix) }
    ownLines = (own.map(Self.withoutWhiteSpace), code.map(Self.withoutWhiteSpace))
  }

  /// Whether it has so few lines of its own that other code may have them by chance.
  var isShort: Bool { ownLines.all.count < 4 }

  func isCopied(by content: Content) -> Bool { !lines.isEmpty && lines == content.lines }

  /// Whether these files together have three quarters of its own lines, or of its own code.
  func isMostly(in contents: [Content]) -> Bool {
    [ownLines.all, ownLines.code].contains { lines in
      let found = lines.count { line in contents.contains { $0.text.range(of: line) != nil } }
      return found > 0 && 4 * found >= 3 * lines.count
    }
  }

  func isPartly(in content: Content) -> Bool { ownLines.all.contains { content.text.range(of: $0) != nil } }

  private static func withoutWhiteSpace(_ text: String) -> Data {
    Data(text.utf8.filter { $0 > UInt8(ascii: " ") })
  }
}
