import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import Shrinking
import Stories
import TerminalOutput
import TestReports

/// One `lab test`: builds, runs, records each scenario as it ends, shows it.
package struct TestRun {
  package let course: Course
  package private(set) var suite: Suite
  package var names: [String] = []
  /// Drawn if there is none.
  package var baseSeed: UInt64?
  package var seeds: Int?
  /// Whether each scenario runs only a few seeds, which earn no points.
  package var isQuick: Bool = false
  package var runsAll = false
  package var isApart = false
  /// Whether to list what each scenario's first seed prints.
  package var showsPrints = false
  /// Whether the failure's page shows the lines that ran. It must not if they are a reference solution's.
  package var showsCodeInPage: Bool = true
  /// How long to go on drawing seeds; once over the seeds if there is none.
  package var soakDuration: Duration?
  /// How much work to spend on shrinking a failure.
  package var shrinkEffort: Shrinker.Effort = .standard
  /// Whether the report becomes a document. It then needs every scenario's verdict.
  package var isForDocument: Bool = false
  /// Checks the code against the grader's release of its language, if the course states that.
  package var versionCheck: VersionCheck?
  /// What the course assigns, and in which order; nil to follow the week alone.
  package var agenda: Agenda?
  /// Whether commands without an argument mean this week in the current folder.
  package var isImplied: Bool = true
  /// The warnings that the instructor has another version of the exercise.
  package var outdatedCopyWarnings: () -> [Text] = { [] }
  /// Called when a run has been recorded and shown.
  package var didFinish: () -> Void = {}
  /// The messages that watch mode shows below a result. It asks several times per second.
  package var notices: () -> [Text] = { [] }

  /// Once it is true, `perform` throws a `CancellationError`.
  var isCancelled: @Sendable () -> Bool = { false }
  /// False if an earlier run's failure is on the screen, and `lab replay` must still show that one.
  var explainsFailure: Bool = true
  /// Whether a run with all seeds follows by itself.
  var isContinued: Bool = false

  /// What the student's optimised code may use per scenario.
  private static let processorBudget = Duration.seconds(60)

  package init(course: Course, suite: Suite) {
    self.course = course
    self.suite = course.asStarted(suite)
  }

  var mode: RunMode {
    // A process per node takes about twelve times as long.
    let factor = (isApart ? 12 : 1) * suite.language.processorTimeFactor
    let budget = seeds == nil && soakDuration == nil ? Self.processorBudget * factor : nil
    return .student(isApart: isApart, budget: budget)
  }

  package func perform(on screen: TestScreen) throws -> RunReport {
    var screen = screen
    screen.sources = course.sourceLocator(of: suite)
    for line in try course.bringUpToDate() { Screen.note(line) }
    let seed = baseSeed ?? UInt64.random(in: .min ... .max)
    let recorder = try RunRecorder(
      course: course, suite: suite, names: names + (isQuick ? ["--quick"] : []), seed: seed, isApart: isApart,
      sourceDigest: try WeekBuild(suite, in: course).sourceDigest())
    recorder.keepsFailures = explainsFailure
    if !names.isEmpty, suite.kind != .project, let first = try suite.selection(names).first {
      try recorder.recordPlace(first.stage.id)
    }
    defer { didFinish() }
    // First of all, so that nothing can lose it.
    if explainsFailure { Screen.note("seed \(Screen.seed(seed))") }

    var tiers: TieredBuild?
    defer { tiers?.cancel() }
    let program: String
    var loaded = self
    do {
      screen.progress.begin("building \(suite.week)")
      defer { screen.progress.erase() }
      let waiting = { Screen.note("waiting for another build in this course folder") }
      if soakDuration == nil { tiers = try TieredBuild(suite, in: course, waiting: waiting) }
      program = try tiers?.unoptimised ?? WeekBuild(suite, in: course, .release).build(waiting: waiting)
      if let tiers { try recorder.follow(builtDigest: tiers.digest) }
      loaded.suite = try suite.loaded(by: SuiteRunner(program: program, baseSeed: seed))
      recorder.suite = loaded.suite
    } catch let failure as BuildFailure {
      Interrupt.stopHereIfPending()
      var report = recorder.report(of: [])
      report.outcome = .didNotBuild
      report.isProvisional = isQuick
      let errors: [Text] = failure.errors.isEmpty ? ["the compiler printed no message"] : failure.errors
      report.buildErrors = errors.map(\.english)
      try recorder.finish(&report)
      LastFailure(buildErrors: errors, of: suite).save(suite, in: course)
      screen.show(buildErrors: errors.map(\.localized))
      if let place = failure.whereToLook { screen.say("\n\(place)") }
      showLostFiles(on: screen)
      return report
    }
    let warnings = warnings(of: program)
    for warning in warnings { screen.warn(warning) }

    var runner = SuiteRunner(
      program: program, baseSeed: seed, mode: mode, tiers: tiers
    ) {
      [screen] in screen.progress.advance(to: $0)
    }
    runner.isCancelled = isCancelled
    let results = try loaded.results(with: runner, recorder, screen)
    var explainer = FailureExplainer(of: loaded, runner: runner, recorder: recorder, screen: screen)
    let story = soakDuration == nil && explainsFailure ? try explainer.explain(results) : nil
    try stopIfCancelled(recorder)
    var report = recorder.report(of: results)
    report.isProvisional = isQuick
    report.warnings = (warnings + report.stages.flatMap(\.scenarios).compactMap(\.result.namedRemark)).map(
      \.english)
    report.shrunk = story.flatMap { explainer.shrunk[$0.scenario] }
    try recorder.finish(&report)
    try advanceSteps(after: report)
    if let stage = stageToWorkOn(after: report, explained: story) { try recorder.recordPlace(stage) }
    if explainsFailure { keepLastFailure(of: report, explained: story) }
    if !showsPrints { screen.pointOutPrints(of: report) }
    screen.finish(report, explained: story, next: try next(after: report, explained: story, runner))
    // They may be the failure's cause, and its explanation has pushed them off the screen.
    if story != nil { exerciseWarnings.forEach(screen.warn) }
    if report.failures.contains(where: \.result.outcome.isEndOfProgram) { showLostFiles(on: screen) }
    return report
  }

  private func showLostFiles(on screen: TestScreen) {
    for line in LostFiles(of: suite, in: course)?.lines ?? [] { screen.say(line) }
  }

  /// The id of the stage whose failure is shown. A run of the whole week also reaches stages whose turn has not come.
  private func stageToWorkOn(after report: RunReport, explained: FailureStory?) -> String? {
    guard explainsFailure, suite.kind != .project,
      let failure = report.mainFailure(explained: explained)?.result,
      failure.outcome != .notImplemented || !names.isEmpty
    else { return nil }
    return suite.stages.first { $0.scenarios.contains { $0.id == failure.scenario.id } }?.id
  }

  private func keepLastFailure(of report: RunReport, explained: FailureStory?) {
    if let story = explained ?? report.failures.first.map({ FailureStory($0.result) }) {
      return LastFailure(story, of: suite).save(suite, in: course)
    }
    LastFailure.remove(
      afterPassing: report.stages.flatMap(\.scenarios).map(\.result.scenario), of: suite, in: course)
  }

  private var exerciseWarnings: [Text] { course.fixedFileWarnings(of: suite) + outdatedCopyWarnings() }

  func warnings(of program: String) -> [Text] {
    WeekBuild.warnings(of: program) + (versionCheck?.warnings() ?? []) + exerciseWarnings
  }

  func stopIfCancelled(_ recorder: RunRecorder) throws {
    guard isCancelled() else { return }
    try recorder.abandon()
    throw CancellationError()
  }

  private func next(after report: RunReport, explained story: FailureStory?, _ runner: SuiteRunner) throws
    -> Text
  {
    if Interrupt.isDeferred, report.shrunk != nil, let number = story?.failure {
      return "Shrinking was interrupted. To continue it: lab replay \(number)"
    }
    if let advice = report.mainFailure(explained: story).flatMap({ Advice.onUnconfirmedHang($0.result) }) {
      return advice
    }
    if isQuick, report.outcome == .passed {
      let selection = names.isEmpty ? suite.week : names.joined(separator: " ")
      return isContinued
        ? "Now with all seeds:"
        : "Few seeds ran, so no points were recorded. For all seeds: lab test \(selection)"
    }
    if var hunt = Hunt.of(course) {
      return try hunt.next(
        after: report, of: suite, hasAllSeeds: seeds == nil && soakDuration == nil, runner: runner)
    }
    guard suite.kind != .project else { return Advice.next(afterProject: report, explained: story) }
    let agenda = try currentAgenda()
    let handout = try Handout(suite, course.language)
    return try report.mainFailure(explained: story).flatMap { try stepAdvice(on: $0.result, agenda) }
      ?? Advice.next(
        after: report, agenda, isWholeWeek: names.isEmpty && !runsAll,
        argument: isImplied ? "" : " " + suite.week, explained: story
      ) {
        suite.exercise == nil || !handout.hints($0).isEmpty || !handout.stepHints($0).isEmpty
      }
  }

  /// The agenda with all results so far.
  func currentAgenda() throws -> Agenda {
    try agenda?.updated() ?? Agenda(StudentSettings(defaultsFor: [suite]), suites: [suite], in: course)
  }

  /// The suite without the stages that the course leaves out, unless the student asked for them.
  private func suiteToRun() -> Suite {
    guard names.isEmpty, !runsAll, let omitted = agenda?.unassignedStages(of: suite),
      let first = omitted.first
    else { return suite }
    Screen.note(
      "skipping what your course does not require: \(omitted.joined(separator: ", ")). To run a stage anyway: lab test \(first)"
    )
    var assigned = suite
    assigned.stages.removeAll { omitted.contains($0.id) }
    return assigned
  }

  /// Lists what the first seed of a scenario prints.
  private func listPrints(of scenario: Scenario, _ runner: SuiteRunner, _ screen: TestScreen) throws {
    let (seed, runner) = (runner.baseSeed, runner.unoptimised)
    let run = runner.inspected(
      runner.replay(scenario, seed: seed, recorded: .passed), of: scenario, seed: seed)
    let picture = try FailurePictures.picture(of: run, scenario, in: suite, seed: seed, .none)
    screen.show(picture.map(PrintListing.lines) ?? [])
  }

  private func results(
    with runner: SuiteRunner, _ recorder: RunRecorder, _ screen: TestScreen
  ) throws -> [StageResult] {
    let suite = suiteToRun()
    guard let soakDuration else {
      var hasAnnounced = false
      func announce(_ result: ScenarioResult) {
        guard !hasAnnounced, result.failingSeed != nil, result.outcome != .notImplemented else { return }
        hasAnnounced = true
        screen.announce(result)
      }
      var session = SuiteSession(suite: suite, runner: runner, only: names, seeds: seeds, runsAll: runsAll) {
        event in
        Interrupt.stopHereIfPending()
        try stopIfCancelled(recorder)
        if case .failureFound(let stage, let result) = event {
          try recorder.record(result, in: stage)
          announce(result)
        }
        guard case .scenarioEnded(let stage, let result) = event else { return screen.show(event) }
        if !result.isPostponed { try recorder.record(result, in: stage) }
        screen.show(event)
        announce(result)
        if showsPrints { try listPrints(of: result.scenario, runner, screen) }
      }
      session.checksIsolation = true
      session.isQuick = isQuick
      session.previews = true
      // A seed that is named gives the same run whatever happened before.
      let verdicts = baseSeed == nil ? try recorder.earlierVerdicts() : [:]
      session.earlierFailures = verdicts.compactMapValues(\.failingSeed)
      if !isForDocument, !runsAll, !isQuick, seeds == nil {
        session.postponable = Set(verdicts.filter { $0.value.outcome == .passed }.keys).subtracting(names)
      }
      return try session.run()
    }
    return try Soak(suite.selection(names), runner: runner, duration: soakDuration) { event in
      Interrupt.stopHereIfPending()
      switch event {
      case .scenarioBegan: break
      case .found(_, let result): try recorder.recordFailure(result)
      case .scenarioEnded(let stage, let result):
        if result.outcome != .skipped { try recorder.record(result, in: stage) }
      }
      screen.show(event)
    }.run()
  }
}
