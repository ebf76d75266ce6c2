import Foundation
import TestSupport
import Testing
import WorkshopAPI

@Suite("lab ask --share, and replies")
struct SharedQuestionTests {
  private let workshop: RunningWorkshop
  private let course: PythonCourse
  private let markup = "</script><img src=x onerror=alert(1)>"

  init() throws {
    workshop = try RunningWorkshop(Term(settings: "weeks: {week0: {}}"))
    course = try PythonCourse("week0")
    // Without a scheme, it tries HTTPS and then falls back.
    try workshop.lab("join", "127.0.0.1:\(workshop.client.port)", workshop.code(of: "ana"), in: course.folder)
  }

  @discardableResult private func staff(_ route: Route, _ body: [String: String]? = nil) throws
    -> WorkshopRequests.Response
  {
    try workshop.client.send(
      route, "?student=ana", token: workshop.boardToken, body: body.map(JSONEncoder().encode) ?? Data())
  }

  private func breakEcho() throws {
    try course.insert(
      "print('\(markup)'); return", before: "context.send(EchoResponse", in: "src/cafe/server.py")
  }

  /// Runs `lab` on a terminal, where these keys are typed.
  private func onTerminal(_ arguments: String, typing keys: String) throws -> String {
    try LabProcess.shell(
      #"printf %s "$KEYS" | timeout 300 script -qec "$LINE" /dev/null"#, in: course.folder,
      environment: ["KEYS": keys, "LINE": "'\(LabProcess.executable.path)' " + arguments]
    ).output
  }

  @Test func `The board shows a step's failure as text, and the reply appears once after the next command`()
    throws
  {
    try breakEcho()
    try workshop.lab("next", in: course.week)
    let said = try workshop.lab("ask", "--share", markup, in: course.week)
    #expect(said.contains(/(?s)screen of 0A\.echo.*its diagram.*server\.py.*hand is raised/), "\(said)")
    let browser = try LabProcess.shell(
      "node Tests/Browser/board-questions.mjs \(workshop.url) \(workshop.boardToken) '\(markup)'",
      in: LabProcess.repository)
    #expect(browser.status == 0, "\(browser.output)\(browser.errors)")

    let status = try course.lab("status", "--json")
    #expect(
      status.errors.contains("Reply from <b>Kim:\n  \(markup)\n  Send it.") && !status.output.contains("Kim"))
    #expect(try !course.lab("hint").errors.contains("Kim"))
    #expect(try course.lab("ask", "--replies").output.contains("Send it."))
  }

  @Test func `A build error is shared only with consent, and only until the hand goes down`() throws {
    let place = try course.insert("?", before: "context.send(EchoResponse", in: "src/cafe/server.py")
    try workshop.lab("test", in: course.week, status: 3)
    #expect(try onTerminal("ask --share", typing: "n\n").contains("Nothing was sent."))
    #expect(try workshop.row(of: "ana")["state"] as? String != "asking")
    _ = try course.shell("sed -i '/^ *?$/d' src/cafe/server.py && echo unrelated > notes.txt")
    #expect(try onTerminal("ask --share", typing: "\n").contains("You have edited the code"))
    let shared = try staff(.sharedWork)
    #expect(shared.text.contains(place.dropFirst("week0/".count)) && !shared.text.contains("unrelated"))
    #expect(shared.json["isEdited"] as? Bool == true)

    #expect(try ["Kim", "Lee"].map { try staff(.take, ["assistant": $0]).status } == [204, 409])
    try workshop.restart()
    #expect(try workshop.row(of: "ana")["assistant"] as? String == "Kim")
    try workshop.lab("ask", "--cancel", in: course.week)
    #expect(
      try staff(.sharedWork).json["sources"] as? [String: String] == [:]
        && workshop.row(of: "ana")["assistant"] == nil)

    try workshop.lab("test", "0A", "--seeds", "1", in: course.week)
    #expect(try workshop.lab("ask", "--share", in: course.week).contains("no failure to send"))
  }

  @Test func `A reply reaches watch mode, and a participant whose hand is down`() throws {
    try breakEcho()
    try workshop.lab("ask", in: course.week)
    let watch = try LabProcess(["next", "--watch"], in: course.week)
    #expect(LabProcess.waitUntil(seconds: 120) { watch.errorsSoFar.contains("watching") })
    try staff(.reply, ["assistant": "Kim", "text": "first\u{1B}[2J"])
    #expect(LabProcess.waitUntil(seconds: 120) { watch.outputSoFar.contains("first\u{FFFD}[2J") })
    watch.signal(SIGKILL)
    _ = watch.wait()
    #expect(try course.lab("hint").errors.contains("first"))

    try workshop.lab("ask", "--cancel", in: course.week)
    try staff(.reply, ["assistant": "Kim", "text": "second"])
    let said = try course.lab("status").errors
    #expect(said.contains("second") && !said.contains("first"), "\(said)")
  }

  @Test func `Forged and oversized data is refused, and the server continues`() throws {
    let token = try workshop.token(of: "ana")
    func share(_ work: SharedWork) throws -> Int {
      try workshop.client.send(.share, token: token, body: JSONEncoder().encode(work)).status
    }
    #expect(
      try share(SharedWork(question: "", sources: ["a": String(repeating: "\n", count: 20_001)])) == 413)
    var forged = SharedWork(question: "", sources: [:])
    forged.diagram = "<!doctype html>" + markup
    #expect(try share(forged) == 204 && staff(.sharedDiagram).status == 400)
    for text in [" \n", String(repeating: "x", count: 2_001)] {
      #expect(try staff(.reply, ["assistant": "Kim", "text": text]).status == 400)
    }
    _ = try course.shell("seq 20001 > src/cafe/long.py")
    #expect(try workshop.lab("ask", "--share", in: course.week, status: 64).contains("at most 200 files"))
  }

  @Test func `On a terminal, lab submit asks only for the missing answers, and knows the id`() throws {
    let form = course.week.appendingPathComponent("SUBMISSION.md")
    try Data("\u{FEFF}## 함께한 사람\r\n보라\r\n## Tools used\r\n\r\n## Mine\r\nkept".utf8).write(to: form)
    let interrupted = try onTerminal("submit --send", typing: "\n# a <!-- book\n\u{4}")
    #expect(
      interrupted.contains("no answer below \"Hours\"") && !interrupted.contains("Collaborators"),
      "\(interrupted)")
    let said = try onTerminal("submit --send", typing: "2\n\n")
    #expect(
      said.contains("from the student ana") && said.contains("SHA-256") && !said.contains("Tools used"),
      "\(said)")
    #expect(
      try String(contentsOf: form, encoding: .utf8).contains(/(?s)보라.*book.*## Mine\s+kept.*## Hours\s+2/))
  }
}
