import ArgumentParser
import Foundation
import Platform
import Records
import Reports
import Runner
import Sessions

struct ReplayCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "replay", abstract: "Run a recorded failure again, and tell and draw what happens now.")

  @Argument(
    help:
      "The failure's number, or a scenario for its latest; the first of the newest run if none is given.")
  var failure: String?
  @Flag(help: "Run it as it was found, and not the smaller run that fails in the same way.") var whole = false
  @Flag(help: "Walk through the run, event by event: ? lists the keys.") var step = false
  @Flag(help: "Say how to run it in a debugger, in one process, up to the handler where it broke.")
  var debug = false
  @Option(help: "With --debug: stop at this event, as --step counts them.") var at: Int?
  @Option(help: "Print so many of the run's last events as well, as they were recorded.") var events: Int?

  @Flag(help: "Show it beside the nearest run that does not fail: the same choices less one fault.")
  var compare = false

  func validate() throws {
    if at != nil, !debug { throw ValidationError("--at: it says where --debug stops; type --debug too") }
    if [step, debug, compare].count(where: { $0 }) > 1 {
      throw ValidationError("--step, --debug, --compare: one of them at a time")
    }
    if let events, events < 1 { throw ValidationError("--events takes a number from 1 on, not \(events)") }
  }

  func run() throws {
    let course = try Course.containing(Lab.currentFolder)
    let store = try ProgressStore(file: course.database)
    let record = try record(in: store)
    let failure = try RecordedFailure(record, in: Lab.suite(record.week), isWhole: whole)
    for line in try course.bringUpToDate() { Screen.note(line) }
    Interrupt.catchAll()
    let replay = Replay(step: step, debug: debug, at: at, events: events, compare: compare)
    let result = try replay.run(failure, in: course)
    if result.outcome != .passed { throw ExitCode(1) }
  }

  private func record(in store: ProgressStore) throws -> FailureRecord {
    guard let failure else {
      if let latest = try store.latestFailure() { return latest }
      Screen.note("no failure has been recorded yet. Type: lab test")
      throw ExitCodes.nothingRun
    }
    if let number = Int64(failure) {
      if let record = try store.failure(number) { return record }
      throw UsageError(
        "there is no failure \(number). Those that are kept: ls .lab/failures, in the course folder")
    }
    if let latest = try store.latestFailure(of: failure) { return latest }
    // A name that no scenario has is told with those that are like it.
    if let suite = Lab.suite(withStage: failure) { _ = try suite.selection([failure]) }
    throw UsageError(
      "no failure of \(failure) is recorded. Those that are kept: ls .lab/failures, in the course folder")
  }
}
