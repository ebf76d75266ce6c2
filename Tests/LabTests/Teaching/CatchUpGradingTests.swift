import Foundation
import Submissions
import TestSupport
import Testing
import Weeks

struct CatchUpGradingTests {
  /// Submits code that passes 1A to 1C, of which 1A and 1B were provided.
  private func catchUp(_ student: String, in term: Term, keepsMarker: Bool = true) throws {
    let files = try CatchUpCode(Suites.week1, through: "1B", in: LabProcess.repository).files
    try term.upload(
      "\(student)-late/\(student).tar.gz", "1A 1B 1C \(student)",
      files: files.filter { keepsMarker || !$0.key.contains("catch_up") })
    try term.grade("\(student)-late", received: "2020-09-22 10:00")
  }

  @Test(arguments: [Term.deadlines, "time_zone: UTC\n", "time_zone: UTC\ncounts: best\n"])
  func `Provided stages keep the student's own points, and earn no more`(settings: String) throws {
    let term = try Term(settings: settings)
    try term.submit("ana", "1A 1B=4", at: "2020-09-12 10:00")
    try catchUp("ana", in: term)
    try catchUp("bo", in: term)
    let (points, own) = (try term.points(), Suites.week1.stages[2].maxPoints)
    #expect(points["ana"] == "\(15 + 4 + own)" && points["bo"] == "\(own)")
    try term.lab("gradebook --feedback pages --week week1")
    #expect(try term.read("pages/ana-week1.md").contains("catch-up code"))
    #expect(try term.read("pages/bo-week1.md").contains("1B is catch-up code, which earns no points"))
  }

  @Test func `An earlier upload in the same download still counts`() throws {
    let term = try Term(settings: "time_zone: UTC\n")
    let files = try CatchUpCode(Suites.week1, through: "1A", in: LabProcess.repository).files
    try term.upload("in/HW_ana_attempt_2020-09-12-10-00-00_code.tar.gz", "1A=9")
    try term.upload("in/HW_ana_attempt_2020-09-14-10-00-00_code.tar.gz", "1A", files: files)
    try term.grade("in")
    #expect(try term.points()["ana"] == "9")
  }

  @Test func `JPlag gets the provided code as base code, and a deleted marker is reported`() throws {
    let term = try Term()
    try catchUp("ana", in: term)
    try catchUp("bo", in: term, keepsMarker: false)
    try term.submit("cy", at: "2020-09-12 10:00")
    let output = try term.lab("gradebook --jplag out --week week1")
    #expect(try term.files(in: "out/starter") == ["Sources", "catch-up-1A", "catch-up-1B"])
    #expect(Set(output.matches(of: /(\w+) is graded in 1B/).map(\.1)) == ["bo"])
  }

  @Test func `Packaging warns while students can still earn the points`() throws {
    let term = try Term(
      settings: "hard_stop: 3 days\n"
        + Term.deadlines.replacing("2020-09-27", with: "2090-09-27").replacing(
          "2020-10", with: "2090-10"))
    #expect(try term.lab("package --solution-through 1b").hasPrefix("Wrote catch-up-1B-swift.tar.gz"))
    #expect(try term.lab("package --solution-through 1C").contains("1C: the deadline is 2090-09-27"))
    try term.lab("gradebook extend ana --assignment 1B 2090-01-01 --reason ill")
    #expect(try term.lab("package --solution-through 1B").contains("ana has an extension"))
    #expect(try Term().lab("package --solution-through 1A").contains("late work still counts"))
    for wrong in [
      "1E", "9Z", "2B --python", "1A --output course.yaml", "1A --output catch-up-1B-swift.tar.gz",
    ] {
      try term.lab("package --solution-through " + wrong, status: 64)
    }
  }
}
