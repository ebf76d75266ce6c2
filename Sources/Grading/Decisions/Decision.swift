import Foundation
import GradePolicy
import GradebookDatabase
import Platform
import Settings
import SharedRecords

/// What the instructor decides about some students' work, and why.
///
/// Each method records the decision and returns the lines to print. It skips students who have the same decision already, so
/// repeating a command changes nothing.
package struct Decision {
  let open: OpenGradebook
  let students: [Student]
  let item: GradeItem
  let reason: String

  package init(about students: [Student], in item: GradeItem, reason: String, _ open: OpenGradebook) {
    self.open = open
    self.students = students
    self.item = item
    self.reason = reason
  }

  var gradebook: Gradebook { open.gradebook }
  var schedule: Schedule { open.schedule(with: item.scope.week) }

  /// What a decision is about if it is made now.
  func basis(of scope: Scope) -> DecisionBasis { schedule.basis(of: scope, at: Date()) }

  /// The students in a sentence.
  var subject: String { students.count == 1 ? students[0].id : students.count.counted("student") }

  /// Today's grades of the students in the item.
  func rows() throws -> [ClassGrades.Row] {
    let ids = Set(students.map(\.id))
    return try open.grades(of: item).rows.filter { ids.contains($0.student.id) }
  }

  /// Where a single student stands now.
  package func status() throws -> [String] {
    guard students.count == 1 else { return [] }
    return try rows().map { row in
      let grade = row.cells[0]
      return grade.hundredths == nil
        ? "\(row.student.id), \(item.name): \(grade.state == .notSubmitted ? "no grade yet" : grade.shortWords)."
        : "\(row.student.id) has \(grade.shortWords) of \(item.maxPoints) in \(item.name)."
    }
  }

  /// A line about the students who were skipped.
  func unchanged(_ ids: [String], _ what: String) -> [String] {
    ids.isEmpty ? [] : ["Nothing new for \(ids.abbreviated(to: 20)): \(what)."]
  }

  /// Throws if a number is too large to be anything but a typing error.
  func requirePlausible(_ hundredths: Int, isForced: Bool) throws {
    let limit = item.maxPoints + item.maxBonusPoints
    guard !isForced, hundredths > 100 * limit else { return }
    throw UsageError(
      "\(Decimals.text(hundredths: hundredths)) is more than the \(limit.counted("point")) that \(item.name) can give. If you mean it, add --force"
    )
  }
}
