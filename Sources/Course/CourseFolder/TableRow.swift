import Foundation
import Platform

/// A row of one of the tab-separated files among the course's own files.
package struct TableRow {
  /// The values, without the spaces around them.
  package let cells: [String]
  /// The file and the line.
  package let location: String

  /// Reads a file without a header, in which no cell is empty. A missing file has no rows.
  package static func all(in file: URL, columns: [String]) throws -> [TableRow] {
    guard FileManager.default.fileExists(atPath: file.path) else { return [] }
    let data = try Data(contentsOf: file)
    let isWide = data.starts(with: [0xFF, 0xFE]) || data.starts(with: [0xFE, 0xFF])
    guard let text = String(data: data, encoding: isWide ? .utf16 : .utf8) else {
      throw LabError("\(file.path) is not UTF-8. Save it with that encoding.")
    }
    let lines = text.trimmingPrefix("\u{FEFF}").split(
      omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    return try lines.enumerated().filter { !$1.allSatisfy(\.isWhitespace) }.map { index, line in
      let cells = line.split(separator: "\t").map { $0.trimmingCharacters(in: .whitespaces) }.filter {
        !$0.isEmpty
      }
      let location = "\(file.path):\(index + 1)"
      guard cells.count == columns.count else {
        throw LabError(
          "\(location): a row needs \(columns.count) tab-separated columns: \(columns.joined(separator: ", "))"
        )
      }
      // A spreadsheet may quote every cell. Otherwise quotes belong to the text, such as a line of code.
      let isQuoted = cells.allSatisfy { $0.hasPrefix("\"") && $0.hasSuffix("\"") }
      let plain =
        isQuoted ? cells.map { String($0.dropFirst().dropLast()).replacing("\"\"", with: "\"") } : cells
      return TableRow(cells: plain, location: location)
    }
  }
}
