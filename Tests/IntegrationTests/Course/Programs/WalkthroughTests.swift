import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import TestSupport
import Testing
import Weeks

@Suite("Week 0's handout")
struct WalkthroughTests {
  private let suite = Week.week0.suite

  @Test(.courseFolder)
  func `Each step ends as the page says, and the last with the solution and a full pass`() throws {
    let course = try StudentCourse.starter(of: suite).course
    let page = try HandoutPage("README", of: suite, .english)
    var results: [ScenarioResult] = []
    for step in page.text.components(separatedBy: "\n### ").dropFirst() {
      for edit in Walkthrough(step).edits { try edit.apply(in: course.folder(of: suite)) }
      let runner = SuiteRunner(program: try WeekBuild(suite, in: course).build(), baseSeed: 1)
      results = suite.stages.flatMap(\.scenarios).map { runner.run($0) }
      let last = try #require(results.first { $0.outcome != .passed } ?? results.last)
      let line =
        (last.outcome == .passed ? "✔ " : "✘ ") + last.scenario.id
        + (last.outcome == .notImplemented ? "  not implemented" : "")
      #expect(
        line == step.matches(of: /```text\n(.*)\n/).last.map { String($0.1) },
        "\(step.prefix(20)): \(last.message ?? "")")
    }
    #expect(results.reduce(0) { $0 + $1.points } == suite.maxPoints)
    for path in ["Sources/Cafe/Client.swift", "Sources/Cafe/Server.swift"] {
      let solution = HandoutPage.labs.appendingPathComponent("../Solutions/\(suite.folder)/\(path)")
      #expect(
        try Data(contentsOf: course.folder(of: suite).appendingPathComponent(path))
          == Data(contentsOf: solution))
    }
  }

  @Test func `The examples of the Swift page compile`() throws {
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("lab-swift-\(UUID()).swift")
    let examples = try HandoutPage("Handout/swift", of: suite, .english).fences.map(\.text)
    #expect(examples.count == 5)
    try Data(examples.joined(separator: "\n").utf8).write(to: file)
    try Tool.output(of: ["swiftc", "-typecheck", "-swift-version", "6", file.path])
  }
}
