import CourseFolder
import Curriculum
import Foundation
import Languages
import Runner
import TestSupport
import Testing
import Weeks

struct StageStepTests {
  private static let stages = [
    "0A", "0B", "0C", "1A", "1B", "1C", "1D", "1E", "2A", "2B", "2C", "2D", "2E", "3A", "3B", "3C", "3D",
    "3E",
    "3F", "4A", "4B", "4C", "4D", "4E",
  ]

  private func words(_ text: String) -> Int { text.split(whereSeparator: \.isWhitespace).count }

  private func editions(of id: String) throws -> [Suite] {
    let suite = try #require(Suites.all.first { $0.stages.contains { $0.id == id } })
    return suite.languages.map(suite.written)
  }

  @Test(arguments: stages, CourseLanguage.allCases)
  func `Steps are short, come early, and have a hint and a check each`(id: String, language: CourseLanguage)
    throws
  {
    for suite in try editions(of: id) {
      let stage = try suite.stage(named: id)
      let handout = try Handout(suite, language)
      let steps = try handout.steps(stage)
      let page = try handout.part(stage)
      #expect(steps.filter { words($0.text) > 250 }.map(\.title) == [])
      #expect(handout.stepHints(stage).count == steps.count)
      #expect(!page.contains("### \(steps.count + 1). "))
      let first = try #require(steps.first)
      #expect(words(page.components(separatedBy: first.text)[0] + first.text) <= 400)
      let last = try #require(steps.last)
      #expect(stage.scenarios.allSatisfy { last.check.includes($0.id, seed: nil) })
    }
  }

  @Test(arguments: stages) func `The starter has every visible test that a step names`(id: String) throws {
    // A language with a base runs that one's tests.
    for suite in try editions(of: id) where suite.language.base == nil {
      let tests = try Starter(suite).files.filter { $0.name.hasPrefix(suite.language.layout.testFolder) }
        .map { $0.name + String(decoding: $0.contents, as: UTF8.self) }
      for case .visibleTest(let name) in try Handout(suite, .english).steps(suite.stage(named: id)).map(
        \.check)
      {
        let parts = name.split { "/:".contains($0) }
        #expect(tests.contains { text in parts.allSatisfy { text.contains($0) } }, "\(name)")
      }
    }
  }

  @Test func `A scripted check runs no other kind of seed`() throws {
    let scenario = try #require(try Suites.week1.selection(["1A.reelect"]).first?.scenarios.first)
    let check = StageStep.Check.scripted([scenario])
    let own = (0..<8).map { check.scenarios[0].seed($0, base: 1) }
    #expect(own.allSatisfy { check.includes(scenario.id, seed: $0) })
    #expect(!check.includes(scenario.id, seed: scenario.seed(1, base: 1)))
  }
}
