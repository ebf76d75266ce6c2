import Foundation
import GradebookDatabase
import Platform
import Settings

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

  /// What the instructor says about a table.
  public struct Options: Sendable {
    /// The header of the marks.
    public var column: String?
    /// Whether a mark may exceed the maximum.
    public var allowsExtra: Bool = false
    /// Whether marks out of another maximum are scaled to the assignment's.
    public var scales: Bool = false
    /// Whether the marks are for today's teams, although those had other members before.
    public var usesCurrentTeams: Bool = false

    /// Creates options that leave everything to the table.
    public init() {}
  }

  /// In the order of the table. A row with an empty cell gives none.
  public private(set) var marks: [Mark] = []
  /// What the instructor should know about how the table was read.
  public private(set) var remarks: [String] = []
  /// The members of each team that has a row.
  public private(set) var teams: [[Student]] = []
  /// The ids of the students whose row has an empty cell.
  public private(set) var blanks: [String] = []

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
  ///   - students: The class with its teams in this assignment, and with the students who were removed from it.
  public init(_ file: Data, name: String, for item: GradeItem, students: [Student], options: Options)
    throws(Roster.Trouble)
  {
    do throws(Table.Problem) {
      let table = try StudentTable(file, identifiedBy: [.team])
      let points = try Self.column(options.column, for: item, among: table.ignoredHeaders)
      let maximum = StatedMaximum(ofColumn: points, in: table, title: item.exportTitle)
      let comments = table.ignoredHeaders.firstIndex {
        Self.commentHeaders.contains(TableColumn.normalized($0))
      }
      remarks = (table.remarks + ["the marks are in the column \"\(table.ignoredHeaders[points])\""]).map {
        "\(name): \($0)"
      }
      let directory = StudentDirectory(students)
      var lines: [String: (line: Int, hundredths: Int?)] = [:]
      for (entry, found) in zip(table.entries, directory.students(describedBy: table.entries.map(\.student)))
      {
        guard !entry.otherCells[points].isEmpty else {
          blanks += (found.map { [$0] } ?? directory.team(entry.student.team)).map(\.id)
          continue
        }
        let hundredths = try Self.hundredths(
          entry.otherCells[points], outOf: maximum.hundredths(for: entry), of: item, options, line: entry.line
        )
        let named = directory.students(named: entry.student.name)
        if let found, !named.isEmpty, !named.contains(found) {
          throw Table.Problem(
            line: entry.line,
            reason: "this row matches \(found.label), but has the name of \(named[0].label). Correct the row")
        }
        let owners = if let found { [found] } else { try Self.team(of: entry, in: directory, item) }
        if found == nil { teams.append(owners) }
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
      [TableColumn.normalized($0), TableColumn.normalized($0.prefix { !"(/[<".contains($0) })]
    }
    let wanted = named.map { [[$0]] } ?? [[item.name, item.exportTitle], pointHeaders]
    for names in wanted.map({ $0.map(TableColumn.normalized) }) {
      let found = forms.indices.filter { forms[$0].contains(where: names.contains) }
      if found.count == 1 { return found[0] }
    }
    let others = forms.indices.filter {
      !commentHeaders.contains(forms[$0][0]) && !StatedMaximum.headers.contains(forms[$0][0])
    }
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

  private static func team(of entry: StudentTable.Entry, in directory: StudentDirectory, _ item: GradeItem)
    throws(Table.Problem)
    -> [Student]
  {
    let student = entry.student
    let isTeamRow = student == Student(id: "", section: student.section, team: student.team)
    let team = isTeamRow ? directory.team(student.team) : []
    guard team.isEmpty else { return team }
    guard !isTeamRow || student.team.isEmpty else {
      let known = Set(directory.students.map(\.team)).subtracting([""]).sorted()
      throw Table.Problem(
        line: entry.line,
        reason: "\(item.name) has no team \"\(student.team.prefix(100))\""
          + (known.isEmpty ? "" : ", but \(known.abbreviated(to: 20))")
          + ". Correct the row, or name its teams: lab gradebook roster TABLE --assignment \(item.name)")
    }
    let label = student.id.isEmpty ? student.details : student.label
    throw Table.Problem(
      line: entry.line,
      reason: "\"\(label.prefix(100))\" matches no student, or several. Correct or remove the row")
  }

  /// - Parameter stated: The maximum that the table states outside the cell, in hundredths.
  private static func hundredths(
    _ text: String, outOf stated: Int?, of item: GradeItem, _ options: Options, line: Int
  )
    throws(Table.Problem) -> Int?
  {
    func problem(_ reason: String) -> Table.Problem { Table.Problem(line: line, reason: reason) }
    guard !excuses.contains(text.lowercased()) else { return nil }
    let form =
      /((?:[0-9]{1,6}(?:[.,][0-9]+)?|[.,][0-9]+)(?:[eE][+-]?0?[0-5])?)\s*(?:(?:\/|(?:out )?of)\s*([1-9][0-9]{0,5}(?:[.,][0-9]{1,2})?)|(%)|점)?/
    guard let match = text.precomposedStringWithCompatibilityMapping.wholeMatch(of: form),
      let points = Double(match.1.replacing(",", with: "."))
    else {
      throw problem(
        "\"\(text.prefix(40))\" is not a mark. Write a number from 0 to \(item.maxPoints), EX for an excused student, or nothing"
      )
    }
    let own = 100 * item.maxPoints
    guard
      let maximum = match.2.flatMap({ StatedMaximum.number($0) }) ?? (match.3 == nil ? stated : 10_000)
        ?? (options.scales ? nil : own)
    else {
      throw problem(
        "--scale needs the table's maximum. Write it into the header, like this: points (out of 10)")
    }
    let outOf = Decimals.text(hundredths: maximum)
    guard maximum == own || options.scales else {
      throw problem(
        "the table's marks are out of \(outOf), but \(item.name) has \(item.maxPoints.counted("point")). To scale them, add --scale. "
          + "Otherwise, correct the table or \(CourseSettings.fileName)")
    }
    // A spreadsheet's formula may give more decimals than it shows.
    let hundredths = Int((points * 100 * Double(own) / Double(maximum) + 1e-6).rounded())
    guard options.allowsExtra || hundredths <= own else {
      throw problem(
        "\(text) is more than the \(outOf) points of \(maximum == own ? item.name : "the table"). If that is intended, add --force"
      )
    }
    return hundredths
  }
}
