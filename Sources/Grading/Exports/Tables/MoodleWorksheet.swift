import Foundation
import GradePolicy
import GradebookDatabase
import Platform
import Rosters
import Settings

/// The table for grading offline that Moodle lets one download from an assignment, to be filled in and uploaded again.
public struct MoodleWorksheet {
  private let columns: [String]
  private let rows: [Table.Row]
  /// Who each row is about, by its line.
  private let students: [Int: Student]
  private let gradeColumn: Int
  /// The assignment's maximum in Moodle, in hundredths.
  private let maximum: Int?

  /// The columns that Moodle's importer requires, each in English and Korean.
  private static let required = [
    ["Identifier", "식별자"], ["Grade", "성적", "점수"],
    ["Last modified (grade)", "최종 수정 (성적)", "마지막 수정됨(성적)", "마지막 수정(성적)"],
  ]

  /// Without that option, a second upload from the same worksheet does not arrive.
  static let uploadAdvice: String =
    "Moodle skips a row whose grade has changed since this worksheet was downloaded, also by an earlier upload. For a regrade, download "
    + "it again, or tick \"Allow updating records that have been modified more recently in Moodle than in the spreadsheet\"."

  /// - Parameters:
  ///   - file: What Moodle's "Download grading worksheet" gives, in English or Korean.
  ///   - name: What the file is called in errors.
  public init(_ file: Data, name: String) throws(SettingsError) {
    do throws(Table.Problem) {
      let table = try Table(file)
      columns = table.rows.first?.cells ?? []
      rows = Array(table.rows.dropFirst())
      let headers = columns.map(TableColumn.normalized)
      let positions = try Self.required.map { (names) throws(Table.Problem) in
        guard let position = headers.firstIndex(where: names.map(TableColumn.normalized).contains) else {
          throw Table.Problem(
            line: 1,
            reason:
              "there is no column \"\(names[0])\". In Moodle, set your language to English, open the assignment, "
              + "and choose: Download grading worksheet")
        }
        return position
      }
      gradeColumn = positions[1]
      let maximumColumn = headers.firstIndex(
        where: ["Maximum Grade", "최고 성적", "최대 성적"].map(TableColumn.normalized).contains)
      maximum = maximumColumn.flatMap { table.rows.dropFirst().first?.cells.dropFirst($0).first }
        .flatMap { Decimals.hundredths($0.replacing(",", with: ".")) }
      students = Dictionary(try StudentTable(file).entries.map { ($0.line, $0.student) }) { $1 }
    } catch { throw SettingsError(file: name, line: error.line, words: error.reason) }
  }

  /// Fills in the grades of a week or an assignment, and changes no other cell.
  ///
  /// Students are found by ID number, e-mail, login or participant number, or else by a name that is unique.
  /// Throws if the worksheet has another maximum, unless the grades are scaled to it.
  public func filled(with grades: ClassGrades, item: GradeItem, scales: Bool = false) throws -> ExportedFile {
    let own = 100 * item.maxPoints
    let target =
      maximum.flatMap { $0 <= 0 || own == 0 || (!scales && $0 == own + 100 * item.maxBonusPoints) ? nil : $0 }
      ?? own
    guard target == own || scales else {
      throw UsageError(
        "the worksheet's maximum grade is \(Decimals.text(hundredths: target)), but \(item.name) has \(item.maxPoints.counted("point")). "
          + "Check that it is this assignment's worksheet. To scale the grades to it, add --scale")
    }
    func scaled(_ hundredths: Int) -> Int {
      target == own ? hundredths : Int((Double(hundredths) * Double(target) / Double(own) + 1e-6).rounded())
    }
    let grades = grades.only(item)
    let byID = Dictionary(grades.rows.map { ($0.student.id, $0.completeHundredths(in: item)) }) { $1 }
    let described = rows.map { students[$0.line] ?? Student(id: "") }
    let found = StudentDirectory(grades.rows.map(\.student)).students(describedBy: described)
    var strangers: [String] = []
    var table = CommaSeparatedTable()
    table.add(columns.map { .verbatim($0) })
    for (index, row) in rows.enumerated() {
      var cells =
        row.cells.map(CommaSeparatedTable.Cell.verbatim)
        + Array(repeating: .empty, count: max(0, columns.count - row.cells.count))
      if let student = found[index] {
        // Moodle passes over an empty grade, and leaves what stands there.
        cells[gradeColumn] = byID[student.id]?.map { .points(scaled($0)) } ?? .empty
      } else {
        strangers.append(described[index].email.isEmpty ? described[index].name : described[index].email)
      }
      table.add(cells)
    }
    var warnings =
      grades.unknownWarnings() + grades.excusedWarning
      + grades.aboveMostWarning("Moodle skips grades above the assignment's maximum.")
    if !strangers.isEmpty {
      warnings.append(
        "Rows that match no student, or several, are left as they were: \(strangers.abbreviated(to: 20))")
    }
    return ExportedFile(text: table.text, warnings: warnings)
  }

  /// The participant numbers of the students who have a row, by student id.
  func participants(among enrolled: [Student]) -> [String: String] {
    let described = rows.compactMap { students[$0.line] }
    let found = zip(StudentDirectory(enrolled).students(describedBy: described), described)
    return Dictionary(
      found.compactMap { student, row in
        student.flatMap { student in row.otherIDs[.moodle].map { (student.id, $0) } }
      }
    ) { $1 }
  }
}
