import Foundation
import Platform

/// The rows of a spreadsheet, from delimited text or an xlsx workbook.
package struct Table {
  package struct Row {
    /// The line on which it begins, counted from 1.
    package let line: Int
    /// Exactly as they are in the file.
    package let cells: [String]
  }

  package typealias Problem = FileProblem

  static let maxBytes = InputData.maxBytes
  static let maxRows = 20_000
  static let maxColumns = 2_000
  static let tooLarge = InputData.tooLarge
  static let tooManyRows = Problem(
    line: nil, reason: "it has more than \(maxRows.grouped) rows, the limit for a table")
  static let tooManyColumns = Problem(
    line: nil, reason: "it has more than \(maxColumns.grouped) columns, the limit for a table")

  /// The rows that have any text. Titles may precede the header.
  package let rows: [Row]
  /// What the user should know about how the file was read.
  let remarks: [String]
  /// What its numbers of days count from.
  private(set) var epoch: WorkbookEpoch = .from1900

  package init(_ file: Data) throws(Problem) {
    guard file.count <= Self.maxBytes else { throw Self.tooLarge }
    if file.starts(with: "PK\u{3}\u{4}".utf8) {
      let workbook = try Workbook(file)
      rows = workbook.rows
      epoch = workbook.epoch
      remarks = workbook.sheetCount > 1 ? ["only the first sheet, \"\(workbook.sheetName)\", is read"] : []
      return
    }
    guard !file.starts(with: [0xD0, 0xCF, 0x11, 0xE0]) else {
      throw Problem(
        line: nil, reason: "it is an .xls file or has a password. Save it as .xlsx or CSV, without a password"
      )
    }
    let text: String
    do { text = try FileText.decode(file) } catch {
      throw Problem(line: error.line, reason: error.reason + " (\"CSV UTF-8\" in Excel) or as .xlsx")
    }
    guard text.first(where: { !$0.isWhitespace }) != "<" else {
      throw Problem(
        line: nil, reason: "it is HTML or XML. Open it in a spreadsheet and save it as .xlsx or CSV")
    }
    rows = try CommaSeparatedValues(text).rows
    remarks = []
  }
}
