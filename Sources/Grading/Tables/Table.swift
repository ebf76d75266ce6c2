import Foundation

/// The rows of a spreadsheet, from delimited text or an xlsx workbook.
struct Table {
  struct Row {
    /// The line on which it begins, counted from 1.
    let line: Int
    /// Exactly as they are in the file.
    let cells: [String]
  }

  /// What cannot be read, and where.
  struct Problem: Error, Equatable {
    let line: Int?
    let reason: String
  }

  static let maxBytes = 10_000_000
  static let maxRows = 20_000
  static let maxColumns = 2_000
  static let tooLarge = Problem(
    line: nil, reason: "it is larger than \(maxBytes.megabytes), the limit for tables and settings")
  static let tooManyRows = Problem(
    line: nil, reason: "it has more than \(maxRows.grouped) rows, the limit for a table")
  static let tooManyColumns = Problem(
    line: nil, reason: "it has more than \(maxColumns.grouped) columns, the limit for a table")

  /// The rows that have any text. Titles may precede the header.
  let rows: [Row]
  /// What the user should know about how the file was read.
  let remarks: [String]

  init(_ file: Data) throws(Problem) {
    guard file.count <= Self.maxBytes else { throw Self.tooLarge }
    if file.starts(with: "PK\u{3}\u{4}".utf8) {
      let workbook = try Workbook(file)
      rows = workbook.rows
      remarks = workbook.sheetCount > 1 ? ["only the first sheet, \"\(workbook.sheetName)\", is read"] : []
      return
    }
    guard !file.starts(with: [0xD0, 0xCF, 0x11, 0xE0]) else {
      throw Problem(
        line: nil, reason: "it is an .xls file or has a password. Save it as .xlsx or CSV, without a password"
      )
    }
    let decoded = try DecodedText(file)
    guard decoded.text.first(where: { !$0.isWhitespace }) != "<" else {
      throw Problem(
        line: nil, reason: "it is HTML or XML. Open it in a spreadsheet and save it as .xlsx or CSV")
    }
    rows = try CommaSeparatedValues(decoded.text).rows
    remarks = decoded.inferredEncoding.map { ["it is not UTF-8, and was read as \($0)"] } ?? []
  }

  /// Reads a file. One that exceeds the limit is refused without reading the rest.
  static func contents(ofFile path: String) throws(Problem) -> Data {
    var data = Data()
    do {
      let handle = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
      defer { try? handle.close() }
      while data.count <= maxBytes, let more = try handle.read(upToCount: 1 << 20), !more.isEmpty {
        data += more
      }
    } catch {
      let exists = FileManager.default.fileExists(atPath: path)
      throw Problem(line: nil, reason: exists ? "it cannot be read as a file" : "there is no such file")
    }
    guard data.count <= maxBytes else { throw tooLarge }
    return data
  }
}
