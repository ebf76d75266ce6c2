import CourseFolder
import Curriculum
import ProgressDatabase
import TerminalOutput

/// Gives out a stage's hints one at a time.
package enum Hints {
  /// The next hint on an agenda's entry, or what to do if its week is not started or there is no entry.
  package static func lines(
    on entry: Agenda.Entry?, of agenda: Agenda, _ current: Suite, _ course: Course, again: Bool = false
  ) throws -> [Text] {
    guard let entry else {
      let done: Text =
        agenda.next(from: current.week) == nil
        ? agenda.conclusion(in: current.week) : "No assigned stage is left in \(current.week)."
      return [done + " A stage's hints: lab hint \(current.stages[0].id) --again"]
    }
    return entry.isStarted ? try lines(entry.stage.id, entry.suite, course, again: again) : [entry.invitation]
  }

  /// The next hint on a stage or a scenario, remembered as seen. The current step's own hint comes first.
  package static func lines(_ name: String, _ suite: Suite, _ course: Course, again: Bool = false) throws
    -> [Text]
  {
    guard suite.kind != .project else { return ["A project has no hints. See: lab read projects"] }
    let store = try ProgressStore(file: course.database)
    // The name that a failure shows is its scenario's.
    let stage = try suite.stage(named: String(name.prefix { $0 != "." }))
    let handout = try Handout(suite, course.language)
    let stageLines = { try lines(of: handout.hints(stage), stage, suite, store, again: again) }
    guard let position = try store.stepPosition(in: stage.id),
      let hint = handout.stepHints(stage).dropFirst(position.number - 1).first
    else { return try stageLines() }
    let stepLines = text(hint, heading: "Hint on \(stage.id), \(position.text): \(hint.title)") + [""]
    if try store.hintsShown(week: suite.week, stage: position.hintKey) > 0 {
      let hasStageHints = try store.hintsShown(week: suite.week, stage: stage.id) > 0
      if again, !hasStageHints { return stepLines.dropLast() }
      return try (again ? stepLines : []) + stageLines()
    }
    guard !again else { return try stageLines() }
    try store.recordHints(1, week: suite.week, stage: position.hintKey)
    return stepLines + ["For hints on the whole stage, type again: lab hint \(stage.id)"]
  }

  private static func lines(
    of hints: [Hint], _ stage: Stage, _ suite: Suite, _ store: ProgressStore, again: Bool
  ) throws -> [Text] {
    guard !hints.isEmpty else {
      return ["There are no hints on \(stage.id). Its part of the handout: lab read \(stage.id)"]
    }
    let seen = min(hints.count, try store.hintsShown(week: suite.week, stage: stage.id))
    if again {
      guard seen > 0 else {
        return ["You have not seen a hint on \(stage.id). The first one: lab hint \(stage.id)"]
      }
      return (0..<seen).flatMap { text(hints, $0, stage) + [""] }.dropLast()
    }
    guard seen < hints.count else {
      return [
        "You have seen all \(hints.count) hints on \(stage.id). Once more: lab hint \(stage.id) --again",
        "Next, try lab replay, or a breakpoint in a test of your own.",
      ]
    }
    try store.recordHints(seen + 1, week: suite.week, stage: stage.id)
    let left = hints.count - seen - 1
    return text(hints, seen, stage)
      + ["", left == 0 ? "That was the last hint on \(stage.id)." : "\(left) more: lab hint \(stage.id)"]
  }

  private static func text(_ hints: [Hint], _ index: Int, _ stage: Stage) -> [Text] {
    let hint = hints[index]
    let head: Text = "Hint \(index + 1) of \(hints.count) on \(stage.id): \(hint.title)"
    return text(hint, heading: head)
  }

  private static func text(_ hint: Hint, heading: Text) -> [Text] {
    [Screen.paint(heading, .bold), ""]
      + Markdown.lines(
        hint.text, columns: min(100, Screen.columns() ?? 100), hasColour: Screen.hasColour(on: .output)
      ).map { Text(verbatim: $0) }
  }
}
