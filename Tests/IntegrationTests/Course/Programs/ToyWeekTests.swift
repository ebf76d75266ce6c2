import Checkers
import CourseFolder
import Curriculum
import Diagnosis
import Foundation
import GradePolicy
import GradebookDatabase
import Grader
import Intake
import Platform
import ProgressDatabase
import Runner
import Settings
import StudentCommands
import TestReports
import TestSupport
import Testing
import Weeks

import struct Checkers.Requirement
import struct Checkers.Violation

/// A whole week in one file: a node must count its boots on its disk.
@Suite("A new week needs no change to any module")
struct ToyWeekTests {
  private struct Descriptions: TraceDescriptions {
    func fieldNames(of node: Int, in program: String) -> [String] { ["bootCount"] }
  }

  private static let counter = """
    import LabKit

    public struct Counter: Node {
      public struct Status: NodeStatus {
        let boots: Int
        public static var fieldNames: [String] { ["bootCount"] }
        public var fields: SIMD8<Int64> { SIMD8(Int64(boots), 0, 0, 0, 0, 0, 0, 0) }
      }
      public typealias Output = NoOutput
      public typealias Reply = NoOutput

      var boots = 0
      public var status: Status { Status(boots: boots) }

      public init(id: NodeID, members: [NodeID]) {}
      public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
        boots = (disk.value(under: "boots") ?? 0) + 1
        // persist
      }
      public mutating func receive(_ message: NoMessage, from sender: NodeID, _ context: inout Context<Self>) {}
      public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}
      public mutating func handle(_ request: NoOutput, replyTo token: Token, _ context: inout Context<Self>) {}
    }
    """

  private static let solution = counter.replacing(
    "// persist", with: "context.persist(boots, under: \"boots\")")

  private static let requirement: Requirement = Requirement(
    "boots-are-counted", stage: "TA", title: "Boots are counted", sentence: "A node's count survives a crash."
  )

  private static let scenario = Scenario(
    "TA.restart", "a node restarts", points: 5, seeds: 20, program: "counter", clusterSizes: [1]
  ) { trial in
    trial.boot(1)
    try trial.advance(milliseconds: 10)
    trial.crash(1)
    try trial.advance(milliseconds: 10)
    trial.boot(1)
    try trial.advance(milliseconds: 10)
    guard trial.statuses[1][0] == trial.boots[1] else {
      throw Violation(requirement, seen: "n1 lost its count.")
    }
  }

  private let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-toy-\(UUID())")

  private func write(_ text: String, to path: String) throws {
    let file = folder.appendingPathComponent(path)
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try text.write(to: file, atomically: true, encoding: .utf8)
  }

  private func makeWeek() throws -> Week {
    try write(Self.counter, to: "starter/Sources/Toy/Counter.swift")
    try write(
      "import LabKit\nimport Toy\n\nNodeHost.run(NodeProgram(\"counter\", Counter.self))\n",
      to: "starter/Sources/toy-node/main.swift")
    return Week(
      suite: Curriculum.Suite(
        week: "toy", folder: folder.appendingPathComponent("starter").path, title: "Toy", product: "toy-node",
        modules: ["Toy"], stages: [Stage("TA", "Counting", needs: [], hours: 1, scenarios: [Self.scenario])],
        requirements: [Self.requirement], descriptions: Descriptions()))
  }

  @Test(.needsSandbox)
  func `A toy week is started, tested, replayed and graded`() throws {
    let suite = try makeWeek().suite
    let course = Course(folder: folder.appendingPathComponent("student"))
    _ = try Course.start(suite, in: course.folder)

    let failing = try TestRun(course: course, suite: suite).perform(on: TestScreen())
    #expect(failing.outcome == .failed, "\(failing.buildErrors)")
    let first = try #require(failing.failures.first)
    let file = ".lab/failures/\(first.failure ?? 0)-\(first.result.scenario.id).json"
    let picture = try FailureTrace(json: Data(contentsOf: course.folder.appendingPathComponent(file))).picture
    #expect(picture.facts.rule == "A node's count survives a crash.")
    #expect(picture.events.flatMap(\.changes).map(\.field).contains("bootCount"))

    let record = try #require(try ProgressStore(file: course.database).latestFailure())
    let failure = try RecordedFailure(record, in: suite, isWhole: false)
    #expect(try Replay().run(failure, in: course)?.outcome == .failed)
    try write(Self.solution, to: "student/toy/Sources/Toy/Counter.swift")
    #expect(try Replay().run(failure, in: course)?.outcome == .passed)
    #expect(try TestRun(course: course, suite: suite).perform(on: TestScreen()).points == 5)

    try write(Self.solution, to: "class/ana/Sources/Toy/Counter.swift")
    try write(Self.counter, to: "class/bo/Sources/Toy/Counter.swift")
    #expect(try grade(suite) == ["ana": "5", "bo": "0"])
  }

  private func grade(_ suite: Curriculum.Suite) throws -> [String: String] {
    let gradebook = try Gradebook(file: folder.appendingPathComponent("gradebook.sqlite").path)
    let terms = GradingTerms(
      suite, key: try gradebook.seedKey(week: suite.week), seeds: 2, isSandboxed: true, settings: "",
      reason: "test")
    let intake = try ClassIntake.run(
      [folder.appendingPathComponent("class").path], terms: terms, options: IntakeOptions(), into: gradebook)
    let bench = GradingBench(suite, in: folder.appendingPathComponent("bench"))
    try bench.prepare()
    for submission in intake.received {
      let attempt = try gradebook.begin(terms.attempt(at: submission.digest)).required()
      try SubmissionGrader(bench: bench, terms: terms).grade(attempt, at: submission.digest, in: gradebook)
    }
    let grades = ClassGrades(
      try gradebook.classRecords(), settings: CourseSettings(), weeks: [CourseWeek(suite)])
    return Dictionary(uniqueKeysWithValues: grades.rows.map { ($0.student.id, $0.cells[0].shortWords) })
  }
}
