import Foundation
import GradebookDatabase
import Settings
import SharedRecords

/// When one part of an assignment is due for one student, and what that means for the time of a submission.
struct Deadline {
  let part: GradeItem.Part
  let rules: WeekRules
  /// The class's due date, or a later one by an extension; nil if nothing is ever late.
  private(set) var due: Date?
  /// The last moment at which a submission counts; nil if there is none.
  private(set) var hardStop: Date?
  /// The last moment at which lateness costs nothing; nil if it never costs anything.
  private(set) var lastFreeMoment: Date?
  /// Whether another deadline of the week follows.
  let isCheckpoint: Bool
  /// All of the week's due dates, in order.
  private let weekDues: [Date]
  private let timeZone: TimeZone
  /// Whether a file that Canvas had on time for a later deadline counts as sent at that deadline.
  private var takesLaterDueAsTime: Bool = false

  /// The class's due date; nil if nothing is ever late.
  var classDue: Date? { rules.due }

  /// The class's deadline.
  init(_ part: GradeItem.Part, of assignment: GradeItem, in schedule: Schedule) {
    let siblings = schedule.assignments.filter { $0.weeks.contains(part.week) }
    self.part = part
    rules = assignment.rules
    isCheckpoint = siblings.last?.rules.due != assignment.rules.due
    weekDues = siblings.compactMap(\.rules.due)
    timeZone = schedule.settings.timeZone
    move(to: classDue)
  }

  /// Makes it the deadline of a student with another due date.
  mutating func move(to due: Date?) {
    func later(by seconds: Int?) -> Date? {
      due.flatMap { due in seconds.map { TimeWords.adding($0, to: due, in: timeZone) } }
    }
    self.due = due
    hardStop = later(by: rules.hardStopSeconds)
    let hasPenalty = rules.percentADay > 0 && rules.maxPenaltyPercent > 0
    let penaltyStart = hasPenalty ? later(by: rules.graceSeconds) : nil
    lastFreeMoment = [hardStop, penaltyStart].compactMap { $0 }.min()
  }

  /// Notes whether the student submitted for this deadline. If so, the unknown time of a later file does not hold the grade.
  mutating func consider(_ submissions: [Submission]) {
    let previousDue = weekDues.last { $0 < (classDue ?? .distantFuture) } ?? .distantPast
    func isForThisDeadline(_ submission: Submission) -> Bool {
      if isForLaterDeadline(submission) { return false }
      let namesItsStages = submission.scope.stages != nil
      return namesItsStages || time(of: submission) > previousDue
    }
    takesLaterDueAsTime =
      submissions.contains(where: isForLaterDeadline) && submissions.contains(where: isForThisDeadline)
  }

  /// Whether the time of a submission is only an upper bound.
  func isUncertain(_ submission: Submission) -> Bool {
    submission.timeSource.isUncertain || readings(of: submission).count > 1
      || (isForLaterDeadline(submission) && !takesLaterDueAsTime)
  }

  /// Canvas's "on time" says nothing about an earlier deadline.
  private func isForLaterDeadline(_ submission: Submission) -> Bool {
    guard submission.timeSource == .canvasOnTime, let classDue else { return false }
    return time(of: submission) > classDue
  }

  /// When a submission came in, or the latest that it can have. In whole seconds, as due dates are.
  func time(of submission: Submission) -> Date {
    let time = readings(of: submission).reduce(.distantPast, max)
    guard submission.timeSource == .canvasOnTime else { return time }
    return dues(for: submission).last { $0 <= time } ?? time
  }

  private func readings(of submission: Submission) -> [Date] {
    let recorded = Date(milliseconds: submission.receivedMilliseconds / 1_000 * 1_000)
    return TimeWords.readings(of: recorded, givenIn: submission.timeZone, now: timeZone)
  }

  /// Whether a submission certainly came after the hard stop.
  func excludes(_ submission: Submission) -> Bool {
    guard let hardStop, !isUncertain(submission) else { return false }
    return time(of: submission) > hardStop
  }

  /// Whether the grade depends on a time that is not known.
  func needsExactTime(of submission: Submission) -> Bool {
    guard isUncertain(submission), let lastFreeMoment, let firstDue = dues(for: submission).first else {
      return false
    }
    let latest = time(of: submission)
    // A late file cannot have been downloaded before the due date, so such a time is not even an upper bound.
    let isImpossible = submission.timeSource == .canvasLate && latest <= firstDue
    return isImpossible || latest > lastFreeMoment
  }

  /// The due dates that a platform may have compared a submission with.
  private func dues(for submission: Submission) -> [Date] {
    submission.scope.stages == nil ? weekDues : [classDue].compactMap { $0 }
  }
}

extension Schedule {
  /// The last moment at which a submission counts without an extension; nil if there is none.
  package func hardStop(of assignment: GradeItem) -> Date? {
    assignment.parts.first.flatMap { Deadline($0, of: assignment, in: self).hardStop }
  }
}
