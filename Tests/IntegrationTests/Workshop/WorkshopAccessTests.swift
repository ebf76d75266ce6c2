import Foundation
import GradebookDatabase
import NIOHTTP1
import TestSupport
import Testing
import WorkshopAPI
import WorkshopServer

struct WorkshopAccessTests {
  private func join(
    _ code: String, name: String? = nil, at workshop: RunningWorkshop, headers: HTTPHeaders = [:]
  ) throws
    -> WorkshopRequests.Response
  {
    try workshop.client.send(
      .join, body: JSONEncoder().encode(JoinRequest(code: code, name: name)), headers: headers)
  }

  @Test func `Every route refuses a missing token and every wrong one, and tells nothing`() throws {
    let term = try Term(settings: "results: at_once\nfeedback: full\n")
    try term.submit("ana", "1A=7", at: "2020-09-01")
    let workshop = try RunningWorkshop(term)
    let (ana, bo, replaced, removed) = try (
      workshop.token(of: "ana"), workshop.token(of: "bo"), workshop.token(of: "cy"), workshop.token(of: "dee")
    )
    let shared = SharedWork(question: "my secret", sources: ["a": "private code"])
    try workshop.client.send(.share, token: ana, body: JSONEncoder().encode(shared))
    try workshop.client.send(
      .reply, "?student=ana", token: workshop.boardToken,
      body: Data(#"{"assistant": "Tutor", "text": "private reply"}"#.utf8))
    try term.lab("serve --new-code cy")
    try term.lab("gradebook remove dee --reason left")
    try term.lab("serve --hand-out 1A")
    #expect(
      try LabProcess.waitUntil {
        try workshop.rows().count == 3
          && workshop.client.send(.catchUp, "?name=catch-up-1A-swift.tar.gz", token: bo).status == 200
      })

    let (board, projector) = (workshop.boardToken, workshop.projectorToken)
    let tokens: [String?] = [
      nil, "", "wrong", try workshop.code(of: "ana"), replaced, removed, bo, projector, board,
    ]
    let key = try term.open().gradebook.seedKey(week: "week1")
    let secrets = [
      "Ana Lee", "\"ana\"", "my secret", "7 of", key.id, ana, board, try workshop.code(of: "ana"),
      term.folder.path, "private code", "private reply", "Tutor",
    ]
    let query = "?work=week1&language=en&student=ana&name=catch-up-1A-swift.tar.gz&token=" + board
    // Lowering the hand deletes what was shared, so that comes last.
    for route in Route.allCases.filter({ $0 != .helped }) + [.helped] {
      // A new route must say here who may use it.
      let allowed: [String?] =
        switch route {
        case .home, .boardPage, .projectorPage, .join: tokens
        case .progress, .raiseHand, .lowerHand, .submit, .submission, .receipt, .results, .feedback, .catchUp,
          .share,
          .replies:
          [bo]
        case .board, .helped, .take, .release, .reply, .sharedWork, .sharedDiagram: [board]
        case .room: [board, projector]
        }
      for token in tokens {
        let response = try workshop.client.send(
          route, query, token: token, body: route.method == "GET" ? Data() : Data("{}".utf8))
        #expect(
          (response.status == 401) == !allowed.contains(token),
          "\(route) with \(token ?? "no token"): \(response.status)")
        guard route != .board || token != board else {
          #expect(response.text.contains("Ana Lee") && response.text.contains("my secret"))
          continue
        }
        guard route != .sharedWork || token != board else {
          #expect(response.text.contains("private code") && response.text.contains("private reply"))
          continue
        }
        #expect(secrets.filter(response.text.contains) == [], "\(route) with \(token ?? "no token")")
      }
    }
    #expect(try workshop.client.send(.feedback, query, token: ana).text.contains("7 of"))
    for name in ["../workshop.sqlite", "..%2F..%2Fjoin-codes.csv", "catch-up-1B-swift.tar.gz"] {
      #expect(try workshop.client.send(.catchUp, "?name=" + name, token: bo).status == 404)
    }
    #expect(
      try LabProcess.shell("stat -c %a workshop join-codes.csv", in: term.folder).output == "700\n600\n")

    #expect(try !term.lab("serve --new-addresses").contains(board))
    #expect(try [board, projector].map { try workshop.client.send(.room, token: $0).status } == [401, 401])
  }

  @Test func `Guessing is limited, but not for other addresses or those who have joined`() throws {
    let workshop = try RunningWorkshop(Term())
    let token = try workshop.token(of: "ana")
    let statuses = try (0...GuessLimiter.limitPerAddress).map { try join("GUESS-\($0)", at: workshop).status }
    #expect(statuses == Array(repeating: 403, count: GuessLimiter.limitPerAddress) + [429])
    let code = try workshop.code(of: "bo")
    #expect(
      try workshop.lab("join", workshop.url, code, in: Scratch.folder(), status: 75).contains("in a minute"))
    #expect(try join(code, at: workshop, headers: ["X-Forwarded-For": "127.0.0.1, 127.0.0.2"]).status == 200)
    #expect(try workshop.client.send(.results, token: token).status == 200)
  }

  @Test func `An upload with another student's id is held until its sender corrects that`() throws {
    let term = try Term(settings: "teams: yes\n", roster: "id,name,team\nana,Ana,red\nbo,Bo,red\ncy,Cy,\n")
    let workshop = try RunningWorkshop(term)
    try workshop.handIn("1A", from: "cy", for: "week1")
    try workshop.handIn("all", from: "ana", for: "week1", form: "## Student id\ncy\n")
    #expect(try term.points() == ["ana": "held", "bo": "held", "cy": "15"])
    #expect(try workshop.client.send(.receipt, "?number=2", token: workshop.token(of: "cy")).status == 404)
    try workshop.handIn("all", from: "ana", for: "week1", form: "## Student id\nana\n")
    #expect(try term.points() == ["ana": "115", "bo": "115", "cy": "15"])
  }

  @Test func `Without a roster, people join with the room's code and their name`() throws {
    let term = try Term(settings: "")
    try FileManager.default.removeItem(at: term.folder)
    try term.write("", to: "course.yaml")
    let workshop = try RunningWorkshop(term)
    let code = String(try #require(workshop.greeting.firstMatch(of: /(\w{5}-\w{5}) --name/)?.1))
    let folder = try Scratch.folder()
    #expect(try workshop.lab("join", workshop.url, code, in: folder, status: 64).contains("--name"))
    let joined = try workshop.lab("join", workshop.url, code, "--name", "Ana\n\u{1B}[2JLee", in: folder)
    #expect(try joined.contains(workshop.code(of: "guest-1")) && !joined.contains("\u{1B}"), "\(joined)")
    try workshop.lab("join", workshop.url, code, in: folder)
    #expect(try join(code, name: "Ana", at: workshop).decoded(Admission.self).student == "guest-2")
    #expect(try join(code, name: String(repeating: "x", count: 201), at: workshop).status == 400)
    #expect(try workshop.rows().count == 2)

    // A corrected id keeps its token, and a roster ends the room's code.
    try term.lab("gradebook rename guest-1 ana --reason known")
    #expect(
      try LabProcess.waitUntil {
        try workshop.row(of: "ana")["state"] as? String ?? "notJoined" != "notJoined"
      })
    try workshop.lab("ask", in: folder)
    try term.enrol("id,name\nbo,Bo\n")
    #expect(
      try LabProcess.waitUntil {
        try term.read("join-codes.csv").contains("bo,Bo") && workshop.rows().count == 3
      })
    #expect(try join(code, name: "Late", at: workshop).status == 403)
  }
}
