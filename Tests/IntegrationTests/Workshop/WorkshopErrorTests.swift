import Archives
import Foundation
import GradebookDatabase
import NIOHTTP1
import Submissions
import TestSupport
import Testing
import WorkshopAPI

struct WorkshopErrorTests {
  private let term: Term
  private let workshop: RunningWorkshop

  init() throws {
    term = try Term(settings: "weeks: {week0: {}}\nsubmissions_per_hour: 3\n")
    workshop = try RunningWorkshop(term)
  }

  private func joinedCourse() throws -> PythonCourse {
    let course = try PythonCourse("week0")
    try RunningWorkshop.fillInForm(of: "week0", in: course.folder)
    try workshop.lab("join", workshop.url, workshop.code(of: "ana"), in: course.folder)
    return course
  }

  /// 0.0.0.0 reaches this machine's loopback interface, but `lab` takes it for another host.
  @Test func `The code goes to another host over plain HTTP only if that was typed`() throws {
    let address = "0.0.0.0:\(workshop.client.port)"
    let results = try [address, "http://" + address].map {
      try LabProcess.run(
        "join", $0, workshop.code(of: "ana"), in: Scratch.folder(), environment: ["no_proxy": "*"])
    }
    #expect(
      results.map(\.status) == [75, 0] && results[0].errors.contains("http://" + address), "\(results)")
  }

  @Test func `Without joining, and after leaving, no command uses the network`() throws {
    let course = try joinedCourse()
    #expect(try workshop.lab("join", in: course.folder).contains("Ana Lee"))
    #expect(
      try course.shell("git init -q .. && git add -A .. && git ls-files .. | grep -c workshop").output
        == "0\n")
    try workshop.lab("join", "--leave", in: course.folder)
    let curl = try Scratch.script(named: "curl", "touch \(course.folder.path)/called")
    let path =
      curl.deletingLastPathComponent().path + ":" + (ProcessInfo.processInfo.environment["PATH"] ?? "")
    for (line, status) in [
      ("test 0A", 0), ("hint 0A", 0), ("status", 0), ("submit", 0), ("submit --send", 64), ("ask", 64),
      ("report", 64),
    ] {
      let result = try LabProcess(
        line.components(separatedBy: " "), in: course.folder, environment: ["PATH": path]
      ).wait()
      #expect(
        result.status == status && (status == 0 || result.errors.contains("lab join")),
        "\(line): \(result.errors)")
    }
    #expect(try course.shell("test -e ../called").status == 1)
  }

  @Test func `A wrong code or address changes nothing`() throws {
    let (empty, course) = try (Scratch.folder(), joinedCourse())
    for folder in [empty, course.folder] {
      #expect(
        try workshop.lab("join", workshop.url, "AAAAA-BBBBB", in: folder, status: 64).contains("not valid"))
      #expect(try workshop.lab("join", workshop.url, in: folder, status: 64).contains("and your code"))
      #expect(
        try workshop.lab("join", workshop.url, "AAAAA-BBBBB", "--name", "Ana", "Lee", in: folder, status: 64)
          .contains("quotes"))
      // Swapped, with a code that would stay on this machine if it were taken for the address.
      #expect(
        try workshop.lab("join", "localhost", workshop.url, in: folder, status: 64).contains("comes first"))
      try workshop.lab("join", workshop.url + "/elsewhere", workshop.code(of: "bo"), in: folder, status: 64)
    }
    #expect(try FileManager.default.contentsOfDirectory(atPath: empty.path) == [])
    try workshop.lab("ask", in: course.folder)
    #expect(try workshop.rows().first?["id"] as? String == "ana")
    try workshop.lab("ask", "--cancel", in: course.folder)
    #expect(try workshop.row(of: "ana")["state"] as? String == "working")
  }

  @Test(arguments: [("0", "too old"), ("", "too old"), ("99", "newer than")])
  func `Another version of the protocol is told to install the instructor's lab`(
    version: String, words: String
  ) throws {
    for route in [Route.join, .progress, .submit] {
      let response = try workshop.client.send(
        route, token: workshop.token(of: "ana"), headers: [WorkshopProtocol.header: version])
      #expect(response.status == 426 && response.text.contains(words))
    }
  }

  @Test func `While the server is down, testing works, and its report arrives later`() throws {
    let course = try joinedCourse()
    workshop.kill()
    #expect(try !workshop.lab("test", "0A", in: course.folder).contains("reach"))
    #expect(try workshop.lab("submit", "--send", in: course.folder, status: 75).contains("not handed in yet"))
    #expect(try workshop.lab("ask", in: course.folder, status: 75).contains("cannot reach"))
    try workshop.restart()
    #expect(try LabProcess.waitUntil { try workshop.row(of: "ana")["doneStages"] as? [String] == ["0A"] })
    #expect(try workshop.lab("submit", "--send", in: course.folder).contains("Receipt 1:"))
  }

  @Test func `A server that never answers does not keep lab test or its pipe waiting`() throws {
    let course = try joinedCourse()
    // This curl ends only after `lab test` has, so a test that waited for it would never end.
    let marker = course.folder.path + "/finished"
    let curl = try Scratch.script(
      named: "curl",
      "for i in $(seq 300); do ls \(marker)* && exit 7; sleep 0.1; done; touch \(marker)-late")
    let line =
      "PATH=\(curl.deletingLastPathComponent().path):$PATH \(LabProcess.executable.path) test 0A 2>&1 | cat; touch \(marker)"
    #expect(try course.shell(line).output.contains("0A.echo"))
    #expect(!FileManager.default.fileExists(atPath: marker + "-late"))
  }

  @Test func `What cannot be graded gets no receipt, and uses none of the hour's submissions`() throws {
    let token = try workshop.token(of: "ana")
    var bomb = TarWriter()
    bomb.add("week1/Sources/Raft/Code.swift", Data(count: 30_000_000))
    let good = RunningWorkshop.archive("all")
    let cases: [(String, Data, Int)] = [
      ("week1", Data(), 422), ("week1", Data("# v2 git bundle\n".utf8), 422), ("week1", good.prefix(60), 422),
      ("week1", Zlib.compress(bomb.finished(), as: .gzip), 422), ("week2", good, 422), ("hw9", good, 422),
      ("..", good, 422),
      ("week1", Data(count: WorkshopProtocol.maxUploadBytes + 1), 413),
    ]
    for (work, body, status) in cases {
      let response = try workshop.client.send(.submit, "?work=" + work, token: token, body: body)
      #expect(response.status == status && response.json["error"] != nil, "\(response.text)")
    }
    let statuses = try (1...64).map {
      try workshop.client.send(.submit, "?work=week1", token: token, body: RunningWorkshop.archive("\($0)"))
        .status
    }
    #expect(statuses == Array(repeating: 200, count: 63) + [429])

    let course = try joinedCourse()
    #expect(
      try course.shell("head -c 1200000 /dev/urandom | base64 | sed 's/^/#/' > src/cafe/large.py").status == 0
    )
    #expect(try workshop.lab("submit", "--send", in: course.folder, status: 64).contains("at most 1048576"))
    #expect(
      LabProcess.waitUntil {
        workshop.process.errorsSoFar.contains(/\d:\d\d  no receipt, week0 from ana: .*1 MiB/)
      })
  }

  @Test func `On a full disk, nobody gets a receipt, the board says why, and the server recovers`() throws {
    let course = try joinedCourse()
    func limitFiles(to size: String) throws {
      #expect(try course.shell("prlimit --pid \(workshop.process.pid) --fsize=\(size):").status == 0)
    }
    // Less than a page of the database, but enough for the log.
    try limitFiles(to: "2000")
    #expect(try workshop.lab("submit", "--send", in: course.folder, status: 75).contains("stored nothing"))
    #expect(try workshop.client.send(.board, token: workshop.boardToken).text.contains("workshop.sqlite"))
    #expect(workshop.process.errorsSoFar.contains("no receipt, week0 from ana"))
    try limitFiles(to: "unlimited")
    #expect(try workshop.lab("submit", "--send", in: course.folder).contains("Receipt 1:"))
    #expect(try LabProcess.waitUntil { try term.points(in: "week0")["ana"] == "to grade" })
    #expect(try workshop.client.send(.board, token: workshop.boardToken).json["warnings"] as? [String] == [])
  }

  @Test func `A typo in the settings is shown on the board, and the previous ones stay in force`() throws {
    let token = try workshop.token(of: "ana")
    try term.write("weaks:\n", to: "course.yaml")
    #expect(
      try LabProcess.waitUntil {
        try workshop.client.send(.board, token: workshop.boardToken).text.contains("course.yaml:1")
      })
    let report = try JSONEncoder().encode(ProgressReport(stage: nil))
    #expect(try workshop.client.send(.progress, token: token, body: report).text.contains("week0"))
    #expect(
      try workshop.client.send(.submit, "?work=week1", token: token, body: RunningWorkshop.archive("all"))
        .status == 200)
  }

  @Test func `A late submission gets its receipt and a warning, unless it has an extension`() throws {
    try term.write("time_zone: UTC\nweeks: {week0: {due: 2020-01-01}}\n", to: "course.yaml")
    try workshop.restart()
    let course = try joinedCourse()
    let late = try workshop.lab("submit", "--send", in: course.folder)
    #expect(late.contains("Receipt 1:") && late.contains("after your deadline, 2020-01-01 23:59"), "\(late)")
    try term.lab("gradebook extend ana week0 2090-01-01 --reason ill")
    #expect(
      try LabProcess.waitUntil {
        try !workshop.lab("submit", "--send", in: course.folder).contains("deadline")
      })
  }

  @Test func `A second server is refused, and a restart keeps the codes and addresses`() throws {
    #expect(try term.lab("serve --port 0 --jobs 0", status: 64).contains("already running"))
    #expect(try Term().lab("serve --port \(workshop.client.port) --jobs 0", status: 64).contains("--port"))
    #expect(try term.lab("serve --roster join-codes.csv --jobs 0", status: 64).contains("another name"))
    let (codes, greeting) = (try term.read("join-codes.csv"), workshop.greeting)
    try FileManager.default.removeItem(atPath: term.path("join-codes.csv"))
    try workshop.restart()
    #expect(try term.read("join-codes.csv") == codes && workshop.greeting == greeting)
  }

  @Test func `Grading the stored files again keeps the server's times`() throws {
    let token = try workshop.token(of: "ana")
    let receipts = try ["1A", "1B", "1A"].map {
      try workshop.client.send(.submit, "?work=week1", token: token, body: RunningWorkshop.archive($0))
        .decoded(Receipt.self)
    }
    let gradebook = try term.open().gradebook
    #expect(try LabProcess.waitUntil { try gradebook.submissions(week: "week1").count == 3 })
    for number in [1, 3] {
      try term.grade("workshop/uploads/week1/ana/receipt-\(number).tar.gz", received: "2020-01-01")
    }
    let recorded = try gradebook.submissions(week: "week1", student: "ana")
    #expect(recorded.map(\.receivedMilliseconds) == receipts.map(\.receivedMilliseconds))
    #expect(recorded.allSatisfy { $0.timeSource == .server })
  }
}
