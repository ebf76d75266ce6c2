import Builds
import CourseFolder
import Curriculum
import Foundation
import Glibc
import Languages
import Runner
import TestSupport
import Testing
import Weeks

/// A course folder as a student has it, with the reference solution in it and something of the student's own.
struct StudentCourse {
  let course: Course
  let suite: Suite

  private static let repository = LabProcess.repository

  /// Makes the folder that is lent to the test, which needs the trait `.courseFolder`, a course with the solution in it.
  init(of suite: Suite = Suites.week1) throws {
    self.init(try Self.started(suite), suite)
    let solution = Self.repository.appendingPathComponent("Solutions/\(suite.folder)/Sources")
    for path in try SourceFiles.all(in: solution) {
      let file = course.folder(of: suite).appendingPathComponent("Sources/\(path)")
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(contentsOf: solution.appendingPathComponent(path)).write(to: file, options: .atomic)
      // With the same date as in the test before, the compiler skips the files that this test does not change.
      let date = try FileManager.default.attributesOfItem(atPath: solution.appendingPathComponent(path).path)[
        .modificationDate]
      try FileManager.default.setAttributes([.modificationDate: try #require(date)], ofItemAtPath: file.path)
    }
  }

  private init(_ course: Course, _ suite: Suite) {
    self.course = course
    self.suite = suite
  }

  /// The same with the untouched starter.
  static func starter(of suite: Suite) throws -> StudentCourse { StudentCourse(try started(suite), suite) }

  /// Starts a week in the folder that is lent to the test. Of those before nothing is left but what they have built.
  private static func started(_ suite: Suite) throws -> Course {
    setenv("LAB_COURSE_FILES", repository.appendingPathComponent("Labs").path, 1)
    let folder = try #require(LentFolder.current, "the test needs the trait .courseFolder")
    let files = FileManager.default
    for name in try files.contentsOfDirectory(atPath: folder.path) where name != ".lab" {
      try files.removeItem(at: folder.appendingPathComponent(name))
    }
    let hidden = folder.appendingPathComponent(".lab")
    try files.createDirectory(at: hidden, withIntermediateDirectories: true)
    let kept: Set = ["LabKit", "build", "bin", "place", visibleTests]
    for name in try files.contentsOfDirectory(atPath: hidden.path) where !kept.contains(name) {
      try files.removeItem(at: hidden.appendingPathComponent(name))
    }
    _ = try Course.start(suite, in: folder)
    return try Course.containing(folder)
  }

  /// Where the visible tests are built, in `.lab`.
  static let visibleTests = "visible-tests"

  /// The folder of the student's module.
  var sources: URL { course.folder(of: suite).appendingPathComponent("Sources/\(suite.modules[0])") }

  func write(_ text: String, to path: String) throws {
    try text.write(to: sources.appendingPathComponent(path), atomically: true, encoding: .utf8)
  }

  /// Replaces what must be there exactly once.
  func replace(_ old: String, with new: String, in path: String = "Raft.swift") throws {
    let text = try String(contentsOf: sources.appendingPathComponent(path), encoding: .utf8)
    try #require(text.components(separatedBy: old).count == 2, "\(path) must hold this once: \(old)")
    try write(text.replacingOccurrences(of: old, with: new), to: path)
  }

  /// Does something of the student's in every heartbeat.
  func inHeartbeat(_ code: String, importing modules: [String] = []) throws {
    try replace(
      "    case .heartbeat: sendHeartbeats(&context)\n",
      with: "    case .heartbeat:\n      \(code)\n      sendHeartbeats(&context)\n")
    try replace("import LabKit\n", with: (modules + ["LabKit"]).map { "import \($0)\n" }.joined())
  }

  func build(_ configuration: WeekBuild.Configuration = .debug) throws -> String {
    try WeekBuild(suite, in: course, configuration).build()
  }

  func scenario(_ id: String) throws -> Scenario {
    try #require(suite.stages.flatMap(\.scenarios).first { $0.id == id })
  }
}
