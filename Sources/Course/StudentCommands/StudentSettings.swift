import CourseFiles
import CourseFolder
import Curriculum
import Foundation
import Languages
import Localization
import Platform
import Settings
import SharedRecords
import Synchronization
import TerminalOutput
import TestReports

/// The instructor's settings as a student sees them: the points, what is due when, and what lateness costs.
package struct StudentSettings {
  /// The settings; the defaults if the student has none.
  package let settings: CourseSettings
  package let schedule: Schedule
  /// Whether there is a `course.yaml`.
  package let exists: Bool
  /// The units that the course consists of, in its order, each without the stages that it leaves out.
  package let units: [Suite]

  private static let hasWarned: Atomic<Bool> = Atomic(false)

  /// Reads the first `course.yaml` of these: from the workshop's server, the course folder's, the copy that the folder
  /// remembers, and the student archive's.
  package init(in course: Course, suites: [Suite]) throws {
    let remembered = RememberedCourse(of: course).file
    guard
      let file = try Self.ownFile(of: course)
        ?? Self.firstExisting([remembered, RememberedCourse.installedFile()])
    else {
      self.init(defaultsFor: suites)
      return
    }
    // These were valid when they were written, so an unknown name there is an exercise that this lab lacks.
    let wasChecked = file.path == remembered.path || file.path.parentPath == course.workshopFolder.path
    let settings = try Self.settings(
      at: file.path, weeks: suites.map(CourseWeek.init), wasChecked: wasChecked)
    let ownDues = OwnDueDates.milliseconds(in: course).mapValues {
      Date(timeIntervalSince1970: Double($0) / 1_000)
    }
    self.init(settings, suites: suites, exists: true, ownDues: ownDues)
  }

  /// The settings of a course without `course.yaml`.
  package init(defaultsFor suites: [Suite]) { self.init(CourseSettings(), suites: suites, exists: false) }

  private init(_ settings: CourseSettings, suites: [Suite], exists: Bool, ownDues: [String: Date] = [:]) {
    self.settings = settings
    self.exists = exists
    schedule = Schedule(settings, weeks: suites.map(CourseWeek.init), ownDues: ownDues)
    units = settings.units(among: suites)
  }

  /// The settings that a course folder has received from a server or from the student, which replace the installed ones.
  static func ownFile(of course: Course) -> URL? {
    firstExisting(
      [course.workshopFolder, course.folder].map { $0.appendingPathComponent(CourseSettings.fileName) })
  }

  private static func firstExisting(_ files: [URL]) -> URL? {
    files.first { FileManager.default.fileExists(atPath: $0.path) }
  }

  /// The settings, or the defaults if they cannot be read, because that must not keep a student from working.
  ///
  /// The mistake is reported once per command.
  package static func orDefaults(in course: Course, suites: [Suite]) -> StudentSettings {
    do { return try StudentSettings(in: course, suites: suites) } catch {
      if !hasWarned.exchange(true, ordering: .relaxed) {
        Screen.warn(
          Text(describing: error) + "\n"
            + "lab continues without the course's settings. Ask your instructor for a correct course.yaml.")
      }
      return StudentSettings(defaultsFor: suites)
    }
  }

  private var weeks: [CourseWeek] { schedule.course }

  /// A missing exercise is skipped, but a name that looks like a mistyped one is an error.
  private static func settings(at path: String, weeks: [CourseWeek], wasChecked: Bool) throws
    -> CourseSettings
  {
    let text = try FileText.ofSettings(at: path)
    let settings = try CourseSettings(
      text, file: CourseSettings.fileName, course: weeks, skipsUnknownWork: true)
    let hasTypo = settings.skippedNames.contains { name in
      name.lowercased().hasPrefix("week") || name.first?.isNumber == true
        || NearestName.of(name, among: weeks.map(\.week)) != nil
    }
    return wasChecked || !hasTypo
      ? settings : try CourseSettings(text, file: CourseSettings.fileName, course: weeks)
  }

  /// The name of the unit that a new student starts.
  package var firstUnit: String { units.first?.week ?? CourseFiles.introduction }

  /// Whether the course accepts that unit in several programming languages.
  var hasLanguageChoice: Bool { units.first.map { settings.languages(of: $0).count > 1 } ?? false }

  /// Whether the course lists its topics.
  package var hasTopics: Bool { settings.topics != nil }

  /// Whether a unit is outside the course's topics.
  package func isPractice(_ week: String) -> Bool { !units.contains { $0.week == week } }

  /// Whether a stage is among the course's topics, or one of them needs it.
  package func includes(stage id: String) -> Bool { units.contains { $0.stages.contains { $0.id == id } } }

  /// Warns if the course does not accept a week in the suite's language. It is not an error, because the instructor can make an exception.
  package func warnUnlessAccepted(_ suite: Suite) {
    let accepted = settings.languages(of: suite).map(\.name)
    guard !accepted.contains(suite.language.name) else { return }
    guard suite.language.id != ProgrammingLanguages.other.id else {
      return Screen.say(
        "Work in another language is for practice, and is not graded. The handouts show their files and code in Python. Begin with: lab read json-protocol"
      )
    }
    Screen.warn(
      "your course accepts \(suite.week) only in \(accepted.joined(separator: ", ")). Work in \(suite.language.name) is not graded unless your instructor makes an exception."
    )
  }

  /// What each stage is worth, by its id.
  package var worth: [String: StageWorth] {
    Dictionary(
      weeks.flatMap { week in week.stages.map { ($0.id, settings.rules(of: week.week).worth(of: $0)) } }
    ) { $1 }
  }

  /// The total that the student's test results would give, the due dates, and the late policy.
  ///
  /// - Parameter marks: The points that the student may see in work that a person marks, in hundredths, by assignment.
  package func lines(for report: StatusReport, marks: [String: Int] = [:], now: Date = Date()) -> [String] {
    guard exists else { return [] }
    let total = CourseTotal(schedule)
    let sum = Decimals.text(hundredths: totalHundredths(in: report))
    var lines: [Text] = [
      Screen.paint(Text(verbatim: schedule.name), .bold),
      "  Your tests give \(sum) of \(total.maxPoints) points in the course. Grading uses other seeds, and may add scenarios.",
    ]
    let practice = report.weeks.map(\.suite.week).filter(isPractice)
    if !practice.isEmpty {
      lines.append("  For practice, without points in the course: \(practice.joined(separator: ", "))")
    }
    if let shares = total.shares() { lines.append("  Weights: \(shares)") }
    if weeks.contains(where: { !$0.isMarked && !settings.rules(of: $0.week).addsBonus }) {
      let names = weeks.filter { !$0.isMarked && !settings.rules(of: $0.week).addsBonus }.map(\.week).joined(
        separator: ", ")
      lines.append("  Bonus points do not count in \(names).")
    }
    return (lines + dueLines(for: report, marks: marks, now: now) + lateLines).map(\.localized)
  }

  /// The course total that the student's test results would give, in hundredths of a point.
  func totalHundredths(in report: StatusReport) -> Int {
    let points = Dictionary(
      report.weeks.flatMap { week in
        week.stages.filter { !$0.worth.isBonus || settings.rules(of: week.suite.week).addsBonus }
          .map { ($0.stage.id, $0.hundredths) }
      }
    ) { $1 }
    return CourseTotal(schedule).hundredths { $0.stages.reduce(0) { $0 + (points[$1] ?? 0) } }
  }

  /// The first assignment with stages that is not due yet, among those that have a week. A mere bonus comes last.
  package func nextAssignment(with week: String? = nil, now: Date = Date()) -> GradeItem? {
    let open = schedule.assignmentsWithPoints.filter {
      $0.kind != .marked && $0.rules.due ?? .distantPast > now && week.map($0.weeks.contains) ?? true
    }
    return open.first { $0.maxPoints > 0 } ?? open.first
  }

  private func dueLines(for report: StatusReport, marks: [String: Int], now: Date) -> [Text] {
    let rows = schedule.assignmentsWithPoints.filter { $0.rules.due != nil || $0.scope.assignment != nil }.map
    { item in
      let hundredths = item.kind == .marked ? marks[item.name] : report.requiredHundredths(of: item.stages)
      let earned = hundredths.map(Decimals.text(hundredths:)) ?? "–"
      let work = [item.name] + (item.scope.stages ?? [])
      let bonus = report.weeks.flatMap(\.stages).filter { item.stages.contains($0.stage.id) }.map(
        \.hundredths)
      let points =
        item.maxPoints > 0
        ? "\(earned)/\(item.maxPoints)"
        : "+\(Decimals.text(hundredths: bonus.reduce(0, +)))/\(item.maxBonusPoints)"
      return (due: item.rules.due, work: work.joined(separator: " "), points: points)
    }
    guard let width = rows.map(\.work.count).max() else { return [] }
    let layout = TableLayout(widths: [16, width, 9], gap: 2)
    let lines = rows.map { row -> Text in
      let distance = row.due.map { due -> Text in
        let time = TimeWords.duration(seconds: Int(abs(due.timeIntervalSince(now))))
        return due < now ? "\(time) ago" : "\(time) from now"
      }
      let date = row.due.map { TimeWords.text($0, in: settings.timeZone) } ?? "–"
      return Text(verbatim: "  " + layout.line([date, row.work, row.points, distance?.localized ?? ""]))
    }
    let next: [Text] =
      nextAssignment(now: now).map { ["  Pack the next assignment with: lab submit \($0.name)"] } ?? []
    return ["", "Assignments (\(settings.timeZone.identifier))"] + lines + next
  }

  /// The work with the same policy shares its lines.
  private var lateLines: [Text] {
    var groups: [(policy: [Text], names: [String])] = []
    for item in schedule.assignmentsWithPoints where item.rules.due != nil && item.kind != .marked {
      let policy = policy(item.rules)
      let name = settings.assignments.isEmpty ? item.scope.week : item.name
      guard let index = groups.firstIndex(where: { $0.policy == policy }) else {
        groups.append((policy, [name]))
        continue
      }
      if !groups[index].names.contains(name) { groups[index].names.append(name) }
    }
    return groups.flatMap {
      ["", "Late work in \($0.names.joined(separator: ", "))"] + $0.policy.map { "  " + $0 }
    }
  }

  private func policy(_ rules: WeekRules) -> [Text] {
    var lines: [Text] = []
    if rules.percentADay > 0 {
      let percent = Decimals.text(hundredths: Int((rules.percentADay * 100).rounded()))
      lines.append("Each started day costs \(percent) % of the points that you earn.")
      if rules.maxPenaltyPercent < 100 {
        lines.append(
          "Lateness costs at most \(Decimals.text(hundredths: Int((rules.maxPenaltyPercent * 100).rounded()))) % in all."
        )
      }
      if rules.graceSeconds > 0 {
        lines.append("There is a grace period of \(TimeWords.duration(seconds: rules.graceSeconds)).")
      }
      if settings.freeDays > 0 {
        lines.append("Late days that cost nothing, for the whole course: \(settings.freeDays).")
        if let limit = rules.maxFreeDays, limit < settings.freeDays {
          lines.append("Of these, one assignment can use at most \(limit).")
        }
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
