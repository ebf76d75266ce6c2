import Curriculum
import Foundation
import Platform
import TestSupport
import Testing
import Weeks

@Suite(.needsSandbox)
struct AssignmentGradingTests {
  @Test func `An assignment of two weeks is packed, graded, released and explained`() throws {
    let settings = "time_zone: UTC\nassignments:\n  hw1: {stages: [0A, 1A], due: 2020-09-13}\n"
    let (term, student) = (try Term(settings: settings), try Term(settings: settings))
    for suite in [Week.week0.suite, Suites.week1] {
      try student.lab("start " + suite.week)
      let sources = "Sources/" + suite.modules[0]
      let own = URL(fileURLWithPath: student.path("\(suite.week)/\(sources)"))
      try FileManager.default.removeItem(at: own)
      try FileManager.default.copySources(
        at: LabProcess.repository.appendingPathComponent("Solutions/\(suite.folder)/\(sources)"), to: own)
      try student.write(SampleFiles.submissionForm, to: suite.week + "/SUBMISSION.md")
    }
    let server = "week0/Sources/Cafe/Server.swift"
    try student.write(student.read(server).replacing("text: text", with: "text: \"\""), to: server)
    try FixedSeeds.installKeys(in: term.folder)
    try student.lab("submit hw1")
    try term.write(
      Data(contentsOf: URL(fileURLWithPath: student.path("hw1-submission.tar.gz"))),
      to: "in/ana-hw1-submission.tar.gz")
    try term.submit("ana", at: "2020-09-01", for: "hw1")

    let graded = try LabProcess.run(
      "grade", "in", "--assignment", "hw1", "--seeds", "1", "--received", "2020-09-12", "--json",
      in: term.folder)
    #expect(graded.status == 0, "\(graded.errors)")
    let submissions = try #require(try Document(graded.output).top["submissions"] as? [[String: Any]])
    #expect(
      submissions.map { ($0["stages"] as? [[String: Any]])?.map { $0["id"] as? String } } == [["0A"], ["1A"]])
    #expect(graded.errors.contains(/! ana +hw1 16 → 15/), "\(graded.errors)")

    try term.lab("grade --release --assignment hw1")
    try term.lab("gradebook --feedback pages")
    #expect(
      try term.read("pages/ana-hw1.md").contains(/(?s)15 of 16 points.*lab test 0A.echo --seed.*1A.elect/))
    #expect(try term.files(in: "pages").contains("ana-hw1-0A.echo.html"))
  }

  @Test func `A dry run leaves no temporary folder`() throws {
    let (term, temporary) = (try Term(), try Scratch.folder())
    try term.upload("in/ana.tar.gz")
    let said = try LabProcess.run(
      "grade", "in", "--week", "week1", "--dry-run", in: term.folder, environment: ["TMPDIR": temporary.path])
    #expect(said.status == 0, "\(said.errors)")
    #expect(try FileManager.default.contentsOfDirectory(atPath: temporary.path) == [])
  }

  @Test func `On a full disk, a change says so and the grades can still be read`() throws {
    let term = try Term()
    try term.submit("ana", at: "2020-09-01")
    let disk = try Scratch.folder().path
    let script = """
      cp course.yaml gradebook.sqlite* \(disk); cd \(disk); cat /dev/zero > filler
      "$0" gradebook adjust ana week1 -1 --reason x; "$0" gradebook
      """
    let sandbox = ["--dev-bind", "/", "/", "--size", "4194304", "--tmpfs", disk]
    let said = try LabProcess(
      sandbox + ["sh", "-c", script, LabProcess.executable.path], in: term.folder,
      executable: #require(Tool.find("bwrap"))
    ).wait()
    #expect(said.errors.contains("not enough disk space to write the gradebook"), "\(said.errors)")
    #expect(said.output.contains(/ana Ana Lee +115/), "\(said.errors)")
  }
}
