import GradePolicy
import Localization
import Platform
import Settings

extension PartGrade {
  /// Whether it is graded or excused, or is 0 permanently because nothing was submitted.
  var isKnown: Bool {
    let isMissed = grade.state == .notSubmitted && grade.isClosed && grade.isClassGraded
    return grade.state == .graded || grade.state == .excused || isMissed
  }
}

extension ClassGrades.Row {
  /// Whether every part of a grade is known. Until then, its points may be only some of those that the student gets.
  func isComplete(in item: GradeItem) -> Bool { pieces(of: item).allSatisfy(\.isKnown) }

  /// The points that another system may show as the student's grade; nil if they are not known, or the student is excused.
  func completeHundredths(in item: GradeItem) -> Int? {
    isComplete(in: item) ? grade(in: item).hundredths : nil
  }
}

extension ClassGrades {
  /// The grades for a platform that removes a grade where a cell is empty: without the rows and columns that have none.
  ///
  /// - Parameters:
  ///   - hasExcuses: Whether the platform has a mark for an excused student.
  ///   - command: Gives the command that exports one column.
  /// - Throws: A `UsageError` if there is no grade at all, or a cell would still be empty.
  package func withoutEmptyCells(hasExcuses: Bool, command: (GradeItem) -> String) throws -> ClassGrades {
    func hasValue(_ row: Row, in item: GradeItem) -> Bool {
      row.completeHundredths(in: item) != nil || (hasExcuses && row.grade(in: item).state == .excused)
    }
    let filled = rows.map { row in columns.map { hasValue(row, in: $0) } }
    let keptColumns = columns.indices.filter { column in filled.contains { $0[column] } }
    let keptRows = rows.indices.filter { filled[$0].contains(true) }
    guard !keptRows.isEmpty else {
      throw UsageError(
        Text(
          verbatim: (["there is no grade to export yet, so nothing was written."] + unknownWarnings()).joined(
            separator: "\n")))
    }
    guard keptRows.allSatisfy({ row in keptColumns.allSatisfy { filled[row][$0] } }) else {
      let advice = "Export each column by itself, which leaves out the students without a grade:"
      let lines =
        ["nothing was written, because an empty cell would remove a grade on the platform."]
        + unknownWarnings() + [advice]
        + keptColumns.map { "  " + command(columns[$0]) }
      throw UsageError(Text(verbatim: lines.joined(separator: "\n")))
    }
    return showing(keptColumns.map { columns[$0] }).only(rows: keptRows)
  }
}
