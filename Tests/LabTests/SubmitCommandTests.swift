import Foundation
import TestSupport
import Testing

@Suite("lab submit")
struct SubmitCommandTests {
  private func startedCourse(_ arguments: String...) throws -> URL {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-submit-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    #expect(try LabProcess(["start", "week1"] + arguments, in: folder).wait().status == 0)
    return folder
  }

  @Test("without SUBMISSION.md it writes the form, says what to fill in, and packs nothing")
  func form() throws {
    let folder = try startedCourse("--language", "ko")
    let first = try LabProcess.run("submit", in: folder)
    #expect(first.status == 64)
    #expect(first.errors.contains("week1/SUBMISSION.md 파일을 작성"))
    let form = folder.appendingPathComponent("week1/SUBMISSION.md")
    #expect(try String(contentsOf: form, encoding: .utf8).contains("## 함께한 사람"))
    let second = try LabProcess.run("submit", in: folder)
    #expect(second.status == 64)
    #expect(second.errors.contains("SUBMISSION.md의 \"함께한 사람\", \"사용한 도구\""), "\(second.errors)")
    #expect(
      try FileManager.default.contentsOfDirectory(atPath: folder.path).filter { !$0.hasPrefix(".") } == [
        "week1"
      ])
  }

  @Test("with several weeks begun, it asks which one is meant, unless one stands in it")
  func severalWeeks() throws {
    let folder = try startedCourse()
    #expect(try LabProcess.run("start", "week2", in: folder).status == 0)
    let said = try LabProcess.run("submit", in: folder)
    #expect(said.status == 64)
    #expect(said.errors.contains("lab submit week1, or: lab submit week2"), "\(said.errors)")
    let inside = try LabProcess.run("submit", in: folder.appendingPathComponent("week1"))
    #expect(inside.errors.contains("Fill in week1/SUBMISSION.md"), "\(inside.errors)")
  }

  @Test("it packs the module's sources, twice to the same bytes, and shows what stays out")
  func packing() throws {
    let folder = try startedCourse()
    try SampleFiles.submissionForm.write(
      to: folder.appendingPathComponent("week1/SUBMISSION.md"), atomically: true, encoding: .utf8)
    let own = folder.appendingPathComponent("week1/Tests/RaftTests/Mine.swift")
    try "// Mine.".write(to: own, atomically: true, encoding: .utf8)
    let said = try LabProcess.run("submit", in: folder)
    #expect(said.status == 0, "\(said.errors)")
    #expect(said.output.contains("  Sources/Raft/Raft.swift"))
    #expect(
      said.output.contains("Stays out\n  Tests/RaftTests/Mine.swift  your own tests are not graded\n\n"))
    let archive = folder.appendingPathComponent("week1-submission.tar.gz")
    #expect(said.output.contains("Hand in this file: \(archive.path)"))
    let bytes = try Data(contentsOf: archive)
    #expect(try LabProcess.run("submit", "week1", in: folder).status == 0)
    #expect(try Data(contentsOf: archive) == bytes)
  }

  @Test("a program of its own in the module is refused with its file and line")
  func entryPoint() throws {
    let folder = try startedCourse()
    let week = folder.appendingPathComponent("week1")
    try SampleFiles.submissionForm.write(
      to: week.appendingPathComponent("SUBMISSION.md"), atomically: true, encoding: .utf8)
    try "// Mine.\nprint(1)\n".write(
      to: week.appendingPathComponent("Sources/Raft/main.swift"), atomically: true, encoding: .utf8)
    let said = try LabProcess.run("submit", in: folder)
    #expect(said.status == 64)
    #expect(said.errors.contains("Sources/Raft/main.swift:2: a main.swift file is"), "\(said.errors)")
  }
}
