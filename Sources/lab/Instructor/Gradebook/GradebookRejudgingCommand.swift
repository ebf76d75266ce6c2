import ArgumentParser
import Decisions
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
      return [apply ? "The new points have been applied." : "The regrade was dropped. No points changed."]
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
    let before = try open.grades()
    let after = try open.grades(assuming: rejudgings)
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
