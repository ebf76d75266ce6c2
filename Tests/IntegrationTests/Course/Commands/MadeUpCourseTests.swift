import Cluster
import CourseFolder
import Curriculum
import Foundation
import HTTPSupport
import Localization
import NIOPosix
import TestSupport
import Testing
import Weeks

@Suite("A course folder in a made-up language")
struct MadeUpCourseTests {
  /// The names in week 0's code and files, and the values that its scenarios and the chart use.
  private static let data: Set<String> = MadeUpLanguage.words(
    in: """
      Cafe Client Server LabKit lab echo echoed order confirmed retry id text item number orders pending message token
      server lastID timerFired receive hello world again tea cake nil none leader follower crashes client user
      """)

  private let language: MadeUpLanguage
  private let course: URL
  private let environment: [String: String]

  init() throws {
    language = try MadeUpLanguage()
    course = try Scratch.folder()
    environment = try ["LAB_COURSE_FILES": language.courseFiles().path]
  }

  /// Runs a command, and expects its output to be translated, apart from data and the words of `quoted`.
  @discardableResult
  private func run(
    _ command: String, status: Int32 = 0, keys: [String] = [], quoting quoted: String = "",
    lastLines: Int = .max
  ) throws -> String {
    let input = keys.joined(separator: "\n")
    let said = try LabProcess.shell(
      "echo '\(input)' | '\(LabProcess.executable.path)' \(command)", in: course, environment: environment)
    let text = (said.errors + said.output).replacing(course.path, with: "").split(separator: "\n").suffix(
      lastLines
    ).joined(separator: "\n")
    #expect(said.status == status && text.contains(/\p{Cyrillic}/), "\(command): \(text)")
    let data = Self.data.union(MadeUpLanguage.words(in: quoted))
    let untranslated = try MadeUpLanguage.untranslated(in: text, data: data)
    #expect(untranslated == [], "\(command)")
    return text
  }

  private func expectTranslatedPages(in name: String) throws {
    let folder = course.appendingPathComponent(".lab/" + name)
    let pages = try FileManager.default.contentsOfDirectory(atPath: folder.path).filter {
      $0.hasSuffix(".html")
    }
    #expect(!pages.isEmpty)
    for page in pages {
      let text = try MadeUpLanguage.text(
        ofPage: String(contentsOf: folder.appendingPathComponent(page), encoding: .utf8))
      let untranslated = try MadeUpLanguage.untranslated(in: text, data: Self.data)
      #expect(untranslated == [], "\(page)")
    }
  }

  private func edit(_ name: String, replacing old: String, with new: String) throws {
    let file = course.appendingPathComponent("week0/Sources/Cafe/\(name).swift")
    let text = try String(contentsOf: file, encoding: .utf8)
    try #require(text.contains(old))
    try text.replacing(old, with: new).write(to: file, atomically: true, encoding: .utf8)
  }

  @Test func `Every command translates its own texts, and none of the student's names`() throws {
    let suite = try #require(Suites.all.first { $0.kind == .introduction })
    try run("start week0 --language ko")
    #expect(
      try run("read", quoting: "manual", lastLines: 3).contains("lab read 0A, lab read 0B, lab read 0C"))
    let hint = try #require(try Handout(suite, .korean).hints(suite.stages[0]).first)
    try run("hint 0A", quoting: hint.title + " " + hint.text)
    try run("test --seed 1", status: 1, quoting: "echo(_:id:to:_:)")

    // The client retries, and the server does not detect duplicates yet.
    for edit in try Walkthrough(Handout(suite, .english).week()).edits.prefix(3) {
      try edit.apply(in: course.appendingPathComponent("week0"))
    }
    #expect(["leader", "follower", "crashes"].allSatisfy { language.translator.catalog[$0] != nil })
    try edit("CafeMessage", replacing: "\"order\"", with: "\"leader\"")
    try edit("Server", replacing: "var orders:", with: "var follower = 0\n  var orders:")
    try edit(
      "Server", replacing: "orders.append(item)",
      with: "orders.append(item); follower += 1; print(\"crashes\")")
    try run("test 0A --seeds 2")
    try run("status")
    #expect(try run("test 0A 0B 0C.once --seed 1", status: 1).contains("leader"))
    #expect(try run("replay", status: 1).contains("crashes"))
    let keys = ["?", "g 1", "n", "n", "p", "x 1", "u", "f", "s 2", "v", "s 1", "l", "o", "b", "z", "q"]
    let steps = try run("replay --step", status: 1, keys: keys)
    #expect(["leader", "follower: ", "crashes"].allSatisfy { steps.contains($0) }, "\(steps)")
    try run("replay --compare", status: 1)
    try run("status")
    try expectTranslatedPages(in: "failures")

