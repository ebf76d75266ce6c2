import GradebookDatabase
import Platform
import Settings

/// The difference between today's grades and those that the instructor last saw.
public struct GradeChanges: Sendable {
  /// A grade that existed and is different now.
  public struct Entry: Sendable, Equatable {
    /// The name of the week or assignment, or `GradeChanges.total`.
    public let name: String
    /// The week or assignment; nil for the total, and for one that the settings no longer have.
    public let item: GradeItem?
    /// The value before.
    public let old: ReportedGrade
    /// The value now.
    public let new: String

    /// Whether it lost points.
    public var isDrop: Bool {
      guard let before = Decimals.hundredths(old.lastKnown), let after = Decimals.hundredths(new) else {
        return false
      }
      return after < before
    }
  }

  /// The name of a student's total.
  public static let total: String = "total"
  private static let unknown: String = "–"
  private static let dropped: String = "no longer counts"

  /// The students with changed grades, in the order of the class.
  public private(set) var students: [(row: ClassGrades.Row, entries: [Entry])] = []
  /// The other students whose total changed, because it has a first grade in some more work.
  public private(set) var newTotals: [(student: String, total: Entry, firstGrades: [Entry])] = []
  /// What must be recorded for the next comparison, by student and name. It includes first grades.
  public private(set) var updates: [String: [String: ReportedGrade]] = [:]

  /// Compares a class's grades with those that were reported.
  ///
  /// - Parameters:
  ///   - unlisted: The same class's grades in weeks that are not part of the course.
  ///   - formerItems: The weeks and assignments that the settings may have dropped since.
  public init(
    _ grades: ClassGrades, unlisted: [ClassGrades], since reported: [String: [String: ReportedGrade]],
    formerItems: [GradeItem] = []
  ) {
    let schedule = grades.schedule
    let listed =
      schedule.assignments.filter { item in !schedule.weeks.contains { $0.name == item.name } }
      + schedule.weeks
    let items = listed + unlisted.flatMap(\.columns)
    let dropped = formerItems.filter { former in !items.contains { $0.name == former.name } }
    // Where assignments make the total, weeks are only recorded, in case the settings go back to them.
    let hidden =
      schedule.isByAssignment
      ? Set(schedule.weeks.map(\.name)).subtracting(schedule.assignments.map(\.name)) : []
    for (index, row) in grades.rows.enumerated() {
      let old = reported[row.student.id] ?? [:]
      var changed: [Entry] = []
      var first: [Entry] = []
      var own: [String: ReportedGrade] = [:]
      func compare(_ name: String, _ item: GradeItem?, _ value: String, isKnown: Bool) -> Entry? {
        guard let lastKnown = isKnown ? value : old[name]?.lastKnown, old[name]?.value != value else {
          return nil
        }
        own[name] = ReportedGrade(value: value, lastKnown: lastKnown)
        let before = old[name] ?? ReportedGrade(value: Self.unknown, lastKnown: Self.unknown)
        return Entry(name: name, item: item, old: before, new: value)
      }
      var isNewlyExcused = false
      for (item, grade) in zip(items, listed.map(row.grade) + unlisted.flatMap { $0.rows[index].cells }) {
        // An edit makes the whole class outdated, which would bury the grades that really change.
        if grade.awaitsRegrade { continue }
        let isKnown = grade.hundredths != nil || grade.state == .excused
        guard let entry = compare(item.name, item, grade.shortWords, isKnown: isKnown),
          !hidden.contains(item.name)
        else { continue }
        if old[item.name] == nil { first.append(entry) } else { changed.append(entry) }
        if old[item.name] == nil, grade.state == .excused { isNewlyExcused = true }
      }
      changed += dropped.compactMap { former in
        let hasOtherName = items.contains { $0.overlaps(former.scope) }
        return compare(former.name, nil, hasOtherName ? Self.unknown : Self.dropped, isKnown: false)
      }
      let value = row.total.map(Decimals.text(hundredths:))
      let awaitsRegrade = row.cells.contains(where: \.awaitsRegrade)
      let total = awaitsRegrade ? nil : compare(Self.total, nil, value ?? Self.unknown, isKnown: value != nil)
      if !own.isEmpty { updates[row.student.id] = own }
      if !changed.isEmpty {
        if let total, old[Self.total] != nil { changed.append(total) }
        students.append((row, changed))
      } else if let total, let value, let before = old[Self.total], before.lastKnown != value {
        if first.isEmpty || isNewlyExcused {
          students.append((row, first + [total]))
        } else {
          newTotals.append((row.student.id, total, first))
        }
      }
    }
  }
}
