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
    let accommodation = standing.filter(\.isAccommodation).compactMap(\.seconds).max() ?? 0
    let dates = standing.flatMap { granted -> [(date: Date, cause: Extension)] in
      let addedSeconds = granted.isAccommodation ? 0 : accommodation
      let seconds = granted.seconds.map { $0 + addedSeconds }
      let moved = seconds.map { TimeWords.adding($0, to: classDue, in: settings.timeZone) }
      return [moved, givenDate(of: granted, for: assignment)].compactMap { $0 }.map { ($0, granted) }
    }
    return dates.filter { $0.date > classDue }.max { $0.date < $1.date }
  }

  /// The extensions of an assignment that were not taken back, each with its position among all.
  public func standingExtensions(of assignment: GradeItem, among extensions: some Collection<Extension>)
    -> [(offset: Int, element: Extension)]
  {
    var standing: [(offset: Int, element: Extension)] = []
    for (position, next) in extensions.enumerated() where assignment.overlaps(next.scope) {
      if next.isRevocation {
        // Accommodations and other extensions are taken back separately.
        standing.removeAll { $0.element.isAccommodation == next.isAccommodation }
      } else {
        standing.append((position, next))
      }
    }
    return standing
  }

  /// A duration moves with the class's due dates, but the date that the student was given always stays valid.
  private func givenDate(of granted: Extension, for assignment: GradeItem) -> Date? {
    guard let given = granted.dueMilliseconds.map(Date.init(milliseconds:)) else { return nil }
    guard granted.scope.stages == nil else { return given }
    // For a whole week, a date extends the last deadline before it, and a duration's date the week's last deadline.
    let dues = assignments.filter { $0.overlaps(granted.scope) }.compactMap(\.rules.due)
    let isDuration = granted.seconds != nil
    let extendedDue = isDuration ? dues.last : dues.last { $0 <= given }
    return extendedDue == assignment.rules.due ? given : nil
  }
}

extension Extension {
  /// Whether it applies to every deadline of the course.
  fileprivate var isAccommodation: Bool { scope == .course }
}
