import Foundation
import Languages
import TestSupport
import Testing

/// Week 0 with features of newer Pythons. The tests adapt to the interpreter that they find, from 3.11 on.
struct PythonVersionTests {
  @Test func `lab test and lab submit warn about what the grader's Python lacks`() throws {
    let course = try PythonCourse("week0")
    let place = try course.insert(
      "from typing import Self", before: "from labkit import", in: "src/cafe/server.py")
    let warning = place.dropFirst("week0/".count) + ": `typing.Self` needs Python 3.11"
    try SampleFiles.submissionForm.write(
      to: course.week.appendingPathComponent("SUBMISSION.md"), atomically: true, encoding: .utf8)
    func run(_ command: String..., grader: String?) throws -> String {
      let settings = grader.map { "grader_versions: {python: \($0)}" } ?? ""
      try settings.write(
        to: course.folder.appendingPathComponent("course.yaml"), atomically: true, encoding: .utf8)
      let said = try LabProcess(command, in: course.week).wait()
      #expect(said.status == 0, "\(said.errors)")
      return said.errors + said.output
    }
    #expect(try run("test", "0A", "--seeds", "1", grader: "3.10").contains(warning))
    for grader in ["3.10", nil] {
      let said = try run("submit", "--check", grader: grader)
      #expect(said.contains(warning) && !said.contains("builds for the grader"), "\(said)")
    }
    #expect(try !run("submit", grader: "3.11").contains("needs Python"))
  }

  @Test(arguments: ["", "--unsandboxed"])
  func `The grader holds what a newer Python might run, and nothing else`(flag: String) throws {
    let own = try #require(ProgrammingLanguages.named("python")?.tools().release)
    let cases: [(id: String, code: String, needs: String?)] = [
      ("quotes", #"print(f"{dict(a=1)["a"]}")"#, "3.12"),
      ("annotation", "def later(server: Server) -> None: ...", "3.14"),
      ("library", "from heapq import heappush_max", "3.14"),
      ("packed", "import sys; sys.newer_function()", "3.99"),
      ("typo", "def broken(:", nil), ("crash", "undefined_name", nil),
    ]
    let term = try Term(
      settings: "seeds: 1\nweeks: {week0: }\n", roster: "id\n" + cases.map { $0.id + "\n" }.joined())
    let solution = LabProcess.repository.path + "/Solutions/Python/week0-lost-reply"
    for (id, code, _) in cases {
      try #require(
        LabProcess.shell("mkdir -p in && cp -r '\(solution)' in/\(id)", in: term.folder).status == 0)
      let file = "in/\(id)/src/cafe/server.py"
      try term.write(term.read(file).replacing("class Server(", with: code + "\nclass Server("), to: file)
    }
    try term.write(#"{"toolchain": "Python 3.99.0"}"#, to: "in/packed/manifest.json")
    try FixedSeeds.installKeys(in: term.folder)
    let said = try term.lab("grade in --week week0 " + flag)
    let points = try term.points(in: "week0")
    for (id, _, needs) in cases {
      let isHeld = needs.flatMap(LanguageVersion.init(in:)).map { $0 > own }
      #expect(points[id] == (isHeld.map { $0 ? "held" : "5" } ?? "0"), "\(id): \(said)")
      if isHeld == true { #expect(said.contains("Install Python \(needs ?? "")"), "\(said)") }
    }
  }
}
