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
  /// The name of the solution.
  package let name: String
  let scenarioID: String
  /// The seed that fails.
  package let seed: UInt64
  /// What the screen must say, whatever else changes in it.
  var cause: [String] { expectations("shows") }
  /// What would point the wrong way.
  var absent: [String] { expectations("omits") }
  /// The outside folder of the mistake.
  package var release: String = "800d5aa"
  /// The outside file with the mistake: a patch, or a replacement for the cart. Nil if the solution itself has the mistake.
  package var mistake: String?
  /// How the run ends.
  package var outcome: Outcome = .failed

  /// The name in a test's output.
  package var testDescription: String { "\(name) \(scenarioID)" }

  /// All cases.
  package static let all: [StudentCase] =
    [
      StudentCase(
        name: "week1-figure8", scenarioID: "1C.figure8", seed: 1),
      StudentCase(
        name: "week1-envelope-off-by-one", scenarioID: "1B.agree", seed: 0x901a_8aa7_39d7_0636),
      StudentCase(
        name: "week1-snapshot-not-resent", scenarioID: "1D.laggard", seed: 0x5246_bf76_7783_57d7),
      StudentCase(
        name: "week2-two-versions", scenarioID: "2G.linearizable", seed: 0xe40e_974d_080d_ccc7),
      StudentCase(
        name: "week2-sends-everything", scenarioID: "2E.payload", seed: 0x7bbf_c4ec_5264_cebb),
      StudentCase(
        name: "week2-empty-replica", scenarioID: "2E.available", seed: 0x56f1_de45_2434_6b8c),
      StudentCase(
        name: "week3-commit-first", scenarioID: "3C.between", seed: 0x3c56_944d_1f5a_6dbe),
      StudentCase(
        name: "week3-five-mistakes", scenarioID: "3C.calm", seed: 0x4f9b_b2bb_42cb_d7d5),
      StudentCase(
        name: "week3-five-mistakes", scenarioID: "3C.unsure", seed: 0x4c43_e954_5de5_db91),
      StudentCase(
        name: "week3-five-mistakes", scenarioID: "3D.late", seed: 0xab8e_51f8_043e_e323),
      StudentCase(
        name: "week4-counter-restart", scenarioID: "4A.chaos", seed: 0x57d9_2125_47c6_05a4),
      StudentCase(
        name: "week4-commit-twice", scenarioID: "4D.transfers", seed: 0x46ca_bf3f_f590_eff6),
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
    try #require(Suites.all.first { name.hasPrefix($0.week) })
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
