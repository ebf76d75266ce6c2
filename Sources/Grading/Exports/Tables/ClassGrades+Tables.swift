import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Rosters
import Settings

/// Tables of the whole class.
extension ClassGrades {
  /// A line a student, a column a week or assignment.
  public func commaSeparated() -> ExportedFile {
    var table = CommaSeparatedTable()
    table.add((["id", "name", "email", "section"] + columns.map(\.name) + ["total"]).map { .words($0) })
    for row in rows {
      let student = row.student
      table.add(
        [student.id, student.name, student.email, student.section].map { .words($0) }
          + row.cells.map(Self.cell) + [
            row.total.map { .points($0) } ?? .empty
          ])
    }
    // Without a byte order mark, Excel reads the file in the machine's legacy encoding.
    return ExportedFile(text: "\u{FEFF}" + table.text, warnings: unknownWarnings())
  }

  /// The file that Canvas takes under Grades, Import.
  ///
  /// Canvas finds a student by its own id, then by SIS ID, then by login, and last by
  /// name. An assignment is found by its title, with its number if two have the same; others are made anew.
  public func canvas() -> ExportedFile {
    var table = CommaSeparatedTable()
    let header = ["Student", "ID", "SIS User ID", "SIS Login ID", "Section"]
    table.add((header + columns.map(\.exportTitle)).map { .words($0) })
    table.add(
      [.words("    Points Possible"), .empty, .empty, .empty, .empty]
        + columns.map { .points(100 * $0.maxPoints) })
    for row in rows {
      let student = row.student
      table.add(
        [.words(student.name.isEmpty ? student.id : student.name)]
          + [
            student.otherIDs[.canvas] ?? "", student.universityID, student.otherIDs[.login] ?? student.id,
            student.section,
          ].map { .words($0) }
          + row.cells.map(Self.cell))
    }
    var warnings: [String] = []
    let namesakes = Dictionary(grouping: rows.map(\.student), by: \.name).values.filter { $0.count > 1 }
      .joined()
      .filter { $0.otherIDs[.canvas] == nil && !$0.name.isEmpty }.map(\.label).sorted()
    if !namesakes.isEmpty {
      warnings.append(
        "These students share a name and have no Canvas id, so Canvas confuses them unless it knows "
          + "their SIS IDs: \(namesakes.abbreviated()). Add Canvas's gradebook export: lab gradebook "
          + "roster FILE")
    }
    return ExportedFile(text: table.text, warnings: warnings + weightsWarning)
  }

  /// "EX" is Canvas's mark for an excused student.
  private static func cell(_ grade: Grade) -> CommaSeparatedTable.Cell {
    grade.hundredths.map { .points($0) } ?? (grade.state == .excused ? .words("EX") : .empty)
  }

  /// Each column with its percentage of the total, on one line; nil if the total is a plain sum.
  var shares: String? { total?.shares(of: columns) }

  private var weightsWarning: [String] {
    shares.map { ["This format has no total. Set the weights where you import it: \($0)"] } ?? []
  }

  /// A table for Moodle's gradebook: Grades, Import, CSV file. One says there which column is what.
  public func moodle() -> ExportedFile {
    var table = CommaSeparatedTable()
    table.add((["ID number", "Full name", "Email address"] + columns.map(\.exportTitle)).map { .words($0) })
    for row in rows {
      table.add(
        [row.student.universityID, row.student.name, row.student.email].map { .words($0) }
          + row.cells.map { $0.hundredths.map { .points($0) } ?? .empty })
    }
    return ExportedFile(
      text: table.text,
      warnings: weightsWarning
        + aboveMostWarning(
          "Moodle does not accept grades above the item's maximum, and may reject the whole import."))
  }

  func aboveMostWarning(_ consequence: String) -> [String] {
    let count = rows.reduce(0) { sum, row in
      sum + row.cells.count { ($0.hundredths ?? 0) > 100 * $0.maxPoints }
    }
    return count == 0
      ? []
      : [
        "\(count) \(count == 1 ? "grade has" : "grades have") more than full points because of a "
          + "bonus. \(consequence) Raise the maximum grade there, or set \"bonus: no\"."
      ]
  }

  /// The table that nbgrader's export makes, a line a student and column.
  public func nbgrader() -> ExportedFile {
    var table = CommaSeparatedTable()
    let header = [
      "assignment", "duedate", "timestamp", "student_id", "last_name", "first_name", "email", "raw_score",
      "late_submission_penalty", "score", "max_score",
    ]
    table.add(header.map { .words($0) })
    for (index, item) in columns.enumerated() {
      for row in rows {
        guard let points = row.completeHundredths(in: item) else { continue }
        let grade = row.cells[index]
        let late = -grade.sum { $0 == .late }
        // The table has no column for changes by hand: they are part of the raw score.
        let scores: [CommaSeparatedTable.Cell] = [.points(points + late), .points(late), .points(points)]
        let received = grade.submission.map(ReceivedTime.init(of:)).flatMap { $0.isExact ? $0.date : nil }
        let name = PersonName(row.student.name)
        let words = [
          item.name, Self.timestamp(grade.dueDate), Self.timestamp(received), row.student.id, name.last,
          name.first,
          row.student.email,
        ]
        table.add(words.map { .words($0) } + scores + [.points(100 * item.maxPoints)])
      }
    }
    return ExportedFile(
      text: table.text,
      warnings: unknownWarnings("These grades have no row.") + excusedWarning + weightsWarning)
  }

  /// As nbgrader writes times: in UTC, without saying so.
  private static func timestamp(_ date: Date?) -> String {
    date.map { TimeWords.text($0, in: .gmt) + ":" + TimeWords.seconds(of: $0) } ?? ""
  }
}

/// The two parts of a name that some systems want. A guess: the last word, or what stands before a comma, comes last.
struct PersonName: Equatable {
  var first = ""
  var last: String

  init(_ name: String) {
    if let comma = name.firstIndex(of: ",") {
      last = String(name[..<comma])
      first = name[name.index(after: comma)...].trimmingCharacters(in: .whitespaces)
    } else if let space = name.lastIndex(of: " ") {
      last = String(name[name.index(after: space)...])
      first = String(name[..<space])
    } else {
      last = name
    }
  }
}
