import Foundation
import Grades
import Intake
import Platform
import Records
import Reports

/// Tells the instructor about every grade that changed.
///
/// The gradebook stores the grades as they were last reported. So the report does not depend on what changed them, and the next
/// command makes up for one that was interrupted.
extension OpenGradebook {
  /// Runs `body`, and then prints the grades that it changed, also if it throws.
  package func reportingChanges(on stream: Screen.Stream = .output, _ body: () throws -> Void) throws {
    let result = Result { try body() }
    let report = Result { try reportChanges(on: stream) }
    try result.get()
    try report.get()
  }

  func reportChanges(on stream: Screen.Stream) throws {
    try reportChanges { Screen.say(Screen.harmless($0).replacing("\n", with: " "), on: stream) }
  }

  /// Passes on the lines about the grades that changed since the last report, and then records today's grades as reported.
  package func reportChanges(to show: (String) -> Void) throws {
    var last = try gradebook.lastReport()
    let (records, now) = (try gradebook.classRecords(), Date())
    let course = suites.map(CourseWeek.init)
    let current = ClassGrades(records, settings: settings.settings, weeks: course, now: now)
    let text = try gradebook.latestSettings()
    guard text ?? "" != settings.text else { return try report(current, since: &last, to: show) }

    // What happened under the earlier settings comes first, so that each change gets its own cause.
    let former = (try? CourseSettings(text ?? "", file: SettingsFile.name, course: course)).map {
      ClassGrades(records, settings: $0, weeks: course, now: now)
    }
    if let former { try report(former, since: &last, to: show) }
    let changes = GradeChanges(current, since: last.grades, formerNames: former?.columns.map(\.name) ?? [])
    let report = ChangeReport(changes, cause: { _, _ in "\(SettingsFile.name) changed" }, option: option)
    if !changes.students.isEmpty || (text != nil && former?.settings != current.settings) {
      show(
        "\(SettingsFile.name) has changed, and with it the grades of \(changes.students.count.counted("student"))."
      )
      for week in current.columns {
        let before = former?.columns.first { $0.name == week.name }?.maxPoints ?? 0
        if before != week.maxPoints { show("  \(week.name) has \(week.maxPoints) points; before: \(before)") }
      }
      for line in report.lines + [""] { show(line) }
    }
    try ifWritable {
      try gradebook.useSettings(settings.text)
      try gradebook.recordReport(of: changes.updates, logging: report.log)
    }
  }

  private func report(_ grades: ClassGrades, since last: inout LastReport, to show: (String) -> Void) throws {
    let changes = GradeChanges(grades, since: last.grades)
    let report = ChangeReport(changes, cause: ChangeCauses(last.changes ?? []).cause, option: option)
    if !changes.students.isEmpty {
      for line in ["", "Grades changed for \(changes.students.count.counted("student")):"] + report.lines {
        show(line)
      }
    }
    guard !changes.updates.isEmpty || last.changes?.isEmpty != true else { return }
    try ifWritable { try gradebook.recordReport(of: changes.updates, logging: report.log) }
    last.grades.merge(changes.updates) { $0.merging($1) { $1 } }
  }

  /// A gradebook that cannot be written reports the same changes again next time.
  private func ifWritable(_ body: () throws -> Void) throws {
    do { try body() } catch GradebookError.readOnly, GradebookError.full {}
  }
}
