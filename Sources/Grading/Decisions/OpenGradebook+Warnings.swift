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
      + [skippedWorkWarning].compactMap(\.self)
  }

  /// Names the work that the settings have, and that is unknown while an exercise is broken.
  package var skippedWorkWarning: String? {
    let names = settings.settings.skippedNames
    guard !names.isEmpty else { return nil }
    return
      "\(SettingsFile.name) names \(names.abbreviated()), which no working exercise has. Totals are incomplete."
  }

  /// For each assignment in the columns that has outdated grades: whose they are, why, and the command that grades them again.
  ///
  /// - Parameter isRegrading: Whether a server is doing that, so that only released results need a command.
  package func outdatedWarnings(
    in grades: ClassGrades, isRegrading: Bool = false,
    where isIncluded: (OutdatedResult) -> Bool = { _ in true }
  ) -> [String] {
    let assignments = grades.schedule.assignments.filter { item in
      grades.columns.contains { item.overlaps($0.scope) }
    }
    let warnings = assignments.compactMap { item -> String? in
      let rows = grades.rows.map {
        (id: $0.student.id, results: $0.pieces(of: item).flatMap(\.grade.outdated).filter(isIncluded))
      }
      .filter { !$0.results.isEmpty }
      return rows.isEmpty
        ? nil
        : warning(about: Set(rows.flatMap(\.results)), of: rows.map(\.id), in: item, isRegrading: isRegrading)
    }
    do { _ = try privateScenarios() } catch {
      return warnings + [
        "\(error)\n  Until this is fixed, lab cannot tell whether the private scenarios have changed."
      ]
    }
    return warnings
  }

  /// Says why some students' results in an assignment are outdated, and what to do.
  package func warning(
    about results: Set<OutdatedResult>, of students: [String], in item: GradeItem, isRegrading: Bool = false
  )
    -> String
  {
    let cause = results.contains { $0.cause == .checks } ? "the checks have changed" : "lab has changed"
    let mark = results.allSatisfy(\.withholdsPoints) ? "" : " (*)"
    let command = "lab grade \(item.scope.option)\(option)"
    let regrading = isRegrading ? "This server is grading them again." : "To grade again: \(command)"
    let advice =
      results.contains(where: \.isReleased)
      ? "To replace released results: \(command) --rejudge \"why\"" : regrading
    return
      "\(item.name): \(students.count.counted("outdated result"))\(mark), because \(cause): \(students.abbreviated(to: 3))\n  \(advice)"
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
      storedSettings(text).flatMap {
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
