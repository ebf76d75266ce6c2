import Foundation
import Platform

/// A row of the table of join codes: the code that `lab serve` has issued to a student.
package struct IssuedCode {
  /// The file that `lab serve` writes.
  package static let fileName: String = "join-codes.csv"

  /// The id in the gradebook.
  package let id: String
  /// The join code.
  package let code: String

  /// Reads the join codes in a file, which a spreadsheet may have saved again.
  package static func all(inFile path: String) throws(UsageError) -> [IssuedCode] {
    guard FileManager.default.fileExists(atPath: path) else {
      throw UsageError(
        "there is no \(path), which has the participants' join codes. To write it, first run: lab serve --roster FILE"
      )
    }
    do { return try all(in: Table(InputData.contents(ofFile: path))) } catch {
      throw UsageError("\(path)\(error.line.map { ":\($0)" } ?? ""): \(error.reason)")
    }
  }

  private static func all(in table: Table) throws(FileProblem) -> [IssuedCode] {
    let rows = table.rows.drop { !Set($0.cells.map(TableColumn.normalized)).isSuperset(of: ["id", "code"]) }
    let header = rows.first?.cells.map(TableColumn.normalized) ?? []
    guard let idColumn = header.firstIndex(of: "id"), let codeColumn = header.firstIndex(of: "code") else {
      throw FileProblem(
        line: 1, reason: "no row names the columns id and code. Use the file that lab serve wrote")
    }
    var issued: [IssuedCode] = []
    var lines: [String: Int] = [:]
    for row in rows.dropFirst() {
      let entry = IssuedCode(
        id: text(at: idColumn, in: row), code: text(at: codeColumn, in: row))
      if let reason = entry.problem { throw FileProblem(line: row.line, reason: reason) }
      // A shared server's login page ignores letter case and character width.
      let key = entry.id.precomposedStringWithCompatibilityMapping.lowercased()
      if let earlier = lines.updateValue(row.line, forKey: key) {
        throw FileProblem(
          line: row.line, reason: "the id \(entry.id) already appears in line \(earlier). Remove one")
      }
      issued.append(entry)
    }
    guard !issued.isEmpty else {
      throw FileProblem(line: nil, reason: "it lists nobody. Add the class with: lab serve --roster FILE")
    }
    return issued
  }

  /// A cell without what protects it from a spreadsheet: `'=x`, `'007` or `="007"`.
  private static func text(at column: Int, in row: Table.Row) -> String {
    let text = (row.cells.dropFirst(column).first ?? "").trimmingCharacters(in: .whitespacesAndNewlines)
    let match = text.wholeMatch(of: /'([=+@-].*|[0-9]+)|="(.*)"/)
    return (match.flatMap { $0.1 ?? $0.2 }.map(String.init) ?? text).precomposedStringWithCanonicalMapping
  }

  private var problem: String? {
    let advice = "Use the file as lab serve wrote it"
    if id.isEmpty { return "the id is missing. \(advice)" }
    if id.wholeMatch(of: /[0-9](?:[.,][0-9]+)?[eE]\+[0-9]+/) != nil {
      return "the id \(id) is in scientific notation, so its last digits are lost. \(advice)"
    }
    guard code.wholeMatch(of: /[0-9A-Za-z]{5}-?[0-9A-Za-z]{5}/) != nil else {
      return "\(id) has no join code such as 7K2MD-9XQ4R. \(advice)"
    }
    return nil
  }
}
