import Foundation
import TestSupport
import Testing

struct ProjectCommandTests {
  @Test(arguments: [false, true])
  func `A bug is shrunk, reported, replayed, submitted and rerun`(isPython: Bool) throws {
    let project = try NewProject(isPython: isPython)
    try project.forgetToPersist()
    let run = try project.lab("test", "chaos", "--seed", "1", "--json", "--junit", "report.xml")
    let document = try Document(run.output)
    #expect(run.status == 1 && document.top["maxPoints"] as? Int == 0)
    let shrunk = try #require(document.top["shrunk"] as? [String: Any], "\(run.errors)")
    #expect(shrunk["requests"] as? Int == 1 && shrunk["faults"] as? Int == 1, "\(shrunk)")
    #expect(
      run.screen.contains(/asks n1: [aA]dd \(amount[ =]\d\).*n1 restarts.*total: \d → 0/), "\(run.errors)")
    #expect(
      try String(contentsOf: project.folder.appendingPathComponent("report.xml"), encoding: .utf8).contains(
        "No backup is ahead"))
    #expect(
      FileManager.default.fileExists(atPath: project.folder.path + "/../.lab/failures/1-demo.chaos.html"))
    #expect(try project.lab("replay", "--step").output.contains("demo.chaos, shrunk: still fails"))

    #expect(try project.lab("submit").status == 64)
    try #require(try LabProcess.shell("sed -i '/^## /a 1' SUBMISSION.md", in: project.folder).status == 0)
    #expect(try project.lab("submit").status == 0)
    let rerun = try project.lab("rerun", "../demo-submission.tar.gz", "--seed", "1")
    #expect(
      rerun.status == 1 && rerun.screen.contains("demo.chaos failed: No backup is ahead"),
      "\(rerun.screen)")
  }

  @Test(arguments: [false, true])
  func `A live cluster takes the example requests, and rejects others`(isPython: Bool) throws {
    let project = try NewProject(isPython: isPython)
    let port = "\(try Ports.reserve())"
    let started = try project.lab("cluster", "up", "--detach", "--port", port)
    try #require(started.status == 0, "\(started.errors)")
    defer { _ = try? project.lab("cluster", "down", "--port", port) }
    let rejected = try LabProcess.shell(
      "curl -i localhost:\(port)/request -d '{\"Nothing\":{}}'", in: project.folder)
    #expect(rejected.output.contains("400 Bad Request"))
    let example = try #require(started.output.firstMatch(of: /curl .*"amount":(\d).*/))
    #expect(
      try LabProcess.shell(String(example.0), in: project.folder).output.lowercased()
        == "{\"total\":{\"value\":\(example.1)}}\n")
  }

  @Test func `A clone under another name needs no course folder`() throws {
    let clone = try Scratch.folder().appendingPathComponent("my repo.v2")
    try FileManager.default.copyItem(at: NewProject(isPython: true).folder, to: clone)
    let run = try LabProcess.run("test", "chaos", "--seeds", "2", in: clone.appendingPathComponent("src"))
    #expect(run.status == 0 && run.screen.contains("1 of 1 scenarios passed"), "\(run.screen)")
  }

  @Test func `Outside a week or project, lab test names its choice or refuses`() throws {
    let course = try PythonCourse("week0")
    #expect(try course.lab("new", "weekly", "--python").status == 0)
    #expect(try course.lab("test", "--seeds", "2").errors.contains("using week0/"))
    #expect(try course.lab("test", "weekly.chaos", "--seeds", "2").output.contains("1 of 1 scenarios"))
    _ = try course.shell("cp -r . ../mine")
    let refused = try LabProcess.run("test", in: course.folder.appendingPathComponent("mine/src"))
    #expect(refused.status == 64 && refused.errors.contains("mine/ is neither"))
    for name in ["mine", "week1", "1a", "../out", "7", ""] {
      #expect(try course.lab("new", name).status == 64, "\(name)")
    }
  }
}
