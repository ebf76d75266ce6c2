import Curriculum
import Foundation
import Languages
import Platform
import Runner

/// What `lab test --quick` would say about a submission. The program runs the engine and could lie, so this is never a grade.
package struct QuickCheck: Codable, Sendable, Equatable {
  /// Whether the code builds.
  package var builds: Bool = true
  /// How many scenarios there are.
  package var total: Int = 0
  /// How many of them passed.
  package var passed: Int = 0
  /// The ids of those that ran and did not pass.
  package var failed: [String] = []

  /// Builds some files and runs them in one sandbox, with seeds that say nothing about the grader's.
  ///
  /// - Parameter stages: Their ids; nil for all. A bonus is left out, unless there is nothing else.
  package init(of sources: [String: Data], stages: [String]?, on bench: GradingBench) throws {
    let named = bench.suite.stages.filter { stages?.contains($0.id) ?? true }
    let selected = named.allSatisfy(\.isBonus) ? named : named.filter { !$0.isBonus }
    // An exercise's suite has its private scenarios, which a student cannot run.
    let ids = selected.flatMap(\.scenarios).filter { !$0.isPrivate }.map(\.id)
    total = ids.count
    do {
      let results = try bench.withProgram(of: sources) { try Self.run($0.path, ids, on: bench) }
      passed = results.count { $0.outcome == .passed }
      failed = results.filter { ![.passed, .skipped].contains($0.outcome) }.map(\.scenario.id)
    } catch is BuildFailure {
      builds = false
    }
  }

  private static func run(_ program: String, _ ids: [String], on bench: GradingBench) throws
    -> [ScenarioResult]
  {
    let mode = RunMode.diagnosis(
      isSandboxed: bench.isSandboxed, limits: GradingLimits(language: bench.suite.language))
    let runner = SuiteRunner(program: program, baseSeed: .random(in: .min ... .max), mode: mode.sequential)
    var session = SuiteSession(suite: bench.suite, runner: runner, only: ids, runsAll: true)
    session.isQuick = true
    // Others are waiting, and each of these takes seconds.
    session.endsAfter = { [.hung, .exhausted, .incomplete, .labError].contains($0.outcome) }
    let results = try session.run().flatMap(\.scenarios)
    if let error = results.first(where: { $0.outcome == .labError }) {
      throw LabError(error.message?.english ?? "")
    }
    return results
  }
}
