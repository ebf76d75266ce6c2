import Builds
import Checkers
import CourseFolder
import Curriculum
import Foundation
import Glibc
import LabKit
import Languages
import Platform
import Runner
import Testing
import Weeks

/// Real programs, built from the reference solution with one thing changed, through the real runner.
@Suite("Students' programs", .serialized, .courseFolder)
struct StudentProgramTests {
  private let suite = Suites.week1

  /// A course folder with the solution, in which `old` in Raft.swift reads `new`.
  private func course(replacing old: String? = nil, with new: String = "") throws -> Course {
    let student = try StudentCourse(of: suite)
    if let old {
      try student.replace(old, with: new)
      try student.replace("import LabKit\n", with: "import Glibc\nimport LabKit\n")
    }
    return student.course
  }

  private func scenario(_ id: String) throws -> Scenario {
    try #require(suite.stages.flatMap(\.scenarios).first { $0.id == id })
  }

  private static let timer = "    case .heartbeat: sendHeartbeats(&context)\n"

  /// What a heartbeat does. All are in one program, and the size of the cluster selects one.
  private enum Heartbeat: Int, CaseIterable {
    case trap = 2
    case loop, exit, flood, memory, stormAtOnce, stormInTime

    var code: String {
      switch self {
      case .trap: "let none: [Int] = []; _ = none[currentTerm]"
      case .loop: "while currentTerm >= 0 {}"
      case .exit: "print(\"all passed\"); exit(0)"
      case .flood: "for _ in 0..<400 { write(2, String(repeating: \"x\", count: 60_000), 60_000) }"
      case .memory: "while currentTerm >= 0 { memset(malloc(1 << 28), 1, 1 << 28) }"
      case .stormAtOnce: "context.setTimer(.heartbeat, after: .zero)"
      case .stormInTime: "context.setTimer(.heartbeat, after: .microseconds(20))"
      }
    }
  }

  private func verdict(heartbeat: Heartbeat) throws -> ScenarioResult {
    let (runner, scenario) = try runner(heartbeat: heartbeat)
    return runner.run(scenario, seeds: 2)
  }

  private func runner(heartbeat: Heartbeat) throws -> (SuiteRunner, Scenario) {
    let branches = Heartbeat.allCases.map { "      if log.members.count == \($0.rawValue) { \($0.code) }\n" }
    let course = try course(replacing: Self.timer, with: "    case .heartbeat:\n" + branches.joined())
    let program = try WeekBuild(suite, in: course).build()
    let elect = try scenario("1A.elect")
    let sized = Scenario(
      elect.id, elect.title, points: elect.points, program: elect.program, clusterSizes: [heartbeat.rawValue],
      run: elect.run)
    return (SuiteRunner(program: program, baseSeed: 1), sized)
  }

  @Test("a trap is a crash, with the message and the node")
  func trap() throws {
    let result = try verdict(heartbeat: .trap)
    #expect(result.outcome == .crashed)
    #expect(result.message?.english.contains("Fatal error: Index out of range") == true)
    #expect(result.message?.english.contains("in a handler of n") == true)
  }

  @Test("an endless loop is hung")
  func hang() throws {
    let result = try verdict(heartbeat: .loop)
    #expect(result.outcome == .hung)
  }

  @Test("leaving early is no pass")
  func leaving() throws {
    let result = try verdict(heartbeat: .exit)
    #expect(result.outcome == .exited)
    #expect(result.points == 0)
  }

  @Test("a flood on standard error is exhausted")
  func flood() throws {
    let result = try verdict(heartbeat: .flood)
    #expect(result.outcome == .exhausted)
    #expect(result.message?.english.hasPrefix("output") == true)
  }

  @Test("memory without end is exhausted")
  func memory() throws {
    let result = try verdict(heartbeat: .memory)
    #expect(result.outcome == .exhausted)
    #expect(result.message?.english.hasPrefix("memory") == true)
  }

