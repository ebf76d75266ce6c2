import Curriculum
import Foundation
import Runner
import SharedRecords

/// What a program does not pass, and in which ways.
public struct FailureSignature: Codable, Sendable, Equatable {
  public struct Failure: Codable, Sendable, Equatable {
    /// The ids of the violated requirements, or in a word how runs ended, in alphabetical order.
    public var ways: [String]
    /// Of how many runs how many failed.
    public var failed: Int
    public var run: Int
  }

  /// By scenario. Those that are passed are not among them.
  public var failures: [String: Failure] = [:]

  /// The signature of a graded submission. What is not written yet, or was never run, says nothing of bugs.
  public init(_ scores: [ScenarioRecord]) {
    for score in scores where score.seedsRun > 0 {
      add(
        score.scenario, score.outcome, score.requirementID,
        failed: score.seedsFailed, run: score.seedsRun)
    }
  }

  /// Runs scenarios with a few seeds each, and keeps what fails. Long ones get fewer. If nothing does, they run once
  /// more with as many seeds as a student's: some bugs are rare. What is judged over all its seeds together is one run.
  public init(of scenarios: [Scenario], _ runner: SuiteRunner) {
    for scenario in scenarios {
      guard let pool = scenario.pool else { continue }
      let result = runner.run(scenario, seeds: pool.leastSeeds)
      add(scenario.id, result.outcome.rawValue, result.requirement?.id, failed: 1, run: 1)
    }
    let scenarios = scenarios.filter { $0.pool == nil }
    for scenario in scenarios {
      let runner = runner.switched(to: runner.mode.sequential)
      let base = runner.baseSeed
      let end = SuspendingClock.now + .milliseconds(300)
      var ways: Set<String> = []
      var (failed, run) = (0, 0)
      while run < Self.mostRuns, failed < Self.mostFailures, run == 0 || SuspendingClock.now < end {
        let result = runner.seeded(scenario.seed(run, base: base)).run(scenario, seeds: 1)
        run += 1
        guard Self.tells(result.outcome) else { continue }
        failed += 1
        ways.insert(Self.way(outcome: result.outcome.rawValue, property: result.requirement?.id))
      }
      if failed > 0 { failures[scenario.id] = Failure(ways: ways.sorted(), failed: failed, run: run) }
    }
    guard failures.isEmpty else { return }
    for scenario in scenarios {
      let result = runner.run(scenario)
      add(
        scenario.id, result.outcome.rawValue, result.requirement?.id, failed: result.seedsFailed,
        run: result.seedsRun
      )
    }
  }

  private mutating func add(_ scenario: String, _ outcome: String, _ property: String?, failed: Int, run: Int)
  {
    guard Self.tells(Outcome(rawValue: outcome)) else { return }
    failures[scenario] = Failure(
      ways: Self.way(outcome: outcome, property: property).split(separator: " ").map(String.init).sorted(),
      failed: max(1, failed), run: max(1, run))
  }

  private static let mostRuns = 8
  private static let mostFailures = 2

  private static func tells(_ outcome: Outcome?) -> Bool {
    switch outcome {
    case .failed, .crashed, .hung, .exited, .exhausted, .nonDeterministic: true
    default: false
    }
  }

  private static func way(outcome: String, property: String?) -> String {
    outcome == Outcome.failed.rawValue ? property ?? outcome : outcome
  }
}
