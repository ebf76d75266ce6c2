import CourseFolder
import Curriculum
import Foundation
import Languages
import TestSupport
import Testing
import Weeks

@Suite("A student who follows the Python pages")
struct PythonPageTests {
  private func page(_ name: String, of suite: Suite) throws -> HandoutPage {
    try HandoutPage(name, of: suite.written(in: #require(ProgrammingLanguages.named("python"))), .english)
  }

  @Test(arguments: Sweep.units(Suites.all.map(\.week), sample: "week0", "week1"))
  func `The examples pass under pytest right after the start`(week: String) throws {
    let (course, suite) = try (
      PythonCourse(week, isSolved: false), #require(Suites.all.first { $0.week == week })
    )
    let page = try page(suite.kind == .introduction ? "Handout/python" : "Handout/api", of: suite)
    let examples = page.fences.filter { $0.language == "python" }.map(\.text).joined(separator: "\n")
    try Data(examples.utf8).write(to: course.week.appendingPathComponent("tests/test_examples.py"))
    let result = try course.shell(LabProcess.pytest + " tests/test_examples.py")
    #expect(result.status == 0 && result.output.contains(" passed"), "\(result.output)")
  }

  @Test func `Pages, hints and later weeks follow the course's language, until a flag changes it`() throws {
    let course = try PythonCourse("week0", isSolved: false)
    #expect(try course.lab("hint", "0A").output.contains("NotImplementedError"))
    #expect(try course.lab("read", "1B").output.contains("match_index"))
    #expect(try course.lab("start", "week4").output.contains("week4 is in Python"))
    #expect(try course.lab("new", "paxos").output.contains("paxos/src/app"))
    #expect(try course.lab("start", "week1", "--swift").status == 0)
    #expect(try course.lab("read", "1B").output.contains("matchIndex"))
    for flags in [["week1", "--python"], ["week0", "--swift"], ["week2", "--python", "--swift"]] {
      #expect(try LabProcess(["start"] + flags, in: course.folder).wait().status == 64)
    }
    #expect(try course.lab("start", "week2").status == 0)
    #expect(try course.shell("ls ../week2").output.contains("Package.swift"))
    try Data("programming_languages: [python]".utf8).write(
      to: course.folder.appendingPathComponent("course.yaml"))
    let started = try course.lab("start", "week3").output
    #expect(started.contains("week3 is in Python") && !started.contains("--swift"))
    let outside = try Scratch.folder()
    #expect(try LabProcess.run("read", "api", "--python", in: outside).output.contains("set_timer"))
    #expect(try LabProcess.run("read", "python", in: outside).output.contains("pdb"))
  }
}
