import CourseFolder
import Foundation
import TestSupport
import Testing
import Weeks
import WorkshopAPI
import WorkshopClient

struct NextCommandTests {
  @Test func `Status, hints, failures and the board follow the step`() throws {
    let course = try PythonCourse("week1", isSolved: false)
    let first = try course.lab("next")
    #expect(
      first.status == 0
        && first.output.contains(/(?s)^1A, step 1 of .*not implemented yet: start, week1\/src/))
    try course.complete("1A", steps: 1...1)
    #expect(try course.lab("next").output.hasPrefix("✔ Step 1 passes.\n1A, step 2 of "))
    #expect(
      try course.lab("status").output.contains(/(?s)0 of 100 points.*Next: 1A Leader election, step 2 of/))
    #expect(try course.lab("status", "--json").output.contains(/"step" ?: ?2/))
    #expect(try course.lab("hint").output.hasPrefix("Hint on 1A, step 2 of "))
    #expect(try course.lab("hint").output.hasPrefix("Hint 1 of "))
    #expect(
      try course.lab("test", "1A.heard", "--seed", "1").output.contains(
        /need not pass before step \d+. You are on step 2 of/))
    let report = try ProgressReport(of: Course(folder: course.folder), suites: Suites.all)
    #expect(report.step == 2 && report.hints == 2)

    let place = try course.insert("raise KeyError(7)", before: "return RaftStatus(", in: "src/raft/node.py")
    let broken = try course.lab("next").output
    #expect(
      broken.contains(/(?s)step 1 of .*KeyError: 7.*You had reached step 2/) && broken.contains(place),
      "\(broken)")
    try course.insert("if", before: "return RaftStatus(", in: "src/raft/node.py")
    #expect(try course.lab("next").status == 3)
  }

  @Test func `Code that passes the stage needs no visible test, and other code is told how to get it`() throws
  {
    let solved = try PythonCourse("week0")
    let unsolved = try PythonCourse("week1", isSolved: false)
    for course in [solved, unsolved] { try #require(try course.shell("rm -r tests").status == 0) }
    #expect(try solved.lab("next", "0c").output.contains("passes, with all its scenarios"))
    #expect(try solved.lab("status").output.contains("✔ 0C"))
    #expect(try unsolved.lab("next").output.contains(/test is missing/))
  }

  @Test func `A scenario's failure can be explained, and lab test moves past its step`() throws {
    let course = try PythonCourse("week0", isSolved: false)
    for stage in ["0A", "0B"] { try course.complete(stage, steps: 1...1) }
    #expect(try course.lab("next", "0C", "--explain").output.contains("0C.once failed"))
    try course.complete("0C", steps: 1...1)
    #expect(try course.lab("test", "0C.once", "--seed", "1").status == 0)
    #expect(try course.lab("status").output.contains(/Next: 0C .*, step 2 of/))
  }

  @Test func `A stage without checks leads to its pages, and a typo is refused`() throws {
    let course = try PythonCourse("week1", isSolved: false)
    #expect(try course.lab("next", "1F").output.contains("lab read 1F"))
    for page in ["1a-reference", "1A.elect"] {
      #expect(try course.lab("read", page).output.hasPrefix("1A Reference"))
    }
    for wrong in ["1Z", "2A"] { #expect(try course.lab("next", wrong).status == 64) }
  }
}