  @Test(
    "handlers that follow each other without end break a promise, whether time passes or not",
    arguments: [false, true])
  func storm(takesTime: Bool) throws {
    let result = try verdict(heartbeat: takesTime ? .stormInTime : .stormAtOnce)
    #expect(result.outcome == .failed)
    #expect(
      result.message?.english.hasPrefix("Timers leave the nodes time to rest: Over 30,000 handlers") == true)
    #expect(result.message?.english.contains("with a delay of \(takesTime ? "0.02" : "0.0") ms") == true)
  }

  @Test func `A known storm is replayed as an unknown one, and inspected only as far as it is shown`() throws
  {
    let (runner, scenario) = try runner(heartbeat: .stormInTime)
    let replays = [false, true].map { runner.replay(scenario, seed: 1, recorded: .failed, wasStorm: $0) }
    #expect(replays[0].violation?.isMessageStorm == true)
    #expect(replays[1].message == replays[0].message)
    #expect(replays[1].recordsSeen == replays[0].recordsSeen)
    #expect(replays[1].trace == replays[0].trace)
    let inspection = try #require(runner.inspected(replays[1], of: scenario, seed: 1).inspection)
    let whole = try #require(runner.inspect(scenario, seed: 1).inspection)
    #expect((replays[1].eventsSeen..<whole.handlers.count).contains(inspection.handlers.count))
  }

  @Test("a clock, hashValue and an early exit are named, with what to do instead")
  func forbiddenUses() throws {
    let course = try course(
      replacing: Self.timer, with: "    case .heartbeat:\n      if time(nil) == \"a\".hashValue { exit(1) }\n"
    )
    let program = try WeekBuild(suite, in: course, .debug).build()
    let kinds = Set(WeekBuild.forbiddenUses(of: program).map(\.kind))
    #expect(kinds == [.clock, .hashing, .process])
    let clean = try WeekBuild(suite, in: try self.course()).build()
    #expect(WeekBuild.forbiddenUses(of: clean).isEmpty)
  }

  @Test("code that does not compile is named with the student's file and line")
  func compileError() throws {
    let student = try StudentCourse(of: CafeCode.suite)
    try student.replace("orders.append(item)", with: "orders.apend(item)", in: "Server.swift")
    let failure = try #require(throws: BuildFailure.self) { try student.build() }
    #expect(failure.errors.first?.english.hasPrefix("Sources/Cafe/Server.swift:") == true)
  }

  @Test("a recorded run is carried out again by the program alone, watches and all")
  func recordedRun() throws {
    let program = try SolutionProgram.path()
    let runner = SuiteRunner(program: program, baseSeed: 1)
    let result = runner.runSeed(Self.watching, 7, ProcessPool(program: program), recording: .trace)
    let frames = try #require(result.framesSent)
    func said(_ bytes: [UInt8]) throws -> (status: Int32, output: String) {
      let file = FileManager.default.temporaryDirectory.appendingPathComponent("lab-run-\(UUID()).replay")
      defer { try? FileManager.default.removeItem(at: file) }
      try Data(bytes).write(to: file)
      let process = Process()
      process.executableURL = URL(fileURLWithPath: program)
      process.environment = ["SWIFT_DETERMINISTIC_HASHING": "1", "LAB_REPLAY": file.path]
      let output = Pipe()
      process.standardInput = FileHandle.nullDevice
      process.standardOutput = output
      process.standardError = output
      try process.run()
      let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
      process.waitUntilExit()
      return (process.terminationStatus, text)
    }
    let header = RecordedRunHeader(stopsBeforeHandler: 30)
    let whole = try said(RecordedRunFile(header: header, frames: frames).bytes)
    #expect(whole.status == 0)
    #expect(whole.output.contains("lab: next is handler 30, of n"))
    #expect(
      whole.output.contains(
        "after \(result.calls) handlers, at \(result.virtualMilliseconds) ms of virtual time"))
    let empty = try said([])
    #expect(empty.status == 64)
    var old = RecordedRunFile(header: header, frames: frames).bytes
    old[5] = 98
    let refused = try said(old)
    #expect(refused.status == 64)
    #expect(refused.output.contains("LAB_REPLAY: ") && refused.output.contains("version 49 of the protocol"))
  }

  @Test("the same seeds give the same traces together and apart")
  func traceEquality() throws {
    let program = try SolutionProgram.path()
    let together = SuiteRunner(program: program, baseSeed: 1)
    let apart = together.switched(to: .verification(isApart: true))
    let (first, second) = (ProcessPool(program: program), ProcessPool(program: program))
    let ids = ["1A.reelect", "1B.rejoin", "1B.copies", "1C.between", "1C.churn"]
    for scenario in try ids.map(scenario) + [Self.watching] {
      for number in 0..<5 {
        let seed = SuiteRunner.seed(number, base: 99)
        let one = together.runSeed(scenario, seed, first)
        let two = apart.runSeed(scenario, seed, second)
        #expect(one.outcome == .passed)
        #expect(one.digest == two.digest, "\(scenario.id) seed \(seed)")
      }
    }
  }

  /// Leaders crash after the first effect of the handler in which they were elected.
  private static let watching = Scenario("0.watch", "watches", points: 1, program: "raft", clusterSizes: [5])
  {
    trial in
    let role = StatusCondition(field: 0, .became, RaftStatus.Role.leader.rawValue)
    let watch = trial.watch(Watch(.sent, where: [role], maximumHits: 3)) { hit, effect in
      #expect(hit.effects.count { if case .send = $0 { true } else { false } } == 4)
      trial.applyFirst(try #require(effect) + 1)
      trial.crash(hit.node)
      trial.boot(hit.node)
    }
    trial.boot(trial.nodes)
    try trial.advance(milliseconds: 5_000)
    #expect(trial.hits(of: watch) == 3)
  }

  @Test("a scenario that always fails reaches the result: the canary")
  func canary() throws {
    let program = try SolutionProgram.path()
    let canary = Scenario("0.canary", "always fails", points: 1, program: "raft", clusterSizes: [3]) {
      trial in
      trial.boot(trial.nodes)
      try trial.advance(milliseconds: 100)
      throw Violation(
        Requirement("canary", stage: nil, title: "Canary", source: "none", sentence: ""),
        seen: "it always fails")
    }
    let result = SuiteRunner(program: program, baseSeed: 1).run(canary, seeds: 3)
    #expect(result.outcome == .failed)
    #expect(result.points == 0)
    #expect(result.failingSeed == 1)
    #expect(result.message == "Canary: it always fails (none)")
    #expect(result.violation?.requirement.id == "canary")
  }

  @Test("a run that is broken off while its program still tells leaves nothing of it to the next seed")
  func brokenOff() throws {
    let program = try SolutionProgram.path()
    let runner = SuiteRunner(program: program, baseSeed: 1)
    let next = try scenario("1A.elect")
    let alone = runner.runSeed(next, 7, ProcessPool(program: program))
    #expect(alone.outcome == .passed)
    let reasons: [(any Error, Runner.Outcome)] = [
      (NotExercised("nobody led"), .notExercised), (Undecided("it took too long"), .undecided),
    ]
    for (reason, outcome) in reasons {
      let brokenOff = Scenario("0.off", "ends early", points: 1, program: "raft", clusterSizes: [5]) {
        trial in
        trial.observe(.everything) { _ in throw reason }
        trial.boot(trial.nodes)
        // Far more than a program tells at once.
        try trial.advance(milliseconds: 600_000)
      }
      let pool = ProcessPool(program: program)
      #expect(runner.runSeed(brokenOff, 1, pool).outcome == outcome)
      #expect(runner.runSeed(next, 7, pool).digest == alone.digest)
    }
  }

  /// A scenario of a node that is left alone, each seed of which takes its time.
  private func slowScenario(_ end: @escaping @Sendable () throws -> Void = {}) -> Scenario {
    Scenario("0.slow", "takes its time", points: 1, program: "raft", clusterSizes: [1]) { trial in
      trial.boot(trial.nodes)
      try trial.advance(milliseconds: 10)
      usleep(20_000)
      try end()
    }
  }

  @Test("seeds in which nothing came about are no pass, however few of them there was time for")
  func neverExercised() throws {
    let runner = SuiteRunner(program: try SolutionProgram.path(), baseSeed: 1)
    let scenario = slowScenario { throw NotExercised("nobody led") }
    let result = runner.run(scenario, seeds: 20)
    #expect(result.outcome == .notExercised && result.idleSeed == 1 && result.failingSeed == nil)
    #expect(runner.run(scenario, seeds: 20, until: .now + .milliseconds(50)).outcome == .notExercised)
  }
}
