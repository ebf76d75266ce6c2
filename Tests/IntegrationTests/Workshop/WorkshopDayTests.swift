import Foundation
import Platform
import TestSupport
import Testing
import WorkshopAPI

@Suite(.needsSandbox)
struct WorkshopDayTests {
  private static let roster: String = "id,name\nana,<img src=x onerror=alert(1)>\nbo,김보라\ncy,=Cy\n"

  private static func settings(results: String) -> String {
    """
    time_zone: Asia/Seoul
    results: \(results)
    seeds: 2
    assignments:
      day1: {stages: [week0], due: 2090-01-01}

    """
  }

  /// Asks for the status until it has some words.
  private func status(in folder: URL, with words: String, _ workshop: RunningWorkshop) throws -> String {
    var status = ""
    _ = try LabProcess.waitUntil(seconds: 600, stepMicroseconds: 500_000) {
      status = try workshop.lab("status", in: folder)
      return status.contains(words)
    }
    try #require(status.contains(words), "\(status)\n\(workshop.process.errorsSoFar)")
    return status
  }

  @Test func `In Swift and Python, participants join, fail, ask, pass, hand in and see their result`() throws
  {
    let term = try Term(settings: Self.settings(results: "at_once"), roster: Self.roster)
    try FixedSeeds.installKeys(in: term.folder)
    let workshop = try RunningWorkshop(term, options: ["--jobs", "1"])
    #expect(try term.read("join-codes.csv").contains(/id,name,code\r\n(.*\r\n){2}cy,'=Cy,\w{5}-\w{5}\r\n/))

    let swift = try CafeCode.course(with: CafeCode.wrongEcho())
    let python = try PythonCourse("week0", language: "ko")
    #expect(
      try python.shell("sed -i 's/request.id, request.text/request.id, \"\"/' src/cafe/server.py").status == 0
    )
    #expect(
      try workshop.lab("join", workshop.url, workshop.code(of: "ana"), in: swift).contains("board gets"))
    #expect(
      try workshop.lab("join", workshop.url + "/", workshop.code(of: "bo").lowercased(), in: python.week)
        .contains("김보라"))
    for (student, folder) in [("ana", swift), ("bo", python.folder)] {
      try workshop.lab("test", in: folder, status: 1)
      #expect(try LabProcess.waitUntil { try workshop.row(of: student)["scenario"] as? String == "0A.echo" })
    }

    try workshop.lab("ask", "<b>왜</b>", "\"안\\ 되죠?\"", in: python.folder)
    let browser = try LabProcess(
      [
        "node", LabProcess.repository.path + "/Tests/Browser/board.mjs", workshop.url, workshop.boardToken,
        workshop.projectorToken,
      ], in: term.folder, executable: URL(fileURLWithPath: "/usr/bin/env")
    ).wait()
    #expect(browser.status == 0, "\(browser.output)\(browser.errors)")

    // Ana hands in code that passes, and Bo first code that fails.
    try CafeCode.write(CafeCode.solution(), to: swift.appendingPathComponent("week0"))
    try workshop.lab("ask", in: swift)
    try workshop.lab("test", in: swift)
    #expect(try LabProcess.waitUntil { try workshop.row(of: "ana")["state"] as? String != "asking" })
    for folder in [swift, python.folder] { try RunningWorkshop.fillInForm(of: "week0", in: folder) }
    #expect(try workshop.lab("submit", "day1", "--send", in: python.folder).contains("접수 번호 1"))
    let receipt = try workshop.lab("submit", "day1", "--send", in: swift)
    #expect(
      receipt.contains(/Receipt 2: the server received day1 at 2\d{3}-[-\d]+ [:\d]{8} \(Asia\/Seoul\)/),
      "\(receipt)")
    let failed = try status(in: python.folder, with: "✘ 0A.echo", workshop)
    #expect(failed.contains(/✘ 0A.echo.*\n.*[가-힣]/), "\(failed)")
    #expect(failed.contains("피드백: .lab/workshop/day1.html"), "\(failed)")
    #expect(try python.shell("grep -q 'lang=\"ko\"' ../.lab/workshop/day1.html").status == 0)
    _ = try status(in: swift, with: "day1: 5 of 5 points", workshop)

    #expect(
      try python.shell("sed -i 's/request.id, \"\"/request.id, request.text/' src/cafe/server.py").status == 0
    )
    try workshop.lab("test", in: python.folder)
    try workshop.lab("submit", "--send", in: python.week)
    _ = try status(in: python.folder, with: "day1: 5점 중 5점", workshop)
    let json = try LabProcess.run("status", "--json", in: python.folder).output
    #expect(
      json.contains(
        /"points" : 5,\s+"provisional" : null,\s+"receipt" : 3,\s+"received" : "2.*Z",\s+"state" : "shown"/),
      "\(json)")

    try term.lab("gradebook --export csv grades.csv")
    let grades = try term.read("grades.csv")
    #expect(
      grades.contains(/\nana,.*5\.00/.matchingSemantics(.unicodeScalar)) && grades.contains(/bo,김보라,.*5\.00/),
      "\(grades)")
  }

  @Test func `In a course, results wait for the release, and changes reach participants`() throws {
    let settings = Self.settings(results: "after_release") + "feedback: full\n"
    let term = try Term(settings: settings, roster: Self.roster)
    try FixedSeeds.installKeys(in: term.folder)
    let workshop = try RunningWorkshop(term)
    let course = try PythonCourse("week0")
    try course.insert("return", before: "context.send(EchoResponse", in: "src/cafe/server.py")
    try RunningWorkshop.fillInForm(of: "week0", in: course.folder)
    try workshop.lab("join", workshop.url, workshop.code(of: "bo"), in: course.folder)
    try workshop.lab("submit", "day1", "--send", in: course.folder)
    #expect(LabProcess.waitUntil { workshop.process.errorsSoFar.contains("received") })
    #expect(try term.lab("gradebook").contains("run: lab grade --assignment day1"))
    #expect(try term.lab("grade --release --assignment day1 --early test").contains("no grade yet"))
    #expect(try term.lab("grade --assignment day1").contains(/bo +\d\/5/))

    let (token, other) = try (workshop.token(of: "bo"), workshop.token(of: "ana"))
    Thread.sleep(forTimeInterval: 1)
    let withheld = try workshop.client.send(.results, token: token)
    #expect(
      withheld.text.contains("withheld") && !withheld.text.contains(/0A|"points"|"summary"/),
      "\(withheld.text)")
    #expect(try workshop.client.send(.feedback, "?work=day1&language=en", token: token).status == 404)
    #expect(try workshop.lab("status", in: course.folder).contains("when your instructor releases it"))

    try term.write(settings.replacing("2090-01-01", with: "2091-02-03"), to: "course.yaml")
    try term.lab("gradebook extend bo day1 '2 days' --reason ill")
    #expect(try term.lab("serve --hand-out 0b", status: 64).contains("the deadline is 2091-02-03"))
    #expect(!FileManager.default.fileExists(atPath: term.path("workshop/catch-up")))
    try term.lab("serve --hand-out 0b --early")
    #expect(
      try LabProcess.waitUntil {
        try workshop.client.send(.catchUp, "?name=catch-up-0B-python.tar.gz", token: token).status == 200
      })
    try workshop.lab("report", in: course.folder)
    #expect(
      try workshop.lab("test", "0A", in: course.folder, status: 1).contains("new deadlines or catch-up code"))
    let changed = try status(in: course.folder, with: "Your own deadline for day1 is 2091-02-05", workshop)
    let file = try #require(changed.firstMatch(of: /--catch-up (\S+python\S+)/)?.1)
    #expect(changed.contains("2091-02-05 23:59  day1") && !changed.contains("swift.tar.gz"), "\(changed)")
    #expect(
      try workshop.lab("start", "--catch-up", String(file), in: course.folder).contains("solution of 0A, 0B"))

    try term.lab("grade --release --assignment day1 --early test")
    #expect(try status(in: course.folder, with: "✘ 0A.echo", workshop).contains("day1.html"))
    #expect(try course.shell("test -s ../.lab/workshop/day1-0A.echo.html").status == 0)
    #expect(try workshop.client.send(.results, token: other).decoded(ParticipantResults.self).work == [])
    #expect(
      try !workshop.client.send(.feedback, "?work=day1&language=en&student=bo", token: other).text.contains(
        "0A.echo"))

    // Without the server, the last results are still there.
    workshop.kill()
    let offline = try workshop.lab("status", in: course.folder)
    #expect(offline.contains("may be out of date") && offline.contains("✘ 0A.echo"), "\(offline)")
  }
}
