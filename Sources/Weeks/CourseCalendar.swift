import Curriculum
import Foundation
import Localization
import Settings
import WeekSupport

/// A ready plan for a term or a workshop: which stages are due after each week, day or evening.
public struct CourseCalendar: Sendable {
  /// What one assignment's time is. The raw value starts the assignment's name.
  enum Period: String {
    case week = "hw"
    case day
    /// One meeting per week. What is left of its stage is homework.
    case evening

    var days: Int { self == .day ? 1 : 7 }
  }

  /// Every calendar. No stage comes before one that it needs or builds on.
  public static let all: [CourseCalendar] = [
    CourseCalendar(name: "4", periods: [["1A", "2A"], ["1B"], ["1C", "4A"], ["3B", "3C", "3F"]]),
    CourseCalendar(
      name: "8",
      periods: [
        ["1A", "2A"], ["1B"], ["1C", "1E"], ["2B", "2C"], ["3A", "3B"], ["3C", "3D"], ["4A", "4B"], ["4E"],
      ]),
    CourseCalendar(
      name: "14",
      periods: [
        ["1A"], ["1B"], ["1C", "1D"], ["1E"], ["2A", "2B"], ["2C"], ["2D"], ["2E"], ["3A", "3B"],
        ["3C", "3E"], ["3D", "3F"], ["4A", "4B"], ["4C", "4E"], ["4D"],
      ], hasBonus: true),
    CourseCalendar(name: "workshop", periods: [["1A"], ["2A", "4A"]], period: .day),
    CourseCalendar(name: "day", periods: [["1A"]], period: .day, extras: ["2A"]),
    CourseCalendar(name: "evenings", periods: [["1A"], ["2A"], ["3B"], ["4A"]], period: .evening),
  ]

  /// By stage, the stages whose code it can reuse or whose ideas its handout assumes, apart from its `needs`.
  ///
  /// Its tests do not need them, so a calendar may leave them out. It must not put them later.
  public static let buildsOn: [String: [String]] = [
    "1E": ["1D"], "1F": ["1D", "1E"], "2D": ["2A"], "2F": ["2D", "2E"], "3D": ["3C"], "3F": ["3C"],
    "3G": ["3C", "3D"], "4B": ["4A"], "4C": ["4A", "4B"],
  ]

  /// The instructor guide's table of all calendars, as Markdown.
  public static var table: String {
    let rows = all.map { calendar in
      let assignments = calendar.periods.map { $0.joined(separator: ", ") }.joined(separator: "; ")
      return "| `\(calendar.name)` | \(hours(of: calendar.stages)) | \(assignments) |\n"
    }
    return "| Calendar | Hours | Assignments |\n| --- | --- | --- |\n" + rows.joined()
  }

  /// What `--calendar` calls it.
  public let name: String
  /// The ids of the required stages that are due at the end of each week, day or evening.
  public let periods: [[String]]
  var period: Period = .week
  /// Whether the suites' bonus stages count. They are due with the last assignment.
  var hasBonus: Bool = false
  /// The ids of stages that are a bonus for participants who finish early. They are an assignment of their own, so
  /// that the others can hand in without starting their week.
  var extras: [String] = []

  private var length: String { "\(periods.count) \(period)\(periods.count == 1 ? "" : "s")" }

  private var stages: [Stage] { Suites.core.flatMap(\.stages).filter { periods.joined().contains($0.id) } }

  private var assignments: [(name: String, stages: [Stage])] {
    let required = zip(1..., periods).map { ("\(period.rawValue)\($0)", $1) }
    return (required + (extras.isEmpty ? [] : [("bonus", extras)])).map { name, ids in
      (name, Suites.core.flatMap(\.stages).filter { ids.contains($0.id) })
    }
  }

  /// The introduction and the stages in their order. A whole week has its name instead.
  private var topics: [String] {
    let bonuses = hasBonus ? Suites.core.flatMap(\.stages).filter(\.isBonus).map(\.id) : []
    let ids = periods.joined() + extras + bonuses
    return ids.reduce(into: [Week.week0.suite.week]) { names, id in
      let whole = Suites.core.first {
        $0.stages.contains { $0.id == id } && $0.stages.allSatisfy { ids.contains($0.id) }
      }
      if !names.contains(whole?.week ?? id) { names.append(whole?.week ?? id) }
    }
  }

  /// The lines of the section `weeks`, given the line with the last due date.
  private func weekLines(lastDue: String) -> [String] {
    let introduction = Week.week0.suite
    let warmUp =
      ["  \(introduction.week):  # a warm-up; remove this entry to count its points", "    stages:"]
      + introduction.stages.map { "      \($0.id): {points: 0}" }
    return warmUp
      + Suites.core.flatMap { suite -> [String] in
        if hasBonus { return ["  \(suite.week):  # its bonus stages are due on the last day", lastDue] }
        let optional = suite.stages.filter { extras.contains($0.id) }.map { "      \($0.id): {required: no}" }
        return optional.isEmpty ? [] : ["  \(suite.week):", "    stages:"] + optional
      }
  }

  private static func hours(of stages: [Stage]) -> Int { stages.reduce(0) { $0 + $1.hours } }

  /// A complete `course.yaml`. Its dates are local times, so they stay right if the time zone is edited.
  ///
  /// - Parameter start: Any moment on the first day.
  public func settings(startingOn start: Date, in timeZone: TimeZone) -> String {
    // Days are counted in UTC, where each has 24 hours.
    let first = start.addingTimeInterval(TimeInterval(timeZone.secondsFromGMT(for: start)))
    func day(_ offset: Int) -> Substring {
      TimeWords.text(first.addingTimeInterval(TimeInterval(offset * 86_400)), in: .gmt).prefix(10)
    }
    func due(_ number: Int) -> String { "    due: \(day(number * period.days - 1)) 23:59" }

    let assigned = zip(1..., assignments).flatMap { number, assignment in
      let meeting = period == .evening ? "  # meets on \(day((number - 1) * period.days))" : ""
      let comments = assignment.stages.map {
        "    # \($0.id) \($0.title.english): \($0.maxPoints)\(extras.contains($0.id) ? " bonus" : "") points, about \($0.hours) h"
      }
      return ["  \(assignment.name):\(meeting)"] + comments + [
        "    stages: [\(assignment.stages.map(\.id).joined(separator: ", "))]",
        due(min(number, periods.count)),
      ]
    }
    let results =
      period == .week ? "" : "\nresults: at_once  # lab serve shows each result as soon as it is graded"
    return """
      # \(length) from \(day(0)), worth \(stages.reduce(0) { $0 + $1.maxPoints }) points. Save this file as course.yaml.
      # Assign week0 before the first class. For all keys, type: lab gradebook --settings

      course: Distributed Systems \(day(0)) (\(name))  # unlike your other courses' names; keep it during the term
      topics: [\(topics.joined(separator: ", "))]  # what the course has, in its order
      time_zone: \(timeZone.identifier)  # of all dates in this file
      percent_a_day: \(period == .week ? 10 : 0)%  # of the earned points, lost per started late day
      hard_stop: 3 days  # later submissions do not count\(results)
      # grader_versions: {python: 3.11, swift: 6.2}  # what you grade with; lab warns students about newer code

      assignments:
      \(assigned.joined(separator: "\n"))

      weeks:
      \(weekLines(lastDue: due(periods.count)).joined(separator: "\n"))

      """
  }
}
