import Decisions
import Foundation
import GradebookDatabase
import Intake
import TestSupport
import Testing
import Weeks

/// Code that needs a newer compiler or interpreter than the grader's.
struct ToolchainVersionTests {
  @Test(arguments: [
    ("Swift version 6.2.1", "", "held"), ("Swift version 6.0.3", "", "0"),
    ("", "grader_versions: {swift: 6.1}\n", "held"),
  ])
  func `A failed build is held if the student had, or was promised, a newer compiler`(
    own: String, settings: String, expected: String
  ) throws {
    let term = try Term(settings: settings + Term.deadlines)
    try term.upload(
      "in/ana.tar.gz", Term.broken, files: ["manifest.json": Data(#"{"toolchain": "\#(own)"}"#.utf8)])
    try term.grade("in", for: "week1-1A", received: "2020-09-01")
    #expect(try term.points(in: "week1-1A")["ana"] == expected)
    guard expected == "held" else { return }
    let held = try term.lab("gradebook held")
    #expect(held.contains(/(?s)Swift 6\.0.*Install Swift 6\.[12]/), "\(held)")
    let command = String(try #require(held.firstMatch(of: /lab (gradebook accept .*)/)).1)
    for (flag, points) in [("", "0"), (" --undo", "held")] {
      try term.lab(command + flag)
      #expect(try term.points(in: "week1-1A")["ana"] == points)
    }
    try term.submit("ana", at: "2020-09-02", for: "week1-1A")
    #expect(try term.points(in: "week1-1A")["ana"] == "15")
  }

  @Test(arguments: [("6.0", true), ("99.0", false)])
  func `A failure is graded again only with newer tools`(version: String, isRepeated: Bool) throws {
    let gradebook = try Term().open().gradebook
    let terms = GradingTerms(
      Suites.week1, key: try gradebook.seedKey(week: "week1"), seeds: 1, isSandboxed: true, settings: "",
      reason: "")
    var end = AttemptEnd(outcome: "didNotBuild")
    end.toolchainFailure = ToolchainFailure(language: "swift", version: version, didNotStart: true)
    try gradebook.finish(gradebook.begin(terms.attempt(at: "d")).required(), end)
    #expect(try terms.failedWithOlderTools("d", in: gradebook) == isRepeated)
  }

  @Test(arguments: [("6.0", true), ("6.1", false)])
  func `lab submit warns about Swift that the grader's compiler refuses`(version: String, warns: Bool) throws
  {
    let student = try Term(settings: "grader_versions:\n  swift: \(version)\n")
    try student.lab("start week0")
    try student.write(SampleFiles.submissionForm, to: "week0/SUBMISSION.md")
    #expect(try !student.lab("submit").contains("needs Swift"))
    try student.write(
      "// f(1,)\nlet text = \"InlineArray\"\nlet pair = max(\n  1, 2,\n)\n",
      to: "week0/Sources/Cafe/More.swift")
    let said = try student.lab("submit")
    #expect(
      said.matches(of: /More.swift:\d+: .*/).map(\.output)
        == (warns ? ["More.swift:5: `, )` needs Swift 6.1"] : []), "\(said)")
  }

  @Test(arguments: [
    ("3.11", "like this"), ("{pyton: 3.11}", "Did you mean: python"), ("{python: 3.9}", "from 3.10 on"),
    ("{swift: new}", "not a version"),
  ])
  func `A mistake in the grader's versions is refused`(value: String, reason: String) throws {
    let term = try Term()
    try term.write("grader_versions: \(value)\n", to: "course.yaml")
    #expect(try term.lab("gradebook", status: 64).contains(reason))
  }
}
