import ArgumentParser
import Records
import Registrar
import Reports

struct GradebookRejudgingCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "rejudging", abstract: "Preview a regrade (lab grade --rejudge), then apply or drop it.",
    discussion: "Points do not change until you apply the regrade. A dropped regrade stays on record.")

  @OptionGroup var options: GradebookOptions
  @Option(help: "The week, if several weeks have a pending regrade.") var week: String?
  @Flag(help: "Apply the new points to all students at once.") var apply = false
  @Flag(help: "Discard the regrade and keep the current points.") var drop = false
  @Option(help: "The reason for applying or dropping the regrade.") var reason: String?

  func run() throws {
    let open = try apply || drop ? options.open() : options.read()
    let week = try week.map { try open.week($0).week }
    let found = try open.gradebook.openRejudgings().filter { week == nil || $0.week == week }
    guard let rejudging = found.first else {
      throw UsageError("there is no pending regrade\(week.map { " in \($0)" } ?? "")")
    }
    guard found.count == 1 else {
      throw UsageError(
        "several weeks have a pending regrade: add --week "
          + "\(found.map(\.week).joined(separator: " or "))")
    }
    guard !(apply && drop) else { throw UsageError("use either --apply or --drop, not both") }
    if apply || drop {
      let reason = try GradebookReason.needed(reason)
      if apply {
        try open.gradebook.apply(rejudging, reason: reason)
      } else {
        try open.gradebook.drop(rejudging, reason: reason)
      }
      return Screen.say(
        apply ? "The new points have been applied." : "The regrade was dropped. No points changed.")
    }
    try show(rejudging, open)
  }

  private func show(_ rejudging: Rejudging, _ open: OpenGradebook) throws {
    Screen.say("\(rejudging.week), regraded by \(rejudging.who): \(rejudging.reason)")
    let before = try open.grades()
    let after = try open.grades(assuming: rejudging)
    var changed = 0
    for (old, new) in zip(before.rows, after.rows) {
      for (oldWeek, newWeek) in zip(old.weeks, new.weeks) where oldWeek.hundredths != newWeek.hundredths {
        changed += 1
        let difference = (newWeek.hundredths ?? 0) - (oldWeek.hundredths ?? 0)
        Screen.say(
          "  \(Screen.pad(old.student.id, 20)) \(newWeek.week)  \(Screen.pad(oldWeek.shortWords, 8)) → "
            + "\(Screen.pad(newWeek.shortWords, 8)) \(difference > 0 ? "+" : "")\(Decimals.text(hundredths: difference))"
        )
      }
    }
    Screen.say(changed == 0 ? "No grade would change." : "\(changed) grades would change.")
    Screen.say(
      "Next: lab gradebook rejudging --week \(rejudging.week)\(open.option) --apply --reason \"…\", "
        + "or --drop --reason \"…\"")
  }
}
