import Foundation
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

  @Test func `lab explore shows the changes of a node without a status`() throws {
    let result = try LabProcess.run("explore", "BA", in: lecture("byzantine", mutant: "origin-not-checked"))
    #expect(result.status == 1 && result.output.contains("+ echoed"), "\(result.output)")
  }

  @Test func `lab chaos runs Python services beside the provided nodes`() throws {
    let port = 10_000 + Int.random(in: 0..<2_200) * 10
    let result = try PythonCourse("week3").lab(
      "chaos", "--port", "\(port)", "--duration", "3s", "--interval", "1s", "--clients", "2", "--seed", "1")
    #expect(result.status == 0, "\(result.output)\(result.errors)")
  }
}
