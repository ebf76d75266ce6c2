import Foundation
import Platform
import Reports
import Runner

/// Explains a run's first failure as soon as it is found, while later scenarios have yet to run.
final class FirstFailure {
  /// The screen that was shown; nil until a failure is explained.
  private(set) var story: FailureStory?
  /// The smaller run behind it.
  private(set) var shrunk: ShrunkRun?

  private var hasScenarioFailed: Bool = false
  private let run: TestRun
  private let recorder: RunRecorder
  private let screen: TestScreen

  init(of run: TestRun, recorder: RunRecorder, screen: TestScreen) {
    self.run = run
    self.recorder = recorder
    self.screen = screen
  }

  /// Explains a result if it is the first, in the scenarios' order, that did not pass, and was not explained when it was found.
  func scenarioEnded(_ result: ScenarioResult, with runner: SuiteRunner) throws {
    // A function that is not written yet needs no more than the summary.
    guard !hasScenarioFailed, ![.passed, .notImplemented].contains(result.outcome) else { return }
    hasScenarioFailed = true
    if story?.scenario != result.scenario.id { try explain(result, with: runner) }
  }

  /// Shrinks, inspects and draws a failure, and shows its screen. `runner` has the program to do that with.
  func explain(_ result: ScenarioResult, with runner: SuiteRunner) throws {
    let scenario = result.scenario
    screen.progress.begin("shrinking the failing run of \(scenario.id)")
    let runner = runner.switched(to: .student(isApart: run.isApart))
    let number = recorder.failure(of: scenario.id)
    let explanation = Explanation(result, runner: runner, shrinkingFor: run.shrinkDuration)
    Interrupt.stopHereIfPending()
    shrunk = explanation?.shrunk
    if let shrunk { try recorder.record(shrunk, of: scenario.id) }
    var story = explanation.map { drawn($0, of: scenario, failure: number) } ?? FailureStory(result)
    if explanation != nil, result.outcome == .failed { story.share = share(of: scenario, runner) }
    story.failure = number
    story.weekFolder = run.course.displayPrefix(of: run.suite)
    self.story = story
    screen.show(story)
  }

  /// The story with its picture, whose files are saved.
  private func drawn(_ explanation: Explanation, of scenario: Scenario, failure: Int64?) -> FailureStory {
    var story = explanation.story(with: nil)
    let pictures = FailurePictures(course: run.course)
    do {
      story.picture = try explanation.picture(in: run.suite)
      guard let failure else { return story }
      story.historyFile = try pictures.keepHistory(of: explanation.run, scenario, failure: failure)
      story.pictureFile = try story.picture.map {
        try pictures.keep($0, explanation.run, explanation.alterations, failure: failure)
      }
    } catch {
      screen.warn("the failure could not be saved or drawn: \(error.localizedDescription)")
    }
    return story
  }

  /// How many seeds of a scenario fail, of those that run in a moment.
  private func share(of scenario: Scenario, _ runner: SuiteRunner) -> (failed: Int, run: Int)? {
    guard scenario.isShrunk, run.seeds != 1 else { return nil }
    let result = runner.run(scenario, seeds: run.seeds, keepsGoing: true, until: .now + .milliseconds(250))
    return (result.seedsFailed, result.seedsRun)
  }
}
