import Foundation
import Records

/// When some of a week's stages are due for one student, and what that means for the time of a submission.
struct Deadline {
  let rules: WeekRules
  /// The class's due date; nil if nothing is ever late.
  let classDue: Date?
  /// The class's due date, or a later one by an extension; nil if nothing is ever late.
  let due: Date?
  /// The last moment at which a submission counts; nil if there is none.
  let hardStop: Date?
  /// The last moment at which lateness costs nothing; nil if it never costs anything.
  let lastFreeMoment: Date?
  /// All of the week's due dates, in order.
  private let weekDues: [Date?]

  /// Whether another deadline of the week follows.
  var isCheckpoint: Bool { classDue != weekDues.last }

  /// The deadlines of a week, in order. There is at least one.
  static func all(of week: CourseWeek, _ settings: CourseSettings, extendedBy granted: Extension?)
    -> [Deadline]
  {
    let rules = settings.rules(of: week.week)
    let dues = rules.dueDates(of: week)
    return dues.map { Deadline($0, among: dues, rules, extendedBy: granted, in: settings.timeZone) }
  }

  private init(
    _ classDue: Date?, among dues: [Date?], _ rules: WeekRules, extendedBy granted: Extension?,
    in timeZone: TimeZone
  ) {
    func later(_ date: Date?, by seconds: Int?) -> Date? {
      date.flatMap { date in seconds.map { TimeWords.adding($0, to: date, in: timeZone) } }
    }
    self.rules = rules
    self.classDue = classDue
    weekDues = dues
    // A duration moves with the class's due dates, but the date that the student was given always stays valid.
    // A date extends the last deadline before it.
    let given = granted?.dueMilliseconds.map(Date.init(milliseconds:))
    let extended = dues.compactMap { $0 }.last { granted?.seconds != nil || $0 <= given ?? .distantPast }
    let dates = [classDue, extended == classDue ? given : nil, later(classDue, by: granted?.seconds)]
    due = classDue == nil ? nil : dates.compactMap { $0 }.max()
    hardStop = later(due, by: rules.hardStopSeconds)
    lastFreeMoment = [hardStop, rules.percentADay > 0 ? later(due, by: rules.graceSeconds) : nil].compactMap {
      $0
    }.min()
  }

  /// Whether a stage is due at this deadline.
  func covers(stage id: String) -> Bool { weekDues.count == 1 || rules.due(ofStage: id) == classDue }

  /// Whether the time of a submission is only an upper bound. Canvas's "on time" says nothing about an earlier deadline.
  func isUncertain(_ submission: Submission) -> Bool {
    submission.timeSource.isUncertain
      || (submission.timeSource == .canvasOnTime && time(of: submission) > classDue ?? .distantFuture)
  }

  /// When a submission came in, or the latest that it can have. In whole seconds, as due dates are.
  func time(of submission: Submission) -> Date {
    let time = Date(milliseconds: submission.receivedMilliseconds / 1_000 * 1_000)
    guard submission.timeSource == .canvasOnTime else { return time }
    return weekDues.compactMap { $0 }.last { $0 <= time } ?? time
  }

  /// Whether a submission certainly came after the hard stop.
  func excludes(_ submission: Submission) -> Bool {
    !isUncertain(submission) && time(of: submission) > hardStop ?? .distantFuture
  }

  /// Whether the grade depends on a time that is not known.
  func needsExactTime(of submission: Submission) -> Bool {
    guard isUncertain(submission), let lastFreeMoment, let firstDue = weekDues[0] else {
      return false
    }
    let latest = time(of: submission)
    // A late file cannot have been downloaded before the due date, so such a time is not even an upper bound.
    return latest > lastFreeMoment || (submission.timeSource == .canvasLate && latest <= firstDue)
  }
}
