import Curriculum
import Foundation
import Platform
import Runner
import Stories
import TerminalOutput
import TestReports

/// Explains a failure as soon as it is found, while later scenarios have yet to run.
///
/// If its run stays long after shrinking, the screen waits for the end of its stage, where another scenario may fail sooner.
final class FailureExplainer {
  private struct Candidate {
    let result: ScenarioResult
    let stage: String
    let explanation: Explanation?

    var events: Int { explanation?.run.eventsSeen ?? 0 }
  }

  /// The screen that was shown; nil until a failure is explained.
  private(set) var story: FailureStory?
  /// The shrunk runs, by scenario.
  private(set) var shrunk: [String: ShrunkRun] = [:]

  /// A longer run is worth waiting for a shorter one.
  private static let maxEventsOfShortRun: Int = 200

  private var best: Candidate?
  private var tried: Set<String> = []
  /// The stage's other failures, while the screen waits.
  private var alternatives: [ScenarioResult] = []
  private var hasScenarioFailed: Bool = false
  private let run: TestRun
  private let recorder: RunRecorder
  private let screen: TestScreen

  init(of run: TestRun, recorder: RunRecorder, screen: TestScreen) {
    self.run = run
    self.recorder = recorder
    self.screen = screen
  }

  private var isWaiting: Bool { best?.result.scenario.id != story?.scenario }

  /// Considers a result if it is the first, in the scenarios' order, that did not pass, or if it may be a shorter one.
  func scenarioEnded(_ result: ScenarioResult, in stage: Stage, with runner: SuiteRunner) throws {
    // A function that is not written yet needs no more than the summary.
    if !hasScenarioFailed, ![.passed, .notImplemented].contains(result.outcome) {
      hasScenarioFailed = true
      try consider(result, in: stage.id, with: runner)
    } else if isWaiting, result.outcome == .failed, result.scenario.isShrunk, stage.id == best?.stage {
      alternatives.append(result)
    }
    if stage.id == best?.stage, result.scenario.id == stage.scenarios.last?.id { try finish(with: runner) }
  }

  /// Shrinks and inspects a failure, and shows its screen if the run is short. `runner` has the program to do that with.
  func consider(_ result: ScenarioResult, in stage: String, with runner: SuiteRunner) throws {
    let scenario = result.scenario
    guard tried.insert(scenario.id).inserted else { return }
    screen.progress.begin("shrinking the failing run of \(scenario.id)")
    let runner = runner.switched(to: .student(isApart: run.isApart))
    let effort = stage == best?.stage ? run.shrinkEffort.reduced : run.shrinkEffort
    let candidate = Candidate(
      result: result, stage: stage, explanation: Explanation(result, runner: runner, effort: effort)
    )
    Interrupt.stopHereIfPending()
    if let smaller = candidate.explanation?.shrunk {
      shrunk[scenario.id] = smaller
      try recorder.record(smaller, of: scenario.id)
    }
    // Another stage is an earlier one, whose failure must be fixed first.
    guard stage != best?.stage || candidate.events < best?.events ?? .max else { return }
    best = candidate
    if result.outcome != .failed || candidate.events <= Self.maxEventsOfShortRun {
      show(candidate, with: runner)
    }
  }

  /// Shows the shortest failure, if its screen is still waiting.
  func finish(with runner: SuiteRunner) throws {
    guard isWaiting, let stage = best?.stage else { return }
    let runner = runner.switched(to: .student(isApart: run.isApart))
    let sizes = alternatives.filter { !tried.contains($0.scenario.id) }.compactMap { result in
      result.failingSeed.map {
        (result, runner.replay(result.scenario, seed: $0, recorded: .failed).eventsSeen)
      }
    }
    if let shortest = sizes.min(by: { $0.1 < $1.1 }) { try consider(shortest.0, in: stage, with: runner) }
    if isWaiting, let best { show(best, with: runner) }
  }

  private func show(_ candidate: Candidate, with runner: SuiteRunner) {
    let (result, explanation, scenario) = (candidate.result, candidate.explanation, candidate.result.scenario)
    let number = recorder.failure(of: scenario.id)
    var story = explanation.map { drawn($0, of: scenario, failure: number) } ?? FailureStory(result)
    if explanation != nil, result.outcome == .failed { story.share = share(of: scenario, runner) }
    story.failure = number
    story.sources = run.course.sourceLocator(of: run.suite)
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
