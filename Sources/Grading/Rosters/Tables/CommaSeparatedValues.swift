import Foundation
import Platform

/// A table as spreadsheets export it (RFC 4180), with any line endings.
struct CommaSeparatedValues {
  typealias Row = Table.Row
  typealias Trouble = Table.Problem

  /// Lines without any text are left out.
  let rows: [Row]

  /// Splits cells at the separator that Excel's "sep=" line names, or else at the most frequent of comma, semicolon, tab
  /// and vertical bar.
  init(_ text: String) throws(Trouble) {
    let lines = text.prefix(20_000).split(whereSeparator: \.isNewline).prefix(20)
    let named = lines.first?.wholeMatch(of: /"?sep=(.)"?[,;\t]*/.ignoresCase())?.1.unicodeScalars.first
    let separators: [Unicode.Scalar] = [",", ";", "\t", "|"]
    // The header decides, because cells may hold the other separators without quotes.
    func score(_ separator: Unicode.Scalar) -> (headers: Int, cells: Int) {
      let cells = lines.map { $0.unicodeScalars.split(separator: separator).map { String($0) } }
      return (cells.map { $0.count { TableColumn(header: $0) != nil } }.max() ?? 0, cells.joined().count)
    }
    let separator = named ?? separators.max { score($0) < score($1) } ?? ","
    rows = Array(
      try Self.rows(text[...].unicodeScalars, separator: separator).dropFirst(named == nil ? 0 : 1))
  }

  private static func rows(
    _ text: Substring.UnicodeScalarView, separator: Unicode.Scalar
  ) throws(Trouble) -> [Row] {
    var rows: [Row] = []
    var cells: [String] = []
    var cell = String.UnicodeScalarView()
    var line = 1
    var rowLine = 1
    /// The line on which the quotes were opened that we are in.
    var quoteLine: Int?
    var place = text.startIndex
    func endCell() {
      cells.append(String(cell))
      cell = String.UnicodeScalarView()
    }
    func endRow() {
      endCell()
      if !cells.joined().allSatisfy(\.isWhitespace) { rows.append(Row(line: rowLine, cells: cells)) }
      cells = []
    }
    while place < text.endIndex {
      guard rows.count <= Table.maxRows else { throw Table.tooManyRows }
      guard cells.count <= Table.maxColumns else { throw Table.tooManyColumns }
      let scalar = text[place]
      let next = text.index(after: place)
      let following = next < text.endIndex ? text[next] : nil
      place = next
      if scalar == "\n" || (scalar == "\r" && following != "\n") { line += 1 }
      if quoteLine != nil {
        if scalar != "\"" {
          cell.append(scalar)
        } else if following == "\"" {
          cell.append(scalar)
          place = text.index(after: next)
        } else {
          quoteLine = nil
        }
      } else if scalar == "\"" && cell.allSatisfy({ $0 == " " }) {
        quoteLine = line
        cell.removeAll()
      } else if scalar == separator {
        endCell()
      } else if scalar == "\n" || scalar == "\r" {
        if scalar == "\r" && following == "\n" { continue }
        endRow()
        rowLine = line
      } else {
        cell.append(scalar)
      }
    }
    if let quoteLine { throw Trouble(line: quoteLine, reason: "a quote is opened and never closed") }
    endRow()
    return rows
  }
}
