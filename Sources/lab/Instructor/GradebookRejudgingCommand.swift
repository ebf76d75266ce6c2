import ArgumentParser
import Grading
import Records
import Reports

struct GradebookRejudgingCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "rejudging", abstract: "Show what a rejudging would change, then apply or drop it.",
    discussion: "Points stay as they are until it is applied. Dropped, it stays on record.")

  @OptionGroup var options: GradebookOptions
  @Option(help: "One week alone, if several are being rejudged.") var week: String?
  @Flag(help: "Let the new points hold, for all at once.") var apply = false
  @Flag(help: "Leave all points as they are.") var drop = false
  @Option(help: "Why it is applied or dropped.") var reason: String?

  func run() throws {
    let open = try apply || drop ? options.open() : options.read()
    let week = try week.map { try open.week($0).week }
    let found = try open.gradebook.openRejudgings().filter { week == nil || $0.week == week }
    guard let rejudging = found.first else {
      throw UsageError("nothing is being rejudged\(week.map { " in \($0)" } ?? "")")
    }
    guard found.count == 1 else {
      throw UsageError(
        "several weeks are being rejudged: add --week \(found.map(\.week).joined(separator: " or "))")
    }
    guard !(apply && drop) else { throw UsageError("--apply or --drop, one of them") }
    if apply || drop {
      let reason = try GradebookReason.needed(reason)
      if apply {
        try open.gradebook.apply(rejudging, reason: reason)
      } else {
        try open.gradebook.drop(rejudging, reason: reason)
      }
      return Screen.say(apply ? "The new points hold now." : "All points are as they were.")
    }
    try show(rejudging, open)
  }

  private func show(_ rejudging: Rejudging, _ open: OpenGradebook) throws {
    Screen.say("\(rejudging.week), rejudged by \(rejudging.who): \(rejudging.reason)")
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
