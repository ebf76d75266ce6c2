import ArgumentParser
import Decisions
import Foundation
import GradebookDatabase
import Intake
import Settings
import TerminalOutput

struct GradebookLogCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "log", abstract: "Show who changed what, when and why, oldest first.")

  @OptionGroup var options: GradebookOptions
  @Argument(help: "Only this student.") var student: String?
  @OptionGroup var selection: ItemOptions
  @Option(help: "The number of recent changes to show.") var limit: Int = 50

  func run() throws {
    let open = try options.read()
    let item = try selection.item(in: open)
    let names = item.map { open.schedule.assignments(in: $0).map(\.name) } ?? []
    let changes = try open.gradebook.changes(student: student.map { try open.student($0).id }).filter {
      change in
      guard let item else { return true }
      if let assignment = change.assignment, names.contains(assignment) { return true }
      return item.weeks.contains(change.week ?? "") && (item.kind == .week || change.assignment == nil)
    }.prefix(max(1, limit))
    for change in changes.reversed() {
      let date = Date(timeIntervalSince1970: Double(change.milliseconds) / 1_000)
      let whom = [change.student, change.assignment ?? change.week].compactMap { $0 }.joined(separator: " ")
      let reason = change.reason.isEmpty ? "" : " — \(change.reason)"
      let line =
        "\(TimeWords.text(date, in: open.settings.settings.timeZone))  \(change.who)  \(change.action) "
        + "\(whom.isEmpty ? "" : whom + ": ")\(change.words)\(reason)"
      Screen.say(verbatim: Screen.harmless(line).replacing("\n", with: " "))
    }
    if changes.isEmpty { Screen.say("Nothing has changed yet.") }
    if changes.count == limit { Screen.note("To see older changes: --limit \(limit * 10)") }
  }
}
