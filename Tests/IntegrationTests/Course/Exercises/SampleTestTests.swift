import Builds
import CourseFolder
import Curriculum
import Exercises
import Foundation
import Languages
import TestSupport
import Testing
import Weeks

/// The test in each exercise's starter.
struct SampleTestTests {
  private static let cases = ["gossip", "mapreduce", "paxos", "shards"].flatMap {
    [(exercise: $0, language: "python"), (exercise: $0, language: "swift")]
  }

  @Test(arguments: cases)
  func `It fails on the starter, and passes on the solution`(exercise: String, language: String) throws {
    var catalog = ExerciseCatalog()
    catalog.load(nil, runsChecks: true, beside: Suites.all)
    let unit = try #require(catalog.suites.first { $0.week == exercise })
    let suite = unit.written(in: try #require(unit.languages.first { $0.id == language }))
    let term = Term(in: try Scratch.folder())
    try term.lab("start \(exercise) --\(language)")
    let course = try Course.containing(term.folder)
    let name = try testName(of: suite, in: term)

    let onStarter = try WeekBuild(suite, in: course).runVisibleTest(name)
    guard case .failed(let text) = onStarter else { throw Unexpected(result: onStarter) }
    #expect(text.english.contains("not implemented"))

    let solution = suite.solutionFolder(in: LabProcess.repository).path
    try #require(try LabProcess.shell("cp -R '\(solution)/.' \(exercise)", in: term.folder).status == 0)
    let onSolution = try WeekBuild(suite, in: course).runVisibleTest(name)
    guard case .passed = onSolution else { throw Unexpected(result: onSolution) }
  }

  private struct Unexpected: Error {
    let result: VisibleTestResult
  }

  private func testName(of suite: Curriculum.Suite, in term: Term) throws -> String {
    guard suite.language.id == "swift" else {
      let code = try term.read("\(suite.week)/tests/test_sample.py")
      return "tests/test_sample.py::" + (try #require(code.firstMatch(of: /def (test_\w+)/)).1)
    }
    let code = try term.read("\(suite.week)/Tests/\(suite.modules[0])Tests/SampleTests.swift")
    return "SampleTests/" + (try #require(code.firstMatch(of: /@Test func (\w+)/)).1)
  }
}
