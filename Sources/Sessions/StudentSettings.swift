import CourseFiles
import Foundation
import Grades
import Localization
import Platform
import Records
import Reports
import Runner

/// The instructor's settings as a student sees them: the points, what is due when, and what lateness costs.
package struct StudentSettings {
  /// The settings; the defaults if the student has none.
  package let settings: CourseSettings
  private let weeks: [CourseWeek]
  private let exists: Bool

  /// Reads `course.yaml` in the course folder, or else the one that came with the student archive.
  package init(in course: Course, suites: [Suite]) throws {
    let all = suites.map(CourseWeek.init)
    let path = try [course.folder, CourseFiles.folder()].map {
      $0.appendingPathComponent(CourseSettings.fileName).path
    }
    .first(where: FileManager.default.fileExists)
    exists = path != nil
    settings = try path.map { try Self.settings(at: $0, weeks: all) } ?? CourseSettings()
    weeks = settings.graded(all)
  }

  private static func settings(at path: String, weeks: [CourseWeek]) throws -> CourseSettings {
    do {
      let text = try DecodedText(InputData.contents(ofFile: path)).text
      return try CourseSettings(text, file: CourseSettings.fileName, course: weeks)
    } catch let problem as FileProblem {
      throw SettingsError(file: path, line: problem.line, words: problem.reason)
    }
  }

  /// What each stage is worth, by its id.
  package var worth: [String: StageWorth] {
    Dictionary(
      weeks.flatMap { week in week.stages.map { ($0.id, settings.rules(of: week.week).worth(of: $0)) } }
    ) { $1 }
  }

  /// The total that the student's test results would give, the due dates, and the late policy.
  package func lines(for report: StatusReport, now: Date = Date()) -> [String] {
    guard exists else { return [] }
    let total = CourseTotal(weeks, settings: settings)
    let points = report.weeks.map { week in
      (
        week.suite.week,
        week.hundredths + (settings.rules(of: week.suite.week).addsBonus ? week.bonusHundredths : 0)
      )
    }
    let sum = Decimals.text(hundredths: total.hundredths(of: Dictionary(points) { $1 }))
    var lines = [
      Screen.paint(Screen.harmless(settings.course), .bold),
      "  Your tests give \(sum) of \(total.maxPoints) points in the course. Grading uses other seeds, and may add scenarios.",
    ]
    if let shares = total.shares { lines.append("  Weights: \(shares)") }
    if weeks.contains(where: { !settings.rules(of: $0.week).addsBonus }) {
      let names = weeks.filter { !settings.rules(of: $0.week).addsBonus }.map(\.week).joined(separator: ", ")
      lines.append("  Bonus points do not count in \(names).")
    }
    return lines + dueLines(now: now) + lateLines
  }

  private func dueLines(now: Date) -> [String] {
    let deadlines: [(due: Date, work: String)] = weeks.flatMap { week -> [(due: Date, work: String)] in
      let rules = settings.rules(of: week.week)
      let dues = rules.dueDates(of: week)
      return dues.compactMap { $0 }.map { due in
        let ids = week.stages.filter { rules.due(ofStage: $0.id) == due && rules.worth(of: $0).points > 0 }
          .map(\.id)
        return (due, ([week.week] + (dues.count > 1 ? ids : [])).joined(separator: " "))
      }
    }.sorted { $0.due < $1.due }
    guard let width = deadlines.map(\.work.count).max() else { return [] }
    return ["", "Due dates (\(settings.timeZone.identifier))"]
      + deadlines.map { due, work in
        let time = TimeWords.duration(seconds: Int(abs(due.timeIntervalSince(now))))
        let distance = due < now ? "\(time) ago" : "\(time) from now"
        return
          "  \(TimeWords.text(due, in: settings.timeZone))  \(Screen.pad(work, width))  \(distance.localized)"
      }
  }

  /// The weeks with the same policy share its lines.
  private var lateLines: [String] {
    var groups: [(policy: [String], weeks: [String])] = []
    for week in weeks where settings.rules(of: week.week).dueDates(of: week)[0] != nil {
      let policy = policy(settings.rules(of: week.week))
      if let index = groups.firstIndex(where: { $0.policy == policy }) {
        groups[index].weeks.append(week.week)
      } else {
        groups.append((policy, [week.week]))
      }
    }
    return groups.flatMap {
      ["", "Late work in \($0.weeks.joined(separator: ", "))"] + $0.policy.map { "  " + $0 }
    }
  }

  private func policy(_ rules: WeekRules) -> [String] {
    var lines: [String] = []
    if rules.percentADay > 0 {
      let percent = Decimals.text(hundredths: Int((rules.percentADay * 100).rounded()))
      lines.append("Each started day costs \(percent) % of the points that you earn.")
      if rules.graceSeconds > 0 {
        lines.append("There is a grace period of \(TimeWords.duration(seconds: rules.graceSeconds)).")
      }
      if settings.freeDays > 0 {
        lines.append("Late days that cost nothing, for the whole course: \(settings.freeDays).")
      }
    } else if rules.hardStopSeconds != 0 {
      lines.append("It costs no points.")
    }
    if let stop = rules.hardStopSeconds {
      lines.append(
        stop == 0
          ? "Late work does not count."
          : "Work that is more than \(TimeWords.duration(seconds: stop)) late does not count.")
    }
    return lines
  }
}
