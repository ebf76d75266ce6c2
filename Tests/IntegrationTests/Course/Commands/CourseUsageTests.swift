import Foundation
import TestSupport
import Testing

@Suite("What a student types in a course folder")
struct CourseUsageTests {
  @Test(
    "a wrong word in a course folder leaves with 64, says what was meant, and records no run",
    arguments: [
      (["test", "1Z"], "Did you mean 1A?"), (["test", "elct"], "Did you mean 1A.elect?"),
      (["test", "--week", "week7"], "There is: week0"), (["test", "--seed", "xyz"], "hexadecimal"),
      (["test", "--junit", "/no/such/folder/file"], "no folder /no/such/folder"),
      (["test", "--junit", "week1/Package.swift"], "is never overwritten"),
      (["replay", "7"], "no failure 7"), (["replay", "1A.elct"], "Did you mean 1A.elect?"),
      (["hint", "9A"], "It has:"), (["test", "--watch", "--json"], "is interactive"),
      (["chart", "2B"], "lab start week2"), (["chart", "2B", "--seed", "xyz"], "hexadecimal"),
    ])
  func wrongInCourse(arguments: [String], answer: String) throws {
    let course = try PreparedCourse.copy()
    let said = try LabProcess(arguments, in: course).wait()
    #expect(said.status == 64)
    #expect(said.errors.contains(answer), "\(said.errors)")
    #expect(said.output.isEmpty)
    #expect(try LabProcess.run("status", in: course).output.contains("Recent runs") == false)
  }

  @Test(
    "what is unambiguous is understood, whatever its case",
    arguments: [
      ["1a.ELECT"], ["elect"], ["1A", "--week", "1"], ["1A", "--week", "raft"],
    ])
  func understood(names: [String]) throws {
    let course = try PreparedCourse.copy()
    let said = try LabProcess(["TEST", "--seeds", "1"] + names, in: course).wait()
    #expect(said.status == 0, "\(said.errors)")
    #expect(said.output.contains("✔ 1A.elect"))
  }

  @Test(arguments: ["Week0", "week0/"])
  func `A week's name selects all of it, whatever its case`(name: String) throws {
    let said = try PythonCourse("week0").lab("test", "--seeds", "1", name)
    #expect(said.status == 0 && said.output.contains(/(?s)✔ 0A\.echo.*✔ 0C\./), "\(said.errors)")
  }

  @Test("a command works from inside the week's folder")
  func insideWeek() throws {
    let course = try PreparedCourse.copy()
    let said = try LabProcess.run(
      "test", "1A.elect", "--seeds", "1", in: course.appendingPathComponent("week1/Sources/Raft"))
    #expect(said.status == 0)
  }
}
