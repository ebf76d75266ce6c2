import Foundation
import TestSupport
import Testing

struct BrokenFileTests {
  private let term: Term

  init() throws { term = try Term(settings: "time_zone: UTC\ntopics: [1A]\n") }

  @Test func `A file that does not build replaces no working code, but a weaker one does`() throws {
    try term.submit("ana", "1A", at: "2020-09-11")
    try term.submit("ana", Term.broken, at: "2020-09-12")
    try term.submit("bo", Term.broken, at: "2020-09-12")
    #expect(try term.points() == ["ana": "15", "bo": "0", "cy": "–", "dee": "–"])
    try term.submit("ana", "1A=4", at: "2020-09-13")
    try term.submit("ana", Term.broken + " again", at: "2020-09-14")
    #expect(try term.points()["ana"] == "4")
  }

  @Test func `The instructor can write out each submission, and sees which one counts`() throws {
    try term.submit("ana", "1A", at: "2020-09-11")
    try term.submit("ana", Term.broken, at: "2020-09-12")
    #expect(
      try term.lab("gradebook ana --files code").hasSuffix("code/week1-1  counts for 1A\ncode/week1-2\n"))
    #expect(try term.read("code/week1-1/week1/Sources/Raft/Code.swift") == "// 1A")
    #expect(try term.lab("gradebook ana --files code", status: 64).contains("not empty"))
    #expect(try term.lab("gradebook bo --files other", status: 64).contains("no code"))
  }

  @Test func `One download with a working and a later broken file gives the working one's points`() throws {
    try term.write("topics: [0A]\nseeds: 1\n", to: "course.yaml")
    let solution = LabProcess.repository.path + "/Solutions/Python/week0-lost-reply/src"
    try term.shell(
      "mkdir in && cp -R '\(solution)' . && tar -czf in/HW_ana_attempt_2020-09-12-10-00-00_code.tar.gz src && "
        + "echo 'def broken(:' >>src/cafe/server.py && tar -czf in/HW_ana_attempt_2020-09-13-10-00-00_code.tar.gz src"
    )
    try term.lab("grade in --week week0 --unsandboxed")
    #expect(try term.points(in: "week0")["ana"] == "1")
  }
}
