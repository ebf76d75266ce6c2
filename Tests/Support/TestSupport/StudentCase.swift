import Curriculum
import Diagnosis
import Foundation
import Runner
import Stories
import TerminalOutput
import Testing
import WeekDiagrams
import Weeks

/// A failure whose screen must show the cause. Most are in independently written solutions.
package struct StudentCase: Sendable, CustomTestStringConvertible {
  /// The program that fails.
  package let program: StudentProgram
  let scenarioID: String
  /// The seed that fails.
  package let seed: UInt64
  /// What the screen must say, whatever else changes in it.
  var cause: [String] { expectations("shows") }
  /// What would point the wrong way.
  var absent: [String] { expectations("omits") }
  /// How the run ends.
  package let outcome: Outcome

  init(_ program: String, scenarioID: String, seed: UInt64, outcome: Outcome = .failed) {
    self.program = StudentProgram(program)
    self.scenarioID = scenarioID
    self.seed = seed
    self.outcome = outcome
  }

  /// The week and the mistake, with which the names of its files begin.
  package var name: String { "\(program.week)-\(program.mistake)" }

  /// The name in a test's output.
  package var testDescription: String { "\(name) \(scenarioID)" }

  /// All cases.
  package static let all: [StudentCase] =
    [
      StudentCase("week1/reference/figure8", scenarioID: "1C.figure8", seed: 1),
      StudentCase("week1/envelopes/envelope-off-by-one", scenarioID: "1B.agree", seed: 0x901a_8aa7_39d7_0636),
      StudentCase(
        "week1/envelopes/snapshot-not-resent", scenarioID: "1D.laggard", seed: 0x5246_bf76_7783_57d7),
      StudentCase("week2/jobs/two-versions", scenarioID: "2G.linearizable", seed: 0xe40e_974d_080d_ccc7),
      StudentCase("week2/jobs/sends-everything", scenarioID: "2E.payload", seed: 0x7bbf_c4ec_5264_cebb),
      StudentCase("week2/jobs/empty-replica", scenarioID: "2E.available", seed: 0x56f1_de45_2434_6b8c),
      StudentCase("week3/polling/commit-first", scenarioID: "3C.between", seed: 0x3c56_944d_1f5a_6dbe),
      StudentCase("week3/polling/five-mistakes", scenarioID: "3C.calm", seed: 0x4f9b_b2bb_42cb_d7d5),
      StudentCase("week3/polling/five-mistakes", scenarioID: "3C.unsure", seed: 0x4c43_e954_5de5_db91),
      StudentCase("week3/polling/five-mistakes", scenarioID: "3D.late", seed: 0xab8e_51f8_043e_e323),
      StudentCase("week4/vault/counter-restart", scenarioID: "4A.chaos", seed: 0x57d9_2125_47c6_05a4),
      StudentCase("week4/vault/commit-twice", scenarioID: "4D.transfers", seed: 0x46ca_bf3f_f590_eff6),
    ] + mistakes + misleading + learners

  /// The case's texts in `Cases/causes.tsv`, which is written by reading the mistake, and never generated.
  private func expectations(_ kind: Substring) -> [String] {
    let file = file("txt").deletingLastPathComponent().appendingPathComponent("causes.tsv")
    let rows = ((try? String(contentsOf: file, encoding: .utf8)) ?? "").split(separator: "\n").map {
      $0.split(separator: "\t")
    }
    return rows.filter { $0.starts(with: [testDescription[...], kind]) }.flatMap {
      $0.dropFirst(2).map(String.init)
    }
  }

  /// The suite of the solution's week.
  package func suite() throws -> Curriculum.Suite {
    try #require(Suites.all.first { $0.week == program.week })
  }

  /// The scenario that fails.
  package func scenario() throws -> Scenario {
    try #require(suite().stages.flatMap(\.scenarios).first { $0.id == scenarioID })
  }

  /// One of the case's files: the shrunk run (`json`), its trace (`trace.gz`) or its screen (`txt`).
  package func file(_ ending: String) -> URL {
    LabProcess.repository.appendingPathComponent(
      "Tests/Explanation/ExplanationTests/Cases/\(name)-\(scenarioID).\(ending)")
  }

  /// The shrunk run. It is stored, so that a change to the shrinker does not change the screen.
  package func alterations() throws -> Alterations {
    try JSONDecoder().decode(Alterations.self, from: Data(contentsOf: file("json")))
  }

  /// The failure screen of the case's run.
  package func story(of run: SuiteRunner.SeedResult, _ experiments: Experiments) throws -> FailureStory {
    let alterations = try alterations()
    let facts = try RunFacts(
      suite: suite(), scenario: scenario(), seed: seed, alterations: alterations, result: run)
    var story = FailureStory(scenario: scenarioID, outcome: run.outcome, message: run.message ?? "")
    story.picture = try RunPicture(
      trace: run.trace, about: facts, inspection: run.inspection, experiments: experiments)
    story.size = RunSize(run, alterations, nodes: facts.nodeCount)
    (story.again, story.failure, story.pictureFile) = ("lab test \(scenarioID)", 1, "page.html")
    return story
  }

  /// Expects a run's screen to show the cause and to equal the stored one, which `LAB_WRITE_SCREENS=1` rewrites.
  package func expectScreen(of run: SuiteRunner.SeedResult, _ experiments: Experiments) throws {
    let screen =
      try story(of: run, experiments).lines(columns: 80).map(\.text).joined(separator: "\n") + "\n"
    if Self.rewritesFiles { try Data(screen.utf8).write(to: file("txt")) }
    // A sentence may be broken anywhere.
    let unwrapped = screen.replacing(/\n */, with: " ")
    #expect(!cause.isEmpty)
    for text in cause { #expect(screen.contains(text) || unwrapped.contains(text), "\(text)\n\(screen)") }
    for text in absent { #expect(!unwrapped.contains(text), "\(text)\n\(screen)") }
    #expect(!screen.contains("Optional(") && screen.count { $0 == "\n" } <= FailureStory.mostLines)
    let lines = screen.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(String.init)
    #expect(lines.allSatisfy { $0.displayColumns <= 80 })
    #expect(lines.suffix(18).contains { $0.hasPrefix("\(scenarioID) \(outcome.words.english)") })
    #expect(try String(contentsOf: file("txt"), encoding: .utf8) == screen)
  }

  /// Whether the tests rewrite the cases' files.
  package static let rewritesFiles: Bool = ProcessInfo.processInfo.environment["LAB_WRITE_SCREENS"] != nil

  /// Whether the trace is stored. The payload case has a million events, and a trap needs a process.
  package var hasStoredTrace: Bool { scenarioID != "2E.payload" && outcome == .failed }
}
