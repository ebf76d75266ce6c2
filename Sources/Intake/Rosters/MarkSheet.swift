import Foundation
import Grades
import Platform
import Records

/// The marks for one assignment, from a table with a row per student or team.
public struct MarkSheet: Sendable {
  /// What one student was given.
  public struct Mark: Sendable, Equatable {
    /// The student's id.
    public let student: String
    /// The points; nil if the student is excused.
    public let hundredths: Int?
    /// The marker's comment; may be empty.
    public let comment: String
  }

  /// In the order of the table. A row with an empty cell gives none.
  public private(set) var marks: [Mark] = []
  /// What the instructor should know about how the table was read.
  public private(set) var remarks: [String] = []

  private static let pointHeaders: [String] = [
    "points", "mark", "marks", "score", "grade", "total", "점수", "성적",
  ]
  private static let commentHeaders: [String] = [
    "comment", "comments", "feedback", "feedbackcomments", "note", "notes", "remarks", "의견", "코멘트", "피드백",
    "비고",
  ]
  private static let excuses: Set<String> = ["ex", "excused", "면제"]

  /// Reads a table. Throws if any row cannot be used, so that no part of it is imported.
  ///
  /// - Parameters:
  ///   - file: What the file holds.
  ///   - name: What the file is called in messages.
  ///   - item: The assignment that was marked.
  ///   - column: The header of the marks, if the instructor named it.
  ///   - students: The class, with the students who were removed from it.
  ///   - allowsExtra: Whether a mark may exceed the assignment's maximum.
  public init(
    _ file: Data, name: String, for item: GradeItem, column: String?, students: [Student], allowsExtra: Bool
  )
    throws(Roster.Trouble)
  {
    do throws(Table.Problem) {
      let table = try StudentTable(file, identifiedBy: [.team])
      let points = try Self.column(column, for: item, among: table.ignoredHeaders)
      let comments = table.ignoredHeaders.firstIndex {
        Self.commentHeaders.contains(TableColumn.normalized($0))
      }
      remarks = (table.remarks + ["the marks are in the column \"\(table.ignoredHeaders[points])\""]).map {
        "\(name): \($0)"
      }
      let directory = StudentDirectory(students)
      var lines: [String: (line: Int, hundredths: Int?)] = [:]
      for (entry, found) in zip(table.entries, directory.students(describedBy: table.entries.map(\.student)))
      where !entry.otherCells[points].isEmpty {
        let hundredths = try Self.hundredths(
          entry.otherCells[points], of: item, allowsExtra: allowsExtra, line: entry.line)
        let named = directory.students(named: entry.student.name)
        if let found, !named.isEmpty, !named.contains(found) {
          throw Table.Problem(
            line: entry.line,
            reason: "this row matches \(found.label), but has the name of \(named[0].label). Correct the row")
        }
        let owners = if let found { [found] } else { try Self.team(of: entry, in: directory) }
        for student in owners {
          if let earlier = lines.updateValue((entry.line, hundredths), forKey: student.id) {
            guard earlier.hundredths != hundredths else { continue }
            throw Table.Problem(
              line: entry.line, reason: "\(student.label) has another mark in line \(earlier.line)")
          }
          marks.append(
            Mark(
              student: student.id, hundredths: hundredths,
              comment: comments.map { entry.otherCells[$0] } ?? ""))
        }
      }
      guard !marks.isEmpty else {
        throw Table.Problem(line: nil, reason: "the column \"\(table.ignoredHeaders[points])\" has no marks")
      }
    } catch { throw Roster.Trouble(error, in: name) }
  }

  private static func column(_ named: String?, for item: GradeItem, among headers: [String]) throws(Table
    .Problem) -> Int
  {
    // "Report (4711)" and "Points (of 20)" have a remark at the end.
    let forms = headers.map {
      [TableColumn.normalized($0), TableColumn.normalized($0.prefix { !"(/[".contains($0) })]
    }
    let wanted = named.map { [[$0]] } ?? [[item.name, item.exportTitle], pointHeaders]
    for names in wanted.map({ $0.map(TableColumn.normalized) }) {
      let found = forms.indices.filter { forms[$0].contains(where: names.contains) }
      if found.count == 1 { return found[0] }
    }
    let others = forms.indices.filter { !commentHeaders.contains(forms[$0][0]) }
    if named == nil, others.count == 1 { return others[0] }
    let problem =
      named.map { "there is not exactly one column \"\($0)\"" }
      ?? "it is not clear which column has the marks"
    throw Table.Problem(
      line: nil,
      reason: headers.isEmpty
        ? "there is no column with marks. Add one with the header \"points\""
        : "\(problem). Name one with --column: \(headers.abbreviated(to: 20))")
  }

  private static func team(of entry: StudentTable.Entry, in directory: StudentDirectory) throws(Table.Problem)
    -> [Student]
  {
    let student = entry.student
    let isTeamRow = student == Student(id: "", section: student.section, team: student.team)
    let team = isTeamRow ? directory.team(student.team) : []
    guard team.isEmpty else { return team }
    let label = student.id.isEmpty ? student.details : student.label
    throw Table.Problem(
      line: entry.line,
      reason: "\"\(label.prefix(100))\" matches no student, or several. Correct or remove the row")
  }

  private static func hundredths(_ text: String, of item: GradeItem, allowsExtra: Bool, line: Int)
    throws(Table.Problem) -> Int?
  {
    guard !excuses.contains(text.lowercased()) else { return nil }
    let form = /([0-9]{1,6}(?:[.,][0-9]+)?|[.,][0-9]+)\s*(?:\/\s*([0-9]{1,6})|점)?/
    guard let match = text.precomposedStringWithCompatibilityMapping.wholeMatch(of: form),
      let points = Double(match.1.replacing(",", with: ".")),
      match.2.flatMap({ Int($0) }) ?? item.maxPoints == item.maxPoints
    else {
      throw Table.Problem(
        line: line,
        reason:
          "\"\(text.prefix(40))\" is not a mark. Write a number from 0 to \(item.maxPoints), EX for an excused student, or nothing"
      )
    }
    // A spreadsheet's formula may give more decimals than it shows.
    let hundredths = Int((points * 100 + 1e-6).rounded())
    guard allowsExtra || hundredths <= 100 * item.maxPoints else {
      throw Table.Problem(
        line: line,
        reason:
          "\(text) is more than the \(item.maxPoints) points of \(item.name). If that is intended, add --force"
      )
    }
    return hundredths
  }
}
