import Foundation
import TestSupport
import Testing
import WorkshopAPI
import WorkshopServer

/// What a joined student is told about their own work, and can get back.
struct OwnWorkTests {
  private let term: Term
  private let workshop: RunningWorkshop

  init() throws {
    term = try Term(
      settings: """
        time_zone: UTC
        topics: [0A, 0B, 1A]
        assignments:
          old: {stages: [0A], due: 2020-01-01}
          hw: {stages: [0B], due: 2090-01-01}
          hw1: {stages: [1A], due: 2090-02-01}
          report: {points: 10}
        """)
    workshop = try RunningWorkshop(term)
  }

  private func laptop(starting week: String = "week0") throws -> Term {
    let laptop = Term(in: try PythonCourse(week).folder)
    try RunningWorkshop.fillInForm(of: week, in: laptop.folder)
    try laptop.lab("join \(workshop.url) \(workshop.code(of: "ana"))")
    return laptop
  }

  @Test func `Code that does not build is sent only if the student insists, and sent code can be fetched`()
    throws
  {
    let laptop = try laptop()
    let server = "week0/src/cafe/server.py"
    let working = try laptop.read(server)
    #expect(try laptop.lab("submit hw --send").contains(/(?s)✔ 0B .*Receipt 1.*It counts in hw, on time/))
    try laptop.write(working + "def broken(:\n", to: server)
    #expect(
      try laptop.lab("submit hw --send", status: 3).contains(/(?s)server.py.*Nothing was sent.*--force/))
    let forced = try laptop.lab("submit hw --send --force")
    #expect(forced.contains("Receipt 2") && !forced.contains("It counts"), "\(forced)")

    let empty = Term(in: try Scratch.folder())
    try empty.lab("join \(workshop.url) \(workshop.code(of: "ana"))")
    #expect(try empty.lab("restore", status: 64).contains("lab restore --receipt"))
    for folder in [empty, laptop] {
      try folder.lab("restore --receipt 1")
      #expect(try folder.read(server) == working)
    }
    #expect(try empty.lab("restore --receipt 9", status: 64).contains("no receipt with this number"))
    #expect(try workshop.client.send(.submission, "?number=1", token: workshop.token(of: "bo")).status == 404)
  }

  @Test func `Work outside the topics is called practice`() throws {
    let receipt = try laptop(starting: "week2").lab("submit week2 --send --force")
    #expect(
      receipt.contains(/(?s)This is practice.*lab submit hw --send/) && !receipt.contains("It counts"),
      "\(receipt)")
  }

  @Test func `The student sees their own deadline, and their mark after its release`() throws {
    let laptop = try laptop()
    try term.lab("gradebook extend ana old 2089-01-01 --reason ill")
    try term.write("id,points,comment\nana,9.5,Well argued\n", to: "marks.csv")
    try term.lab("gradebook import marks.csv --assignment report")
    #expect(try LabProcess.waitUntil { try laptop.lab("status").contains(/2089-01-01 23:59 +old 0A/) })
    #expect(try laptop.lab("").contains("2089-01-01"))
    #expect(try !laptop.lab("status").contains("9.5"))
    try term.lab("grade --release --assignment report")
    #expect(try LabProcess.waitUntil { try laptop.lab("status").contains(/report +9.5\/10/) })
    #expect(try laptop.shell("grep -rl 'Well argued' .lab").contains("report"))
  }

  @Test func `After the clock steps back, the higher receipt counts, and the instructor is told`() throws {
    let store = try WorkshopStore(file: term.path("workshop/workshop.sqlite"))
    let ana = try #require(try store.participant(withCode: workshop.code(of: "ana")))
    _ = try store.store(
      RunningWorkshop.archive("1A=3"), from: ana, work: "hw1", stage: "1A", at: Date() + 3_600, floodLimit: 9)
    try workshop.restart()
    try workshop.handIn("1A", from: "ana")
    #expect(try term.points(in: "hw1")["ana"] == "15")
    let details = try workshop.client.send(.receipt, "?number=2", token: workshop.token(of: "ana"))
    #expect(details.json["hasLaterCode"] as? Bool == false)
    #expect(workshop.process.errorsSoFar.contains("clock went back"))
  }
}
