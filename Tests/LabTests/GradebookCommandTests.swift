import Foundation
import GradebookDatabase
import Intake
import Localization
import SharedRecords
import TestSupport
import Testing

@Suite("What an instructor types about grades")
struct GradebookCommandTests {
  /// A folder with a gradebook in which two of three students have one scenario graded, and one of them passed it.
  private func folder(gradebook name: String = "gradebook.sqlite") throws -> URL {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-grades-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    let gradebook = try Gradebook(file: folder.appendingPathComponent(name).path, who: "otto")
    try gradebook.enrol([
      Student(id: "s1", name: "Ana Lee", email: "ana@example.org"),
      Student(id: "s2", name: String(repeating: "김민수 ", count: 20)), Student(id: "s3", name: "Bo"),
    ])
    let version = try #require(try Term().open().checks.versions["week1"]).stored
    for (student, points) in [("s1", 5), ("s2", 0)] {
      let digest = "digest of \(student)"
      _ = try gradebook.receive(
        NewSubmission(
          student: student, week: "week1", digest: digest,
          files: ["Sources/Raft/Raft.swift": Data("// code".utf8)],
          receivedMilliseconds: 1_700_000_000_000, source: "\(student).zip"))
      let new = NewAttempt(
        week: "week1", digest: digest,
        conditions: GradingConditions(
          seedKey: "k", seedsPerScenario: 9, suiteVersion: version, isSandboxed: true),
        sandbox: "bubblewrap", labVersion: "0", labKitVersion: "1",
        stages: [StageOutline(id: "1A", title: "Leader election", maxPoints: 5, isBonus: false)],
        reason: "first")
      let open = try gradebook.begin(new).required()
      try gradebook.record(
        ScenarioRecord(
          stage: "1A", scenario: "1A.elect", title: "a leader", outcome: points > 0 ? "passed" : "failed",
          points: points, maxPoints: 5, seedsRun: 9, seedsFailed: 0, failingSeed: nil,
          message: points > 0 ? nil : "Election safety: \u{1B}[2Jn1 and n4", virtualMilliseconds: 0,
          wallMilliseconds: 0),
        attempt: open)
      try gradebook.finish(open, AttemptEnd(outcome: points > 0 ? "passed" : "failed"))
    }
    return folder
  }

  @Test("the class is a table of 80 columns, with a line for everybody and what to type next")
  func table() throws {
    let said = try LabProcess.run("gradebook", in: folder())
    #expect(said.status == 0, "\(said.errors)")
    for line in said.output.split(separator: "\n").prefix(5) {
      // A syllable of Korean takes two columns.
      let columns = line.unicodeScalars.reduce(0) { $0 + ((0xAC00...0xD7A3).contains($1.value) ? 2 : 1) }
      #expect(columns <= 80, "\(line)")
    }
    for student in ["s1 Ana Lee", "s2 김민수", "s3 Bo"] { #expect(said.output.contains("\n" + student)) }
    #expect(said.output.contains("lab gradebook STUDENT"))
    #expect(said.errors.contains("lab gradebook --settings > course.yaml"))
  }

  @Test("points are changed with a reason alone; a year later the reason is there")
  func adjusting() throws {
    let folder = try folder()
    let silent = try LabProcess.run("gradebook", "adjust", "s1", "week1", "-2.5", in: folder)
    #expect(silent.status == 64)
    #expect(silent.errors.contains("--reason"))
    let said = try LabProcess.run(
      "gradebook", "adjust", "ana lee", "week1", "-2.5", "--reason", "no demo", in: folder)
    #expect(said.output.contains(/s1 +week1 5 → 2\.5.*no demo/), "\(said.errors)")
    for arguments in [["gradebook", "s1"], ["gradebook", "log"]] {
      #expect(try LabProcess(arguments, in: folder).wait().output.contains("no demo"))
    }
  }

  @Test("commands that are there to be copied name the gradebook, whatever its name is")
  func otherGradebook() throws {
    let name = "otto's class.sqlite"
    let folder = try folder(gradebook: name)
    let option = "--gradebook 'otto'\\''s class.sqlite'"
    let shown: [([String], String)] = [
      ([], "lab gradebook \(option) STUDENT"), (["--week", "week1"], "lab gradebook 1A.elect \(option)"),
      (["s1"], "lab gradebook adjust s1 week1 -3 \(option) --reason"),
    ]
    for (words, command) in shown {
      let said = try LabProcess(["gradebook", "--gradebook", name] + words, in: folder).wait()
      #expect(said.output.contains(command), "\(said.output)\(said.errors)")
    }
  }

  @Test("a scenario tells who did not pass it and why, without what could steer a terminal")
  func scenario() throws {
    let said = try LabProcess.run("gradebook", "1A.elect", in: folder())
    #expect(said.output.hasPrefix("1A.elect: 1 passed, 1 did not\n"), "\(said.errors)")
    #expect(said.output.contains("s2") && said.output.contains("Election safety"))
    #expect(!said.output.contains("\u{1B}"))
  }

  @Test(
    "a wrong word leaves with 64, an answer that helps, and no change",
    arguments: [
      (["s9"], "there is no student \"s9\""), (["ana le"], "Did you mean: Ana Lee"),
      (["--export", "canvs", "x"], "Did you mean: canvas"), (["--export", "csv"], "name the file to write"),
      (["--export", "gradescope", "x"], "--week week1"),
      (["1A.elct"], "Did you mean: lab gradebook 1A.elect"),
      (["adjust", "s1", "week1", "many", "--reason", "x"], "not a valid number of points"),
      (["extend", "s1", "week1", "soon", "--reason", "x"], "2 days"),
      (["extend", "s1", "week1", "2 days", "--reason", "x"], "no due date"),
      (["rejudging"], "there is no pending regrade"),
    ])
  func wrong(arguments: [String], answer: String) throws {
    let folder = try folder()
    let gradebook = try Gradebook(reading: folder.appendingPathComponent("gradebook.sqlite").path)
    let before = try gradebook.changes()
    let said = try LabProcess(["gradebook"] + arguments, in: folder).wait()
    #expect(said.status == 64)
    #expect(said.errors.contains(answer), "\(said.errors)")
    #expect(said.output.isEmpty)
    #expect(try gradebook.changes() == before)
  }

  @Test("without a gradebook none is made, and lab says where to look")
  func missing() throws {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-no-grades-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    for arguments in [["gradebook"], ["gradebook", "adjust", "s1", "week1", "1", "--reason", "x"]] {
      let said = try LabProcess(arguments, in: folder).wait()
      #expect(said.status == 64)
      #expect(said.errors.contains("there is no gradebook gradebook.sqlite"))
    }
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path).isEmpty)
  }
}
