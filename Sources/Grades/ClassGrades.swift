import Foundation
import Records

/// The grades of a class, computed from its records and the course's settings.
public struct ClassGrades: Sendable {
  public struct Row: Sendable {
    public let student: Student
    /// In the order of the course.
    public let weeks: [WeekGrade]
    /// The total of what is known, in hundredths.
    public let hundredths: Int

    init(student: Student, weeks: [WeekGrade], total: CourseTotal) {
      self.student = student
      self.weeks = weeks
      hundredths = total.hundredths(of: Dictionary(weeks.map { ($0.week, $0.hundredths ?? 0) }) { $1 })
    }

    /// The total as tables show it: none while a grade is pending, or no grade is known.
    public var total: Int? {
      weeks.contains(where: \.isPending) || weeks.allSatisfy { $0.hundredths == nil } ? nil : hundredths
    }
  }

  public let settings: CourseSettings
  public let weeks: [CourseWeek]
  /// How the weeks add up.
  public let total: CourseTotal
  public let rows: [Row]
  /// The files that wait for a decision.
  public let holds: [Hold]

  /// - Parameter now: Decides which weeks are closed.
  public init(_ records: ClassRecords, settings: CourseSettings, weeks: [CourseWeek], now: Date = Date()) {
    let weeks = settings.graded(weeks)
    let total = CourseTotal(weeks, settings: settings)
    self.settings = settings
    self.weeks = weeks
    self.total = total
    let submissions = Dictionary(grouping: records.submissions, by: \.student)
    let extensions = Dictionary(grouping: records.extensions, by: \.student)
    let adjustments = Dictionary(grouping: records.adjustments, by: \.student)
    holds = records.holds
    let heldFiles = Dictionary(
      records.holds.flatMap { hold in hold.students.map { ($0, [hold]) } }, uniquingKeysWith: +)
    let unmatchedWeeks = Set(records.holds.filter(\.mayBeAnyones).map(\.week))
    let gradedWeeks = Set(records.submissions.map(\.week) + records.holds.map(\.week))
    rows = records.students.map { student in
      let grader = StudentGrader(
        records: records, settings: settings, now: now, submissions: submissions[student.id] ?? [],
        extensions: extensions[student.id] ?? [], adjustments: adjustments[student.id] ?? [],
        holds: heldFiles[student.id] ?? [], unmatchedWeeks: unmatchedWeeks, gradedWeeks: gradedWeeks)
      return Row(student: student, weeks: grader.grades(of: weeks), total: total)
    }
  }

  private init(settings: CourseSettings, weeks: [CourseWeek], rows: [Row], holds: [Hold]) {
    self.holds = holds
    self.settings = settings
    self.weeks = weeks
    self.rows = rows
    total = CourseTotal(sumOf: weeks)
  }

  /// The same grades of one week alone.
  public func only(_ week: CourseWeek) -> ClassGrades {
    ClassGrades(
      settings: settings, weeks: [week],
      rows: rows.map { row in
        Row(
          student: row.student, weeks: row.weeks.filter { $0.week == week.week },
          total: CourseTotal(sumOf: [week]))
      },
      holds: holds.filter { $0.week == week.week })
  }

  /// What a week is called in other systems.
  public func title(of week: CourseWeek) -> String {
    settings.rules(of: week.week).title ?? "\(week.week) \(week.title)"
  }

  public func row(of student: String) -> Row? { rows.first { $0.student.id == student } }
}

extension Date {
  package init(milliseconds: Int) { self.init(timeIntervalSince1970: Double(milliseconds) / 1_000) }
  package var milliseconds: Int { Int((timeIntervalSince1970 * 1_000).rounded()) }
}
