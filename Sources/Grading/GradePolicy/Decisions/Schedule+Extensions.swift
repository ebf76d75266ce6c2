import Foundation
import GradebookDatabase
import Settings
import SharedRecords

/// One student's extensions of an assignment that were not taken back.
package struct StandingExtensions {
  /// Those that apply, each with its position among all of the student's.
  package fileprivate(set) var clear: [(offset: Int, element: Extension)] = []
  /// Those whose meaning is not clear.
  package fileprivate(set) var unclear: [Extension] = []
}

extension Schedule {
  /// A student's due date for an assignment, and the extension that gives it; nil if the class's applies.
  ///
  /// - Parameter extensions: The student's, the oldest first.
  public func extendedDue(of assignment: GradeItem, by extensions: [Extension]) -> (
    date: Date, cause: Extension
  )? {
    latestDue(of: assignment, by: standingExtensions(of: assignment, among: extensions).clear.map(\.element))
  }

  /// A student's due dates where they differ from the class's, by assignment.
  package func ownDues(by extensions: [Extension]) -> [String: Date] {
    assignments.reduce(into: [:]) { $0[$1.name] = extendedDue(of: $1, by: extensions)?.date }
  }

  /// The latest date among extensions that apply. A duration is added to the student's accommodation.
  func latestDue(of assignment: GradeItem, by standing: [Extension]) -> (date: Date, cause: Extension)? {
    guard let classDue = assignment.rules.due else { return nil }
    let accommodation = standing.filter(\.isAccommodation).compactMap(\.seconds).max() ?? 0
    let dates = standing.flatMap { granted -> [(date: Date, cause: Extension)] in
      let addedSeconds = granted.isAccommodation ? 0 : accommodation
      let moved = granted.seconds.map {
        TimeWords.adding($0 + addedSeconds, to: classDue, in: settings.timeZone)
      }
      return [moved, givenDates(of: granted, for: assignment).min()].compactMap { $0 }.map { ($0, granted) }
    }
    return dates.filter { $0.date > classDue }.max { $0.date < $1.date }
  }

  /// Sorts a student's extensions, given the oldest first, by what they mean for an assignment.
  package func standingExtensions(of assignment: GradeItem, among extensions: [Extension])
    -> StandingExtensions
  {
    var standing = StandingExtensions()
    for (position, next) in extensions.enumerated() {
      // Accommodations and other extensions are taken back separately.
      func isSameKind(_ other: Extension) -> Bool { other.isAccommodation == next.isAccommodation }
      switch (meaning(of: next, for: assignment), next.isRevocation) {
      case (.applies, false):
        standing.clear.append((position, next))
        standing.unclear.removeAll { isSameKind($0) && settles(next, $0, in: assignment) }
      case (.unclear, false): standing.unclear.append(next)
      case (.applies, true):
        standing.clear.removeAll { isSameKind($0.element) }
        standing.unclear.removeAll(where: isSameKind)
      case (let meaning, true) where !next.isAccommodation:
        let revoked = work(next.scope, next.basis)
        func isRevoked(_ other: Extension) -> Bool {
          isSameKind(other) && revoked.includes(work(other.scope, other.basis))
        }
        standing.clear.removeAll { isRevoked($0.element) }
        standing.unclear.removeAll(where: isRevoked)
        guard meaning == .unclear else { continue }
        standing.unclear += standing.clear.map(\.element).filter(isSameKind)
        standing.clear.removeAll { isSameKind($0.element) }
      default: continue
      }
    }
    return standing
  }

  private func meaning(of granted: Extension, for assignment: GradeItem) -> DecisionMeaning {
    guard !granted.isAccommodation else { return .applies }
    let work = work(granted.scope, granted.basis)
    let kind: DecisionKind = granted.seconds == nil && !granted.isRevocation ? .date : .duration
    var isRelated = false
    for part in assignment.parts {
      let meaning = meaning(of: kind, about: work, for: part, of: assignment)
      if meaning == .unclear { return .unclear }
      if meaning == .applies { isRelated = true }
    }
    guard isRelated else { return .unrelated }
    return dependsOnTimeZone(granted, in: assignment) ? .unclear : .applies
  }

  /// Whether the course's zone has changed, and the due date depends on the zone in which the extension is read.
  private func dependsOnTimeZone(_ granted: Extension, in assignment: GradeItem) -> Bool {
    let readings = givenDates(of: granted, for: assignment)
    guard readings.count > 1, let classDue = assignment.rules.due else { return false }
    let moved = TimeWords.adding(granted.seconds ?? 0, to: classDue, in: settings.timeZone)
    let isSameDuration = granted.seconds != nil && readings.contains(moved)
    return !isSameDuration && readings.contains { $0 > moved }
  }

  /// Whether a newer extension gives at least the time of an unclear one, so that it can be that one's repetition.
  private func settles(_ new: Extension, _ unclear: Extension, in assignment: GradeItem) -> Bool {
    func due(by granted: Extension) -> Date {
      let classDue = assignment.rules.due ?? .distantPast
      let moved = granted.seconds.map { TimeWords.adding($0, to: classDue, in: settings.timeZone) }
      return max(classDue, moved ?? readings(of: granted).min() ?? classDue)
    }
    return due(by: new) >= due(by: unclear)
  }

  private func readings(of granted: Extension) -> [Date] {
    guard let given = granted.dueMilliseconds.map(Date.init(milliseconds:)) else { return [] }
    return TimeWords.readings(of: given, givenIn: granted.basis?.timeZone, now: settings.timeZone)
  }

  /// A duration moves with the class's due dates, but the date that the student was given always stays valid.
  private func givenDates(of granted: Extension, for assignment: GradeItem) -> [Date] {
    let dates = readings(of: granted)
    guard let given = dates.first, granted.scope.assignment == nil else { return dates }
    // Among a week's deadlines, a duration's date is that of the last one, and a date extends the last one before it.
    let work = work(granted.scope, granted.basis)
    let deadlines = assignments.filter {
      work.names.contains($0.name) || $0.parts.flatMap(\.ids).contains(where: work.ids.contains)
    }
    guard deadlines.count > 1 || work.names.count > 1 else { return dates }
    let last =
      deadlines.first { $0.name == work.names.last }
      ?? deadlines.first { work.ids.last.map($0.stages.contains) == true }
    let isExtended =
      granted.seconds == nil
      ? deadlines.compactMap(\.rules.due).last { $0 <= given } == assignment.rules.due
      : last?.name == assignment.name
    return isExtended ? dates : []
  }
}

extension Extension {
  /// Whether it applies to every deadline of the course.
  fileprivate var isAccommodation: Bool { scope == .course }
}
