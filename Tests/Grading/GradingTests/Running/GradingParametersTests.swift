import Curriculum
import Foundation
import GradebookDatabase
import Intake
import TestSupport
import Testing
import Weeks

@Suite("The terms that a worker receives")
struct GradingParametersTests {
  @Test func `A worker makes the same attempt as the command that started it`() throws {
    let book = try Gradebook(file: Scratch.folder().appendingPathComponent("gradebook.sqlite").path)
    let key = try book.seedKey(week: "week2")
    var terms = GradingTerms(
      Suites.week2, key: key, seeds: 7, isSandboxed: true, settings: "free_days: 2", reason: "a \"late\" run",
      rejudging: "r1")
    (terms.searchesAllSeeds, terms.onlyStages) = (true, ["2B", "2C"])
    let received = try GradingTerms(
      GradingParameters(json: terms.parameters.json()), course: Suites.all,
      adding: PrivateScenarios(beside: book, course: Suites.all), key: key, settings: terms.settings)
    #expect(try received.attempt(at: "digest") == terms.attempt(at: "digest"))
    #expect(received.stages.map(\.id) == ["2B", "2C"])
  }
}
