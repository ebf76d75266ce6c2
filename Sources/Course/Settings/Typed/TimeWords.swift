import Foundation
import Localization

/// Times as people write and read them.
public enum TimeWords {
  /// A moment plus a duration whose whole days are calendar days: across a change to or from daylight saving time, a
  /// deadline stays at the same time of day.
  public static func adding(_ seconds: Int, to date: Date, in timeZone: TimeZone) -> Date {
    guard seconds >= 86_400 else { return date.addingTimeInterval(TimeInterval(seconds)) }
    let days = calendar(timeZone).date(byAdding: .day, value: seconds / 86_400, to: date) ?? date
    return days.addingTimeInterval(TimeInterval(seconds % 86_400))
  }

  /// The moments that a recorded time can mean: itself and, if the course's zone has changed, its time of day in the new zone.
  ///
  /// - Parameter former: The course's zone when the time was given without one; nil if it named its own.
  package static func readings(of date: Date, givenIn former: TimeZone?, now current: TimeZone) -> [Date] {
    guard let former, former != current else { return [date] }
    let parts = calendar(former).dateComponents([.year, .month, .day, .hour, .minute, .second], from: date)
    guard let other = calendar(current).date(from: parts), abs(other.timeIntervalSince(date)) >= 1 else {
      return [date]
    }
    return [date, other]
  }

  /// How many calendar days after `start` have begun by `end`.
  package static func daysBegun(from start: Date, to end: Date, in timeZone: TimeZone) -> Int {
    var days = max(0, Int(end.timeIntervalSince(start)) / 86_400 - 1)
    while adding(days * 86_400, to: start, in: timeZone) < end { days += 1 }
    return days
  }

  /// "2026-10-05 23:59"
  public static func text(_ date: Date, in timeZone: TimeZone) -> String {
    let parts = calendar(timeZone).dateComponents([.year, .month, .day, .hour, .minute], from: date)
    func digits(_ number: Int?, _ count: Int) -> String {
      let text = String(number ?? 0)
      return String(repeating: "0", count: max(0, count - text.count)) + text
    }
    return "\(digits(parts.year, 4))-\(digits(parts.month, 2))-\(digits(parts.day, 2)) "
      + "\(digits(parts.hour, 2)):\(digits(parts.minute, 2))"
  }

  /// The seconds of a moment, with two digits.
  package static func seconds(of date: Date) -> String {
    let seconds = Int(date.timeIntervalSince1970.rounded(.down)) % 60
    return seconds < 10 ? "0\(seconds)" : "\(seconds)"
  }

  /// "3 days 4 h", "25 min": the two largest units, rounded down.
  public static func duration(seconds: Int) -> Text {
    let (days, hours, minutes) = (seconds / 86_400, seconds / 3_600 % 24, seconds / 60 % 60)
    let whole: Text = days == 1 ? "1 day" : "\(days) days"
    if days > 0 { return hours > 0 ? "\(whole) \(hours) h" : whole }
    if hours > 0 { return minutes > 0 ? "\(hours) h \(minutes) min" : "\(hours) h" }
    return minutes > 0 ? "\(minutes) min" : "\(seconds) s"
  }

  static func calendar(_ timeZone: TimeZone) -> Calendar {
    var calendar = Calendar(identifier: .gregorian)
    calendar.timeZone = timeZone
    return calendar
  }
}
