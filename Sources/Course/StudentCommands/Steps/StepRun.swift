import Builds
import CourseFolder
import Curriculum
import Languages
import Platform
import ProgressDatabase
import Runner
import TerminalOutput
import TestReports

/// One `lab next`: finds the first step of a stage that does not pass, records it, and shows it.
package struct StepRun {
  /// How it ended.
  package enum Ending {
    case didNotBuild
    case open(StepPosition, StepChecker.Failure)
    case done
  }

  /// The course folder and week, and the settings that it shares with `lab test`.
  var test: TestRun
  let stage: Stage
  let screen = TestScreen()
  /// Whether to show the check's failure in full, instead of the step.
  package var explains: Bool = false
  /// Whether a line of keys follows, which replaces the line of commands.
  var isWatched: Bool = false

  /// Creates the run of a stage that has steps.
  package init(_ stage: Stage, like test: TestRun) {
    self.stage = stage
    self.test = test
  }

  /// Builds and checks the student's code.
  package func perform() throws -> Ending {
    let course = test.course
    for line in try course.bringUpToDate() { Screen.note(line) }
    let steps = try Handout(test.suite, course.language).steps(stage)
    let store = try ProgressStore(file: course.database)
    let before = try store.stepPositions().first { $0.stage == stage.id }
    let view = StepScreen(stage: stage, suite: test.suite, course: course)
    defer { test.didFinish() }
    let found: (step: StageStep, failure: StepChecker.Failure)?
    do { found = try firstFailure(among: steps, from: before?.number ?? 1) } catch let failure as BuildFailure
    {
      LastFailure(buildErrors: [failure.text], of: test.suite).save(test.suite, in: course)
      view.show(failure)
      return .didNotBuild
    }
    try store.recordStep(found?.step.number, of: steps.count, stage: stage.id)
    guard let found, let position = try store.stepPositions().first(where: { $0.stage == stage.id }) else {
      LastFailure.remove(afterPassing: stage.scenarios, of: test.suite, in: course)
      view.showDone(next: try test.currentAgenda())
      return .done
    }
    view.lastFailure(found.step, at: position, found.failure).save(test.suite, in: course)
    view.showPassed(steps.prefix(position.number - 1).dropFirst((before?.number ?? 1) - 1))
    if explains {
      try explain(found.failure)
    } else {
      view.show(found.step, at: position, found.failure, listsCommands: !isWatched)
    }
    return .open(position, found.failure)
  }

  /// Shows all that is known about a check's failure.
  func explain(_ failure: StepChecker.Failure) throws {
    guard case .scenario(let result) = failure else {
      return StepScreen(stage: stage, suite: test.suite, course: test.course).showInFull(failure)
    }
    var run = test
    run.names = [result.scenario.id]
    run.baseSeed = result.failingSeed ?? StepChecker.baseSeed
    run.seeds = result.failingSeed == nil ? nil : 1
    _ = try run.perform(on: screen)
  }

  /// The steps before `current` have passed before, so a few seeds are enough for them.
  private func firstFailure(among steps: [StageStep], from current: Int) throws -> (
    step: StageStep, failure: StepChecker.Failure
  )? {
    let suite = test.suite
    let recorder = try RunRecorder(
      course: test.course, suite: suite, names: ["next", stage.id], seed: StepChecker.baseSeed,
      isApart: false,
      sourceDigest: try WeekBuild(suite, in: test.course).sourceDigest())
    defer { screen.progress.erase() }
    do {
      screen.progress.begin("building \(suite.week)")
      let tiers = try TieredBuild(suite, in: test.course) {
        Screen.note("waiting for another build in this course folder")
      }
      defer { tiers.cancel() }
      var located = screen
      located.sources = test.course.sourceLocator(of: suite)
      for warning in test.warnings(of: tiers.unoptimised) { located.warn(warning) }
      var runner = SuiteRunner(
        program: tiers.unoptimised, baseSeed: StepChecker.baseSeed, mode: test.mode, tiers: tiers)
      runner.isCancelled = test.isCancelled
      var checker = StepChecker(suite, in: test.course, runner: runner)
      checker.isQuick = { $0.number < min(current, steps.count) }
      checker.earlierFailures = try recorder.earlierVerdicts().compactMapValues(\.failingSeed)
      checker.willCheck = { try test.stopIfCancelled(recorder) }
      screen.progress.begin("checking the steps of \(stage.id)")
      let found = try checker.firstFailure(among: steps)
      Interrupt.stopHereIfPending()
      try test.stopIfCancelled(recorder)
      for result in checker.results { try recorder.record(result, in: stage) }
      var report = recorder.report(of: [StageResult(stage: stage, scenarios: checker.results)])
      report.isProvisional = found != nil
      try recorder.finish(&report)
      return found
    } catch let failure as BuildFailure {
      Interrupt.stopHereIfPending()
      var report = recorder.report(of: [])
      report.outcome = .didNotBuild
      try recorder.finish(&report)
      throw failure
    }
  }
}
