import Foundation
import GradePolicy
import GradebookDatabase
import Localization
import Settings

/// When a submission came in, and how that is known.
public struct ReceivedTime: Sendable, Equatable {
  /// The time, or the latest that it can be if the source is uncertain.
  public let date: Date
  /// Where the time came from.
  public let source: TimeSource

  init(_ date: Date, _ source: TimeSource) {
    self.date = date
    self.source = source
  }

  /// The time of a recorded submission.
  public init(of submission: Submission) {
    self.init(Date(milliseconds: submission.receivedMilliseconds), submission.timeSource)
  }

  /// Rounded down, so that the same file always has the same time in the gradebook.
  var milliseconds: Int { Int(date.timeIntervalSince1970 * 1_000) }

  /// Whether it is the time of the submission, and not an upper bound.
  package var isExact: Bool { !source.isUncertain && source != .canvasOnTime }

  /// "2026-12-20 23:00", or "by 2026-12-26 09:12" for an upper bound.
  public func text(in timeZone: TimeZone) -> Text {
    let time = TimeWords.text(date, in: timeZone)
    return isExact ? Text(verbatim: time) : "by \(time)"
  }

  /// The time with its source.
  public func description(in timeZone: TimeZone) -> String {
    "\(text(in: timeZone).english) (\(source.description))"
  }

  /// Whether this is better knowledge about a recorded submission of the same files.
  ///
  /// - Parameter isSameFile: Whether the file's name is the same too. If not, the student handed in the same files
  ///   again, which makes nothing later.
  func corrects(_ recorded: Submission, isSameFile: Bool, due: Date?) -> Bool {
    let before = recorded.timeSource
    guard before != .server else { return false }
    let change = milliseconds - recorded.receivedMilliseconds
    guard isSameFile else {
      return change < 0 && !source.isUncertain && before != .canvasOnTime && before != .instructor
    }
    if source == before { return change < 0 || (change > 0 && (source == .received || source == .table)) }
    // A time that was taken for a submission time has turned out to be a download time.
    if source == .download { return change == 0 && (before == .file || before == .unrecorded) }
    if source == .canvasLate, before == .unrecorded, change != 0 {
      return Date(milliseconds: recorded.receivedMilliseconds) <= due ?? .distantPast
    }
    return source.authority >= before.authority
  }
}

extension ReceivedTime {
  /// Whether this time takes the place of one that was read in a zone that the course no longer has.
  func settles(_ recorded: Submission, in timeZone: TimeZone) -> Bool {
    let readings = TimeWords.readings(
      of: ReceivedTime(of: recorded).date, givenIn: recorded.timeZone, now: timeZone)
    return readings.contains { abs($0.timeIntervalSince(date)) < 1 } && readings.count > 1 && isExact
  }

  /// Whether this time would make recorded code later. A table or `--received` may be about a later upload of the same code.
  ///
  /// - Parameter dues: The due dates that the submission counts for, in order.
  func postpones(_ recorded: Submission, dues: [Date]) -> Bool {
    // A late file from Canvas has no time to lose, and a platform's time is that of this very upload.
    guard recorded.timeSource != .canvasLate, isExact, !source.isRecordedPerUpload else { return false }
    let time = Date(milliseconds: recorded.receivedMilliseconds)
    let counted = recorded.timeSource == .canvasOnTime ? dues.last { $0 <= time } ?? time : time
    // Before the first due date, no time is better than another.
    return milliseconds / 1_000 > counted.milliseconds / 1_000
      && (date > dues.first ?? .distantPast || ReceivedTime(of: recorded).isExact)
  }
}

extension TimeSource {
  /// A source replaces those with less authority.
  fileprivate var authority: Int {
    switch self {
    case .download: 0
    case .file: 1
    case .unrecorded: 2
    case .canvasLate, .canvasOnTime: 3
    case .received: 4
    case .moodle, .gradescope, .blackboard, .brightspace, .server, .table: 5
    case .instructor: 6
    }
  }
}
