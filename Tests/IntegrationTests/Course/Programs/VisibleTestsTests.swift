import CourseFolder
import Curriculum
import Foundation
import Testing
import Weeks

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
    arguments: Sweep.cases(weeks, unit: \.name) { $0.name == "week0" })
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
