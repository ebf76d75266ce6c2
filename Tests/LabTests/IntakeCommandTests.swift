import Foundation
import GradebookDatabase
import TestSupport
import Testing

@Suite("Intake and exports from the command line")
struct IntakeCommandTests {
  private let folder: URL
  private let files = FileManager.default

  init() throws {
    folder = try ReleasedData.instructorFolder()
    try files.createDirectory(at: folder.appendingPathComponent("in"), withIntermediateDirectories: true)
  }

  private func lab(_ arguments: String...) throws -> LabProcess.Result {
    try LabProcess(arguments, in: folder).wait()
  }
  private func url(_ name: String) -> URL { folder.appendingPathComponent(name) }
  private func handIn(_ name: String) throws {
    try files.copyItem(at: url("week1-submission.tar.gz"), to: url("in/" + name))
  }

  @Test func `A dry run shows the intake and changes no file`() throws {
    try handIn("20260005_최노을.tar.gz")
    try handIn("final.tar.gz")
    let before = (
      try files.contentsOfDirectory(atPath: folder.path).sorted(),
      try Data(contentsOf: url("gradebook.sqlite"))
    )
    let said = try lab("grade", "in", "--week", "week1", "--dry-run", "--received", "2026-12-20 9pm")
    #expect(said.status == 0, "\(said.errors)")
    #expect(
      said.output.contains(/in\/20260005_최노을.tar.gz +20260005 +id +2026-12-20 21:00 +--received/),
      "\(said.output)")
    #expect(said.output.contains("lab gradebook assign in/final.tar.gz STUDENT --week week1"))
    #expect(said.errors.contains("\"seeds: 2\" in course.yaml is too few"))
    #expect(
      try (files.contentsOfDirectory(atPath: folder.path).sorted(), Data(contentsOf: url("gradebook.sqlite")))
        == before)
  }

  @Test func `With nothing to grade the exit code is 4, and the printed command resolves the hold`() throws {
    try handIn("my final.tar.gz")
    let said = try lab("grade", "in", "--week", "week1", "--unsandboxed")
    #expect(said.status == 4)
    #expect(
      said.output.contains("lab gradebook assign 'in/my final.tar.gz' none --week week1"), "\(said.output)")
    #expect(try lab("gradebook", "--export", "csv", "out.csv").errors.contains("held"))
    #expect(try String(contentsOf: url("out.csv"), encoding: .utf8).contains("noeul@example.edu,B,,"))
    #expect(try lab("gradebook", "assign", "in/my final.tar.gz", "none", "--week", "week1").status == 0)
    #expect(try lab("gradebook", "held").output == "Nothing is held.\n")
  }

  @Test func `No output replaces the gradebook, the settings, a roster or a submission`() throws {
    try files.createDirectory(at: url("in/20260001"), withIntermediateDirectories: true)
    try Data("notes".utf8).write(to: url("in/20260001/README.md"))
    try Data("Student,ID,SIS User ID,SIS Login ID,Section\nBo,7,9,bo,A\n".utf8).write(to: url("canvas.csv"))
    #expect(try lab("grade", "in", "--week", "week1", "--unsandboxed", "--roster", "canvas.csv").status == 4)
    try files.createSymbolicLink(at: url("soft"), withDestinationURL: url("gradebook.sqlite"))
    try files.createSymbolicLink(at: url("here"), withDestinationURL: folder)
    try files.linkItem(at: url("course.yaml"), to: url("hard"))
    let targets = [
      "gradebook.sqlite", "soft", "here/in/../gradebook.sqlite", "course.yaml", "hard", "class.csv",
      "canvas.csv",
      "week1-submission.tar.gz", "in/20260001/README.md",
    ]
    let grades = try lab("gradebook").output
    for target in targets {
      // SQLite may rewrite a database's bytes whenever it is opened.
      let isGradebook = targets.prefix(3).contains(target)
      let before = try Data(contentsOf: url(target))
      for said in [try lab("gradebook", "--export", "csv", target), try lab("gradebook", "--report", target)]
      {
        #expect(said.status == 64 && said.errors.contains("never overwritten"), "\(target): \(said.errors)")
      }
      #expect(try isGradebook || Data(contentsOf: url(target)) == before)
    }
    #expect(try lab("gradebook").output == grades && grades.contains("110"))
    #expect(try lab("gradebook", "--export", "csv", "gradebook.sqlite-journal").status == 64)
    for format in ["csv", "csv", "canvas", "moodle", "nbgrader", "json", "csv"] {
      #expect(
        try lab("gradebook", "--export", format, "grades.csv").status == 0, "an export may replace an export")
    }
  }

  @Test func `A time is corrected, and Autolab's export says what it leaves out`() throws {
    let said = try lab("gradebook", "time", "20260003", "week1", "2027-01-30", "--reason", "came by mail")
    #expect(said.output.contains(/20260003 +week1 110 → 0/), "\(said.output)\(said.errors)")
    #expect(try lab("gradebook", "log").output.contains("came by mail"))
    let export = try lab("gradebook", "--export", "autolab", "out", "--week", "week1")
    #expect(
      export.errors.contains("does not include lateness and adjustments")
        && export.errors.contains("20260003 박구름: -"))
  }

  @Test func `An extension to before the due date is refused`() throws {
    let said = try lab("gradebook", "extend", "20260001", "week1", "2026-12-01", "--reason", "typo")
    #expect(said.status == 64 && said.errors.contains("before the class's due date"))
  }

  @Test func `A student leaves the class only by a command`() throws {
    #expect(try lab("gradebook", "remove", "최노을", "--reason", "withdrew").status == 0)
    #expect(try !lab("gradebook", "roster", "class.csv").output.contains("20260005"))
    #expect(try lab("gradebook", "remove", "20260005", "--undo", "--reason", "is back").status == 0)
    #expect(try lab("gradebook", "roster").output.contains("20260005"))
  }

  @Test func `Accepting a file that cannot be read resolves its hold`() throws {
    try Data("not an archive".utf8).write(to: url("in/20260005.zip"))
    #expect(try lab("grade", "in", "--week", "week1", "--unsandboxed").status == 4)
    #expect(try lab("gradebook", "held").output.contains("lab gradebook accept 20260005 week1"))
    #expect(try lab("gradebook", "accept", "20260005", "week1", "--reason", "no reply").status == 0)
    #expect(try lab("gradebook", "held").output == "Nothing is held.\n")
  }

  @Test func `A pending regrade is shown, and dropped with a reason`() throws {
    _ = try Gradebook(file: url("gradebook.sqlite").path).rejudge(week: "week1", reason: "1C was too strict")
    let shown = try lab("gradebook", "rejudging")
    #expect(shown.output.contains(/(?s)1C was too strict.*No grade would change/), "\(shown.errors)")
    #expect(try lab("gradebook", "rejudging", "--drop", "--reason", "it was not").status == 0)
    #expect(try lab("gradebook", "rejudging").errors.contains("there is no pending regrade"))
  }

  @Test func `lab diagnose names mutants that fail like a graded submission`() throws {
    let book = url("gradebook.sqlite").path
    let said = try LabProcess.run(
      "diagnose", "20260003", "--week", "week1", "--gradebook", book, in: LabProcess.repository)
    #expect(
      said.status == 0 && said.output.contains(/(?s)2 scenarios fail.*vote-not-persisted/),
      "\(said.output)\(said.errors)")
  }
}
