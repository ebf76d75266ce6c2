import Foundation
import GradebookDatabase
import Settings
import SharedRecords

extension Schedule {
  /// A student's due date for an assignment, and the extension that gives it; nil if the class's applies.
  ///
  /// The latest date wins. A duration is added to the student's standing accommodation.
  ///
  /// - Parameter extensions: The student's, the oldest first.
  public func extendedDue(of assignment: GradeItem, by extensions: some Collection<Extension>)
    -> (date: Date, cause: Extension)?
  {
    guard let classDue = assignment.rules.due else { return nil }
    let standing = standingExtensions(of: assignment, among: extensions).map(\.element)
    let accommodation = standing.filter { $0.scope == .course }.compactMap(\.seconds).max() ?? 0
    let dates = standing.flatMap { granted -> [(date: Date, cause: Extension)] in
      let seconds = granted.seconds.map { $0 + (granted.scope == .course ? 0 : accommodation) }
      let moved = seconds.map { TimeWords.adding($0, to: classDue, in: settings.timeZone) }
      return [moved, givenDate(of: granted, for: assignment)].compactMap { $0 }.map { ($0, granted) }
    }
    return dates.filter { $0.date > classDue }.max { $0.date < $1.date }
  }

  /// The extensions of an assignment that were not taken back, each with its position among all.
  public func standingExtensions(of assignment: GradeItem, among extensions: some Collection<Extension>)
    -> [(offset: Int, element: Extension)]
  {
    extensions.enumerated().reduce(into: []) { standing, next in
      guard assignment.overlaps(next.element.scope) else { return }
      guard next.element.isRevocation else { return standing.append(next) }
      standing.removeAll { ($0.element.scope == .course) == (next.element.scope == .course) }
    }
  }

  /// A duration moves with the class's due dates, but the date that the student was given always stays valid.
  private func givenDate(of granted: Extension, for assignment: GradeItem) -> Date? {
    guard let given = granted.dueMilliseconds.map(Date.init(milliseconds:)) else { return nil }
    guard granted.scope.stages == nil else { return given }
    // In a week, it extends the last deadline before it.
    let dues = assignments.filter { $0.overlaps(granted.scope) }.compactMap(\.rules.due)
    return dues.last { granted.seconds != nil || $0 <= given } == assignment.rules.due ? given : nil
  }
}
