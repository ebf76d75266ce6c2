import Builds
import CourseFolder
import Curriculum
import LabKit
import Languages
import ModelChecker
import Platform
import Runner
import Stories
import Synchronization
import TerminalOutput
import TestReports

/// One `lab explore`: builds, searches each plan up to the first violation, and records that as a failure.
package struct ExploreRun {
  /// Only the plan of this name.
  package var planName: String?
  /// Replace the plans' own.
  package var bounds: [SearchBound: Int] = [:]
  /// The size of a project's cluster.
  package var nodes: Int?
  /// Chooses a project's requests.
  package var seed: UInt64 = 1
  /// Per plan.
  package var maxStates: Int = StageExplorer.defaultMaxStates
  /// For `lab` and the program together.
  package var maxMebibytes: Int = StageExplorer.defaultMaxMebibytes

  private let course: Course
  private let suite: Suite
  private let stageName: String

  /// Creates a run. A project's only stage has the project's name.
  package init(stage: String, of suite: Suite, in course: Course) {
    self.course = course
    self.suite = suite
    stageName = stage
  }

  /// Shows each plan's result as it ends.
  package func perform(on screen: TestScreen) throws -> ExploreReport {
    try suite.language.requireNoBridge(for: "explore")
    var screen = screen
    screen.sources = course.sourceLocator(of: suite)
    for line in try course.bringUpToDate() { Screen.note(line) }
    let (suite, runner) = try build(on: screen)
    let stage = try suite.stage(named: stageName)
    guard var explorer = StageExplorer(stage, in: suite, runner: runner) else { preconditionFailure() }
    (explorer.maxStates, explorer.maxMebibytes) = (maxStates, maxMebibytes)
    let seen = Atomic(0)
    explorer.progress = { [screen] states, depth in
      seen.store(states, ordering: .relaxed)
      screen.progress.begin("  … \(ExploreScreen.grouped(states)) states, depth \(depth)")
    }
    Interrupt.beforeEnding { [screen] in
      screen.progress.erase()
      Screen.note(
        "\ninterrupted after \(ExploreScreen.grouped(seen.load(ordering: .relaxed))) states, so this plan is not complete"
      )
    }
    var report = ExploreReport(week: suite.week, stage: stage.id)
    for plan in try plans(of: explorer.exploration) where report.outcome != .violated {
      for line in ExploreScreen.lines(before: plan, in: stage) { screen.say(line) }
      let result = try explorer.explore(plan)
      if report.results.isEmpty {
        for request in result.requests { screen.say(Screen.wrapped("  " + request)) }
      }
      report.results.append(result)
      for line in ExploreScreen.lines(of: result, on: screen.stream) { screen.say(line) }
      if let found = result.counterexample {
        report.failure = try explain(found, of: explorer.scenario, in: suite, runner, screen)
      }
    }
    screen.say("\n" + ExploreScreen.conclusion(of: report))
    return report
  }

  private func build(on screen: TestScreen) throws -> (Suite, SuiteRunner) {
    screen.progress.begin("building \(suite.week)")
    defer { screen.progress.erase() }
    // Each handler runs only once per state, so optimising the program would take longer than it saves.
    let program = try WeekBuild(suite, in: course).build {
      Screen.note("waiting for another build in this course folder")
    }
    for warning in WeekBuild.warnings(of: program) { screen.warn(warning) }
    let runner = SuiteRunner(program: program, baseSeed: seed)
    return (try suite.loaded(by: runner), runner)
  }

  private func plans(of exploration: Exploration) throws -> [SearchPlan] {
    let chosen = exploration.plans.filter { planName == nil || $0.name == planName?.lowercased() }
    guard !chosen.isEmpty else {
      throw UsageError(
        "there is no plan \"\(planName ?? "")\". This stage has: \(exploration.plans.map(\.name).joined(separator: ", "))"
      )
    }
    let usable = SearchBound.allCases.filter(exploration.adjustableBounds.contains)
    if let other = SearchBound.allCases.first(where: { bounds[$0] != nil && !usable.contains($0) }) {
      throw UsageError(
        "\("--" + other.rawValue) does not apply here. These do: \(usable.map { "--" + $0.rawValue }.joined(separator: ", "))"
      )
    }
    return chosen.map { plan in
      var plan = plan
      plan.search.bounds.merge(bounds) { $1 }
      plan.members = nodes ?? plan.members
      return plan
    }
  }

  /// Records a counterexample, shows its screen, and returns its number.
  private func explain(
    _ found: PlanResult.Counterexample, of scenario: Scenario, in suite: Suite, _ runner: SuiteRunner,
    _ screen: TestScreen
  ) throws -> Int64? {
    let run = runner.inspected(
      found.run, of: scenario, seed: seed, alterations: found.alterations, lines: .latest)
    var result = ScenarioResult(scenario: scenario, outcome: run.outcome)
    (result.failingSeed, result.message, result.violation) = (seed, run.message, run.violation)
    result.nodeCount = SuiteRunner.configuration(scenario, seed: seed, alterations: found.alterations).nodes
    let recorder = try RunRecorder(
      course: course, suite: suite, names: [scenario.id], seed: seed, isApart: false,
      sourceDigest: WeekBuild(suite, in: course).sourceDigest())
    var story = FailureStory(result)
    story.failure = try recorder.record(counterexample: result, found.alterations)
    var record = recorder.report(of: [])
    record.outcome = run.outcome
    try recorder.finish(&record)
    (story.again, story.sources) = (nil, screen.sources)
    story.size = RunSize(run, found.alterations, nodes: result.nodeCount)
    story.picture = try FailurePictures.picture(of: run, scenario, in: suite, seed: seed, found.alterations)
    if let picture = story.picture, let failure = story.failure {
      story.pictureFile = try FailurePictures(course: course).keep(
        picture, run, found.alterations, failure: failure)
    }
    screen.show(story)
    return story.failure
  }
}
