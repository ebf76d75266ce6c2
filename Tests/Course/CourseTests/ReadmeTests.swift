import Curriculum
import Foundation
import Languages
import TestSupport
import Testing
import Weeks

@Suite("README")
struct ReadmeTests {
  private let text: String

  init() throws {
    text = try String(contentsOf: LabProcess.repository.appendingPathComponent("README.md"), encoding: .utf8)
  }

  @Test func `The table of weeks has their hours, and each has every language`() throws {
    let listed = try text.allMatches(of: #"^\| \[[^]]+\]\(Labs/([\w-]+)/README.md\) \|.*\| ([^|]+) \|$"#)
    #expect(listed.map { $0[1] } == Suites.all.map(\.folder))
    for (row, suite) in zip(listed, Suites.all) {
      let minutes = [false, true].map { isBonus in
        suite.stages.filter { $0.isBonus == isBonus }.reduce(0) { $0 + $1.minutes }
      }
      #expect(numbers(in: row[2]) == minutes.filter { $0 > 0 }.map { $0 < 60 ? $0 : $0 / 60 }, "\(row[0])")
      let hasGo = ["week0", "week1"].contains(suite.week)
      #expect(suite.languages.map(\.id) == ["swift", "python"] + (hasGo ? ["go"] : []))
    }
  }

  @Test func `It says how many stages the model checker covers`() {
    let stages = Suites.all.flatMap(\.stages)
    #expect(text.contains("\(stages.count { $0.exploration != nil }) of the \(stages.count) stages"))
  }

  @Test func `The screenshots are small`() throws {
    let folder = LabProcess.repository.appendingPathComponent("Labs/Manual/Images")
    let sizes = try SourceFiles.all(in: folder).map {
      try Data(contentsOf: folder.appendingPathComponent($0)).count
    }
    #expect(!sizes.isEmpty && sizes.allSatisfy { $0 <= 60_000 })
  }
}
