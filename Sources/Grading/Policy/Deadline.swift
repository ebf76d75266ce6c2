import Foundation
import Records

/// When a week is due for one student, and what that means for the time of a submission.
struct Deadline {
  let rules: WeekRules
  /// The class's due date, or a later one by an extension; nil if nothing is ever late.
  let due: Date?
  /// The last moment at which a submission counts; nil if there is none.
  let hardStop: Date?
  /// The last moment at which lateness costs nothing; nil if it never costs anything.
  private let lastFreeMoment: Date?

  init(_ rules: WeekRules, extendedBy granted: Extension?, in timeZone: TimeZone) {
    func later(_ date: Date?, by seconds: Int?) -> Date? {
      date.flatMap { date in seconds.map { TimeWords.adding($0, to: date, in: timeZone) } }
    }
    self.rules = rules
    // A duration moves with the class's due date, but the date that the student was given always stays valid.
    let dates = [
      rules.due, granted?.dueMilliseconds.map(Date.init(milliseconds:)),
      later(rules.due, by: granted?.seconds),
    ]
    due = rules.due == nil ? nil : dates.compactMap { $0 }.max()
    hardStop = later(due, by: rules.hardStopSeconds)
    lastFreeMoment = [hardStop, rules.percentADay > 0 ? later(due, by: rules.graceSeconds) : nil].compactMap {
      $0
    }.min()
  }

  /// When a submission came in, or the latest that it can have. In whole seconds, as due dates are.
  func time(of submission: Submission) -> Date {
    let time = Date(milliseconds: submission.receivedMilliseconds / 1_000 * 1_000)
    return submission.timeSource == .canvasOnTime ? min(time, rules.due ?? time) : time
  }

  /// Whether a submission certainly came after the hard stop.
  func excludes(_ submission: Submission) -> Bool {
    !submission.timeSource.isUncertain && time(of: submission) > hardStop ?? .distantFuture
  }

  /// Whether the grade depends on a time that is not known.
  func needsExactTime(of submission: Submission) -> Bool {
    guard submission.timeSource.isUncertain, let lastFreeMoment, let classDue = rules.due else {
      return false
    }
    let latest = time(of: submission)
    // A late file cannot have been downloaded before the due date, so such a time is not even an upper bound.
    return latest > lastFreeMoment || (submission.timeSource == .canvasLate && latest <= classDue)
  }
}
