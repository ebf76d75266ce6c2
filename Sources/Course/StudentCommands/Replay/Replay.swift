import Builds
import CourseFolder
import Diagnosis
import Languages
import Platform
import ProgressDatabase
import Runner
import Shrinking
import Stories
import TerminalOutput
import WeekDiagrams

/// One `lab replay`: runs a recorded failure again, and shows it in the way that was asked for.
package struct Replay {
  /// What is shown of the run. Events are given by their numbers.
  package enum View: Equatable {
    /// The long form of the failure screen.
    case story
    case handler(event: Int, isUnfolded: Bool)
    case field(FieldQuery, isUnfolded: Bool)
    case steps(from: Int?)
    /// How to stop a debugger at an event, or else where the run fails.
    case debugger(event: Int?)
    case comparison

    /// Whether it is about one handler or field, and leaves the failure's files as they are.
    var isQuestion: Bool {
      switch self {
      case .handler, .field: true
      case .story, .steps, .debugger, .comparison: false
      }
    }
  }

  private let view: View
  private let events: Int?

  /// - Parameter events: How many of the last events to print as they were recorded.
  package init(_ view: View = .story, events: Int? = nil) {
    self.view = view
    self.events = events
  }

  /// Builds the student's current code, and returns how the run ends with it.
  ///
  /// Returns nil, and shows nothing, if the checks have changed and the failure does not repeat. Its seed may then stand for
  /// another run, so that result says nothing about the bug.
  package func run(_ failure: RecordedFailure, in course: Course) throws -> SuiteRunner.SeedResult? {
    let debug = if case .debugger = view { true } else { false }
    // Only optimised code decides whether a handler is too slow. A question about the run does not wait for it.
    let tiers = try failure.outcome == .hung && !debug ? TieredBuild(failure.suite, in: course) : nil
    if !view.isQuestion { _ = tiers?.awaitOptimised() }
    let program = try tiers?.unoptimised ?? WeekBuild(failure.suite, in: course).build()
    let store = try ProgressStore(file: course.database)
    let hasOtherChecks =
      try store.checksDigest(ofFailure: failure.number) != ResultKey.checksDigest(of: failure.suite)
    // A debugger needs all nodes in one process.
    let isApart = try !debug && store.wasFoundApart(failure: failure.number)
    let runner = SuiteRunner(
      program: program, baseSeed: failure.seed, mode: .student(isApart: isApart), tiers: tiers)
    var failure = failure
    // The code may have changed, and then it is due its full time.
    let recorded = failure.alterations
    failure.alterations = failure.alterations.withFullWait
    var replayed = failure.replay(with: failure.alterations, on: runner)
    if hasOtherChecks, !failure.isRepeated(by: replayed) { return nil }
    // Once the run gets past the failure, later checks may miss what shrinking has removed. Only the whole run is fair then.
    let isStuck = !failure.isRepeated(by: replayed) && replayed.violation?.kind == .progress
    if failure.isShrunk, !replayed.isFair || isStuck {
      Screen.note("The shrunk run gets past the recorded failure. Running the whole seed.")
      failure.alterations = .none
      replayed = failure.replay(with: .none, on: runner)
    }
    // The other views refer to the events of the last screen, so they keep its run.
    if view == .story, failure.isShrinkingUnfinished, failure.isRepeated(by: replayed),
      let smaller = try shrinkFurther(failure, from: recorded, in: course, mode: runner.mode)
    {
      (failure.alterations, replayed) = (smaller.alterations, smaller.result)
    }
    // Inspecting a long run takes a while, and of one that passes only the prints are shown.
    let hasPassed = replayed.outcome == .passed
    if hasPassed { Screen.say(failure.verdict(replayed)) }
    let mayHavePrinted = replayed.hasPrinted || isApart
    if hasPassed, !mayHavePrinted, view == .story, events == nil { return replayed }
    let result = runner.inspected(
      replayed, of: failure.scenario, seed: failure.seed, alterations: failure.alterations,
      lines: try recordedLines(of: replayed, failure))
    if !hasPassed { Screen.say(failure.verdict(result)) }
    let pictures = FailurePictures(course: course)
    let picture = try FailurePictures.picture(
      of: result, failure.scenario, in: failure.suite, seed: failure.seed, failure.alterations,
      Experiments(on: result, of: failure.scenario, seed: failure.seed, failure.alterations, runner: runner))
    var page: String?
    if let picture, !hasPassed, !view.isQuestion {
      page = try pictures.keep(picture, result, failure.alterations, failure: failure.number)
    }
    try list(result, of: failure)
    let questions = ReplayQuestions(
      failure: failure, picture: picture, sources: course.sourceLocator(of: failure.suite))
    switch view {
    case .handler(let event, let isUnfolded): try questions.showHandler(at: event, isUnfolded: isUnfolded)
    case .field(let query, let isUnfolded): try questions.showHistory(of: query, isUnfolded: isUnfolded)
    case .steps(let start): try walk(failure, runner, result, picture, from: start.map(questions.event))
    case .comparison: try contrast(failure, runner, result, picture)
    case .debugger(let event):
      guard let picture else { throw UsageError("--debug: the run is too long to find a handler in") }
      let debugger = ReplayDebug(
        course: course, suite: failure.suite, scenario: failure.scenario, program: program,
        failure: failure.number)
      for line in try debugger.prepare(result, picture, event: event.map(questions.event)) {
        Screen.say(line)
      }
    case .story:
      let prints = picture.map(PrintListing.foldedLines) ?? []
      Screen.say(prints.isEmpty ? [] : [StoryLine()] + prints)
      guard result.outcome != .passed else { return result }
      let history = try pictures.keepHistory(of: result, failure.scenario, failure: failure.number)
      tell(
        failure, runner, result, picture, page, history, in: course)
    }
    return result
  }

  /// The handlers whose lines the view shows.
  private func recordedLines(of run: SuiteRunner.SeedResult, _ failure: RecordedFailure) throws
    -> LineRecording?
  {
    switch view {
    case .story, .debugger, .comparison: return run.outcome == .passed ? nil : .latest
    case .field, .steps: return .all
    case .handler(let event, _):
      let facts = RunFacts(
        suite: failure.suite, scenario: failure.scenario, seed: failure.seed,
        alterations: failure.alterations,
        result: run)
      return try RunPicture.ownHandler(atEvent: event, trace: run.trace, about: facts).map { .handler($0) }
    }
  }

  private func shrinkFurther(
    _ failure: RecordedFailure, from start: Alterations, in course: Course, mode: RunMode
  ) throws
    -> ShrunkRun?
  {
    // After an edit, the student is waiting for the verdict on this very run.
    guard try WeekBuild(failure.suite, in: course).sourceDigest() == failure.sourceDigest else { return nil }
    let tiers = try TieredBuild(failure.suite, in: course)
    defer { tiers.cancel() }
    let runner = SuiteRunner(program: tiers.unoptimised, baseSeed: failure.seed, mode: mode, tiers: tiers)
    let progress = ProgressLine()
    progress.begin("shrinking \(failure.scenario.id); Ctrl-C shows the best run so far")
    var shrinker = Shrinker(
      runner, failure.scenario, seed: failure.seed, effort: .standard, outcome: failure.outcome)
    shrinker.defersInterrupt = true
    let run = shrinker.shrink(from: start)
    progress.erase()
    Interrupt.stopHereIfPending()
    guard let run else { return nil }
    try ProgressStore(file: course.database).record(shrunk: ShrunkRecord(run).text(), failure: failure.number)
    if run.after.events < run.before.events {
      Screen.note("shrunk further, from \(run.before.events) to \(run.after.events) events")
    }
    return run
  }

  /// The last events as they were recorded, if they are asked for.
  private func list(_ result: SuiteRunner.SeedResult, of failure: RecordedFailure) throws {
    guard let events else { return }
    let lines = try TraceText.lines(result.trace, of: failure.scenario)
    Screen.say()
    for line in lines.suffix(events) { Screen.say(verbatim: Screen.harmless(line)) }
  }

  private func walk(
    _ failure: RecordedFailure, _ runner: SuiteRunner, _ result: SuiteRunner.SeedResult,
    _ picture: RunPicture?, from start: Int?
  ) throws {
    guard let picture else { throw UsageError("--step: the run is too long to step through") }
    guard let walk = RunWalk(picture, at: start) else {
      throw UsageError("nothing happened in this run, so there is nothing to step through")
    }
    var steps = ReplayWalk(failure: failure, runner: runner, trace: result.trace, walk: walk)
    steps.loop()
  }

  private func contrast(
    _ failure: RecordedFailure, _ runner: SuiteRunner, _ result: SuiteRunner.SeedResult,
    _ picture: RunPicture?
  ) throws {
    guard let picture, result.canBeCompared else {
      throw UsageError("--compare needs a run that violates a property, raises an exception or traps")
    }
    guard failure.alterations.script == nil else {
      throw UsageError("--compare needs a failure of lab test. Try: lab replay \(failure.number) --step")
    }
    let search = NearestPass(runner, failure.scenario, seed: failure.seed, failure.alterations)
    Screen.say()
    guard let nearest = search.find(result) else {
      return Screen.say(
        !search.hasFaults(result)
          ? "There is nothing to compare with: this run has no faults, so the mistake is on the normal path. Try: lab replay \(failure.number) --step"
          : "There is no passing run to compare with: removing a single fault did not make this run pass.")
    }
    let inspected = runner.inspected(
      nearest.result, of: failure.scenario, seed: failure.seed, alterations: nearest.alterations)
    let passing = try RunPicture(
      trace: inspected.trace,
      about: RunFacts(
        suite: failure.suite, scenario: failure.scenario, seed: failure.seed,
        alterations: nearest.alterations, result: inspected), inspection: inspected.inspection)
    let columns = Screen.storyColumns()
    Screen.say(
      RunComparison(failing: picture, passing: passing, message: nearest.message).lines(columns: columns))
  }

  private func tell(
    _ failure: RecordedFailure, _ runner: SuiteRunner, _ result: SuiteRunner.SeedResult,
    _ picture: RunPicture?, _ page: String?, _ history: String?, in course: Course
  ) {
    var story = FailureStory(
      scenario: failure.scenario.id, outcome: result.outcome, message: result.message ?? "")
    story.picture = picture
    story.isAuthorsMistake = result.isAuthorsMistake
    story.parting = result.parting
    story.size = RunSize(result, failure.alterations, nodes: failure.nodeCount)
    story.failure = failure.number
    story.historyFile = history
    story.pictureFile = page
    story.isReplayed = true
    story.isWhole = failure.isWhole
    story.sources = course.sourceLocator(of: failure.suite)
    // Nobody waits for long to be told of a command that he may not want.
    let search = NearestPass(
      runner, failure.scenario, seed: failure.seed, failure.alterations, maxTries: 10)
    story.isComparable =
      result.canBeCompared && failure.alterations.script == nil && search.exists(result)
    Screen.say()
    let columns = Screen.storyColumns()
    Screen.say(story.lines(columns: columns))
    LastFailure(story, of: failure.suite).save(failure.suite, in: course)
  }
}

extension SuiteRunner.SeedResult {
  /// A hang is left out, because every try would wait for it again.
  fileprivate var canBeCompared: Bool { outcome == .failed || outcome == .crashed }
}
