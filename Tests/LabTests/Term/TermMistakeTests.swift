import Decisions
import Foundation
import GradebookDatabase
import TestSupport
import Testing

/// Decisions and files that are easy to apply to the wrong work or student.
struct TermMistakeTests {
  @Test func `Assigning a file leaves its copy in another student's folder alone`() throws {
    let term = try Term()
    let moodle = "Ana Lee_1_assignsubmission_file"
    for folder in [moodle, "bo", "unknown"] { try term.upload("in/\(folder)/raft.tar.gz") }
    try term.lab("gradebook assign 'in/\(moodle)/raft.tar.gz' cy --week week1")
    try term.grade("in", received: "2020-09-01")
    #expect(try term.points() == ["ana": "held", "bo": "115", "cy": "115", "dee": "held"])
    try term.lab("gradebook assign in/unknown/raft.tar.gz dee --week week1")
    for place in ["in/unknown/raft.tar.gz", "in"] {
      try term.grade(place, received: "2020-09-01")
      #expect(try term.points() == ["ana": "0", "bo": "115", "cy": "115", "dee": "115"])
    }
    #expect(try term.open().gradebook.submissions(week: "week1").count == 3)
  }

  @Test func `A table's times order the files of teammates`() throws {
    let term = try Term(
      settings: "teams: yes\nhard_stop: 1 day\n" + Term.deadlines,
      roster: "id,name,team\nana,Ana Lee,red\nbo,Bo Kim,red\n")
    try term.upload("in/Ana Lee_1_assignsubmission_file/w.tar.gz", "1B")
    try term.upload("in/Bo Kim_2_assignsubmission_file/w.tar.gz", "1A")
    try term.grade("in", for: "week1-1A")
    #expect(try term.lab("gradebook held").contains("w.tar.gz' ana bo --assignment week1-1A"))
    // Ana's file is the newer one, but came after the hard stop.
    try term.grade("in", for: "week1-1A", times: "id,submitted\nana,2020-09-20 10:00\nbo,2020-09-12 10:00\n")
    #expect(try term.points(in: "week1-1A") == ["ana": "15", "bo": "15"])
  }

  @Test func `An excused student does not count as one who has not submitted`() throws {
    let term = try Term()
    try term.submit("ana", at: "2020-09-01")
    func missing() throws -> Int {
      try term.lab("gradebook").firstMatch(of: /(\d+) not submitted/).flatMap { Int($0.1) } ?? 0
    }
    let before = try missing()
    try term.lab("gradebook excuse bo week1 --reason ill")
    #expect(try missing() == before - 1)
  }

  @Test func `An undo takes back only its own kind of decision`() throws {
    let term = try Term()
    try term.submit("ana", at: "2020-09-01")
    try term.lab("gradebook set ana week1-1A 3 --reason copied")
    try term.lab("gradebook excuse ana week1-1B --reason ill")
    #expect(try term.lab("gradebook excuse ana week1-1A --undo --reason slip").contains("not excused"))
    try term.lab("gradebook set ana week1 --undo --reason cleared")
    #expect(try term.points(in: "week1-1A")["ana"] == "15" && term.points(in: "week1-1B")["ana"] == "excused")
  }

  @Test func `An adjustment is not repeated after another one, unless that undid it`() throws {
    let term = try Term()
    for student in ["ana", "bo"] { try term.submit(student, at: "2020-09-01") }
    for line in ["all week1 -3", "ana week1 1", "bo week1 3", "all week1 -3"] {
      try term.lab("gradebook adjust \(line) --reason style")
    }
    #expect(try term.points()["ana"] == "113" && term.points()["bo"] == "112")
  }

  @Test func `A changed grade is printed in a week that the settings do not list`() throws {
    let term = try Term()
    try term.lab("gradebook set ana week0 5 --reason demo")
    #expect(
      try term.lab("gradebook set ana week0 2 --reason copied").contains("week0 5 → 2 — grade set to 2"))
  }

  @Test func `Edited settings hold an excuse that would cover more, and scale the marks`() throws {
    let term = try Term(settings: Term.deadlines + "assignments: {report: {points: 40}}")
    try term.submit("ana", "1B", at: "2020-09-01")
    try term.lab("gradebook excuse ana week1-1A --reason ill")
    try term.write("id,points\nana,30\nbo,20\n", to: "marks.csv")
    try term.lab("gradebook import marks.csv --assignment report")
    try term.write("assignments: {report: {points: 20}}", to: "course.yaml")
    let said = try term.change { _ in }
    #expect(said.contains(/ana +week1 23.53 → held/), "\(said)")
    #expect(said.contains("Its marks are scaled") && said.contains("report 30 → 15"), "\(said)")
  }

  @Test func `A row with one student's id and another's name is refused`() throws {
    let term = try Term(settings: "assignments: {report: {points: 40}}")
    try term.write("id,name,points\nbo,Bobby,20\nana,Cy Park,30\n", to: "marks.csv")
    #expect(
      try term.lab("gradebook import marks.csv --assignment report", status: 64).contains(/csv:3.*Cy Park/))
  }

  @Test func `A path may have one character`() throws {
    let term = try Term()
    try term.submit("ana", at: "2020-09-01")
    try term.lab("gradebook --feedback q")
    try term.lab("gradebook --export csv z")
    #expect(try term.files(in: "q").contains("ana-week1.html") && term.read("z").contains("115.00"))
  }

  @Test func `A week can be packed while the settings have a mistake`() throws {
    let student = try Term(settings: "")
    try student.lab("start week1")
    try student.write(SampleFiles.submissionForm, to: "week1/SUBMISSION.md")
    try student.write("free_days: many\n", to: "course.yaml")
    #expect(try student.lab("submit week1").contains(/(?s)course.yaml:1.*Hand in this file/))
  }
}
