import Foundation
import Reports
import Runner
import Sessions
import Testing
import Weeks

/// A failure of an independently written solution, whose screen must show the cause.
struct StudentCase: Sendable, CustomTestStringConvertible {
  /// The solutions are not in the repository: they are in the folder that LAB_SHARED names, or in `shared` beside it.
  static let folder: URL? = [ProcessInfo.processInfo.environment["LAB_SHARED"], tests.path + "/../../shared"]
    .compactMap { $0.map { URL(fileURLWithPath: $0 + "/cases/students").standardized } }
    .first { FileManager.default.fileExists(atPath: $0.path) }
  static let tests = URL(fileURLWithPath: #filePath).deletingLastPathComponent().deletingLastPathComponent()

  let name: String
  let scenario: String
  let seed: UInt64
  /// What the screen must say, whatever else changes in it.
  let cause: [String]

  var testDescription: String { "\(name) \(scenario)" }

  static let all = [
    StudentCase(
      name: "week1-envelope-off-by-one", scenario: "1B.agree", seed: 0x901a_8aa7_39d7_0636,
      cause: ["success true, index 2", "print: DEBUG n2 answers 2, holds 1", "Replication.swift:109"]),
    StudentCase(
      name: "week1-snapshot-not-resent", scenario: "1D.laggard", seed: 0x5246_bf76_7783_57d7,
      cause: ["MsgSnap from n2 is lost", "n3 has applied only up to 1"]),
    StudentCase(
      name: "week2-two-versions", scenario: "2G.linearizable", seed: 0xe40e_974d_080d_ccc7,
      cause: ["must return at most one version", "register without siblings"]),
    StudentCase(
      name: "week2-sends-everything", scenario: "2E.payload", seed: 0x7bbf_c4ec_5264_cebb,
      cause: ["messages that were measured", " × replicate"]),
    StudentCase(
      name: "week2-empty-replica", scenario: "2E.available", seed: 0x56f1_de45_2434_6b8c,
      cause: ["n4: no value"]),
    StudentCase(
      name: "week3-commit-first", scenario: "3C.between", seed: 0x3c56_944d_1f5a_6dbe,
      cause: ["o2", "A crash interrupted this handler after: send commit"]),
    StudentCase(
      name: "week3-five-mistakes", scenario: "3C.calm", seed: 0x4f9b_b2bb_42cb_d7d5,
      cause: ["timer tick fires", "n2 has been silent since 100 ms"]),
    StudentCase(
      name: "week3-five-mistakes", scenario: "3C.unsure", seed: 0x4c43_e954_5de5_db91,
      cause: ["(refund:o14) to n2, lost", "rows[o14]: phase charged"]),
    StudentCase(
      name: "week3-five-mistakes", scenario: "3D.late", seed: 0xab8e_51f8_043e_e323,
      cause: ["sagas[o1]: undoing(payment) → doing(inventory)"]),
    StudentCase(
      name: "week4-counter-restart", scenario: "4A.chaos", seed: 0x57d9_2125_47c6_05a4,
      cause: ["n3 crashes", "n3 restarts"]),
    StudentCase(
      name: "week4-commit-twice", scenario: "4D.transfers", seed: 0x46ca_bf3f_f590_eff6,
      cause: ["1404.0 ms", "1414.8 ms", "vault.accounts[a4].cents: 46 → 41"]),
  ]

  /// A course folder with this solution.
  func course() throws -> StudentCourse {
    let student = try StudentCourse.starter(of: #require(Suites.all.first { name.hasPrefix($0.week) }))
    let sources = student.course.folder(of: student.suite).appendingPathComponent("Sources")
    try FileManager.default.removeItem(at: sources)
    try FileManager.default.copyItem(
      at: #require(Self.folder).appendingPathComponent("\(name)/Sources"), to: sources)
    return student
  }
}

@Suite("Screens that must show the cause", .serialized, .courseFolder)
struct StudentCaseTests {
  /// Replays the stored shrunk run, because shrinking depends on the time it has. `LAB_WRITE_SCREENS=1` rewrites the screen,
  /// and shrinks again if the run's file is missing.
  @discardableResult
  private func expectScreen(of failure: StudentCase, in student: StudentCourse) throws -> (
    NearestPass, SuiteRunner.SeedResult
  ) {
    let scenario = try student.scenario(failure.scenario)
    let runner = SuiteRunner(
      program: try student.build(scenario.isShrunk ? .debug : .release), baseSeed: failure.seed)
    let stem = StudentCase.tests.appendingPathComponent("RunnerTests/Cases/\(failure.name)-\(scenario.id)")
    let (runFile, screenFile) = (stem.appendingPathExtension("json"), stem.appendingPathExtension("txt"))
    let writes = ProcessInfo.processInfo.environment["LAB_WRITE_SCREENS"] != nil
    if writes, !FileManager.default.fileExists(atPath: runFile.path) {
      let shrunk = Shrinker(runner, scenario, seed: failure.seed, for: .seconds(scenario.isShrunk ? 5 : 0))
        .shrink()
      try JSONEncoder().encode(shrunk?.alterations ?? .none).write(to: runFile)
    }
    let alterations = try JSONDecoder().decode(Alterations.self, from: Data(contentsOf: runFile))
    let replayed = runner.replay(scenario, seed: failure.seed, recorded: .failed, alterations: alterations)
    let run = runner.inspected(replayed, of: scenario, seed: failure.seed, alterations: alterations)
    let facts = RunFacts(
      suite: student.suite, scenario: scenario, seed: failure.seed, alterations: alterations, result: run)
    var story = FailureStory(scenario: scenario.id, outcome: run.outcome, message: run.message ?? "")
    story.picture = try RunPicture(trace: run.trace, about: facts, inspection: run.inspection)
    story.size = RunSize(run, alterations, nodes: facts.nodeCount)
    (story.again, story.failure, story.pictureFile) = ("lab test \(scenario.id)", 1, "page.html")
    let screen = story.lines(columns: 100).map(\.text).joined(separator: "\n") + "\n"
    if writes { try Data(screen.utf8).write(to: screenFile) }
    for text in failure.cause { #expect(screen.contains(text), "\(screen)") }
    #expect(!screen.contains("Optional(") && screen.count { $0 == "\n" } < 35)
    #expect(try String(contentsOf: screenFile, encoding: .utf8) == screen)
    return (NearestPass(runner, scenario, seed: failure.seed, alterations), run)
  }

  @Test func `Figure 8 quotes section 5.4.2, and shows the commit and all logs`() throws {
    let student = try StudentCourse()
    try student.replace(
      ", log.term(at: held) == currentTerm else", with: " else", in: "Raft+Replication.swift")
    let cause = ["(Raft, 5.4.2)", "commits up to 3", "n2     1  1  2   leader of term 6"]
    try expectScreen(
      of: StudentCase(name: "week1-figure8", scenario: "1C.figure8", seed: 1, cause: cause), in: student)
  }

  @Test(.enabled(if: StudentCase.folder != nil), arguments: StudentCase.all)
  func `The screen shows the cause`(failure: StudentCase) throws {
    let (comparison, run) = try expectScreen(of: failure, in: failure.course())
    guard failure.scenario == "2E.available" else { return }
    // The partitions of the final check are no faults, so `--compare` cannot blame them.
    let removed = try #require(
      comparison.find(run)?.alterations.leftOut.subtracting(comparison.alterations.leftOut).first)
    let firstProbe = try #require(run.steps.firstIndex(of: .fixed))
    #expect(!run.probeMicroseconds.isEmpty && removed < firstProbe)
  }

  @Test(.enabled(if: StudentCase.folder != nil))
  func `A slow ring is named, with its line`() throws {
    let failure = StudentCase(
      name: "week2-slow-ring", scenario: "2B.join", seed: 0x41b7_6a3c_76bb_166e, cause: [])
    let student = try failure.course()
    let runner = SuiteRunner(program: try student.build(), baseSeed: failure.seed)
    let result = runner.run(try student.scenario(failure.scenario), seeds: 1)
    // How far it gets depends on the processor, so there is no snapshot.
    guard result.outcome == .hung else { return #expect(result.outcome == .passed) }
    let message =
      withAbortUnblocked { Explanation(result, runner: runner, shrinkingFor: .zero) }?.run.message ?? ""
    #expect(message.isEmpty || message.contains(/It was running:\n.*Ring\.swift:\d+/), "\(message)")
  }
}
