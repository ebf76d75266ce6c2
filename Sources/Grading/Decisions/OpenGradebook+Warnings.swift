import Curriculum
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Rosters
import Runner
import Settings
import SharedRecords

/// Notices records that no longer fit the settings, and files that are not private.
extension OpenGradebook {
  private static let week: TimeInterval = 7 * 86_400

  func warningsAboutRecords() throws -> [String] {
    try earlierTermWarnings() + lostMarkWarnings() + permissionWarnings()
  }

  /// Names the private scenarios that were added after some of the work that counts was graded.
  package func newScenarioWarnings(in grades: ClassGrades) throws -> [String] {
    // Grading reports a mistake in the file.
    guard let scenarios = try? privateScenarios() else { return [] }
    let stages = suites.map(scenarios.added).flatMap(\.stages).filter {
      $0.scenarios.contains(where: \.isPrivate)
    }
    let required = Dictionary(stages.map { ($0.id, $0.scenarios.filter(\.isPrivate).map(\.id)) }) { $1 }
    return try grades.schedule.assignments.filter { $0.stages.contains(where: required.keys.contains) }
      .compactMap { item in
        let scores = try scores(of: item)
        let missing = grades.rows.map { row in
          row.grade(in: item).stages.flatMap { stage -> [String] in
            let run = scores[stage.digest ?? "", default: []].filter { $0.stage == stage.id }.map(\.scenario)
            return run.isEmpty ? [] : required[stage.id, default: []].filter { !run.contains($0) }
          }
        }.filter { !$0.isEmpty }
        guard !missing.isEmpty else { return nil }
        return
          "\(item.name): the work of \(missing.count.counted("student")) was graded without \(Set(missing.joined()).sorted().abbreviated()). "
          + "Repeat lab grade \(item.scope.option)\(option), with --rejudge \"why\" if it is released."
      }
  }

  private func permissionWarnings() -> [String] {
    let paths = [gradebook.file, gradebook.pathBeside(IssuedCode.fileName)].filter(
      FileSystem.isReadableByEveryone)
    guard !paths.isEmpty else { return [] }
    return [
      "Every account on this machine may read \(paths.joined(separator: " and ")).\n"
        + "  To protect the class's secrets and work, run: chmod o= \(paths.map(\.asShellWord).joined(separator: " "))"
    ]
  }

  /// Work from long before the first deadline may be just early, so the deadlines must have moved by a term too.
  private func earlierTermWarnings() throws -> [String] {
    guard let start = schedule.assignments.first?.rules.due else { return [] }
    let enrolled = Set(try gradebook.students().map(\.id))
    let students = try gradebook.students(withWorkBefore: (start - 3 * Self.week).milliseconds).intersection(
      enrolled)
    guard !students.isEmpty else { return [] }
    let weeks = suites.map(CourseWeek.init)
    let starts = try gradebook.allSettings().compactMap { text in
      (try? CourseSettings(text, file: SettingsFile.name, course: weeks)).flatMap {
        Schedule($0, weeks: weeks).assignments.first?.rules.due
      }
    }
    guard let former = starts.filter({ $0 < start - 8 * Self.week }).max() else { return [] }
    let (before, now) = (
      TimeWords.text(former, in: schedule.settings.timeZone),
      TimeWords.text(start, in: schedule.settings.timeZone)
    )
    return [
      "\(gradebook.file) seems to have an earlier term: the first deadline moved from \(before) to \(now), and the work from "
        + "that time still gives points to \(students.sorted().abbreviated()). Start each term in a new folder, with its own gradebook."
    ]
  }

  /// Marks are stored with their assignment's name.
  private func lostMarkWarnings() throws -> [String] {
    let listed = schedule.assignments.filter { $0.kind == .marked }.map(\.name)
    guard !listed.isEmpty else { return [] }
    let overrides = Dictionary(grouping: try gradebook.overrides()) { [$0.scope.week, $0.student] }
    let marked = Set(overrides.values.compactMap(\.lastImported?.scope.week))
    let unmarked = listed.filter { !marked.contains($0) }
    guard !unmarked.isEmpty else { return [] }
    return marked.subtracting(listed).sorted().map { old in
      "There are marks for \(old), which is no longer in \(SettingsFile.name). If you renamed it: "
        + "lab gradebook rename --assignment \(old) \(unmarked.count == 1 ? unmarked[0] : "NEW-NAME")\(option) --reason \"…\""
    }
  }
}
