import Builds
import CourseFolder
import Curriculum
import Languages
import Platform
import ProgressDatabase
import Runner
import TerminalOutput
import TestReports

extension StepRun {
  /// What the checks of a stage that fails have shown.
  struct Findings {
    /// The first step that fails.
    let first: StepChecker.Finding
    /// The numbers of the steps before it that ran only their first seeds.
    let sampledSteps: [Int]
    /// A stage that this one builds on, and that no longer passes.
    let regression: (stage: Stage, result: ScenarioResult)?
    /// Whether the program ended in a scenario.
    let hasCrashed: Bool
  }

  /// Builds, checks and records; nil if the stage passes.
  ///
  /// - Throws: A `BuildFailure` if the code does not build.
  func check(_ steps: [StageStep], reachedStep: Int) throws -> Findings? {
    let recorder = try RunRecorder(
      course: test.course, suite: test.suite, names: ["next", stage.id], seed: StepChecker.baseSeed,
      isApart: false, sourceDigest: try WeekBuild(test.suite, in: test.course).sourceDigest())
    try recorder.recordPlace(stage.id)
    defer { screen.progress.erase() }
    do {
      screen.progress.begin("building \(test.suite.week)")
      let tiers = try TieredBuild(test.suite, in: test.course) {
        Screen.note("waiting for another build in this course folder")
      }
      defer { tiers.cancel() }
      try recorder.follow(builtDigest: tiers.digest)
      var located = screen
      located.sources = test.course.sourceLocator(of: test.suite)
      for warning in test.warnings(of: tiers.unoptimised) { located.warn(warning) }
      var runner = SuiteRunner(
        program: tiers.unoptimised, baseSeed: StepChecker.baseSeed, mode: test.mode, tiers: tiers
      ) { [screen] in screen.progress.advance(to: $0) }
      runner.isCancelled = test.isCancelled
      var checker = StepChecker(test.suite, in: test.course, runner: runner)
      checker.reachedStep = min(reachedStep, steps.count)
      return try check(steps, with: &checker, recorder)
    } catch let failure as BuildFailure {
      Interrupt.stopHereIfPending()
      var report = recorder.report(of: [])
      report.outcome = .didNotBuild
      try recorder.finish(&report)
      throw failure
    }
  }

  private func check(_ steps: [StageStep], with checker: inout StepChecker, _ recorder: RunRecorder) throws
    -> Findings?
  {
    let earlierPasses = try recorder.passesOnTheseSources()
    // They are recorded again, so that this run has the results that it reports.
    var results = stage.scenarios.compactMap { earlierPasses[$0.id] }
    for result in results { try recorder.record(result, in: stage) }
    var showsRows = false
    checker.passedScenarios = Set(earlierPasses.keys)
    checker.earlierFailures = try recorder.earlierVerdicts().compactMapValues(\.failingSeed)
    checker.willCheck = { try test.stopIfCancelled(recorder) }
    checker.observe = { event in
      switch event {
      case .began(let scenario, let seeds): screen.show(SuiteEvent.scenarioBegan(scenario, seeds: seeds))
      case .firstSeedsPassed:
        showsRows = true
        screen.say("The first seeds of \(stage.id) pass. Now with all seeds:")
      case .passed(let result):
        results.append(result)
        try recorder.record(result, in: stage)
        if showsRows { screen.say(screen.line(for: result)) }
      }
    }
    screen.progress.begin("checking the steps of \(stage.id)")
    let findings = try checker.firstFailure(among: steps).map { first in
      Findings(
        first: first,
        sampledSteps: steps.prefix(first.step.number - 1).filter { !checker.hasPassed($0) }.map(\.number),
        regression: try checker.regression(among: finishedPrerequisites(), during: first.step),
        hasCrashed: checker.failedScenario?.outcome.isEndOfProgram == true)
    }
    Interrupt.stopHereIfPending()
    try test.stopIfCancelled(recorder)
    if let failure = checker.failedScenario {
      results.append(failure)
      try recorder.record(failure, in: stage)
    }
    if let number = findings?.first.step.number, number > checker.reachedStep {
      try recorder.record(SourceVersion.Pass(stage: stage.id, step: number - 1))
    }
    var report = recorder.report(of: [StageResult(stage: stage, scenarios: results)])
    report.isProvisional = findings != nil
    try recorder.finish(&report)
    return findings
  }

  /// A failure in one of them is not recorded: after a slip of the finger, the whole stage would have to run again.
  private func finishedPrerequisites() throws -> [Stage] {
    let needed = Set(test.suite.withPrerequisites(stage).dropLast().map(\.id))
    guard !needed.isEmpty else { return [] }
    let done = try test.currentAgenda().doneStages
    return test.suite.stages.filter { needed.contains($0.id) && done.contains($0.id) }
  }
}
