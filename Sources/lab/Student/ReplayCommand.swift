import ArgumentParser
import Builds
import CourseFolder
import Curriculum
import Diagnosis
import Exercises
import Foundation
import Languages
import Platform
import ProgressDatabase
import Projects
import Runner
import StudentCommands
import TerminalOutput

struct ReplayCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "replay",
    abstract: "Run a recorded failure again with your current code, and show what happens.")

  @Argument(
    help: ArgumentHelp(
      "The failure's number, or a scenario for its latest failure. By default, the one that you "
        + "saw last, of the latest failing run in the topic that you work in."))
  var failure: String?
  @Flag(help: "Replay the original run instead of the shrunk one.") var whole = false
  @Flag(help: "Step through the run, event by event; ? lists the keys.") var step = false
  @Flag(help: "Show how to stop a debugger in the handler where the property was violated.")
  var debug = false
  @Option(
    help: ArgumentHelp(
      "Show this event's handler: its input, your lines that ran, its changes and its effects. With "
        + "--step or --debug, stop there.", valueName: "event"))
  var at: EventNumber?
  @Flag(help: "With --at or --field: show all that is otherwise folded.") var unfold: Bool = false
  @Option(
    help: ArgumentHelp(
      "List the events that changed a field, an element, a disk key or a timer, such as n2.log.3. Without a "
        + "node, for all nodes.", valueName: "name"))
  var field: String?
  @Option(help: "Also print this many of the run's last events, as they were recorded.") var events: Int?

  @Flag(help: "Show it beside the nearest passing run, which has one fault less.")
  var compare = false

  func validate() throws {
    if let field, FieldQuery(field) == nil {
      throw ValidationError(
        translating: "--field takes a field's name, such as n2.log, not \"\(Screen.harmless(field))\"")
    }
    if field != nil, at != nil || step || debug || compare {
      throw ValidationError(translating: "--field cannot be used with --at, --step, --debug or --compare")
    }
    if at != nil, compare { throw ValidationError(translating: "--at cannot be used with --compare") }
    if unfold, at == nil && field == nil || step || debug {
      throw ValidationError(translating: "--unfold needs --at or --field, without --step or --debug")
    }
    if [step, debug, compare].count(where: { $0 }) > 1 {
      throw ValidationError(translating: "use only one of --step, --debug and --compare")
    }
    if let events, events < 1 {
      throw ValidationError(translating: "--events takes a number from 1 on, not \(events)")
    }
  }

  func run() throws {
    let course = try Lab.context.openCourse()
    let store = try ProgressStore(file: course.database)
    var record = try record(in: store, of: ProjectFolder.containing(Lab.currentFolder)?.lastPathComponent)
    if failure == nil, let shown = try LastFailure(in: course)?.record(in: store), shown.run == record.run {
      record = shown
    }
    for line in try course.bringUpToDate() { Screen.note(line) }
    Interrupt.catchAll()
    let suite = try suite(named: record.week, in: course)
    Language.select(names: suite.codeNames)
    try Lab.context.prepareToRun(suite, in: course)
    course.warnIfInCopy(of: suite, from: Lab.currentFolder)
    let failure = try RecordedFailure(record, in: suite, isWhole: whole)
    let result = try Replay(view, events: events).run(failure, in: course)
    let code =
      try result.map { $0.outcome == .passed ? .success : ExitCode(1) } ?? search(failure, in: course)
    if Interrupt.isDeferred { throw ExitCodes.interrupted }
    if code != .success { throw code }
  }

  private func search(_ failure: RecordedFailure, in course: Course) throws -> ExitCode {
    let run = try TestRun(of: failure.suite, in: course, following: Lab.context.agenda(of: course))
    return ExitCodes.code(for: try OutdatedFailure(failure).search(with: run))
  }

  private var view: Replay.View {
    let at = at?.value
    if step { return .steps(from: at) }
    if debug { return .debugger(event: at) }
    if compare { return .comparison }
    if let at { return .handler(event: at, isUnfolded: unfold) }
    return field.flatMap(FieldQuery.init).map { .field($0, isUnfolded: unfold) } ?? .story
  }

  private func suite(named name: String, in course: Course) throws -> Suite {
    guard let project = try Lab.context.project(in: course, named: name) else {
      guard let week = Lab.topics.suites.first(where: { $0.week == name }) else {
        throw UsageError("the failure belongs to \(name)/, which is no longer in this course folder")
      }
      return course.asStarted(week)
    }
    return try project.loaded(by: WeekBuild(project, in: course).runner(seed: 0))
  }

  private func record(in store: ProgressStore, of project: String?) throws -> FailureRecord {
    guard let failure else {
      if let latest = try store.latestFailure(inWeek: project ?? store.places().first?.week) { return latest }
      if let latest = try store.latestFailure(inWeek: project) { return latest }
      Screen.note("there is no run to replay yet. lab test records one when a single seed fails.")
      throw ExitCodes.nothingRun
    }
    if let number = Int64(failure) {
      if let record = try store.failure(number) { return record }
      throw UsageError(
        "there is no failure \(number). The saved ones are in .lab/failures, in the course folder")
    }
    if let project, let own = try store.latestFailure(of: "\(project).\(failure)") { return own }
    if let latest = try store.latestFailure(of: failure) { return latest }
    // A name that no scenario has is told with those that are like it.
    if let suite = Lab.topics.suite(withStage: failure) { _ = try suite.selection([failure]) }
    throw UsageError(
      "no failure of \(failure) is recorded. The saved ones are in .lab/failures, in the course folder")
  }
}
