import Curriculum
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Settings
import SharedRecords
import TerminalOutput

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

  package func reportChanges(on stream: Screen.Stream) throws {
    try reportChanges { Screen.say(verbatim: Screen.harmless($0).replacing("\n", with: " "), on: stream) }
  }

  /// Passes on the lines about the grades that changed since the last report, and then records today's grades as reported.
  package func reportChanges(to show: (String) -> Void) throws {
    // Totals would lack the work that is skipped. The report after the repair makes up for this one.
    guard settings.settings.skippedNames.isEmpty else { return }
    var last = try gradebook.lastReport()
    let (records, now) = (try self.records(), Date())
    // The records may include what another command has done in between.
    last.changes? += try gradebook.changes(after: last.lastChange)
    let course = suites.map(CourseWeek.init)
    let current = ClassGrades(records, settings: settings.settings, weeks: course, now: now)
    let text = try gradebook.latestSettings()
    guard text ?? "" != settings.text else { return try report(current, records, since: &last, to: show) }

    // What happened under the earlier settings comes first, so that each change gets its own cause.
    let former = storedSettings(text ?? "").map {
      ClassGrades(records, settings: $0, weeks: course, now: now)
    }
    if let former { try report(former, records, since: &last, to: show) }
    let changes = GradeChanges(
      current, unlisted: unlistedWeeks(beside: current, records), since: last.grades,
      formerItems: former?.columns ?? [])
    let edit = SettingsChange(from: former, to: current)
    let report = ChangeReport(
      changes, cause: { _, _ in "\(SettingsFile.name) changed" }, now: now, option: option)
    let held = current.rows.count { $0.pieces.contains { $0.grade.doubts.contains(.decision) } }
    let advice =
      held == 0
      ? []
      : ["Decisions about \(held.counted("student")) are no longer clear. See: lab gradebook held\(option)"]
    if !changes.students.isEmpty || !changes.newTotals.isEmpty
      || (text != nil && former?.settings != current.settings)
    {
      let count = changes.students.count + changes.newTotals.count
      let effect = count == 0 ? "but no grade has" : "and with it the grades of \(count.counted("student"))"
      show("\(SettingsFile.name) has changed, \(effect).")
      for line in edit.lines + report.newTotals + report.lines + advice + [""] { show(line) }
    }
    try ifWritable {
      try gradebook.useSettings(settings.text, renaming: edit.renamedAssignments)
      try gradebook.recordReport(of: changes.updates, logging: report.log, after: &last)
    }
  }

  private func report(
    _ grades: ClassGrades, _ records: ClassRecords, since last: inout LastReport, to show: (String) -> Void
  ) throws {
    let changes = GradeChanges(grades, unlisted: unlistedWeeks(beside: grades, records), since: last.grades)
    let report = ChangeReport(
      changes, cause: ChangeCauses(last.changes ?? []).cause, now: grades.now, option: option)
    if !report.newTotals.isEmpty {
      for line in ["", "Totals with new grades:"] + report.newTotals { show(line) }
    }
    if !changes.students.isEmpty {
      for line in ["", "Grades changed for \(changes.students.count.counted("student")):"] + report.lines {
        show(line)
      }
    }
    guard !changes.updates.isEmpty || last.changes?.isEmpty != true else { return }
    try ifWritable { try gradebook.recordReport(of: changes.updates, logging: report.log, after: &last) }
    last.grades.merge(changes.updates) { $0.merging($1) { $1 } }
  }

  /// The grades in the optional weeks that have records, although the settings do not list them.
  private func unlistedWeeks(beside grades: ClassGrades, _ records: ClassRecords) -> [ClassGrades] {
    // With topics, all other work is practice.
    guard grades.settings.topics == nil else { return [] }
    let used = Set(
      records.submissions.map(\.week) + records.adjustments.map(\.scope.week)
        + records.overrides.map(\.scope.week)
    )
    .subtracting(grades.schedule.weeks.map(\.name))
    return suites.filter { used.contains($0.week) }.map { suite in
      let schedule = Schedule(grades.settings, unlisted: suite.week, among: [CourseWeek(suite)])
      return ClassGrades(records, settings: schedule.settings, weeks: schedule.course, now: grades.now)
    }
  }

  /// A gradebook that cannot be written reports the same changes again next time.
  private func ifWritable(_ body: () throws -> Void) throws {
    do { try body() } catch GradebookError.readOnly, GradebookError.full {}
  }
}
