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

/// A student who types what the first hour of week 3's page says, and nothing else.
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
    let page = try HandoutPage("README", of: desk.suite, .english)
    let part = try #require(page.section("The first hour"))
    let steps = part.headings(ofLevel: 3).filter { $0.first?.isNumber == true }
    #expect(steps.count == 5)
    var results: [ScenarioResult] = []
    for step in steps {
      let fences = try #require(part.section(step, level: 3)).fences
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

/// The tests that a student finds in a week's `Tests`.
@Suite("Visible tests", .serialized, .courseFolder(own: 1_000))
struct VisibleTestsTests {
  private struct Run {
    let status: Int32
    let output: String
  }

  /// Runs `swift` with the student's week, beside the builds of `lab`.
  private func swift(_ command: String, _ options: String..., in student: StudentCourse) throws -> Run {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.currentDirectoryURL = student.course.folder(of: student.suite)
    // All weeks are built in one place, for the sake of LabKit.
    let scratch = student.course.hidden.appendingPathComponent(StudentCourse.visibleTests).path
    // Nothing is rebuilt file by file here, and a whole module at once takes half the time.
    let flags = ["-whole-module-optimization", "-num-threads", "2", "-disable-batch-mode"]
    process.arguments =
      ["swift", command, "--scratch-path", scratch, "-debug-info-format", "none"]
      + flags.flatMap { ["-Xswiftc", $0] } + options
    // A backtracer that outlives its program would hold the pipe open.
    process.environment = ProcessInfo.processInfo.environment.merging(["SWIFT_BACKTRACE": "enable=no"]) { $1 }
    let output = Pipe()
    process.standardOutput = output
    process.standardError = output
    try process.run()
    let text = output.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    return Run(status: process.terminationStatus, output: String(decoding: text, as: UTF8.self))
  }

  /// What a week's visible tests name first beside the untouched starter.
  struct Week: Sendable, CustomTestStringConvertible {
    let name: String
    let tests: Int
    let filter: String
    let missing: String

    var testDescription: String { name }
  }

  private static let weeks = [
    Week(name: "week0", tests: 3, filter: "serverEchoes", missing: "echo(_:id:to:_:), Cafe/Server.swift:"),
    Week(
      name: "byzantine", tests: 4, filter: "allDeliverOrNoneDoes",
      missing: "receive(_:from:_:), Agreement/ReliableBroadcast.swift:"),
    Week(name: "week1", tests: 23, filter: "Stage1A", missing: "start(from:_:), Raft/Raft.swift:"),
    Week(name: "week2", tests: 36, filter: "lamport", missing: "tick(), Store/LamportClock.swift:"),
    Week(
      name: "week3", tests: 82, filter: "OrderFirstSteps",
      missing: "start(from:_:), Events/OrderService.swift:"),
    Week(
      name: "week4", tests: 58, filter: "BreakerFirstSteps", missing: "use(_:replyTo:_:), Chaos/Caller.swift:"
    ),
  ]

  @Test(
    "they build without a warning beside the untouched starter, and name what is missing; the solution passes them",
    arguments: weeks)
  func run(week: Week) throws {
    let suite = try #require(Suites.all.first { $0.week == week.name })
    let passing = try swift("test", in: StudentCourse(of: suite))
    #expect(passing.status == 0, "\(passing.output)")
    #expect(passing.output.contains("Test run with \(week.tests) tests"), "\(passing.output)")

    let failing = try swift("test", "--filter", week.filter, in: StudentCourse.starter(of: suite))
    #expect(
      failing.output.contains("Build complete!") && !failing.output.contains("warning:"), "\(failing.output)")
    #expect(failing.status != 0)
    #expect(failing.output.contains("not implemented yet: \(week.missing)"), "\(failing.output)")
  }
}
