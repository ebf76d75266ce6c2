import ArgumentParser
import Decisions
import GradebookDatabase
import GradebookScreens
import Platform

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
      let item = try selection.item(in: open)
      return try open.preview(open.pendingRejudgings(of: item), of: item)
    }
    try options.change { open in
      let rejudgings = try open.pendingRejudgings(of: selection.item(in: open))
      let reason = try GradebookReason.needed(reason)
      for rejudging in rejudgings {
        if apply {
          try open.gradebook.apply(rejudging, reason: reason)
        } else {
          try open.gradebook.drop(rejudging, reason: reason)
        }
      }
      guard apply else { return ["The regrade was dropped. No points changed."] }
      return try ["The new points have been applied."] + open.releaseAdvice(after: rejudgings)
    }
  }
}
