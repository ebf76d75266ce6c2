import Decisions
import GradePolicy
import GradebookDatabase
import Intake
import Settings
import SharedRecords

/// The grades that are printed as submissions end. It reads the class once, so that a submission's cost does not grow with it.
struct RunningGrades {
  private let gradebook: Gradebook
  private let schedule: Schedule
  private let item: GradeItem
  private let week: String
  private let checks: CurrentChecks
  private let rejudgings: [Rejudging]
  private var records: ClassRecords

  init(of item: GradeItem, under terms: GradingTerms, in open: OpenGradebook) throws {
    gradebook = open.gradebook
    schedule = open.schedule(with: item.scope.week)
    self.item = item
    week = terms.suite.week
    rejudgings = try gradebook.openRejudgings().filter { $0.id == terms.rejudging }
    checks = open.checks
    records = try open.records(assuming: rejudgings)
    records.otherScopes = Set(records.submissions.map(\.scope))
  }

  /// Some students' grades in the week's part of the item, by their ids.
  mutating func grades(of students: [String]) throws -> [String: Grade] {
    // Another of their submissions may have ended at the same time.
    for digest in Set(records.only(students).submissions.filter { $0.week == week }.map(\.digest)) {
      let work = ClassRecords.Work(week: week, digest: digest)
      try gradebook.updateResults(of: work, in: &records, assuming: rejudgings)
      checks.mark([work], in: &records)
    }
    let rows = ClassGrades(records.only(students), settings: schedule.settings, weeks: schedule.course).rows
    return rows.reduce(into: [:]) { grades, row in
      grades[row.student.id] = Grade(
        name: item.name, combining: row.pieces(of: item).filter { $0.part.week == week })
    }
  }
}
