import Checkers
import Curriculum
import Foundation
import Languages
import TestSupport
import Testing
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

  @Test func `Every requirement has an id of its own, a stage, and a title in the table of properties`() {
    for suite in Suites.all {
      #expect(Set(suite.requirements.map(\.id)).count == suite.requirements.count, "\(suite.week)")
      for requirement in ownRequirements(of: suite) {
        for id in [requirement.id, PropertyNames.of(week: suite.week).id(of: requirement.title.english)] {
          #expect(id.wholeMatch(of: /[a-z0-9-]+/) != nil, "\(id)")
        }
        #expect(suite.stages.contains { $0.id == requirement.stage }, "\(requirement.id)")
      }
    }
  }

  @Test("a message with a property's earlier name is recognised")
  func earlierNames() {
    let names = PropertyNames(table: "id\tname\nx\tNo progress: new\tNo progress: old\toldest\n")
    #expect(names.updated("No progress: old: n1 waits") == "No progress: new: n1 waits")
    #expect(names.updated("older: n1 waits") == "older: n1 waits")
    #expect(["No progress: new", "oldest", "other"].map(names.id(of:)) == ["x", "x", "other"])
  }

  @Test("a rule is a sentence or two that fit three lines of a terminal")
  func short() {
    for requirement in Suites.all.flatMap(\.requirements) {
      let rule = requirement.sentence.english
      #expect(rule.count <= 190 && rule.hasSuffix("."), "\(requirement.id): \(rule.count) characters")
    }
  }
}
