import Foundation
import GradebookDatabase
import Localization
import Settings

/// Computes the grades of each student from their records, and from what holds for the whole class.
struct StudentGrader {
  /// One student's records, the oldest first.
  struct OwnRecords {
    var submissions: [Submission] = []
    var extensions: [Extension] = []
    var adjustments: [Adjustment] = []
    var overrides: [Override] = []
    /// The held files that are, or are likely to be, this student's.
    var holds: [Hold] = []
  }

  /// One part of an assignment, as it is for the whole class.
  private struct ClassPart {
    let deadline: Deadline
    let week: CourseWeek
    let weekRules: WeekRules
    /// Whether `lab grade` has read any file for it.
    let isGraded: Bool
    /// Whether a held file may be any student's.
    let hasUnmatchedFile: Bool
  }

  private let records: ClassRecords
  private let schedule: Schedule
  private let now: Date
  /// For each assignment of the schedule.
  private let parts: [[ClassPart]]
  /// The assignment of each of those parts.
  private let items: [GradeItem]

  init(_ records: ClassRecords, schedule: Schedule, now: Date) {
    self.records = records
    self.schedule = schedule
    self.now = now
    // Another assignment's files do not show that this one's were downloaded.
    let read = Set(
      records.submissions.map(\.scope) + records.holds.filter { $0.kind != .assignment }.map(\.scope)
    ).union(records.otherScopes)
    let unmatched = Set(records.holds.filter(\.mayBeAnyones).map(\.scope))
    parts = schedule.assignments.map { assignment in
      assignment.parts.compactMap { part in
        schedule.course.first { $0.week == part.week }.map { week in
          ClassPart(
            deadline: Deadline(part, of: assignment, in: schedule), week: week,
            weekRules: schedule.settings.rules(of: week.week),
            isGraded: read.contains { $0.applies(to: part) },
            hasUnmatchedFile: unmatched.contains { $0.applies(to: part) })
        }
      }
    }
    items = zip(schedule.assignments, parts).flatMap { Array(repeating: $0, count: $1.count) }
  }

  /// The grades of all parts, in the order of the assignments.
  func grades(from own: OwnRecords) -> [PartGrade] {
    let standing = schedule.assignments.map { schedule.standingExtensions(of: $0, among: own.extensions) }
    var pieces = zip(parts.joined(), earnedGrades(from: own, standing: standing.map(\.clear)).joined()).map {
      part, piece in
      finished(piece, part, own)
    }
    addUnclearExtensions(standing.map(\.unclear), to: &pieces)
    ManualChanges(schedule: schedule, items: items, overrides: own.overrides, adjustments: own.adjustments)
      .apply(to: &pieces)
    return pieces
  }

  /// - Parameter extensions: For each assignment of the schedule.
  private func addUnclearExtensions(_ extensions: [[Extension]], to pieces: inout [PartGrade]) {
    guard extensions.contains(where: { !$0.isEmpty }) else { return }
    let byPart = zip(parts, extensions).flatMap { parts, own in Array(repeating: own, count: parts.count) }
    for (index, own) in byPart.enumerated() where items[index].kind != .marked {
      pieces[index].unclearDecisions = own.map { granted in
        let due = Date(milliseconds: granted.dueMilliseconds ?? 0)
        return UnclearDecision(
          content: granted.seconds.map { .moreTime(seconds: $0) } ?? .newDue(due),
          work: schedule.work(granted.scope, granted.basis), reason: granted.reason)
      }
    }
    // The extension might give back free days, which other late work would then spend.
    guard pieces.contains(where: { !$0.unclearDecisions.isEmpty && $0.grade.freeDaysSpent > 0 }) else {
      return
    }
    for index in pieces.indices where pieces[index].hasLatePenalty {
      pieces[index].grade.doubts.insert(.decision)
      pieces[index].grade.state = .held
    }
  }