    try edit("Server", replacing: "follower += 1", with: "if id > 0 { fatalError(\"follower\") }")
    // The screen quotes the student's line.
    let quoted = "Fatal error append fatalError if print"
    #expect(try run("test 0C.once --seed 1", status: 1, quoting: quoted).contains("follower"))
  }

  @Test func `Usage errors are translated`() throws {
    try run("start week0 --language ko")
    for command in ["read 0Z", "tesst", "start", "cluster up", "cluster drop 1 --rate 1"] {
      try run(command, status: 64, quoting: "tesst test byzantine gossip mapreduce paxos Paxos shards")
    }
    let errors = try LabProcess.run("test", "--seeds", "0", in: course, environment: environment).errors
    #expect(errors.contains(MadeUpLanguage.spelling(of: "takes a number from 1 on, not 0")))
  }

  @Test func `The doctor's findings are translated`() throws {
    try run("start week0 --language ko")
    let output = try LabProcess.run("doctor", in: course, environment: environment).output
    // The rest of the output is paths and what other programs print, which differ between machines.
    for text in [
      "course files", "linker", "a small program compiles and runs", "for this compiler", "Swift libraries",
      "SQLite opens and migrates", "processes", "sandbox", "debugger",
    ] {
      #expect(output.contains(MadeUpLanguage.spelling(of: text)), "\(text)")
    }
  }

  @Test func `A live cluster's screens and page are translated, and its JSON is not`() throws {
    try run("start week1 --language ko")
    let port = try Ports.reserve()
    // The cluster runs in another course folder, in which the solution is already built.
    let built = try PreparedCourse.copy()
    try Data(contentsOf: course.appendingPathComponent(".lab/course.json")).write(
      to: built.appendingPathComponent(".lab/course.json"))
    let cluster = try LabProcess(
      ["cluster", "up", "week1", "--port", "\(port)"], in: built, environment: environment)
    defer { if cluster.isRunning { cluster.signal(SIGKILL) } }
    let hasLeader = LabProcess.waitUntil(seconds: LabProcess.patienceSeconds) {
      !cluster.isRunning
        || (try? ClusterRemote(port: port).state())?.nodes.contains { $0.role == "leader" } == true
    }
    try #require(hasLeader && cluster.isRunning, "\(cluster.errorsSoFar)")

    try run("chaos --port \(port) --seed 1 --interval 1s --duration 3s --clients 1")
    for command in [
      "partition '1,2|3,4,5'", "slow 1 --delay 5ms", "drop 1-2 --rate 0.5", "pause 2", "kill 3", "status",
      "heal", "logs", "logs 2",
    ] {
      try run("cluster \(command) --port \(port)", quoting: "localhost term commit last")
    }
    for command in ["kill 9", "resume 1", "partition 1,2"] {
      try run("cluster \(command) --port \(port)", status: 64)
    }

    let client = try WebClient.connect(port: port, on: MultiThreadedEventLoopGroup.singleton.next()).wait()
    defer { client.close() }
    func get(_ path: String) throws -> String {
      String(decoding: try client.ask(.GET, path, body: []).wait().body, as: UTF8.self)
    }
    let page = try get("/")
    #expect(try MadeUpLanguage.untranslated(in: MadeUpLanguage.text(ofPage: page), data: ["status"]) == [])
    #expect(page.contains(MadeUpLanguage.spelling(of: "No leader: waiting for an election")))
    let healed = "every link is restored"
    #expect(try get("/_lab/state?texts=localized").contains(MadeUpLanguage.spelling(of: healed)))
    #expect(try get("/_lab/state").contains(healed))
    let json = try LabProcess.run(
      "cluster", "status", "--json", "--port", "\(port)", in: course, environment: environment
    ).output
    #expect(json.contains(healed) && !json.contains(/\p{Cyrillic}/))

    try run("cluster down --port \(port)")
    let examples = MadeUpLanguage.words(in: "http localhost curl status PUT kv hello partition heal")
    #expect(try MadeUpLanguage.untranslated(in: cluster.wait().output, data: examples) == [])
  }

  @Test func `A chart and a submission are translated`() throws {
    try run("start week2 --language ko")
    let ring = "Sources/Store/HashRing.swift"
    try Data(contentsOf: LabProcess.repository.appendingPathComponent("Solutions/week2-store/" + ring))
      .write(to: course.appendingPathComponent("week2/" + ring))
    try run("chart")
    try run("chart 2B")
    try expectTranslatedPages(in: "charts")
    try run("submit", status: 64)
    try Data(SampleFiles.submissionForm.utf8).write(to: course.appendingPathComponent("week2/SUBMISSION.md"))
    try run("submit")
  }
}
