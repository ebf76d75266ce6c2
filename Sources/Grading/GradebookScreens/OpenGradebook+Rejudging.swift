import Decisions
import Exports
import GradePolicy
import GradebookDatabase
import Platform
import Settings
import SharedRecords
import TerminalOutput

extension OpenGradebook {
  /// A release is of particular results, so it does not cover those that have replaced them.
  package func releaseAdvice(after rejudgings: [Rejudging]) throws -> [String] {
    let released = try gradebook.releasedStages()
    let stages = Set(released.values.joined())
    return try suites.filter { rejudgings.map(\.week).contains($0.week) }.flatMap { suite in
      let grades = try self.grades(of: self.item(for: suite))
      return grades.schedule.assignments(in: grades.columns[0]).flatMap { item -> [String] in
        let pieces = grades.rows.flatMap { $0.pieces(of: item) }.filter { $0.part.week == suite.week }
        let hasNewResults = pieces.contains { !$0.results.isEmpty && !$0.isReleased(released) }
        guard hasNewResults, !stages.isDisjoint(with: item.stages) else { return [] }
        let early = pieces.allSatisfy(\.grade.isClosed) ? "" : " --early \"…\""
        return [
          "The new results of \(item.name) need a new release:",
          "  lab grade --release \(item.scope.option)\(early)\(option)",
        ]
      }
    }
  }

  /// A regrade has a record for each of its weeks.
  package func pendingRejudgings(of item: GradeItem?) throws -> [Rejudging] {
    let found = try gradebook.openRejudgings().filter { item?.weeks.contains($0.week) ?? true }
    guard !found.isEmpty else {
      throw UsageError("there is no pending regrade\(item.map { " in \($0.name)" } ?? "")")
    }
    guard found.count == 1 || item != nil else {
      throw UsageError(
        "several topics have a pending regrade: add --week \(found.map(\.week).joined(separator: " or "))"
          + (schedule.isByAssignment ? ", or --assignment NAME" : ""))
    }
    return found
  }

  /// Shows the grades that a regrade would change.
  package func preview(_ rejudgings: [Rejudging], of item: GradeItem?) throws {
    for rejudging in rejudgings {
      Screen.say("\(rejudging.week), regraded by \(rejudging.who): \(rejudging.reason)")
    }
    // Outdated results keep their points here, because the preview compares them with the new ones.
    func grades(assuming rejudgings: [Rejudging]) throws -> ClassGrades {
      ClassGrades(
        try gradebook.classRecords(assuming: rejudgings), settings: settings.settings,
        weeks: schedule.course)
    }
    let before = try grades(assuming: [])
    let after = try grades(assuming: rejudgings)
    var changed = 0
    for (old, new) in zip(before.rows, after.rows) {
      for (oldWeek, newWeek) in zip(old.cells, new.cells) where oldWeek.hundredths != newWeek.hundredths {
        changed += 1
        let difference = (newWeek.hundredths ?? 0) - (oldWeek.hundredths ?? 0)
        let change = (difference > 0 ? "+" : "") + Decimals.text(hundredths: difference)
        Screen.say(
          verbatim: "  "
            + TableLayout(widths: [20, newWeek.name.count + 1, 8, 1, 8]).line([
              old.student.id, newWeek.name, oldWeek.shortWords, "→", newWeek.shortWords, change,
            ])
        )
      }
    }
    Screen.say(changed == 0 ? "No grade would change." : "\(changed.counted("grade")) would change.")
    let scope = item?.scope ?? Scope(week: rejudgings[0].week)
    Screen.say(
      "Next: lab gradebook rejudging \(scope.option)\(option) --apply --reason \"…\", "
        + "or --drop --reason \"…\"")
  }
}
