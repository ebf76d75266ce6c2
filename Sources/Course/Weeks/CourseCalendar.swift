import Curriculum
import Foundation
import Localization
import Settings
import WeekSupport

/// A ready plan for a term or a workshop: which stages are due after each week or day.
public struct CourseCalendar: Sendable {
  /// Every calendar. No stage comes before one that it needs.
  public static let all: [CourseCalendar] = [
    CourseCalendar(name: "4", periods: [["1A", "2A"], ["1B"], ["1C", "3C"], ["3B", "4A", "3F"]]),
    CourseCalendar(
      name: "8",
      periods: [
        ["1A", "2A"], ["1B"], ["1C", "2B"], ["1E"], ["2C", "3B"], ["3C", "4B"], ["3D", "4A"], ["4E", "3A"],
      ]),
    CourseCalendar(
      name: "14",
      periods: [
        ["1A", "2A"], ["1B"], ["1C", "2B"], ["1D"], ["1E"], ["2C", "3F"], ["2D"], ["2E"], ["3A", "3B"],
        ["3C", "3E"],
        ["3D", "4A"], ["4B", "4E"], ["4C"], ["4D"],
      ], hasBonus: true),
    CourseCalendar(name: "workshop", periods: [["1A"], ["2A", "4A"]], isDaily: true),
  ]

  /// The instructor guide's table of all calendars, as Markdown.
  public static var table: String {
    let header = ["Week or day"] + all.map { "\($0.length) (\($0.stages.reduce(0) { $0 + $1.hours }) h)" }
    let rows = (0..<(all.map(\.periods.count).max() ?? 0)).map { index in
      ["\(index + 1)"] + all.map { $0.periods.dropFirst(index).first?.joined(separator: ", ") ?? "" }
    }
    return ([header, header.map { _ in "---" }] + rows).map { "| " + $0.joined(separator: " | ") + " |\n" }
      .joined()
  }

  /// What `--calendar` calls it.
  public let name: String
  /// The ids of the stages that are due at the end of each week or day.
  public let periods: [[String]]
  var isDaily: Bool = false
  /// Whether the bonus stages count. They are due with the last assignment.
  var hasBonus: Bool = false

  private var length: String { "\(periods.count) \(isDaily ? "days" : "weeks")" }

  private var stages: [Stage] { Suites.core.flatMap(\.stages).filter { periods.joined().contains($0.id) } }

  /// A complete `course.yaml`. Its dates are local times, so they stay right if the time zone is edited.
  ///
  /// - Parameter start: Any moment on the first day.
  public func settings(startingOn start: Date, in timeZone: TimeZone) -> String {
    // Days are counted in UTC, where each has 24 hours.
    let first = start.addingTimeInterval(TimeInterval(timeZone.secondsFromGMT(for: start)))
    func day(_ offset: Int) -> Substring {
      TimeWords.text(first.addingTimeInterval(TimeInterval(offset * 86_400)), in: .gmt).prefix(10)
    }
    func due(_ period: Int) -> String { "    due: \(day(period * (isDaily ? 1 : 7) - 1)) 23:59" }

    let assignments = zip(1..., periods).flatMap { number, ids in
      let comments = stages.filter { ids.contains($0.id) }.map {
        "    # \($0.id) \($0.title.english): \($0.maxPoints) points, about \($0.hours) h"
      }
      return ["  \(isDaily ? "day" : "hw")\(number):"] + comments + [
        "    stages: [\(ids.joined(separator: ", "))]", due(number),
      ]
    }
    let weeks = Suites.core.flatMap { suite in
      let dropped = suite.stages.filter { !periods.joined().contains($0.id) && !(hasBonus && $0.isBonus) }
      return ["  \(suite.week):"] + (hasBonus ? [due(periods.count)] : [])
        + (dropped.isEmpty ? [] : ["    stages:"])
        + dropped.map { "      \($0.id): {points: 0}" }
    }
    return """
      # \(length) from \(day(0)), worth \(stages.reduce(0) { $0 + $1.maxPoints }) points. Save this file as course.yaml.
      # Assign week0 before the first class. For all keys, see: lab read settings

      course: Distributed Systems
      time_zone: \(timeZone.identifier)  # of all dates in this file
      percent_a_day: \(isDaily ? 0 : 10)%  # of the earned points, lost per started late day
      hard_stop: 3 days  # later submissions do not count

      assignments:
      \(assignments.joined(separator: "\n"))

      # \(hasBonus ? "The bonus stages are due on the last day." : "The stages that this calendar leaves out.")
      weeks:
      \(weeks.joined(separator: "\n"))

      """
  }
}
