import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Platform
import Settings
import SharedRecords

/// Notices records that no longer fit the settings.
extension OpenGradebook {
  private static let week: TimeInterval = 7 * 86_400

  func warningsAboutRecords() throws -> [String] { try earlierTermWarnings() + lostMarkWarnings() }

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
