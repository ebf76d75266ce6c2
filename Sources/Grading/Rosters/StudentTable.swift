import Foundation
import GradebookDatabase
import Platform

/// The students in a table from a spreadsheet or a platform: a roster, a worksheet or a table of times.
package struct StudentTable {
  package struct Entry {
    package let line: Int
    /// Its id is empty if the table has no id from the university for this row.
    package let student: Student
    /// The submission time as it is written; empty if there is none.
    let time: String
    /// The cells under `ignoredHeaders`.
    let otherCells: [String]
  }

  package private(set) var entries: [Entry] = []
  /// What the user should know about how the table was read.
  private(set) var remarks: [String]
  /// The headers of columns that mean nothing to `lab`.
  var ignoredHeaders: [String] { ignoredColumns.map { Self.trimmed(header.cells[$0]) } }
  private var ignoredColumns: [Int] = []
  /// The cells under `ignoredHeaders` in Canvas's row "Points Possible"; none without that row.
  private(set) var pointsPossible: [String] = []
  /// Whether it is an export of Canvas's gradebook.
  var isFromCanvas: Bool { columns[.canvasID] != nil }
  /// The header of the column of submission times, if there is one.
  private(set) var timeHeader: String?
  let epoch: WorkbookEpoch
  private var columns: [TableColumn: Int] = [:]
  private let header: Table.Row
  /// The column with the time of day, where the date has a column of its own.
  private var clockColumn: Int?

  private static let identifying: Set<TableColumn> = [
    .universityID, .id, .identifier, .canvasID, .login, .github, .email, .name, .lastName,
  ]

  private static let dateHeaders: Set<String> = ["date", "submissiondate", "submitted", "received", "제출일"]
  private static let clockHeaders: Set<String> = ["time", "submissiontime", "제출시각", "제출시간"]

  /// Whether the table says who is in which team.
  var hasTeams: Bool { columns[.team] != nil }

  /// Whether this is Moodle's grading worksheet.
  var isMoodleWorksheet: Bool {
    columns[.identifier] != nil && entries.contains { $0.student.otherIDs[.moodle] != nil }
  }

  package init(_ file: Data, identifiedBy others: Set<TableColumn> = []) throws(Table.Problem) {
    let table = try Table(file)
    remarks = table.remarks
    epoch = table.epoch
    let candidates = table.rows.prefix(30).map { row in
      let columns = Set(row.cells.compactMap(TableColumn.init(header:)))
      return columns.isDisjoint(with: Self.identifying.union(others)) ? 0 : columns.count
    }
    guard let best = candidates.max(), best > 0, let headerIndex = candidates.firstIndex(of: best) else {
      let found = table.rows.first.map {
        "the first row has: " + $0.cells.joined(separator: ", ").prefix(200)
      }
      throw Table.Problem(
        line: table.rows.first?.line ?? 1,
        reason:
          "no row names the columns, such as id,name,email,section or 학번,이름,이메일,분반; "
          + ([found ?? "the file is empty"] + remarks).joined(separator: "; ")
      )
    }
    header = table.rows[headerIndex]
    try readHeader()
    var skipped: [String] = []
    for row in table.rows[(headerIndex + 1)...] {
      if isNotStudent(row) {
        if row.cells.contains(where: { TableColumn.normalized($0) == "pointspossible" }) {
          pointsPossible = ignoredColumns.map { cell(at: $0, in: row) }
        }
        skipped.append("\(row.line) (\(row.cells.map(Self.trimmed).first { !$0.isEmpty }?.prefix(30) ?? ""))")
      } else {
        entries.append(try entry(row))
      }
    }
    if !skipped.isEmpty { remarks.append("lines that are not students: \(skipped.abbreviated())") }
  }

  private mutating func readHeader() throws(Table.Problem) {
    let names = header.cells.map(TableColumn.normalized)
    for (index, text) in header.cells.enumerated() where !names[index].isEmpty {
      guard let column = TableColumn(header: text) else {
        ignoredColumns.append(index)
        continue
      }
      guard let earlier = columns[column] else {
        columns[column] = index
        continue
      }
      if [.id, .universityID].contains(column), names[earlier] == names[index] {
        throw Table.Problem(
          line: header.line, reason: "there are two columns \"\(text)\". Remove or rename one")
      }
      if Self.dateHeaders.contains(names[earlier]), Self.clockHeaders.contains(names[index]) {
        clockColumn = index
      } else if Self.clockHeaders.contains(names[earlier]), Self.dateHeaders.contains(names[index]) {
        (columns[column], clockColumn) = (index, earlier)
      } else if ["id", "name"].contains(names[index]), names[earlier] != names[index] {
        columns[column] = index
        ignoredColumns.append(earlier)
      } else {
        ignoredColumns.append(index)
      }
    }
    timeHeader = columns[.submissionTime].map { Self.trimmed(header.cells[$0]) }
    // Korean has one word for a worksheet's "Group" and a participant list's "Groups".
    if names.contains("식별자"), columns[.team] == nil, columns[.groups].map({ names[$0] }) != "groups" {
      columns[.team] = columns.removeValue(forKey: .groups)
    }
    // In Korean, "이름" is the given name when it stands beside "성".
    if columns[.lastName] != nil, columns[.firstName] == nil, columns[.name].map({ names[$0] }) == "이름" {
      columns[.firstName] = columns.removeValue(forKey: .name)
    }
    guard columns[.id] != nil else { return }
    if names.contains("sisuserid") || names.contains("sisloginid")
      || names.starts(with: ["student", "id", "section"])
    {
      columns[.canvasID] = columns.removeValue(forKey: .id)
    } else if columns[.universityID] != nil, !(names.contains("id") && names.contains("name")) {
      // With exactly "id" and "name", the id stays the first choice: existing gradebooks know their students by it.
      let index = columns.removeValue(forKey: .id)
      if columns[.login] == nil { columns[.login] = index }
    }
  }

  private func cell(_ column: TableColumn, in row: Table.Row) -> String { cell(at: columns[column], in: row) }

  /// A cell without colour codes and other characters that control a terminal.
  private func plainCell(_ column: TableColumn, in row: Table.Row) -> String {
    let text = cell(column, in: row)
    guard text.unicodeScalars.contains(where: { $0.properties.generalCategory == .control }) else {
      return text
    }
    let scalars = text.replacing(/\x1B\[[0-9;]*m/, with: "").unicodeScalars.map {
      $0.properties.generalCategory == .control ? " " : $0
    }
    return Self.trimmed(String(String.UnicodeScalarView(scalars)))
  }

  private func cell(at index: Int?, in row: Table.Row) -> String {
    guard let index, index < row.cells.count else { return "" }
    let text = Self.trimmed(row.cells[index])
    // Excel users protect leading zeros as ="007" or '007.
    if text.count >= 3, text.hasPrefix("=\""), text.hasSuffix("\"") {
      return String(text.dropFirst(2).dropLast())
    }
    if text.count > 1, text.hasPrefix("'"), text.dropFirst().allSatisfy(\.isNumber) {
      return String(text.dropFirst())
    }
    // Brightspace marks identifiers as text in this way.
    if text.hasPrefix("#"), header.cells.last == "End-of-Line Indicator" { return String(text.dropFirst()) }
    return text == "-" ? "" : text
  }

  private static func trimmed(_ text: String) -> String {
    text.precomposedStringWithCanonicalMapping
      .trimmingCharacters(in: .whitespacesAndNewlines.union(["\u{200B}", "\u{FEFF}"]))
  }

  /// Totals, footers, repeated headers, Canvas's extra rows, and staff.
  private func isNotStudent(_ row: Table.Row) -> Bool {
    let filled = row.cells.map(Self.trimmed).filter { !$0.isEmpty }
    guard let first = filled.first, filled != header.cells.map(Self.trimmed).filter({ !$0.isEmpty }) else {
      return true
    }
    // The second row of a header whose cells are merged downwards.
    let identifiers = columns.filter { Self.identifying.contains($0.key) }.values
    if identifiers.contains(where: { cell(at: $0, in: row) == Self.trimmed(header.cells[$0]) }) {
      return true
    }
    // A rule such as "-----", or the fence of a pasted table.
    if TableColumn.normalized(filled.joined()).isEmpty { return true }
    let totals: Set<Substring> = [
      "합계", "총계", "소계", "계", "총", "총원", "총인원", "인원", "평균", "total", "totals", "subtotal", "grandtotal", "sum",
      "count", "average", "pointspossible", "manualposting", "muted",
    ]
    let label = first.lowercased().filter { !$0.isWhitespace }.prefix(while: \.isLetter)
    let id = [.id, .universityID, .canvasID].map { cell($0, in: row) }.joined()
    let isLabelAlone =
      label.count == first.count { !$0.isWhitespace } || first.contains { " :(".contains($0) }
    if totals.contains(label), isLabelAlone, id.isEmpty || id == first, !cell(.email, in: row).contains("@") {
      return true
    }
    if filled.count == 1, header.cells.count > 1,
      first.hasPrefix("#") || (first.contains(" ") && first == row.cells.first && columns[.name] != 0)
    {
      return true
    }
    let name = TableColumn.normalized(cell(.name, in: row))
    if ["studenttest", "teststudent", "학생테스트", "테스트학생"].contains(name), columns[.canvasID] != nil,
      cell(.universityID, in: row).isEmpty
    {
      return true
    }
    let staff = [
      "teacher", "instructor", "ta", "designer", "observer", "manager", "noneditingteacher", "교수", "교수자",
      "조교",
    ]
    return staff.contains(TableColumn.normalized(cell(.role, in: row)))
  }

  private func entry(_ row: Table.Row) throws(Table.Problem) -> Entry {
    let email = cell(.email, in: row)
    let extra = row.cells.dropFirst(header.cells.count)
    guard
      extra.isEmpty || (extra.joined().allSatisfy(\.isWhitespace) && (email.isEmpty || email.contains("@")))
    else {
      throw Table.Problem(
        line: row.line,
        reason: "there are \(row.cells.count) cells under \(header.cells.count) headers. "
          + "A cell that contains a comma needs quotes: \"Lee, Ana\"")
    }
    var ids: [Student.IDKind: String] = [
      .university: try id(.universityID, in: row), .canvas: try id(.canvasID, in: row),
      .login: cell(.login, in: row), .github: cell(.github, in: row),
    ]
    var primary = try id(.id, in: row)
    let identifier = try id(.identifier, in: row)
    if let match = identifier.wholeMatch(of: /(?:Participant|참여자|참가자)\s*([0-9]+)/) {
      ids[.moodle] = String(match.1)
    } else if primary.isEmpty, ids[.university] == "" {
      primary = identifier
    }
    if primary.isEmpty || primary == ids[.university] { primary = ids.removeValue(forKey: .university) ?? "" }
    let student = Student(
      id: primary, name: name(in: row), email: email,
      section: plainCell(columns[.section] == nil ? .groups : .section, in: row),
      otherIDs: ids.filter { !$0.value.isEmpty }, team: plainCell(.team, in: row))
    var time = [cell(.submissionTime, in: row), cell(at: clockColumn, in: row)].filter { !$0.isEmpty }
    // One of the two columns may have both the date and the time.
    if let whole = time.last(where: { $0.contains(":") && $0.contains(/[0-9]{4}/) }) { time = [whole] }
    return Entry(
      line: row.line, student: student, time: time.joined(separator: " "),
      otherCells: ignoredColumns.map { cell(at: $0, in: row) })
  }

  private func id(_ column: TableColumn, in row: Table.Row) throws(Table.Problem) -> String {
    let text = cell(column, in: row).precomposedStringWithCompatibilityMapping
    guard text.first?.isNumber == true, !text.allSatisfy(\.isNumber) else { return text }
    guard text.wholeMatch(of: /[0-9](?:[.,][0-9]+)?[eE]\+[0-9]+|[0-9][.,][0-9]+[eE][0-9]+/) == nil else {
      throw Table.Problem(
        line: row.line,
        reason: "the id \(text) is in scientific notation, so its last digits are lost. "
          + "In the original spreadsheet, format the column as text and save it again")
    }
    // pandas writes 20260001.0, and a number format 20,260,001.
    let number = text.wholeMatch(of: /([0-9]+)[.,]00?|([0-9]{1,3}(?:,[0-9]{3})+)(?:\.00?)?/)
    return number.flatMap { $0.1 ?? $0.2 }.map { String($0.filter(\.isNumber)) } ?? text
  }

  /// A Korean name is one word with the family name first, however the platform splits it.
  private func name(in row: Table.Row) -> String {
    func isKorean(_ parts: [String]) -> Bool { parts.joined().unicodeScalars.allSatisfy(\.isHangul) }
    let whole = plainCell(.name, in: row).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    guard whole.isEmpty else {
      let parts = whole.split(separator: ",").map { Self.trimmed(String($0)) }
      return isKorean(parts) ? parts.joined() : whole
    }
    let parts = [plainCell(.firstName, in: row), plainCell(.lastName, in: row)].filter { !$0.isEmpty }
    return isKorean(parts) ? parts.reversed().joined() : parts.joined(separator: " ")
  }
}
