import Curriculum
import Foundation
import Localization
import ProgressDatabase
import Runner
import SharedRecords
import TestReports
import Testing
import Weeks

@Suite("What lab status says")
struct StatusReportTests {
  private let store: ProgressStore
  private let stage = Suites.week1.stages[0]

  init() throws {
    store = try ProgressStore(
      file: FileManager.default.temporaryDirectory.appending(path: "\(UUID()).sqlite").path)
  }

  private func run(_ scenarios: some Sequence<Scenario>, _ outcome: Outcome, seeds: Int? = nil, code: String)
    throws
  {
    let run = try store.beginRun(
      NewRun(week: "week1", arguments: "", seed: 1, mode: "together", sourceDigest: code, labVersion: "1"))
    try store.recordDigests(sources: code, checks: "today", run: run)
    for scenario in scenarios {
      var result = ScenarioResult(scenario: scenario, outcome: outcome)
      (result.seedsRun, result.failingSeed) = (seeds ?? scenario.seeds, outcome == .failed ? 7 : nil)
      try store.record(ScenarioRecord(result, in: stage), run: run)
    }
  }

  private func status(code: String, checks: String = "today") throws -> (
    stage: StatusReport.StageStatus, text: String, next: String?
  ) {
    let report = try StatusReport(
      store, suites: [Suites.week1], levels: Suites.maturityLevels,
      present: { _ in ResultKey(sources: code, checks: checks) })
    return (report.weeks[0].stages[0], report.lines().joined(separator: "\n"), report.weeks[0].next?.id)
  }

  @Test func `Scenarios that passed one by one add up`() throws {
    for scenario in stage.scenarios { try run([scenario], .passed, code: "a") }
    let (status, text, next) = try status(code: "a")
    #expect(status.points == stage.maxPoints && status.latest == .passed && !status.isOutdated)
    #expect(next == "1B" && !text.contains("Level"))
    #expect(try self.status(code: "b").stage.isOutdated)
  }

  @Test func `A failure belongs to its code, and untested code shows the last pass`() throws {
    let first = stage.scenarios.prefix(1)
    try run(stage.scenarios, .passed, code: "a")
    try run(first, .failed, code: "b")
    try run(first, .passed, code: "b")
    try run(first, .passed, seeds: 1, code: "c")
    let (status, _, next) = try status(code: "b")
    #expect(status.latest == .failed && status.points == stage.maxPoints - stage.scenarios[0].points)
    #expect(next == "1A")
    #expect(try self.status(code: "a").stage.passesNow)
    let untested = try self.status(code: "c")
    #expect(
      untested.stage.isDone && !untested.stage.passesNow
        && untested.text.contains("* A result of earlier code"))
  }

  @Test func `A pass under other checks is marked as that`() throws {
    try run(stage.scenarios, .passed, code: "a")
    let (status, text, _) = try status(code: "a", checks: "tomorrow")
    #expect(status.isOutdated && status.hasOtherChecks && text.contains("passed **"))
  }

  @Test func `Of many stages, only those of the current week are listed`() throws {
    let report = try StatusReport(store, suites: Suites.core)
    let text = report.lines(current: "week3", columns: 80).joined(separator: "\n")
    #expect(text.contains("· 3A") && !text.contains("· 1A") && text.contains("lab status week1"))
  }

  @Test func `A few seeds earn nothing`() throws {
    try run(stage.scenarios, .passed, seeds: 1, code: "a")
    let (status, text, _) = try status(code: "a")
    #expect(status.points == 0 && text.contains("too few seeds"))
  }

  @Test func `A short pass replaces not implemented, and says how to make it count`() throws {
    try run(stage.scenarios, .notImplemented, code: "a")
    #expect(try self.status(code: "a").stage.latest == .notImplemented)
    try run(stage.scenarios, .passed, seeds: 1, code: "b")
    let (status, text, _) = try status(code: "b")
    #expect(status.points == 0 && text.contains("too few seeds") && !text.contains("not implemented"))
    #expect(text.contains("run all seeds: lab test 1A"))
  }

  @Test func `The maturity level appears with the weeks that it is about`() throws {
    let level = try StatusReport(store, suites: [Suites.week1, Suites.week3], levels: Suites.maturityLevels)
      .level
    #expect(level?.english.hasPrefix("Level 1 of 3") == true)
  }
}
