import Foundation
import TestSupport
import Testing

@Suite("lab submit --check")
struct SubmitCheckTests {
  @Test(arguments: [("none", true), ("", false)])
  func `The form needs the tools, but not what was hard`(tools: String, isPacked: Bool) throws {
    let folder = try Scratch.folder()
    #expect(try LabProcess.run("start", "week1", in: folder).status == 0)
    try "## Collaborators\nnobody\n## Tools used\n\(tools)\n## Hours\n1\n## What was hard\n".write(
      to: folder.appendingPathComponent("week1/SUBMISSION.md"), atomically: true, encoding: .utf8)
    let said = try LabProcess.run("submit", in: folder)
    #expect((said.status == 0) == isPacked && !said.errors.contains("What was hard"), "\(said.errors)")
  }

  @Test(
    "--check builds what was packed, and shows the compiler's errors")
  func check() throws {
    let folder = try Scratch.folder()
    #expect(try LabProcess.run("start", "week1", in: folder).status == 0)
    let week = folder.appendingPathComponent("week1")
    try SampleFiles.submissionForm.write(
      to: week.appendingPathComponent("SUBMISSION.md"), atomically: true, encoding: .utf8)
    try "grader_versions: {swift: 6.99}".write(
      to: folder.appendingPathComponent("course.yaml"), atomically: true, encoding: .utf8)
    let said = try LabProcess.run("submit", "--check", in: folder)
    #expect(said.status == 0, "\(said.errors)")
    #expect(said.output.contains("builds for the grader"))
    // What the student's own manifest makes possible, the grader's does not.
    try "import Missing\n".write(
      to: week.appendingPathComponent("Sources/Raft/--help.swift"), atomically: true, encoding: .utf8)
    let broken = try LabProcess.run("submit", "--check", in: folder)
    #expect(broken.status == 3)
    #expect(
      broken.errors.contains("Sources/Raft/--help.swift:1:8: error: no such module 'Missing'"),
      "\(broken.errors)")
  }
}
