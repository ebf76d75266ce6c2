import Builds
import Checkers
import Curriculum
import Foundation
import Languages
import Runner
import Synchronization
import Testing
import Weeks

@Suite("Tiered builds, budgets and the order of seeds", .serialized, .courseFolder)
struct TieredRunTests {
  private final class Log: Sendable {
    let entries = Mutex<[String]>([])
  }

  private func scenario(_ id: String, _ run: @escaping @Sendable (Trial) throws -> Void) -> Scenario {
    Scenario(id, "", points: 1, seeds: 20, program: "raft", clusterSizes: [1], run: run)
  }

  private static func failure() -> Violation {
    Violation(Requirement("a-rule", stage: nil, title: "A rule", source: "", sentence: ""), seen: "")
  }

  @Test func `Both builds give the same traces and the same trap, and are cached by their sources`() throws {
    let student = try StudentCourse(of: Week.week0.suite)
    try student.replace(
      "orders.append(item)", with: "orders.append([item][id]) // \(UUID())", in: "Server.swift")
    let tiers = try TieredBuild(student.suite, in: student.course)
    #expect(tiers.optimised == nil)
    let runner = SuiteRunner(program: tiers.unoptimised, baseSeed: 1, tiers: tiers)
    func results() throws -> [String] {
      try SuiteSession(suite: student.suite, runner: runner, only: ["0A.echo", "0C.once"], seeds: 1).run()
        .flatMap(\.scenarios).map { "\($0.outcome) \($0.sample?.digest ?? 0) \($0.message?.english ?? "")" }
    }
    let unoptimised = try results()
    #expect(
      unoptimised[1].contains(/Index out of range, Sources\/Cafe\/Server.swift:\d+/)
        && unoptimised[0].hasPrefix("passed"))
    let optimised = try #require(tiers.awaitOptimised())
    #expect(runner.makePool().program == optimised && optimised != tiers.unoptimised)
    #expect(try results() == unoptimised)
    #expect(try TieredBuild(student.suite, in: student.course).optimised == optimised)

    // Code that is edited during a run must not get into it.
    try student.write("// \(UUID())", to: "Edit.swift")
    let stale = try TieredBuild(student.suite, in: student.course)
    try student.write("// \(UUID())", to: "Edit.swift")
    #expect(stale.awaitOptimised() == nil)
  }

  @Test func `A scenario over its budget is incomplete, earns nothing, and names the slow handler`() throws {
    let student = try StudentCourse()
    try student.inHeartbeat("let start = clock(); while clock() - start < 2_000 {}", importing: ["Glibc"])
    let runner = SuiteRunner(
      program: try student.build(), baseSeed: 1, mode: .student(budget: .milliseconds(300)))
    let result = try SuiteSession(suite: student.suite, runner: runner, only: ["1A.elect"]).run()[0]
      .scenarios[0]
    #expect(result.outcome == .incomplete && result.points == 0 && result.seedsRun < 100)
    #expect(
      result.message?.english.contains("goes to timerFired(heartbeat)") == true, "\(result.message ?? "")")
  }

  @Test func `Waiting does not count against the budget, and a late seed is not overtaken`() throws {
    let runner = SuiteRunner(
      program: try SolutionProgram.path(), baseSeed: 1, mode: .student(budget: .milliseconds(200)), workers: 4
    )
    let waiting = runner.run(scenario("0.waits") { _ in Thread.sleep(forTimeInterval: 0.1) })
    #expect(waiting.outcome == .passed && waiting.seedsRun == 20)

    let (late, next) = (SuiteRunner.seed(2, base: 1), SuiteRunner.seed(9, base: 1))
    let failing = runner.run(
      scenario("0.fails") { trial in
        if trial.seed == late { Thread.sleep(forTimeInterval: 0.3) }
        if [late, next].contains(trial.seed) { throw Self.failure() }
      })
    #expect((failing.failingSeed, failing.seedsRun, failing.seedsFailed) == (late, 3, 1))
  }

  @Test(arguments: [false, true])
  func `The last failing seed runs first, then two seeds of each scenario, then the rest`(stillFails: Bool)
    throws
  {
    let log = Log()
    let scenarios = ["0.a", "0.b"].map { id in
      scenario(id) { trial in
        log.entries.withLock { $0.append(trial.seed == 99 ? "earlier" : id) }
        if trial.seed == 99, stillFails { throw Self.failure() }
      }
    }
    let suite = Suite(
      week: "week1", folder: "", title: "", product: "", modules: [],
      stages: [Stage("0", "", needs: [], hours: 1, scenarios: scenarios)])
    let runner = SuiteRunner(program: try SolutionProgram.path(), baseSeed: 1, workers: 1)
    var session = SuiteSession(suite: suite, runner: runner) { event in
      if case .failureFound = event { log.entries.withLock { $0.append("found") } }
    }
    (session.previews, session.earlierFailures) = (true, ["0.b": 99])
    let results = try session.run()[0].scenarios
    let (first, second) = (Array(repeating: "0.a", count: 18), Array(repeating: "0.b", count: 18))
    let expected =
      stillFails ? ["found", "0.a", "0.a"] + first : ["0.a", "0.a", "0.b", "0.b"] + first + second
    #expect(log.entries.withLock { $0 } == ["earlier"] + expected)
    #expect(results.map(\.outcome) == [.passed, stillFails ? .failed : .passed])
  }

  @Test(arguments: [false, true])
  func `What passed before runs only its first seeds, once another scenario has failed`(hasFailure: Bool)
    throws
  {
    let log = Log()
    func counted(_ id: String) -> Scenario {
      scenario(id) { _ in
        log.entries.withLock { $0.append(id) }
        if hasFailure, id == "1.broken" { throw Self.failure() }
      }
    }
    let suite = Suite(
      week: "week1", folder: "", title: "", product: "", modules: [],
      stages: [
        Stage("0", "", needs: [], hours: 1, scenarios: [counted("0.old")]),
        Stage("1", "", needs: ["0"], hours: 1, scenarios: [counted("1.broken"), counted("1.new")]),
      ])
    var session = SuiteSession(
      suite: suite, runner: SuiteRunner(program: try SolutionProgram.path(), baseSeed: 1, workers: 1))
    (session.previews, session.postponable) = (true, ["0.old", "1.broken"])
    let results = try session.run().flatMap(\.scenarios)
    #expect(
      results.map(\.outcome) == (hasFailure ? [.skipped, .failed, .passed] : [.passed, .passed, .passed]))
    #expect(results.map(\.isPostponed) == [hasFailure, false, false])
    #expect(log.entries.withLock { $0.count { $0 == "0.old" } } == (hasFailure ? 3 : 20))
  }
}
