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
    for scenario in scenarios {
      var result = ScenarioResult(scenario: scenario, outcome: outcome)
      (result.seedsRun, result.failingSeed) = (seeds ?? scenario.seeds, outcome == .failed ? 7 : nil)
      try store.record(ScenarioRecord(result, in: stage), run: run)
    }
  }

  private func status(code: String) throws -> (stage: StatusReport.StageStatus, text: String, next: String?) {
    let report = try StatusReport(
      store, suites: [Suites.week1], levels: Suites.maturityLevels, sourceDigests: ["week1": code])
    return (report.weeks[0].stages[0], report.lines().joined(separator: "\n"), report.weeks[0].next?.id)
  }

  @Test func `Scenarios that passed one by one add up`() throws {
    for scenario in stage.scenarios { try run([scenario], .passed, code: "a") }
    let (status, text, next) = try status(code: "a")
    #expect(status.points == stage.maxPoints && status.latest == .passed && !status.isOutdated)
    #expect(next == "1B" && !text.contains("Level"))
    #expect(try self.status(code: "b").stage.isOutdated)
  }

  @Test func `Only a pass of all seeds with other code clears a failure`() throws {
    let first = stage.scenarios.prefix(1)
    try run(stage.scenarios, .passed, code: "a")
    try run(first, .failed, code: "b")
    try run(first, .passed, code: "b")
    try run(first, .passed, seeds: 1, code: "c")
    let (status, _, next) = try status(code: "c")
    #expect(status.latest == .failed && status.points == stage.maxPoints - stage.scenarios[0].points)
    #expect(next == "1A")
    try run(first, .passed, code: "c")
    #expect(try self.status(code: "c").stage.points == stage.maxPoints)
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
