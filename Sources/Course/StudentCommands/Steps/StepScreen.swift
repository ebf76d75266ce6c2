import CourseFolder
import Curriculum
import Languages
import ProgressDatabase
import Runner
import Stories
import TerminalOutput
import TestReports

/// What `lab next` prints.
struct StepScreen {
  let stage: Stage
  let suite: Suite
  let course: Course

  /// Leaves most of a small terminal to the step's text.
  private static let maxVerdictLines: Int = 3

  private var columns: Int { min(100, Screen.columns() ?? 80) }

  private var sources: SourceLocator {
    let layout = suite.language.layout
    return SourceLocator(
      weekFolder: course.displayPrefix(of: suite), sourceFolders: [layout.sourceFolder, layout.testFolder])
  }

  /// The steps that have passed since the last check.
  func showPassed(_ steps: ArraySlice<StageStep>) {
    guard let first = steps.first?.number, let last = steps.last?.number else { return }
    Screen.say(
      Screen.paint(first == last ? "✔ Step \(last) passes." : "✔ Steps \(first) to \(last) pass.", .green))
  }

  func show(_ step: StageStep, at position: StepPosition, _ failure: StepChecker.Failure, listsCommands: Bool)
  {
    Screen.say(Screen.paint(heading(step, at: position), .bold))
    for line in Markdown.lines(step.text, columns: columns, hasColour: Screen.hasColour(on: .output)) {
      Screen.say(verbatim: line)
    }
    Screen.say()
    say(verdict(failure), maxLines: Self.maxVerdictLines)
    if position.furthest > position.number {
      Screen.say("This step passed before. You had reached step \(position.furthest): lab read \(stage.id)")
    }
    if listsCommands { Screen.say("Check: lab next   Why it fails: lab next --explain   Stuck: lab hint") }
  }

  func showInFull(_ failure: StepChecker.Failure) {
    say(verdict(failure), maxLines: 18)
    guard case .visibleTest(let name, _) = failure else { return }
    Screen.say("\nThis check is a test that you can read. To run it with your prints, in \(suite.week)/:")
    Screen.say(verbatim: "  " + suite.language.command(forVisibleTest: name))
  }

  func show(_ failure: BuildFailure) {
    var screen = TestScreen()
    screen.sources = sources
    screen.show(buildErrors: [failure.text.localized])
  }

  func showDone(next agenda: Agenda) {
    Screen.say(Screen.paint("✔ \(stage.id) \(stage.title) passes, with all its scenarios.", .green))
    Screen.say(agenda.next(from: suite.week)?.invitation ?? agenda.conclusion(in: suite.week))
  }

  func lastFailure(_ step: StageStep, at position: StepPosition, _ failure: StepChecker.Failure)
    -> LastFailure
  {
    let text = [heading(step, at: position), verdict(failure)].joined(by: "\n")
    guard case .scenario(let result) = failure else { return LastFailure(text, of: suite) }
    return LastFailure(text, of: suite, result: result)
  }

  private func heading(_ step: StageStep, at position: StepPosition) -> Text {
    "\(stage.id), \(position.text): \(step.title.replacing("`", with: ""))"
  }

  private func verdict(_ failure: StepChecker.Failure) -> Text {
    switch failure {
    case .scenario(let result): "✘ \(result.scenario.id): \(result.message ?? result.outcome.words)"
    case .visibleTest(_, let message): "✘ \(message)"
    case .missingTest(let name):
      "✘ This step's test is missing: \(name). To get it, type: lab start \(suite.week) --update"
    }
  }

  private func say(_ verdict: Text, maxLines: Int) {
    let text = Text(verbatim: sources.locating(in: Screen.harmless(verdict).localized))
    Screen.say(StoryLine.wrapped(text, columns: columns, indent: "  ", atMost: maxLines, .red))
  }
}
