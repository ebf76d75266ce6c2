import Foundation
import Runner
import Testing
import Weeks

@Suite("The rules behind the verdicts")
struct RuleBookTests {
  /// The sources of a week's suite and of the checkers.
  private func sources(_ folder: String, andOf more: [String] = []) throws -> String {
    let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
      .deletingLastPathComponent()
    let own = ([folder, "\(folder)/Checkers"] + more).map { "Sources/Weeks/" + $0 }
    return try (own + ["", "/Linearizability", "/Consistency"].map { "Sources/Checkers" + $0 })
      .flatMap {
        folder in
        try FileManager.default.contentsOfDirectory(
          at: root.appendingPathComponent(folder), includingPropertiesForKeys: nil)
      }
      .filter { $0.pathExtension == "swift" && !$0.lastPathComponent.hasSuffix("RuleBook.swift") }
      .map { try String(contentsOf: $0, encoding: .utf8) }.joined(separator: "\n")
  }

  @Test("every property that week 1 judges has a rule, and every rule a property")
  func firstWeek() throws {
    let properties = Set(try sources("Week1").matches(of: /property: "([^"\\]+)"/).map { String($0.1) })
    #expect(properties.count > 40)
    let rules = Set(Suites.week1.rules.keys)
    #expect(properties.subtracting(rules).subtracting(Self.later).sorted() == [])
    #expect(rules.subtracting(properties).subtracting(Self.common).sorted() == [])
  }

  /// What runs of every week are held to.
  private static let common: Set = ["Messages come to an end"]

  /// Properties of the weeks to come, which the checkers know already.
  private static let later: Set = [
    "A failed write never takes effect", "A superseded version is not a sibling",
    "Reads see acknowledged writes",
    "Bounded staleness", "Causal consistency", "Conservation of money", "Eventual convergence",
    "Exactly-once effects", "Superseded versions do not reappear", "Nothing is invented",
    "Acknowledged writes apply exactly once", "Order per key", "Sequential consistency",
  ]

  @Test("every property that week 2 judges has a rule, and every rule a property")
  func secondWeek() throws {
    let sources = try sources("Week2")
    let properties = Set(
      try self.sources("Week2").matches(
        of: /(?:Violation\(\s*property: |measure\([^)]*property: |broken\(\s*)"([^"\\]+)"/
      )
      .map { String($0.1) })
    let rules = Suites.week2.rules.keys
    let known = Set(Suites.week1.rules.keys).union(Self.later)
    #expect(properties.subtracting(rules).subtracting(known).sorted() == [])
    for rule in rules where !Self.common.contains(rule) {
      #expect(sources.contains("\"\(rule)\""), "\(rule)")
    }
  }

  @Test("every property that week 3 judges has a rule, and every rule a property")
  func thirdWeek() throws {
    let sources = try sources("Week3", andOf: ["Shared"])
    let properties = Set(
      sources.matches(of: /(?:property: |violation\(\s*)"([^"\\]+)"/).map { String($0.1) })
    let rules = Set(Suites.week3.rules.keys)
    let known = Set(Suites.week1.rules.keys).union(Suites.week2.rules.keys).union(Self.later)
    #expect(properties.subtracting(rules).subtracting(known).sorted() == [])
    #expect(rules.subtracting(properties).subtracting(Self.common).sorted() == [])
  }

  @Test("every property that week 4 judges has a rule, and every rule a property")
  func fourthWeek() throws {
    let sources = try sources("Week4")
    let properties = Set(
      sources.matches(of: /(?:property: |violation\(\s*|broken\(\s*)"([^"\\]+)"/).map { String($0.1) })
    let rules = Set(Suites.week4.rules.keys)
    let known = Suites.core.dropLast().reduce(into: Self.later) { $0.formUnion($1.rules.keys) }
    #expect(properties.subtracting(rules).subtracting(known).sorted() == [])
    #expect(rules.subtracting(properties).subtracting(Self.common).sorted() == [])
  }

  @Test("every property has a stable id of its own")
  func ids() {
    for suite in Suites.all {
      let ids = Set(suite.rules.keys).subtracting(Self.common).map(PropertyNames.of(week: suite.week).id(of:))
      #expect(ids.filter { $0.wholeMatch(of: /[a-z0-9-]+/) == nil } == [])
      #expect(Set(ids).count == ids.count)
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
    for (property, rule) in Suites.all.flatMap({ Array($0.rules) }) {
      #expect(rule.count <= 190 && rule.hasSuffix("."), "\(property): \(rule.count) characters")
    }
  }
}
