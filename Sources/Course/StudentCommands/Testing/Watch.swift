import Builds
import Curriculum
import Foundation
import Platform
import Runner
import TerminalOutput
import TestReports

/// `lab test --watch`: a run, and another whenever a source file has changed or a key asks for one.
package struct Watch {
  package let run: TestRun
  package let screen: TestScreen

  package init(run: TestRun, screen: TestScreen) {
    self.run = run
    self.screen = screen
  }

  private enum Wish { case again, everything, failing, hint, leave }

  /// Goes on until the student leaves.
  package func loop() throws {
    Interrupt.beforeEnding { Keys.restore() }
    var current = run
    while true {
      Self.clearScreen()
      let sources = try SourceMonitor(WeekBuild(run.suite, in: run.course))
      current.isCancelled = { sources.hasChanged }
      let report: RunReport
      do { report = try perform(current) } catch is CancellationError {
        screen.progress.erase()
        if Interrupt.isDeferred { return }
        Screen.note("the sources changed; starting again")
        continue
      }
      if Interrupt.isDeferred { return }
      waiting: while true {
        switch try wait(for: sources, report) {
        case .again: break waiting
        case .everything:
          current.names = []
          break waiting
        case .failing:
          current.names = report.failures.map(\.result.scenario.id)
          break waiting
        case .hint:
          for line in try hint(after: report, of: current) { screen.say(line) }
        case .leave: return
        }
      }
    }
  }

  static func clearScreen() {
    if Screen.moves && Screen.isTerminal(.output) { Screen.say(verbatim: "\u{1B}[H\u{1B}[2J") }
  }

  /// Shows a quick result and continues with all seeds, unless the student has chosen the seeds.
  private func perform(_ run: TestRun) throws -> RunReport {
    guard run.seeds == nil, !run.isQuick else { return try run.perform(on: screen) }
    var quick = run
    quick.isQuick = true
    quick.isContinued = true
    let first = try quick.perform(on: screen)
    guard first.outcome != .didNotBuild, !Interrupt.isDeferred else { return first }
    var full = run
    full.showsPrints = false
    if first.failures.allSatisfy({ $0.result.outcome == .notImplemented }) {
      return try full.perform(on: screen)
    }
    // The student is reading the failure, so it must not scroll away.
    full.explainsFailure = false
    let silent = TestScreen(on: screen.stream, isSilent: true)
    defer { silent.progress.erase() }
    let report = try full.perform(on: silent)
    silent.progress.erase()
    let known = Set(first.failures.map(\.result.scenario.id))
    let further = report.failures.map(\.result.scenario.id).filter { !known.contains($0) }
    screen.say("With all seeds: \(report.pointsInWords + report.keptPointsInWords)")
    if !further.isEmpty { screen.say("These fail too: \(further.joined(separator: ", "))") }
    return report
  }

  /// A hint on the stage that failed. If none did, or the run only reached unwritten code, it is on the next stage.
  private func hint(after report: RunReport, of run: TestRun) throws -> [Text] {
    let failing = report.stages.map(\.result).first {
      $0.outcome != .passed && !(run.names.isEmpty && [.notImplemented, .skipped].contains($0.outcome))
    }
    guard failing == nil, run.suite.kind != .project else {
      return try Hints.lines(failing?.stage.id ?? "", run.suite, run.course)
    }
    let agenda = try run.currentAgenda()
    return try Hints.lines(on: agenda.nextForHint(from: run.suite.week), of: agenda, run.suite, run.course)
  }

  private func wait(for sources: SourceMonitor, _ report: RunReport) throws -> Wish {
    // A provisional result stands right above, and would push the keys off the line.
    var points: Text = report.isProvisional ? "provisional" : report.pointsInWords
    if report.outcome == .didNotBuild { points = "did not build" }
    let keys = report.failures.isEmpty ? "ahq" : "afhq"
    switch sources.wait(
      forKeyIn: keys, state: points, choices: " · r again · a all · f failing · h hint · q quit",
      notices: run.notices, on: screen)
    {
    case "a": return .everything
    case "f": return .failing
    case "h": return .hint
    case "q": return .leave
    default: return .again
    }
  }
}
