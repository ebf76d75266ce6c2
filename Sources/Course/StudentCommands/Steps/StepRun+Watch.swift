import Builds
import Curriculum
import Platform
import ProgressDatabase
import TerminalOutput
import TestReports

extension StepRun {
  /// Checks again whenever a source file is saved, and goes on to the week's next stage, until the student quits.
  package func watch() throws {
    Interrupt.beforeEnding { Keys.restore() }
    var run = self
    run.isWatched = true
    while !Interrupt.isDeferred {
      Watch.clearScreen()
      let sources = try SourceMonitor(WeekBuild(test.suite, in: test.course))
      run.test.isCancelled = { sources.hasChanged }
      do {
        let ending = try run.perform()
        guard try run.waitForNextCheck(after: ending, sources) else { return }
      } catch is CancellationError { screen.progress.erase() }
    }
  }

  /// False if there is none.
  private mutating func waitForNextCheck(after ending: Ending, _ sources: SourceMonitor) throws -> Bool {
    let state: Text
    switch ending {
    case .done: return try waitForNextStage(sources)
    case .didNotBuild: state = "did not build"
    case .open(let words, _): state = words
    }
    while !Interrupt.isDeferred {
      switch sources.wait(
        forKeyIn: "ehq", state: state, choices: " · r again · e explain · h hint · q quit",
        notices: test.notices, on: screen)
      {
      case "e": if case .open(_, let finding) = ending { try explain(finding) }
      case "h": for line in try Hints.lines(stage.id, test.suite, test.course) { screen.say(line) }
      case "q": return false
      default: return true
      }
    }
    return false
  }

  /// Leaves the pass on the screen until the student saves a file or presses a key. False if the watch ends.
  private mutating func waitForNextStage(_ sources: SourceMonitor) throws -> Bool {
    guard let next = try test.currentAgenda().place(in: test.suite.week), next.suite.week == test.suite.week
    else { return false }
    let key = sources.wait(
      forKeyIn: "q", state: "\(stage.id) passes", choices: " · Enter: go on to \(next.stage.id) · q quit",
      notices: test.notices, on: screen)
    stage = next.stage
    return key == nil
  }
}
