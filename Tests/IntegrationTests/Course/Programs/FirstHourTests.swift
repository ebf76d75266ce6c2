import Builds
import CourseFolder
import Curriculum
import Foundation
import Glibc
import Languages
import Localization
import Runner
import TestSupport
import Testing
import Weeks

/// A student who types what week 3's page "The first hour" says, and nothing else.
@Suite("The first hour", .serialized, .courseFolder)
struct FirstHourTests {
  /// The course folder of that student.
  private struct Desk {
    let suite = Suites.week3
    let course: Course

    init() throws {
      course = try StudentCourse.starter(of: suite).course
    }

    /// Does what the page says of its blocks: a function replaces the one that begins with the same line; what there is
    /// none of goes below the last property.
    func type(_ block: String) throws {
      let typed = block.components(separatedBy: "\n")
      let file = course.folder(of: suite).appendingPathComponent("Sources/Events/LogServer.swift")
      var lines = try String(contentsOf: file, encoding: .utf8).components(separatedBy: "\n")
      if typed[0].contains("func "), let start = lines.firstIndex(of: typed[0]) {
        let end = try #require(lines[start...].firstIndex(of: "  }"))
        lines.replaceSubrange(start...end, with: typed)
      } else {
        let anchor = try #require(lines.firstIndex(of: "  let members: [NodeID]"))
        lines.insert(contentsOf: typed, at: anchor + 1)
      }
      try lines.joined(separator: "\n").write(to: file, atomically: true, encoding: .utf8)
    }

    /// The stage's scenarios up to the first that does not pass.
    func run() throws -> [ScenarioResult] {
      let program = try WeekBuild(suite, in: course).build()
      var results: [ScenarioResult] = []
      for scenario in try suite.stage(named: "3A").scenarios {
        results.append(SuiteRunner(program: program, baseSeed: 1).run(scenario))
        if results.last?.outcome != .passed { break }
      }
      return results
    }
  }

  @Test(
    "each step ends as the page says, with a green scenario and work left to do at the end")
  func walk() throws {
    let desk = try Desk()
    let page = try HandoutPage("Handout/first-hour", of: desk.suite, .english)
    let steps = page.headings(ofLevel: 2).filter { $0.first?.isNumber == true }
    #expect(steps.count == 5)
    var results: [ScenarioResult] = []
    for step in steps {
      let fences = try #require(page.section(step)).fences
      for block in fences where block.language == "swift" { try desk.type(block.text) }
      let promise = try #require(fences.last { $0.language == "text" }?.text, "\(step) promises nothing")
      results = try desk.run()
      let last = try #require(results.last)
      let words = promise.split(separator: " ")
      switch words[0] {
      case "✔":
        #expect(
          results.contains { $0.scenario.id == words[1] && $0.outcome == .passed },
          "\(step): \(last.message ?? "")")
      case "✘":
        #expect(last.scenario.id == words[1] && last.outcome == .failed, "\(step): \(last.message ?? "")")
      default:
        #expect(last.outcome == .notImplemented, "\(step)")
        #expect(last.message?.english.hasPrefix("\(promise):") == true, "\(step): \(last.message ?? "")")
      }
    }
    #expect(results.first?.outcome == .passed)
    // The hour does not give the stage away.
    #expect(results.last?.outcome != .passed)
  }
}
