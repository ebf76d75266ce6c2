import Builds
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import TerminalOutput
import TestReports

/// Hints, the answer, and the end of a hunt.
extension Hunt {
  /// The hints so far, and one more: the file, the function, and then the kind of change within a few lines.
  package mutating func nextHint() throws -> [Text] {
    let mutation = record.mutation
    let first = max(1, mutation.index + 1 - Int(record.seed % 5))
    let kind: Text =
      switch mutation.kind {
      case .drop: "A statement is missing"
      case .negate: "A condition is reversed"
      case .shift: "A comparison or a number is off by one"
      case .swap: "Two effects are in the wrong order"
      }
    let hints: [Text] =
      ["The bug is in \(displayPath(mutation.path))."] + (record.function.map { ["It is in `\($0)`."] } ?? [])
      + ["\(kind), between lines \(first) and \(first + 5)."]
    record.hintsShown = min(hints.count, record.hintsShown + 1)
    try save()
    let shown: [Text] = hints.prefix(record.hintsShown).enumerated().map {
      "Hint \($0 + 1) of \(hints.count): \($1)"
    }
    return shown
      + (record.hintsShown == hints.count
        ? ["That was the last hint. To see the change: lab hunt --reveal"] : [])
  }

  /// The change. A hunt that is still open then no longer counts as solved.
  package mutating func reveal() throws -> [Text] {
    if !record.isSolved { record.isRevealed = true }
    try save()
    return ["Hunt \(name) made this change to \(displayPath(record.mutation.path)):"]
      + record.mutation.excerpt().map { Text(verbatim: Screen.harmless($0)) }
  }

  /// The hunt in a list.
  package var summary: Text {
    let state: Text = record.isRevealed ? "revealed" : record.isSolved ? "solved" : "not solved yet"
    let place = FileManager.default.fileExists(atPath: course.folder.path) ? displayPath() : ""
    return Text(verbatim: "  " + TableLayout(widths: [7, 16]).line([name, state.localized, place]))
  }

  /// What follows a run in the hunt's folder. It is solved once the whole stage passes, and the run that it began with.
  mutating func next(after report: RunReport, of suite: Suite, hasAllSeeds: Bool, runner: SuiteRunner) throws
    -> Text
  {
    guard report.outcome == .passed else {
      let advice: Text =
        "Next: find the bug with lab replay --step, fix it, and run lab test. lab hint narrows the place."
      return CurrentProcess.folder.path.hasPrefix(course.folder.path + "/")
        || CurrentProcess.folder.path == course.folder.path
        ? advice : "First go to the hunt's folder: cd \(displayPath().asShellWord)" + "\n" + advice
    }
    let scenarios = suite.stages.first { $0.id == stage }?.scenarios ?? []
    let passed = Set(report.stages.flatMap(\.scenarios).map(\.result.scenario.id))
    guard hasAllSeeds, scenarios.allSatisfy({ passed.contains($0.id) }) else {
      return "Next: lab test runs the whole stage, which must pass to solve the hunt."
    }
    if let scenario = scenarios.first(where: { $0.id == record.scenario }),
      runner.replay(scenario, seed: record.seed, recorded: .failed).outcome == .failed
    {
      return
        "These seeds missed the bug. It still shows in: lab test \(scenario.id) --seed \(Screen.seed(record.seed)) --seeds 1"
    }
    record.isSolved = true
    try save()
    return
      "Hunt \(name) is over: the bug is fixed. lab hunt --reveal shows the change, and lab hunt \(stage) starts another hunt."
  }
}
