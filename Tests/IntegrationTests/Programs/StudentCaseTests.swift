import Foundation
import Runner
import Sessions
import TestSupport
import Testing
import Weeks

/// Runs the programs behind the stored traces. `LAB_WRITE_SCREENS=1` records the traces again, and shrinks a run whose file is
/// missing.
@Suite("Screens that must show the cause", .serialized, .courseFolder)
struct StudentCaseTests {
  private static let solutions = OutsideFiles("cases/students")

  private func course(of name: String, in suite: Runner.Suite) throws -> StudentCourse {
    let student = try StudentCourse.starter(of: suite)
    let sources = student.course.folder(of: suite).appendingPathComponent("Sources")
    try FileManager.default.removeItem(at: sources)
    try FileManager.default.copyItem(
      at: Self.solutions.location().appendingPathComponent("\(name)/Sources"), to: sources)
    return student
  }

  @discardableResult
  private func expectScreen(of failure: StudentCase, in student: StudentCourse) throws -> (
    NearestPass, SuiteRunner.SeedResult
  ) {
    let (scenario, seed) = (try failure.scenario(), failure.seed)
    let runner = SuiteRunner(
      program: try student.build(scenario.isShrunk ? .debug : .release), baseSeed: seed)
    if StudentCase.rewritesFiles, !FileManager.default.fileExists(atPath: failure.file("json").path) {
      let shrunk = Shrinker(runner, scenario, seed: seed, for: .seconds(scenario.isShrunk ? 5 : 0)).shrink()
      try JSONEncoder().encode(shrunk?.alterations ?? .none).write(to: failure.file("json"))
    }
    let alterations = try failure.alterations()
    let replayed = runner.replay(scenario, seed: seed, recorded: .failed, alterations: alterations)
    let run = runner.inspected(replayed, of: scenario, seed: seed, alterations: alterations)
    if StudentCase.rewritesFiles, failure.hasStoredTrace {
      try StoredTrace(of: failure, program: runner.program, inspection: run.inspection)
        .write(to: failure.file("trace.gz"))
    }
    try failure.expectScreen(of: run)
    return (NearestPass(runner, scenario, seed: seed, alterations), run)
  }

  @Test func `Figure 8 quotes section 5.4.2, and shows the commit and all logs`() throws {
    let student = try StudentCourse()
    try student.replace(
      ", log.term(at: held) == currentTerm else", with: " else", in: "Raft+Replication.swift")
    try expectScreen(of: StudentCase.all[0], in: student)
  }

  /// `StoredScreenTests` checks the other cases' screens without a build.
  private static let liveCases = StudentCase.all.dropFirst().filter {
    StudentCase.rewritesFiles || !$0.hasStoredTrace || $0.name == "week2-empty-replica"
  }

  @Test(.needs(solutions), arguments: liveCases)
  func `The screen shows the cause`(failure: StudentCase) throws {
    let (comparison, run) = try expectScreen(of: failure, in: course(of: failure.name, in: failure.suite()))
    guard try failure.scenario().id == "2E.available" else { return }
    // The partitions of the final check are no faults, so `--compare` cannot blame them.
    let removed = try #require(
      comparison.find(run)?.alterations.leftOut.subtracting(comparison.alterations.leftOut).first)
    let firstProbe = try #require(run.steps.firstIndex(of: .fixed))
    #expect(!run.probeMicroseconds.isEmpty && removed < firstProbe)
  }

  @Test(.needs(solutions))
  func `A slow ring is named, with its line`() throws {
    let student = try course(of: "week2-slow-ring", in: Suites.week2)
    // With its own number of points, a fast processor stays under the limit.
    try student.replace("200 * weight", with: "10_000 * weight", in: "HashRing.swift")
    let runner = SuiteRunner(program: try student.build(), baseSeed: 0x41b7_6a3c_76bb_166e)
    let result = runner.run(try student.scenario("2B.join"), seeds: 1)
    try #require(result.outcome == .hung)
    // How far it gets depends on the processor, so there is no snapshot.
    let explanation = withAbortUnblocked { Explanation(result, runner: runner, shrinkingFor: .zero) }
    let message = try #require(explanation?.run.message)
    #expect(message.contains(/It was running:\n.*Ring\.swift:\d+/), "\(message)")
  }
}
