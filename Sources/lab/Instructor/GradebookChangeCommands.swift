import ArgumentParser
import Foundation
import Grading
import Records
import Reports

struct GradebookAdjustCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "adjust", abstract: "Add or subtract points manually.",
    discussion: "Adjustments add up. To undo one, add its opposite: 3 undoes -3.")

  @OptionGroup var options: GradebookOptions
  @Argument(help: "The student.") var student: String
  @Argument(help: "The week, such as week1.") var week: String
  @Argument(help: "The points to add or subtract, such as 2, -3 or -0.5.") var points: String
  @Option(help: "The reason, which is shown to the student and kept in the log.") var reason: String?

  func run() throws {
    let open = try options.open()
    let student = try open.student(student)
    let week = try open.week(week)
    guard let hundredths = Decimals.hundredths(points), hundredths != 0 else {
      throw UsageError("\"\(points)\" is not a valid number of points. Use a number such as 2, -3 or -0.5")
    }
    let reason = try GradebookReason.needed(reason)
    try GradebookReason.tellingChange(open, student, week) {
      try open.gradebook.adjust(student.id, week: week.week, hundredths: hundredths, reason: reason)
    }
  }
}

struct GradebookExtendCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "extend", abstract: "Extend a student's due date.",
    discussion: """
      The hard stop moves with the due date. The newest extension applies, and "none" restores the \
      class's due date. An extension never makes a deadline earlier. An extension given as a duration \
      moves with the class's due date.
      """)

  @OptionGroup var options: GradebookOptions
  @Argument(help: "The student.") var student: String
  @Argument(help: "The week, such as week1.") var week: String
  @Argument(help: "A duration, such as \"2 days\", or a new due date, such as 2026-10-09 23:59.")
  var time: [String]
  @Option(help: "The reason, which is kept in the log.") var reason: String?

  func run() throws {
    let open = try options.open()
    let student = try open.student(student)
    let week = try open.week(week)
    let reason = try GradebookReason.needed(reason)
    let text = time.joined(separator: " ")
    let due = try due(text, week, open)
    let words =
      due.map { "due \(TimeWords.text($0, in: open.settings.settings.timeZone))" } ?? "due with the class"
    try GradebookReason.tellingChange(open, student, week) {
      try open.gradebook.extend(
        student.id, week: week.week, dueMilliseconds: due.map { Int($0.timeIntervalSince1970 * 1_000) },
        seconds: TypedDuration.seconds(text), words: words, reason: reason)
      Screen.say("\(student.id), \(week.week): \(words).")
    }
  }

  private func due(_ text: String, _ week: CourseWeek, _ open: OpenGradebook) throws -> Date? {
    let settings = open.settings.settings
    if text == "none" { return nil }
    let classDue = settings.rules(of: week.week).due
    if let seconds = TypedDuration.seconds(text) {
      guard let classDue else {
        throw UsageError(
          "\(week.week) has no due date that \"\(text)\" could be added to: set one in \(SettingsFile.name)")
      }
      return TimeWords.adding(seconds, to: classDue, in: settings.timeZone)
    }
    let date = try open.date(text, option: "give a duration such as \"2 days\", a date, or none: ")
    guard let classDue else {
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

  /// Makes a change, and says what it did to the student's points.
  static func tellingChange(
    _ open: OpenGradebook, _ student: Student, _ week: CourseWeek, _ change: () throws -> Void
  ) throws {
    func points() throws -> String {
      try open.grades().row(of: student.id)?.weeks.first { $0.week == week.week }?.shortWords ?? "–"
    }
    let before = try points()
    try change()
    let after = try points()
    Screen.say(
      before == after
        ? "\(student.id) has \(after) in \(week.week), as before."
        : "\(student.id) has \(after) in \(week.week); before: \(before).")
  }
}
