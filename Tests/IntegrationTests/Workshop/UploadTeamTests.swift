import Decisions
import Foundation
import GradebookDatabase
import TestSupport
import Testing

struct UploadTeamTests {
  private static let teams = "id,name,team\nana,Ana,red\nbo,Bo,red\ncy,Cy,\ndee,Dee,\n"
  private static let newTeams = "id,team\nana,red\nbo,\ncy,red\n"

  private func points(_ term: Term, in work: String = "hw1") throws -> String {
    try term.points(in: work).sorted { $0.key < $1.key }.map(\.value).joined(separator: " ")
  }

  /// Each file is "sender|code|student id|team". The points are those of ana, bo, cy and dee.
  @Test(arguments: [
    (["ana|draft|ana|bo", "bo|all|ana|bo"], "15 15 – –"),
    (["bo|draft|ana|bo, cy", "cy|all|ana|bo, cy"], "15 15 15 –"),
    (["ana|draft||", "bo|all||ana", "ana|draft||bo"], "15 15 – –"),
    (["ana|1A=9||", "bo|1A=2||ana", "ana|1A=9||bo"], "9 9 – –"),
    (["ana|draft||", "bo|all||ana", "ana|1A=4||bo"], "4 4 – –"),
    (["ana|all||", "bo|draft||ana"], "15 0 – –"),
    (["ana|all||bo", "bo|draft||ana", "ana|all||bo"], "15 15 – –"),
    (["cy|all||", "ana|1A=3||Boo Kim, cy"], "held held 15 held"),
    (["ana|all||Boo Kim", "ana|all||Bo Kim"], "15 15 – –"),
    (["ana|all||Boo Kim", "ana|1A=4||"], "4 – – –"),
  ])
  func `Forms give the same teams through the server, in separate downloads and in one`(
    files: [String], expected: String
  ) throws {
    let terms = try (1...3).map { _ in try Term(settings: RunningWorkshop.teamSettings) }
    let workshop = try RunningWorkshop(terms[0])
    for (index, file) in files.map({ $0.components(separatedBy: "|") }).enumerated() {
      let form = "## Student id\n\(file[2])\n## Team\n\(file[3])\n"
      try workshop.handIn(file[1], from: file[0], form: form)
      for (term, folder) in [(terms[1], "in\(index)"), (terms[2], "in")] {
        try term.upload(
          "\(folder)/\(file[0])/v\(index).tar.gz", file[1], at: "2020-01-0\(index + 1)",
          files: ["SUBMISSION.md": Data(form.utf8)])
      }
      try terms[1].grade("in\(index)", for: "hw1")
    }
    try terms[2].grade("in", for: "hw1")
    #expect(try terms.map { try points($0) } == [expected, expected, expected])
    let recorded = try terms[0].open().gradebook.submissions(week: "week1")
    try terms[0].takeInAndGrade("--assignment hw1")
    #expect(
      try points(terms[0]) == expected && terms[0].open().gradebook.submissions(week: "week1") == recorded)
  }

  @Test(arguments: [
    ("hw1", "--assignment hw1"), ("hw1", "--assignment hw1 --update-teams"),
    ("hw1", "workshop/uploads/hw1 --assignment hw1"),
    ("week1", "--assignment hw1"),
  ])
  func `An upload moves to the corrected team`(work: String, command: String) throws {
    let term = try Term(settings: RunningWorkshop.teamSettings, roster: Self.teams)
    try RunningWorkshop(term).handIn("all", from: "ana", for: work)
    let other = try points(term, in: "hw2")
    try term.enrol(Self.newTeams, as: "new.csv", for: command.hasSuffix("teams") ? nil : "hw1")
    for line in [command, "--week week1"] {
      try term.takeInAndGrade(line)
      #expect(try points(term) == "15 – 15 –" && points(term, in: "hw2") == other)
    }
  }

  @Test func `Uploads stay with their senders when ids are exchanged while the server is down`() throws {
    let term = try Term(settings: RunningWorkshop.teamSettings.replacing("yes", with: "no"))
    try RunningWorkshop(term).handIn("all", from: "ana")
    for ids in ["ana x", "bo ana", "x bo"] { try term.lab("gradebook rename \(ids) --reason swapped") }
    try term.takeInAndGrade("--assignment hw1")
    #expect(try points(term) == "– 15 – –")
  }

  @Test func `A roster ends the hold for a missing teammate, and takes nothing from other teams`() throws {
    let term = try Term(settings: "counts: best\n" + RunningWorkshop.teamSettings)
    let workshop = try RunningWorkshop(term)
    try workshop.handIn("all", from: "ana", form: "## Team\nbo, eve")
    try workshop.handIn("draft", from: "bo")
    try term.enrol("id,name\neve,Eve\n", as: "late.csv")
    #expect(try LabProcess.waitUntil { try points(term) == "15 15 – – 15" })
    try term.enrol("id,team\ncy,red\ndee,red\n", as: "teams.csv", for: "hw1")
    try term.takeInAndGrade("--assignment hw1")
    #expect(try points(term) == "15 15 – – 15")
  }

  @Test func `A plain send leaves the teams of a later assignment open`() throws {
    let term = try Term(settings: RunningWorkshop.teamSettings, roster: Self.teams)
    let workshop = try RunningWorkshop(term)
    let laptop = try workshop.laptop(of: "ana")
    let receipt = try laptop.lab("submit --send")
    #expect(
      receipt.contains("It counts in hw1, on time, for ana Ana, bo Bo.")
        && receipt.contains("does not count for hw2"), "\(receipt)")
    #expect(try term.enrol(Self.newTeams, as: "new.csv").contains("the new teams apply to hw2"))
    #expect(try laptop.shell("git init -q && git status --porcelain").contains("submission.tar.gz") == false)

    try term.write(
      RunningWorkshop.teamSettings.replacing("2090-01-01", with: "2020-01-01"), to: "course.yaml")
    try workshop.restart()
    #expect(
      try laptop.lab("submit --send", status: 64).contains("lab submit hw1 --send\n  lab submit hw2 --send"))

    // A file for the whole week holds only the students that it may count for.
    try workshop.handIn("1B", from: "ana", for: "week1")
    #expect(try points(term, in: "hw2") == "held held held –")
    #expect(try LabProcess.waitUntil { try workshop.warnings().contains("whose teams differ") })
    try term.write("percent_a_day: 10\nmax_penalty: 20\n" + term.read("course.yaml"), to: "course.yaml")
    try term.takeInAndGrade("--assignment hw2")
    let all = try ["hw1", "hw2"].map { try points(term, in: $0) }
    #expect(all == ["12 12 0 0", "20 – 20 –"])
  }

  @Test func `An untouched starter replaces nothing, as an upload or as a file`() throws {
    let term = try Term(settings: RunningWorkshop.teamSettings, roster: Self.teams)
    let workshop = try RunningWorkshop(term)
    try workshop.handIn("1A=11", from: "ana")
    let assistant = Term(in: try Scratch.folder())
    try term.shell("cp gradebook.sqlite course.yaml \(assistant.folder.path)")
    let laptop = try workshop.laptop(of: "bo", code: nil)
    #expect(try laptop.lab("submit week1 --send").contains("untouched starter"))
    try workshop.waitForIntake(of: 2)
    try term.upload("in/cy/first.tar.gz", "1A=12", at: "2020-01-01")
    try term.shell("cp \(laptop.path("week1-submission.tar.gz")) in/cy/second.tar.gz")
    try term.grade("in", for: "hw1")
    #expect(try points(term) == "11 11 12 –")
    try assistant.lab("grade --merge \(term.path("gradebook.sqlite")) --week week1")
    #expect(try points(assistant) == "11 11 12 –")
  }

  @Test func `A hold shows on the receipt, the board and the status, until the instructor decides`() throws {
    let term = try Term(settings: RunningWorkshop.teamSettings)
    let workshop = try RunningWorkshop(term)
    let laptop = try workshop.laptop(of: "ana", form: "## Team\nBoo Kim\n")
    for line in ["submit --send", "status"] {
      #expect(try laptop.lab(line).contains(/Receipt 1 is held: .*"Boo Kim"/))
    }
    try #require(try LabProcess.waitUntil { try workshop.warnings().contains("Boo Kim") })
    try term.lab("gradebook assign workshop/uploads/hw1/ana/receipt-1.tar.gz ana bo --assignment hw1")
    try term.takeInAndGrade("--assignment hw1")
    #expect(try points(term) == "15 15 – –" && LabProcess.waitUntil { try workshop.warnings().isEmpty })
    #expect(try laptop.lab("status").contains("on time, for ana Ana Lee, bo Bo Kim."))
  }

  @Test func `The board lists a held upload once, although its assignment spans two weeks`() throws {
    let settings = RunningWorkshop.teamSettings.replacing("[1A]", with: "[1A, 2A]")
    let workshop = try RunningWorkshop(Term(settings: settings))
    let laptop = try workshop.laptop(of: "ana", form: "## Team\nBoo Kim\n")
    try laptop.lab("start week2 --swift")
    try laptop.write("// all", to: "week2/Sources/Store/Code.swift")
    try laptop.write(laptop.read("week1/SUBMISSION.md"), to: "week2/SUBMISSION.md")
    try laptop.lab("submit hw1 --send")
    try workshop.waitForIntake(of: 1)
    // After a restart, the board's first review already includes both weeks.
    try workshop.restart()
    try #require(try LabProcess.waitUntil { try workshop.warnings().contains("Boo Kim") })
    #expect(try workshop.warnings().ranges(of: "Held in hw1").count == 1)
  }
}
