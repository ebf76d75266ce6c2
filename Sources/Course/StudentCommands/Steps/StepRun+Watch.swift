import Builds
import Curriculum
import Platform
import ProgressDatabase
import TerminalOutput
import TestReports

extension StepRun {
  /// Checks again whenever a source file is saved, until the stage passes or the student quits.
  package func watch() throws {
    Interrupt.beforeEnding { Keys.restore() }
    var run = self
    run.isWatched = true
    while !Interrupt.isDeferred {
      Watch.clearScreen()
      let sources = try SourceMonitor(WeekBuild(test.suite, in: test.course))
      run.test.isCancelled = { sources.hasChanged }
      do {
        guard try run.waitForNextCheck(after: run.perform(), sources) else { return }
      } catch is CancellationError { screen.progress.erase() }
    }
  }

  /// False if there is none.
  private func waitForNextCheck(after ending: Ending, _ sources: SourceMonitor) throws -> Bool {
    let state: Text
    switch ending {
    case .done: return false
    case .didNotBuild: state = "did not build"
    case .open(let position, _): state = position.text
    }
    while !Interrupt.isDeferred {
      switch sources.wait(
        forKeyIn: "ehq", state: state, choices: " · r again · e explain · h hint · q quit",
        notices: test.notices, on: screen)
      {
      case "e": if case .open(_, let failure) = ending { try explain(failure) }
      case "h": for line in try Hints.lines(stage.id, test.suite, test.course) { screen.say(line) }
      case "q": return false
      default: return true
      }
    }
    return false
  }
}
