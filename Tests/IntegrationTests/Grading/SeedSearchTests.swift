import Checkers
import Curriculum
import Foundation
import Grader
import Languages
import Platform
import Runner
import TestSupport
import Testing
import Weeks

import struct Checkers.Requirement
import struct Checkers.Violation

@Suite(
  "The search for failing seeds",
  .needsSandbox)
struct SeedSearchTests {
  /// Counts the runs of a scenario. The search runs them one after the other.
  private final class Counter: @unchecked Sendable {
    var runs = 0
  }

  @Test func `A failure costs points only if it happens again with a process per node`() throws {
    let suite = Suites.week1
    let bench = try GradingBench.shared(for: suite, isSandboxed: true)
    try bench.prepare()
    let file = LabProcess.repository.appendingPathComponent("Labs/week1-raft/Sources/Raft")
    var sources: [String: Data] = [:]
    for name in try FileManager.default.contentsOfDirectory(atPath: file.path) {
      sources["Sources/Raft/" + name] = try Data(contentsOf: file.appendingPathComponent(name))
    }
    try bench.withProgram(of: sources) { program in
      func search(failing runs: Set<Int>, seconds: Int = 600) throws -> ScenarioResult {
        let counter = Counter()
        let scenario = Scenario(
          "rare", "", points: 3, seeds: 60, program: suite.stages[0].scenarios[0].program, clusterSizes: [3]
        ) { _ in
          // The first run is the trusted one.
          defer { counter.runs += 1 }
          if runs.contains(counter.runs) {
            throw Violation(
              Requirement("rare", stage: nil, title: "Rare", source: "test", sentence: ""),
              seen: "run \(counter.runs)")
          }
        }
        var limits = GradingLimits()
        limits.searchProcessorTime = .seconds(seconds)
        let runner = SuiteRunner(
          program: program.path, baseSeed: 1, mode: .grading(SecretKey.fixed, limits: limits, searches: true))
        let own = Suite(
          week: "w", folder: "", title: "", product: "", modules: [],
          stages: [Stage("0", "", needs: [], hours: 1, scenarios: [scenario])])
        return try SuiteSession(suite: own, runner: runner, seeds: 1).run()[0].scenarios[0]
      }
      let confirmed = try search(failing: [50, 51])
      #expect(confirmed.points == 0 && confirmed.seedsRun == 51 && confirmed.failingSeed != nil)
      #expect(confirmed.message?.english.contains("run 51") == true)
      let unconfirmed = try search(failing: [50])
      #expect(unconfirmed.points == 3 && unconfirmed.seedsRun == 61)
      #expect(unconfirmed.remark?.english.contains("not with a process per node") == true)
      let cutShort = try search(failing: [1, 2], seconds: 0)
      #expect(cutShort.points == 3 && cutShort.remark?.english.contains("ran out of processor time") == true)
    }
  }
}
