import Curriculum
import Foundation
import Platform
import Runner
import Shrinking
import Stories
import TerminalOutput
import TestReports

/// Chooses the most direct failure of a run's first failing stage, and makes its screen.
struct FailureExplainer {
  /// The shrunk runs, by scenario.
  private(set) var shrunk: [String: ShrunkRun] = [:]

  /// If a shrunk run is longer, an equally direct failure is shrunk too.
  private static let maxEventsOfShortRun: Int = 200
  /// How many events may be spent on finding out which share of the seeds fails.
  private static let eventsForShare: Int = 4_000

  private let run: TestRun
  private let runner: SuiteRunner
  private let recorder: RunRecorder
  private let screen: TestScreen

  init(of run: TestRun, runner: SuiteRunner, recorder: RunRecorder, screen: TestScreen) {
    self.run = run
    self.runner = runner.switched(to: .student(isApart: run.isApart))
    self.recorder = recorder
    self.screen = screen
  }

  /// The screen; nil if nothing failed, or if only a function is not written yet.
  mutating func explain(_ stages: [StageResult]) throws -> FailureStory? {
    let failures = stages.lazy.map { stage in
      stage.scenarios.filter { ![.passed, .notImplemented, .skipped].contains($0.outcome) }
    }
    guard let ordered = failures.first(where: { !$0.isEmpty })?.sortedByDirectness(), var best = ordered.first
    else {
      return nil
    }
    var explanation = try self.explanation(of: best, effort: run.shrinkEffort)
    if !Interrupt.isDeferred, let events = explanation?.distinctEvents, events > Self.maxEventsOfShortRun,
      best.outcome == .failed,
      let next = ordered.dropFirst().first, next.directness == best.directness, next.scenario.isShrunk,
      best.hasFaults || !next.hasFaults,
      let other = try self.explanation(of: next, effort: run.shrinkEffort.reduced),
      other.distinctEvents < events
    {
      (best, explanation) = (next, other)
    }
    let number = recorder.failure(of: best.scenario.id)
    var story = explanation.map { drawn($0, failure: number) } ?? FailureStory(best)
    if explanation != nil, best.outcome == .failed { story.share = share(of: best.scenario) }
    story.failure = number
    if run.isApart { story.again = story.again.map { $0 + " --apart" } }
    story.sources = run.course.sourceLocator(of: run.suite)
    return story
  }

  /// Shrinks and inspects a failure, and records its shrunk run.
  private mutating func explanation(of result: ScenarioResult, effort: Shrinker.Effort) throws -> Explanation?
  {
    let isShrunk = result.outcome.isShrinkable && result.scenario.isShrunk && effort.events > 0
    screen.progress.begin(
      isShrunk
        ? "shrinking \(result.scenario.id); Ctrl-C shows the best run so far"
        : "inspecting the failing run of \(result.scenario.id)")
    // A seed that is named gives the same screen whatever happened before.
    let isRepeated = run.baseSeed == nil && run.shrinkEffort == .standard
    let explanation = Explanation(
      result, runner: runner, effort: effort,
      reusing: isRepeated ? recorder.earlierShrunkRuns[result.scenario.id] : nil, defersInterrupt: true,
      lines: run.showsCodeInPage ? .latest : nil)
    Interrupt.stopHereIfPending()
    if let smaller = explanation?.shrunk {
      shrunk[result.scenario.id] = smaller
      try recorder.record(smaller, of: result.scenario.id)
    }
    return explanation
  }

  /// The story with its picture, whose files are saved.
  private func drawn(_ explanation: Explanation, failure: Int64?) -> FailureStory {
    var story = explanation.story(with: nil)
    let pictures = FailurePictures(course: run.course)
    do {
      story.picture = try explanation.picture(in: run.suite)
      guard let failure else { return story }
      story.historyFile = try pictures.keepHistory(
        of: explanation.run, explanation.result.scenario, failure: failure)
      story.pictureFile = try story.picture.map {
        try pictures.keep($0, explanation.run, explanation.alterations, failure: failure)
      }
    } catch {
      screen.warn("the failure could not be saved or drawn: \(error.localizedDescription)")
    }
    return story
  }

  /// How many of a scenario's first seeds fail.
  private func share(of scenario: Scenario) -> (failed: Int, run: Int)? {
    guard scenario.isShrunk, !scenario.isScattered, run.seeds != 1, !Interrupt.isDeferred else { return nil }
    let pool = runner.makePool()
    var (failed, count, events) = (0, 0, 0)
    while count < run.seeds ?? scenario.seeds, events < Self.eventsForShare {
      let result = runner.runSeed(scenario, scenario.seed(count, base: runner.baseSeed), pool)
      if ![.passed, .notExercised].contains(result.outcome) { failed += 1 }
      count += 1
      events += Shrinker.Effort.work(of: result)
    }
    return (failed, count)
  }
}
