import ArgumentParser
import Decisions
import Exports
import GradePolicy
import GradebookDatabase
import Platform
import Settings
import SharedRecords
import TerminalOutput

struct GradebookRejudgingCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "rejudging", abstract: "Preview a regrade (lab grade --rejudge), then apply or drop it.",
    discussion: "Points do not change until you apply the regrade. A dropped regrade stays on record.")

  @OptionGroup var options: GradebookOptions
  @OptionGroup var selection: ItemOptions
  @Flag(help: "Apply the new points to all students at once.") var apply = false
  @Flag(help: "Discard the regrade and keep the current points.") var drop = false
  @Option(help: "The reason for applying or dropping the regrade.") var reason: String?

  func run() throws {
    guard !(apply && drop) else { throw UsageError("use either --apply or --drop, not both") }
    guard apply || drop else {
      let open = try options.read()
      return try show(pending(in: open), open)
    }
    try options.change { open in
      let (rejudgings, reason) = (try pending(in: open), try GradebookReason.needed(reason))
      for rejudging in rejudgings {
        if apply {
          try open.gradebook.apply(rejudging, reason: reason)
        } else {
          try open.gradebook.drop(rejudging, reason: reason)
        }
      }
      guard apply else { return ["The regrade was dropped. No points changed."] }
      return try ["The new points have been applied."] + releaseAdvice(after: rejudgings, open)
    }
  }

  /// A release is of particular results, so it does not cover those that have replaced them.
  private func releaseAdvice(after rejudgings: [Rejudging], _ open: OpenGradebook) throws -> [String] {
    let released = try open.gradebook.releasedStages()
    let stages = Set(released.values.joined())
    return try open.suites.filter { rejudgings.map(\.week).contains($0.week) }.flatMap { suite in
      let grades = try open.grades(of: open.item(for: suite))
      return grades.schedule.assignments(in: grades.columns[0]).flatMap { item -> [String] in
        let pieces = grades.rows.flatMap { $0.pieces(of: item) }.filter { $0.part.week == suite.week }
        let hasNewResults = pieces.contains { !$0.results.isEmpty && !$0.isReleased(released) }
        guard hasNewResults, !stages.isDisjoint(with: item.stages) else { return [] }
        let early = pieces.allSatisfy(\.grade.isClosed) ? "" : " --early \"…\""
        return [
          "The new results of \(item.name) need a new release:",
          "  lab grade --release \(item.scope.option)\(early)\(open.option)",
        ]
      }
    }
  }

  /// A regrade has a record for each of its weeks.
  private func pending(in open: OpenGradebook) throws -> [Rejudging] {
    let item = try selection.item(in: open)
    let found = try open.gradebook.openRejudgings().filter { item?.weeks.contains($0.week) ?? true }
    guard !found.isEmpty else {
      throw UsageError("there is no pending regrade\(item.map { " in \($0.name)" } ?? "")")
    }
    guard found.count == 1 || item != nil else {
      throw UsageError(
        "several weeks have a pending regrade: add --week \(found.map(\.week).joined(separator: " or "))"
          + (open.schedule.isByAssignment ? ", or --assignment NAME" : ""))
    }
    return found
  }

  private func show(_ rejudgings: [Rejudging], _ open: OpenGradebook) throws {
    for rejudging in rejudgings {
      Screen.say("\(rejudging.week), regraded by \(rejudging.who): \(rejudging.reason)")
    }
    // Outdated results keep their points here, because the preview compares them with the new ones.
    func grades(assuming rejudgings: [Rejudging]) throws -> ClassGrades {
      ClassGrades(
        try open.gradebook.classRecords(assuming: rejudgings), settings: open.settings.settings,
        weeks: open.schedule.course)
    }
    let before = try grades(assuming: [])
    let after = try grades(assuming: rejudgings)
    var changed = 0
    for (old, new) in zip(before.rows, after.rows) {
      for (oldWeek, newWeek) in zip(old.cells, new.cells) where oldWeek.hundredths != newWeek.hundredths {
        changed += 1
        let difference = (newWeek.hundredths ?? 0) - (oldWeek.hundredths ?? 0)
        Screen.say(
          "  \(Screen.pad(verbatim: old.student.id, 20)) \(newWeek.name)  \(Screen.pad(verbatim: oldWeek.shortWords, 8)) → "
            + "\(Screen.pad(verbatim: newWeek.shortWords, 8)) \(difference > 0 ? "+" : "")\(Decimals.text(hundredths: difference))"
        )
      }
    }
    Screen.say(changed == 0 ? "No grade would change." : "\(changed.counted("grade")) would change.")
    let scope = try selection.item(in: open)?.scope ?? Scope(week: rejudgings[0].week)
    Screen.say(
      "Next: lab gradebook rejudging \(scope.option)\(open.option) --apply --reason \"…\", "
        + "or --drop --reason \"…\"")
  }
}
