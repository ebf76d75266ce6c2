import Platform

/// A table as RFC 4180 has it, that opens in a spreadsheet without running anything.
package struct CommaSeparatedTable {
  /// What a cell holds.
  package enum Cell {
    /// Somebody's words: made harmless if a spreadsheet would take them for a formula.
    case words(String)
    /// Hundredths, with two decimals.
    case points(Int)
    /// A cell of a file that goes back to where it came from, unchanged.
    case verbatim(String)
    case empty
  }

  /// The rows so far.
  package private(set) var text = ""

  /// Creates a table without rows.
  package init() {}

  /// Appends a row.
  package mutating func add(_ cells: [Cell]) {
    text += cells.map(Self.text).joined(separator: ",") + "\r\n"
  }

  private static func text(_ cell: Cell) -> String {
    switch cell {
    case .empty: ""
    case .verbatim(let text): quoted(text)
    case .points(let hundredths): Decimals.fixed(hundredths: hundredths)
    case .words(let words): quoted(harmless(words))
    }
  }

  /// With an apostrophe before what would begin a formula.
  static func harmless(_ words: String) -> String {
    guard let first = words.unicodeScalars.first, "=+-@\t\r".unicodeScalars.contains(first) else {
      return words
    }
    return "'" + words
  }

  static func quoted(_ words: String) -> String {
    guard
      words.unicodeScalars.contains(where: { "\",;\r\n".unicodeScalars.contains($0) }) || words.first == " "
    else { return words }
    return "\"" + words.replacing("\"", with: "\"\"") + "\""
  }
}
