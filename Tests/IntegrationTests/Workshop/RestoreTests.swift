import Decisions
import Foundation
import GradebookDatabase
import TestSupport
import Testing
import WorkshopAPI

struct RestoreTests {
  private let term: Term
  private let workshop: RunningWorkshop

  init() throws {
    term = try Term(settings: RunningWorkshop.teamSettings)
    workshop = try RunningWorkshop(term)
    try workshop.handIn("all", from: "ana")
  }

  private func times() throws -> [Int] {
    try term.open().gradebook.submissions(week: "week1").map(\.receivedMilliseconds)
  }

  @Test(arguments: [nil, SIGINT, SIGTERM]) func `The gradebook's file alone has the grades`(
    after signal: Int32?
  ) throws {
    if let signal {
      workshop.process.signal(signal)
      #expect(workshop.process.wait().status == 130)
    }
    let copy = Term(in: try Scratch.folder())
    try term.shell("cp gradebook.sqlite course.yaml \(copy.folder.path)")
    #expect(try copy.points(in: "hw1")["ana"] == "15")
  }

  @Test func `A backup of a running server is private, and serves the class from another folder`() throws {
    let token = try workshop.token(of: "bo")
    try workshop.handIn("1A=3", from: "bo", form: "## Team\nnobody-of-ours")
    try term.write("# none yet\n", to: "private-scenarios.yaml")
    for _ in 1...2 { try term.lab("gradebook backup 'my: class.tar.gz'") }
    #expect(
      try term.lab("gradebook backup gradebook.sqlite-wal", status: 64).contains(
        /must end in|never overwritten/))
    for other in ["course.yaml", "workshop/uploads/hw1/ana/receipt-1.tar.gz"] {
      #expect(try term.lab("gradebook backup \(other)", status: 64).contains("never overwritten"))
    }
    #expect(try term.lab("package --output 'my: class.tar.gz'", status: 64).contains("never overwritten"))
    let copy = Term(in: try Scratch.folder())
    try copy.shell("cp -p \(term.folder.path)/my* backup && tar -xf backup && test -s private-scenarios.yaml")
    #expect(try copy.shell("find . -mindepth 1 -perm /077") == "")
    let restored = try RunningWorkshop(copy)
    #expect(
      try copy.points(in: "hw1") == term.points(in: "hw1") && restored.boardToken == workshop.boardToken)
    #expect(
      try restored.client.send(.results, token: token).decoded(ParticipantResults.self).work.first?.receipt?
        .number == 2)
    #expect(try copy.lab("gradebook held").contains("assign workshop/uploads/hw1/bo/receipt-2.tar.gz"))
  }

  @Test(arguments: ["serve", "--assignment hw1", "workshop/uploads/hw1 --assignment hw1"])
  func `An older gradebook gets later uploads again, with their times and senders`(command: String) throws {
    workshop.kill()
    try term.lab("gradebook")
    try term.shell("cp gradebook.sqlite older")
    try term.enrol("id,name,team\neve,Eve,red\nfay,Fay,red\n", as: "late.csv")
    try term.lab("gradebook rename bo bob --reason typo")
    try workshop.restart()
    try workshop.handIn("1A=7", from: "bob")
    try workshop.handIn("1A=9", from: "eve")
    let before = try times()
    workshop.kill()
    try term.shell("cp older gradebook.sqlite && touch workshop/uploads/*/*/*")
    #expect(try term.lab("gradebook").contains("lacks 2 uploads"))
    if command == "serve" { try workshop.restart() }
    let printed = command == "serve" ? workshop.process.errorsSoFar : try term.takeInAndGrade(command)
    try term.gradeRecorded()
    #expect(
      printed.contains("lacked 2 uploads") && printed.contains("Adding: eve Eve, fay Fay"), "\(printed)")
    #expect(
      try term.points(in: "hw1").filter { $1 != "–" } == ["ana": "15", "bo": "7", "eve": "9", "fay": "9"])
    #expect(try times() == before && !term.lab("gradebook").contains("lacks"))
  }

  @Test func `A backup that is unpacked over newer uploads keeps them and their numbers`() throws {
    try term.lab("gradebook backup class.tar.gz")
    try workshop.handIn("1A=7", from: "bo")
    let before = try times()
    workshop.kill()
    try term.shell("tar -xf class.tar.gz")
    try workshop.restart()
    #expect(try times() == before && workshop.handIn("1A=1", from: "cy").number == 3)
  }

  @Test func `A participant is told about a lost receipt until they send again`() throws {
    let laptop = try workshop.laptop(of: "bo")
    workshop.kill()
    try term.shell("tar -cf older.tar gradebook.sqlite* workshop")
    try workshop.restart()
    try laptop.lab("submit hw1 --send")
    workshop.kill()
    try term.shell("rm -r gradebook.sqlite* workshop && tar -xf older.tar")
    try workshop.restart()
    try workshop.handIn("all", from: "cy")
    for _ in 1...2 { #expect(try laptop.lab("status").contains("The server no longer has receipt 2")) }
    #expect(try laptop.lab("submit hw1 --send").contains("Receipt 3"))
    #expect(try !laptop.lab("status").contains("no longer"))
  }

  @Test func `Without any upload for an assignment, no rejudging is opened`() throws {
    #expect(
      try term.lab("grade --assignment hw2 --rejudge why --unsandboxed", status: 64).contains(
        "Name the submissions"))
    #expect(try term.open().gradebook.openRejudgings().isEmpty)
  }

  @Test func `The server stops if its gradebook is replaced`() throws {
    try term.shell("cp gradebook.sqlite older && mv older gradebook.sqlite")
    try #require(LabProcess.waitUntil { !workshop.process.isRunning })
    #expect(workshop.process.wait().errors.contains("Start lab serve again"))
  }
}
