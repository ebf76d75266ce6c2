import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import StudentCommands
import TestSupport
import Testing
import Weeks

@Suite("Week 0's handout")
struct WalkthroughTests {
  private let suite = Week.week0.suite

  @Test(.courseFolder)
  func `Each step's edits turn its check green, and the last lead to the solution`() throws {
    let course = try StudentCourse.starter(of: suite).course
    func passes(_ step: StageStep) throws -> Bool {
      let runner = SuiteRunner(
        program: try WeekBuild(suite, in: course).build(), baseSeed: StepChecker.baseSeed)
      var checker = StepChecker(suite, in: course, runner: runner)
      return try checker.check(step) == nil
    }
    for step in try suite.stages.flatMap(Handout(suite, .english).steps) {
      #expect(try !passes(step), "\(step.title)")
      for edit in Walkthrough(step.text).edits { try edit.apply(in: course.folder(of: suite)) }
      #expect(try passes(step), "\(step.title)")
    }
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
