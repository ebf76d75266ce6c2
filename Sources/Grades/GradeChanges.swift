import Records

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
    public var isDrop: Bool { Decimals.hundredths(new) ?? .max < Decimals.hundredths(old.lastKnown) ?? .min }
  }

  /// The name of a student's total.
  public static let total: String = "total"
  private static let unknown: String = "–"

  /// The students with changed grades, in the order of the class.
  public private(set) var students: [(row: ClassGrades.Row, entries: [Entry])] = []
  /// What must be recorded for the next comparison, by student and name. It includes first grades.
  public private(set) var updates: [String: [String: ReportedGrade]] = [:]

  /// Compares grades that have the weeks as their columns with those that were reported.
  ///
  /// - Parameters:
  ///   - unlisted: The same class's grades in weeks that are not part of the course.
  ///   - formerNames: The weeks and marked assignments that the settings may have dropped since.
  public init(
    _ grades: ClassGrades, unlisted: [ClassGrades], since reported: [String: [String: ReportedGrade]],
    formerNames: [String] = []
  ) {
    let assignments = grades.schedule.assignments.filter { item in
      !grades.columns.contains { $0.name == item.name }
    }
    let items = assignments + grades.columns + unlisted.flatMap(\.columns)
    let dropped = formerNames.filter { name in !items.contains { $0.name == name } }
    for (index, row) in grades.rows.enumerated() {
      let old = reported[row.student.id] ?? [:]
      var entries: [Entry] = []
      var own: [String: ReportedGrade] = [:]
      func compare(_ name: String, _ item: GradeItem?, _ value: String, isKnown: Bool) {
        guard let lastKnown = isKnown ? value : old[name]?.lastKnown, old[name]?.value != value else {
          return
        }
        own[name] = ReportedGrade(value: value, lastKnown: lastKnown)
        if let before = old[name] { entries.append(Entry(name: name, item: item, old: before, new: value)) }
      }
      let cells = assignments.map(row.grade) + row.cells + unlisted.flatMap { $0.rows[index].cells }
      for (item, grade) in zip(items, cells) {
        compare(
          item.name, item, grade.shortWords, isKnown: grade.hundredths != nil || grade.state == .excused)
      }
      for name in dropped { compare(name, nil, Self.unknown, isKnown: false) }
      // A total that only gains a first grade, or waits for one, has not been corrected.
      let isCorrected =
        !entries.isEmpty || (own.isEmpty && row.total != nil && old[Self.total]?.value != Self.unknown)
      compare(
        Self.total, nil, row.total.map(Decimals.text(hundredths:)) ?? Self.unknown, isKnown: row.total != nil)
      if isCorrected, !entries.isEmpty { students.append((row, entries)) }
      if !own.isEmpty { updates[row.student.id] = own }
    }
  }
}
