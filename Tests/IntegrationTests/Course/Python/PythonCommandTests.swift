import Foundation
import ProgressDatabase
import TestSupport
import Testing

@Suite("The later weeks' commands in Python")
struct PythonCommandTests {
  private func lecture(_ week: String, mutant: String) throws -> URL {
    let folder = try Scratch.folder().appendingPathComponent("lecture")
    let demo = try LabProcess.run(
      "demo", "--python", "--folder", folder.path, "--week", week, "--mutant", mutant,
      in: LabProcess.repository)
    try #require(demo.status == 0, "\(demo.errors)")
    return folder
  }

  @Test func `lab chart runs the student's Python`() throws {
    let starter = try PythonCourse("week2", isSolved: false).lab("chart", "2B")
    #expect(starter.status == 1 && starter.output.contains(/not implemented yet.*\.py:/), "\(starter.output)")
    #expect(try PythonCourse("week2").lab("chart", "2B").output.contains("2B.html"))
  }

  @Test func `A probe's failure shows the line of the student's method`() throws {
    let course = try PythonCourse("week2")
    try course.insert("return 1", before: "self.time = max", in: "src/store/lamport_clock.py")
    let result = try course.lab("test", "2A", "--seed", "1", "--seeds", "2", "--shrink-for", "0s")
    #expect(result.status == 1 && result.output.contains(/lamport_clock\.py:\d+/), "\(result.output)")
  }

  @Test func `An entry that is replaced in the middle of a log is seen`() throws {
    let course = try PythonCourse("week1")
    try course.insert(
      "self.entries[index - 1] = entry; continue", before: "self.truncate(index)", in: "src/raft/log.py")
    let result = try course.lab("test", "1B.rejoin", "--seed", "1", "--seeds", "1", "--shrink-for", "0s")
    #expect(result.output.contains("1B.rejoin failed: Log matching"), "\(result.output)")
  }

  @Test func `lab explore shows the changes of a node without a status`() throws {
    let result = try LabProcess.run("explore", "BA", in: lecture("byzantine", mutant: "origin-not-checked"))
    #expect(
      result.status == 1 && result.output.contains("echoed: set() → {n1#1}")
        && result.output.contains("receives Initial"),
      "\(result.output)")
  }

  @Test func `Hints and advice skip a stage that the course does not assign`() throws {
    let course = try PythonCourse("week3")
    try Data("weeks: {week3: {stages: {3A: {points: 0}}}}".utf8).write(
      to: course.folder.appendingPathComponent("course.yaml"))
    #expect(try course.lab("hint").output.contains("on 3B"))
    #expect(try course.lab("status").output.contains("Next: 3B"))
    let screen = try course.lab("test", "3C.calm", "--seeds", "1").output
    #expect(screen.hasSuffix("lab test 3C\n") && !screen.contains("3A"), "\(screen)")
  }

  @Test func `A shrunk run in which a node never starts does not fail correct code`() throws {
    let course = try PythonCourse("week0", isSolved: false)
    #expect(try course.lab("test", "0A", "--seed", "1", "--shrink-for", "0s").status == 1)
    let shrunk =
      #"{"alterations":{"judgesEarly":true,"leftOut":[0],"shortened":{}},"isUnfinished":false,"message":"","nodes":2,"schema":1}"#
    try ProgressStore(file: course.folder.path + "/.lab/progress.sqlite").record(shrunk: shrunk, failure: 1)
    _ = try course.shell("cp -r '\(LabProcess.repository.path)/Solutions/Python/week0-lost-reply/src' .")
    let replay = try course.lab("replay", "1")
    #expect(replay.status == 0 && replay.output.contains("passes now"), "\(replay.output)\(replay.errors)")
  }

  @Test func `lab chaos runs Python services beside the provided nodes`() throws {
    let port = try Ports.reserve()
    let result = try PythonCourse("week3").lab(
      "chaos", "--port", "\(port)", "--duration", "3s", "--interval", "1s", "--clients", "2", "--seed", "1")
    #expect(result.status == 0, "\(result.output)\(result.errors)")
  }
}
