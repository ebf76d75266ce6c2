import Foundation
import GradebookDatabase
import Settings

/// The grades of a class, computed from its records and the course's settings.
public struct ClassGrades: Sendable {
  public struct Row: Sendable {
    public let student: Student
    /// Every part of every assignment, in the order of their due dates.
    public let pieces: [PartGrade]
    /// A grade for each of `ClassGrades.columns`.
    public fileprivate(set) var cells: [Grade]
    /// The total of what is known, in hundredths.
    public fileprivate(set) var hundredths: Int

    /// The total as tables show it: none while a grade is pending, or no grade is known.
    public var total: Int? {
      cells.contains(where: \.isPending) || cells.allSatisfy { $0.hundredths == nil } ? nil : hundredths
    }

    /// The parts of a week or an assignment.
    public func pieces(of item: GradeItem) -> [PartGrade] {
      // Filtering the elements themselves would copy each of them, and they are large.
      pieces.indices.filter { item.scope.applies(to: pieces[$0].part) }.map { pieces[$0] }
    }

    /// The grade in a week or an assignment.
    public func grade(in item: GradeItem) -> Grade { Grade(name: item.name, combining: pieces(of: item)) }
  }

  public let schedule: Schedule
  /// The moment that decided which assignments are closed.
  public let now: Date
  /// What the rows have grades for: what the total is made of, unless others were selected.
  public private(set) var columns: [GradeItem]
  /// How the grades add up; nil if there is only one selected column.
  public private(set) var total: CourseTotal?
  public private(set) var rows: [Row]
  /// The files that wait for a decision.
  public private(set) var holds: [Hold]

  public var settings: CourseSettings { schedule.settings }
  /// The maximum of the rows' totals.
  public var maxPoints: Int { total?.maxPoints ?? columns.reduce(0) { $0 + $1.maxPoints } }

  /// - Parameter now: Decides which assignments are closed.
  public init(_ records: ClassRecords, settings: CourseSettings, weeks: [CourseWeek], now: Date = Date()) {
    let schedule = Schedule(settings, weeks: weeks)
    let total = CourseTotal(schedule)
    let items = schedule.totalItems
    self.schedule = schedule
    self.now = now
    self.total = total
    columns = items
    holds = records.holds
    var own: [String: StudentGrader.OwnRecords] = [:]
    for record in records.submissions { own[record.student, default: .init()].submissions.append(record) }
    for record in records.extensions { own[record.student, default: .init()].extensions.append(record) }
    for record in records.adjustments { own[record.student, default: .init()].adjustments.append(record) }
    for record in records.overrides { own[record.student, default: .init()].overrides.append(record) }
    for hold in records.holds {
      for student in hold.students { own[student, default: .init()].holds.append(hold) }
    }
    let grader = StudentGrader(records, schedule: schedule, now: now)
    rows = records.students.map { student in
      var row = Row(
        student: student, pieces: grader.grades(from: own[student.id] ?? .init()), cells: [], hundredths: 0)
      row.cells = items.map(row.grade)
      row.hundredths = total.hundredths(of: row)
      return row
    }
  }

  /// The same grades and totals with other columns.
  public func showing(_ items: [GradeItem]) -> ClassGrades {
    var grades = self
    grades.columns = items
    for index in rows.indices { grades.rows[index].cells = items.map(rows[index].grade) }
    return grades
  }

  /// The grades of one week or assignment alone.
  public func only(_ item: GradeItem) -> ClassGrades {
    var grades = showing([item])
    grades.total = nil
    grades.holds = holds.filter { item.overlaps($0.scope) }
    for index in rows.indices { grades.rows[index].hundredths = grades.rows[index].cells[0].hundredths ?? 0 }
    return grades
  }

  /// The grades of the students at some positions.
  package func only(rows positions: [Int]) -> ClassGrades {
    var grades = self
    grades.rows = positions.map { rows[$0] }
    return grades
  }

  public func row(of student: String) -> Row? { rows.first { $0.student.id == student } }
}

extension Date {
  package init(milliseconds: Int) { self.init(timeIntervalSince1970: Double(milliseconds) / 1_000) }
  package var milliseconds: Int { Int((timeIntervalSince1970 * 1_000).rounded()) }
}
