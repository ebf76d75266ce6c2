import Checkers
import Curriculum
import Foundation
import Languages
import SharedRecords
import TestSupport
import Testing
import WeekDiagrams
import Weeks

@Suite("The requirements behind the verdicts")
struct RequirementListTests {
  private func sources(of suite: Curriculum.Suite) throws -> String {
    let folder = LabProcess.repository.appendingPathComponent(
      "Sources/Weeks/" + suite.week.capitalized)
    return try SourceFiles.all(in: folder)
      .map { try String(contentsOf: folder.appendingPathComponent($0), encoding: .utf8) }.joined()
  }

  /// Without the one that every week has.
  private func ownRequirements(of suite: Curriculum.Suite) -> [Requirement] {
    suite.requirements.filter { $0.id != "messages-come-to-an-end" }
  }

  @Test func `Every requirement that a week declares is listed and cited`() throws {
    for suite in Suites.all {
      let sources = try sources(of: suite)
      let declared = sources.matches(of: /static let (\w+): Requirement = Requirement\(\s*"([^"]+)"/)
      let unlisted = Set(declared.map { String($0.2) }).subtracting(suite.requirements.map(\.id))
      #expect(!declared.isEmpty && unlisted.isEmpty, "\(suite.week): \(unlisted)")
      var mentions: [Substring: Int] = [:]
      for word in sources.split(whereSeparator: { !$0.isLetter && !$0.isNumber }) {
        mentions[word, default: 0] += 1
      }
      // The declaration and the list are two mentions.
      let uncited = declared.map(\.1).filter { mentions[$0, default: 0] < 3 }
      #expect(uncited.isEmpty, "\(suite.week)")
    }
  }

  @Test func `Every requirement has an id of its own and a stage`() {
    for suite in Suites.all {
      #expect(Set(suite.requirements.map(\.id)).count == suite.requirements.count, "\(suite.week)")
      for requirement in ownRequirements(of: suite) {
        #expect(requirement.id.wholeMatch(of: /[a-z0-9-]+/) != nil, "\(requirement.id)")
        #expect(suite.stages.contains { $0.id == requirement.stage }, "\(requirement.id)")
      }
    }
  }

  @Test func `An old failure gets its requirements' ids and its property's later name`() throws {
    let renamed = try #require(try OldFailure(message: "One vote a term: n1 voted twice", week: "week1"))
    #expect(
      renamed.message == "One vote per term: n1 voted twice" && renamed.requirementID == "one-vote-per-term")
    let shared = try OldFailure(message: "No progress: no leader: n1 waits", week: "week1")
    let titles = Suites.week1.requirements.cited(by: shared?.requirementID).map(\.title.english)
    #expect(titles == ["No progress: no leader", "No progress: no leader"])
    #expect(try OldFailure(message: "One vote a term: n1 voted twice", week: "week2") == nil)
  }

  @Test(arguments: [
    ("week1", "No progress: no leader", "no-progress-no-leader"),
    ("week2", "The answer fits the request", "answer-fits-request"),
    ("week3", "No progress: a request is never answered", "no-progress-a-request-is-never-answered"),
    ("week4", "The answer fits the request", "answer-fits-request"),
    ("byzantine", "A client accepts only a correct result", "a-client-accepts-only-a-correct-result"),
  ])
  func `A title that several requirements share keeps its property id`(
    week: String, title: String, id: String
  )
    throws
  {
    #expect(try #require(Suites.all.first { $0.week == week }).propertyID(titled: title) == id)
  }

  @Test func `Every id in the table of old properties is a requirement`() throws {
    let file = LabProcess.repository.appendingPathComponent("Labs/Messages/old-properties.tsv")
    for line in try String(contentsOf: file, encoding: .utf8).split(separator: "\n").dropFirst() {
      let cells = line.split(separator: "\t").map(String.init)
      let requirements = try #require(Suites.all.first { $0.week == cells[0] }).requirements
      #expect(requirements.cited(by: cells[1]).count == cells[1].split(separator: " ").count, "\(line)")
    }
  }

  @Test("a rule is a sentence or two that fit three lines of a terminal")
  func short() {
    for requirement in Suites.all.flatMap(\.requirements) {
      let rule = requirement.sentence.english
      #expect(rule.count <= 190 && rule.hasSuffix("."), "\(requirement.id): \(rule.count) characters")
    }
  }
}
