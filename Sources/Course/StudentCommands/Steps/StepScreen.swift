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
  /// Whether commands without an argument mean this stage in the current folder.
  let isImplied: Bool

  /// Leaves most of a small terminal to the step's text.
  private static let maxVerdictLines: Int = 3

  private var columns: Int { min(100, Screen.columns() ?? 80) }

  private var argument: String { isImplied ? "" : " " + stage.id }

  private var sources: SourceLocator {
    let layout = suite.language.layout
    return SourceLocator(
      weekFolder: course.displayPrefix(of: suite), sourceFolders: [layout.sourceFolder, layout.testFolder])
  }

  /// The steps that have passed since the last check.
  func showPassed(_ steps: [Int]) {
    guard let first = steps.first, let last = steps.last else { return }
    Screen.say(
      Screen.paint(first == last ? "✔ Step \(last) passes." : "✔ Steps \(first) to \(last) pass.", .green))
  }

  /// The earlier steps that ran only their first seeds.
  func showSampled(_ steps: [Int]) {
    guard !steps.isEmpty else { return }
    let numbers = steps.map(String.init).joined(separator: ", ")
    let text: Text =
      steps.count == 1
      ? "Step \(numbers) passed before, and still passes its first seeds."
      : "Steps \(numbers) passed before, and still pass their first seeds."
    Screen.say(Screen.paint(text, .grey))
  }

  /// The step and its verdict. Without a position, the stage has no steps.
  func show(_ finding: StepChecker.Finding, at position: StepPosition?) {
    Screen.say(Screen.paint(heading(finding.step, at: position), .bold))
    if position == nil { Screen.say("This stage is checked as a whole. Its page: lab read \(stage.id)") }
    for line in Markdown.lines(finding.step.text, columns: columns, hasColour: Screen.hasColour(on: .output))
    where position != nil {
      Screen.say(verbatim: line)
    }
    Screen.say()
    showVerdict(finding.failure)
  }

  /// Says so if what fails now has passed before.
  func showEarlierPass(_ version: SourceVersion?, at position: StepPosition?) {
    if let version, version.passes.contains(SourceVersion.Pass(stage: stage.id)) {
      Screen.say("\(stage.id) passed on earlier code. What you changed since: lab diff \(stage.id)")
    } else if let position, position.furthest > position.number {
      let reached: Text = "This step passed on earlier code. You had reached step \(position.furthest):"
      Screen.say(reached + (version == nil ? " lab read \(stage.id)" : " lab diff \(stage.id)"))
    }
  }

  func showCommands(after failure: StepChecker.Failure) {
    if case .scenario(let result) = failure, result.outcome == .labError {
      return Screen.say("This is an error in lab, not in your code. Type: lab doctor")
    }
    if case .scenario(let result) = failure, let advice = Advice.onUnconfirmedHang(result) {
      Screen.say(advice)
    }
    showCommands()
  }

  private func showCommands() {
    Screen.say(
      "Check: lab next\(argument)   Why it fails: lab next\(argument) --explain   Stuck: lab hint\(argument)")
  }

  func showRegression(of earlier: Stage) {
    Screen.say(
      Screen.paint("\(earlier.id) \(earlier.title) no longer passes, and \(stage.id) builds on it.", .bold))
  }

  /// No pass is stored of a stage that catch-up code solves, or that passed with an older `lab`.
  func showCommands(afterRegressionOf earlier: Stage, hasStoredPass: Bool) {
    guard hasStoredPass else { return showCommands() }
    Screen.say("What you changed: lab diff \(earlier.id)   Why it fails: lab next\(argument) --explain")
  }

  /// The failure's first sentence, and the innermost line of the student's code if the program crashed.
  func showVerdict(_ failure: StepChecker.Failure) {
    var text = Screen.harmless(verdict(failure)).localized
    if case .scenario(let result) = failure, result.outcome == .crashed {
      text = sources.quoting(in: text, columns: columns)
    }
    var lines = text.split(separator: "\n")
    var frame: ArraySlice<Substring> = []
    if case .scenario(let result) = failure, let place = result.trapLocation,
      let index = lines.indices.dropFirst().last(where: { lines[$0].hasSuffix(place) })
    {
      frame = lines[index...].prefix(1) + lines[(index + 1)...].prefix(1).filter { $0.hasPrefix("    ") }
      lines = [lines[0]]
    } else if lines.count > 1, lines[1].hasPrefix("    ") {
      frame = [lines.remove(at: 1)]
    }
    say(lines.joined(separator: " "), maxLines: Self.maxVerdictLines)
    for line in frame { say(String(line), maxLines: 2) }
  }

  /// A visible test's failure, with its run if it has one.
  func showInFull(_ failure: StepChecker.Failure, story: FailureStory?) {
    if let story {
      TestScreen().show(story)
    } else {
      say(Screen.harmless(verdict(failure)).localized, maxLines: 18)
    }
    guard case .visibleTest(let name, _) = failure, let command = suite.language.command(forVisibleTest: name)
    else { return }
    Screen.say("To run this test with your prints, in \(suite.week)/:")
    Screen.say(verbatim: "  " + command)
  }

  func show(_ failure: BuildFailure) {
    var screen = TestScreen()
    screen.sources = sources
    screen.show(buildErrors: [failure.text.localized])
  }

  func showDone(next agenda: Agenda) {
    Screen.say(Screen.paint("✔ \(stage.id) \(stage.title) passes, with all its scenarios.", .green))
    Screen.say(agenda.place(in: suite.week)?.invitation ?? agenda.conclusion(in: suite.week))
  }

  func lastFailure(_ finding: StepChecker.Finding, at position: StepPosition?) -> LastFailure {
    let text = [heading(finding.step, at: position), verdict(finding.failure)].joined(by: "\n")
    guard case .scenario(let result) = finding.failure else { return LastFailure(text, of: suite) }
    return LastFailure(text, of: suite, result: result)
  }

  private func heading(_ step: StageStep, at position: StepPosition?) -> Text {
    position.map { "\(stage.id), \($0.text): \(step.plainTitle)" } ?? "\(stage.id) \(stage.title)"
  }

  private func verdict(_ failure: StepChecker.Failure) -> Text {
    switch failure {
    case .scenario(let result): "✘ \(result.scenario.id): \(result.message ?? result.outcome.words)"
    case .visibleTest(_, let message): "✘ \(message)"
    case .missingTest(let name):
      "✘ This step's test is missing: \(name). To get it, type: lab start \(suite.week) --update"
    }
  }

  private func say(_ text: String, maxLines: Int) {
    let located = Text(verbatim: sources.locating(in: text))
    Screen.say(StoryLine.wrapped(located, columns: columns, indent: "  ", atMost: maxLines, .red))
  }
}
