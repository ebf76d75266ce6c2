import ArgumentParser
import Foundation
import Grades
import Intake
import Records
import Registrar
import Reports

struct GradebookAdjustCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "adjust", abstract: "Add or subtract points manually.",
    discussion: "Adjustments add up. To undo one, add its opposite: 3 undoes -3.")

  @OptionGroup var options: GradebookOptions
  @Argument(help: "A student, all, section:NAME or team:NAME.") var student: String
  @Argument(help: "The week, such as week1.") var week: String
  @Argument(help: "The points to add or subtract, such as 2, -3 or -0.5.") var points: String
  @Option(help: "The reason, which is shown to the student and kept in the log.") var reason: String?

  func run() throws {
    let open = try options.open()
    let students = try open.students(student).map(\.id)
    let week = try open.week(week)
    guard let hundredths = Decimals.hundredths(points), hundredths != 0 else {
      throw UsageError("\"\(points)\" is not a valid number of points. Use a number such as 2, -3 or -0.5")
    }
    let reason = try GradebookReason.needed(reason)
    try GradebookReason.tellingChange(open, students, week) {
      try open.gradebook.adjust(students, week: week.week, hundredths: hundredths, reason: reason)
    }
  }
}

struct GradebookExtendCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "extend", abstract: "Extend the due date for a student, a team, a section or the class.",
    discussion: """
      The hard stop moves with the due date. The newest extension applies, and "none" restores the \
      class's due date. An extension never makes a deadline earlier. An extension given as a duration \
      moves with the class's due date. In a week with several due dates, a duration extends all of them, \
      and a date extends the last one before it.
      """)

  @OptionGroup var options: GradebookOptions
  @Argument(help: "A student, all, section:NAME or team:NAME.") var student: String
  @Argument(help: "The week, such as week1.") var week: String
  @Argument(help: "A duration, such as \"2 days\", or a new due date, such as 2026-10-09 23:59.")
  var time: [String]
  @Option(help: "The reason, which is kept in the log.") var reason: String?

  func run() throws {
    let open = try options.open()
    let students = try open.students(student).map(\.id)
    let week = try open.week(week)
    let reason = try GradebookReason.needed(reason)
    let text = time.joined(separator: " ")
    let due = try due(text, week, open)
    let words =
      due.map { "due \(TimeWords.text($0, in: open.settings.settings.timeZone))" } ?? "due with the class"
    try GradebookReason.tellingChange(open, students, week) {
      let milliseconds = due.map { Int($0.timeIntervalSince1970 * 1_000) }
      // An extension for a group must not take back a longer one that a member has.
      let longer = Set(
        try open.gradebook.extensions().filter {
          students.count > 1 && $0.week == week.week && $0.dueMilliseconds ?? .min > milliseconds ?? .max
        }.map(\.student)
      ).intersection(students)
      try open.gradebook.extend(
        students.filter { !longer.contains($0) }, week: week.week, dueMilliseconds: milliseconds,
        seconds: TypedDuration.seconds(text), words: words, reason: reason)
      Screen.say(
        "\(students.count == 1 ? students[0] : students.count.counted("student")), \(week.week): \(words).")
      if !longer.isEmpty {
        Screen.say(
          Screen.harmless(
            "These keep their own, longer extension: \(longer.sorted().joined(separator: ", "))"))
      }
    }
  }

  private func due(_ text: String, _ week: CourseWeek, _ open: OpenGradebook) throws -> Date? {
    let settings = open.settings.settings
    if text == "none" { return nil }
    let dues = settings.rules(of: week.week).dueDates(of: week).compactMap { $0 }
    if let seconds = TypedDuration.seconds(text) {
      guard let classDue = dues.last else {
        throw UsageError(
          "\(week.week) has no due date that \"\(text)\" could be added to: set one in \(SettingsFile.name)")
      }
      return TimeWords.adding(seconds, to: classDue, in: settings.timeZone)
    }
    let date = try open.date(text, option: "give a duration such as \"2 days\", a date, or none: ")
    guard let classDue = dues.first else {
      Screen.warn(
        "\(week.week) has no due date, so this extension has no effect until \(SettingsFile.name) sets one.")
      return date
    }
    guard date >= classDue else {
      throw UsageError(
        "\(TimeWords.text(date, in: settings.timeZone)) is before the class's due date, "
          + "\(TimeWords.text(classDue, in: settings.timeZone)). An extension cannot make a deadline earlier")
    }
    return date
  }
}

struct GradebookLogCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "log", abstract: "Show who changed what, when and why, oldest first.")

  @OptionGroup var options: GradebookOptions
  @Argument(help: "Only this student.") var student: String?
  @Option(help: "Only this week.") var week: String?
  @Option(help: "The number of recent changes to show.") var limit = 50

  func run() throws {
    let open = try options.read()
    let changes = try open.gradebook.changes(
      student: student.map { try open.student($0).id }, week: week.map { try open.week($0).week },
      limit: max(1, limit))
    for change in changes.reversed() {
      let date = Date(timeIntervalSince1970: Double(change.milliseconds) / 1_000)
      let whom = [change.student, change.week].compactMap { $0 }.joined(separator: " ")
      let reason = change.reason.isEmpty ? "" : " — \(change.reason)"
      let line =
        "\(TimeWords.text(date, in: open.settings.settings.timeZone))  \(change.who)  \(change.action) "
        + "\(whom.isEmpty ? "" : whom + ": ")\(change.words)\(reason)"
      Screen.say(Screen.harmless(line).replacing("\n", with: " "))
    }
    if changes.isEmpty { Screen.say("Nothing has changed yet.") }
    if changes.count == limit { Screen.note("To see older changes: --limit \(limit * 10)") }
  }
}

enum GradebookReason {
  /// Changes without a reason cannot be explained a year later.
  static func needed(_ reason: String?) throws -> String {
    guard let reason = reason?.trimmingCharacters(in: .whitespacesAndNewlines), !reason.isEmpty else {
      throw UsageError("give a short reason: --reason \"…\"")
    }
    return reason
  }

  /// Makes a change, and says what it did to the students' points.
  static func tellingChange(
    _ open: OpenGradebook, _ students: [String], _ week: CourseWeek, _ change: () throws -> Void
  ) throws {
    func points() throws -> [String: String] {
      Dictionary(try open.grades(of: week).rows.map { ($0.student.id, $0.weeks.first?.shortWords ?? "–") }) {
        $1
      }
    }
    let old = try points()
    try change()
    let new = try points()
    let shown = students.filter { students.count == 1 || old[$0] != new[$0] }
    for student in shown {
      let (before, after) = (old[student] ?? "–", new[student] ?? "–")
      Screen.say(
        before == after
          ? "\(student) has \(after) in \(week.week), as before."
          : "\(student) has \(after) in \(week.week); before: \(before).")
    }
    if students.count != 1 { Screen.say("\(shown.count) of \(students.count.counted("grade")) changed.") }
  }
}