  /// Grades without extensions, then again with one more each time. An assignment keeps its free days, and its submission if
  /// that gives more, from one round to the next. So an extension cannot lower any grade.
  private func earnedGrades(from own: OwnRecords, standing: [[(offset: Int, element: Extension)]])
    -> [[PartGrade]]
  {
    var grades: [[PartGrade]] = parts.map { _ in [] }
    var freeDays = schedule.settings.freeDays
    // The free days that each assignment could have spent when it was last graded.
    var offered: [Int] = parts.map { _ in 0 }
    // A round is named after the position of the extension that it adds.
    let withoutExtensions = -1
    let rounds = [withoutExtensions] + Set(standing.joined().map(\.offset)).sorted()
    for round in rounds {
      for (index, assignment) in schedule.assignments.enumerated() {
        let former = grades[index]
        let isExtended = standing[index].contains { $0.offset == round }
        let available = freeDays + freeDaysSpent(on: former)
        let mayChange = round == withoutExtensions || isExtended || available > offered[index]
        guard mayChange else { continue }
        offered[index] = available
        let extended = schedule.latestDue(
          of: assignment, by: standing[index].filter { $0.offset <= round }.map(\.element))
        grades[index] = parts[index].enumerated().map { offset, part in
          grade(
            part, of: assignment, extended: extended, freeDays: available,
            former: former.isEmpty ? nil : former[offset].grade.submission, own)
        }
        freeDays = available - freeDaysSpent(on: grades[index])
      }
    }
    return grades
  }

  /// The parts of one assignment share their free days.
  private func freeDaysSpent(on assignment: [PartGrade]) -> Int {
    assignment.map(\.grade.freeDaysSpent).max() ?? 0
  }

  private func grade(
    _ part: ClassPart, of assignment: GradeItem, extended: (date: Date, cause: Extension)?, freeDays: Int,
    former: Submission?, _ own: OwnRecords
  ) -> PartGrade {
    let stages = part.deadline.part
    let timeZone = schedule.settings.timeZone
    let overrides = own.overrides.filter { $0.scope.applies(to: stages) }
    let decision = schedule.gradeDecision(in: stages, of: assignment, among: own.overrides)
    let isExcused = decision?.isClear == true && decision?.override.kind == .excused
    let submissions = isExcused ? [] : own.submissions.filter { $0.scope.applies(to: stages) }
    var deadline = part.deadline
    deadline.consider(submissions)
    if let extended { deadline.move(to: extended.date) }
    var piece = DeadlineGrader(
      records: records, settings: schedule.settings, week: part.week, weekRules: part.weekRules,
      deadline: deadline, freeDays: min(freeDays, deadline.rules.maxFreeDays ?? .max),
      submissions: submissions, accepted: overrides.acceptedDigests
    )
    .grade(of: assignment.name, choice: overrides.last(where: \.kind.isChoice), former: former)
    if let (date, cause) = extended {
      piece.grade.notes.insert(
        "due \(TimeWords.text(date, in: timeZone)) for this student, by \(cause.who): \(cause.reason)", at: 0)
    }
    return piece
  }

  /// Adds what depends on the time and on held files.
  private func finished(_ earned: PartGrade, _ part: ClassPart, _ own: OwnRecords) -> PartGrade {
    var piece = earned
    piece.markOutdated()
    piece.grade.isClosed = piece.grade.lastMoment.map { $0 < now } ?? false
    piece.grade.isClassGraded = part.isGraded
    if own.holds.contains(where: { $0.scope.applies(to: piece.part) }) {
      piece.grade.doubts.insert(.file)
    } else if part.hasUnmatchedFile, !own.submissions.contains(where: { $0.scope.applies(to: piece.part) }) {
      piece.grade.doubts.insert(.unmatchedFile)
    }
    piece.grade.doubts.formUnion(piece.codeDoubts.map(\.kind))
    if !piece.grade.doubts.isEmpty { piece.grade.state = .held }
    return piece
  }
}
