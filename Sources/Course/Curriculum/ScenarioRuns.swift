import Localization
import Runner

/// The scenarios of a session, each of which may run its seeds in several turns.
final class ScenarioRuns {
  private let runner: SuiteRunner
  private let earlierFailures: [String: UInt64]
  private let isQuick: Bool
  private var queues: [String: SeedQueue] = [:]
  private var search: SeedSearch?

  /// - Parameter earlierFailures: By scenario, a seed that runs before all others and counts only if it fails again.
  init(runner: SuiteRunner, week: String, earlierFailures: [String: UInt64], isQuick: Bool) {
    self.isQuick = isQuick
    search = SeedSearch(after: runner, week: week)
    self.runner = runner
    self.earlierFailures = earlierFailures
  }

  /// Runs a scenario's seeds whose number is below `limit` and that have not run yet. Returns what all so far come to.
  func run(_ scenario: Scenario, seeds: Int?, below limit: Int = .max) -> ScenarioResult {
    let mayBeOptimised = runner.tiers != nil && runner.tiers?.optimised == nil
    var result = advance(scenario, seeds: seeds, below: limit, isImpatient: mayBeOptimised)
    // Grading uses optimised code, so only that decides whether a handler is too slow. A quick run does not wait for it.
    if result.outcome == .hung, mayBeOptimised {
      let isOptimised = (isQuick ? runner.tiers?.optimised : runner.tiers?.awaitOptimised()) != nil
      queues[scenario.id] = nil
      let again = result.failingSeed.map { Self.run(scenario, seed: $0, with: runner) }
      result =
        again.flatMap { $0.outcome == .hung ? $0 : nil } ?? advance(scenario, seeds: seeds, below: limit)
      result.isUnconfirmedHang = result.outcome == .hung && !isOptimised
    }
    if result.outcome == .crashed, runner.tiers != nil, let seed = result.failingSeed {
      let exact = Self.run(scenario, seed: seed, with: runner.unoptimised)
      if exact.outcome == .crashed { result.message = exact.message }
    }
    if result.outcome == .incomplete, runner.mode.limits == nil,
      let slowest = runner.slowestHandler(in: scenario)
    {
      result.message = [result.message ?? "", slowest].joined(by: "\n")
    }
    guard limit == .max, result.outcome == .passed || result.pooled != nil else { return result }
    return search?.search(after: result) ?? result
  }

  /// The wall time that the remaining seeds will take, judging by those that have run.
  var remainingTime: Duration {
    queues.values.reduce(.zero) { $0 + $1.result.time(forSeeds: $1.remaining) }
  }

  private func advance(_ scenario: Scenario, seeds: Int?, below limit: Int, isImpatient: Bool = false)
    -> ScenarioResult
  {
    if queues[scenario.id] == nil, let seed = earlierFailures[scenario.id] {
      let again = Self.run(scenario, seed: seed, with: runner, isImpatient: isImpatient)
      if again.failingSeed != nil { return again }
    }
    let queue = queues[scenario.id] ?? runner.makeQueue(scenario, seeds: seeds)
    queues[scenario.id] = queue
    runner.run(queue, below: limit, isImpatient: isImpatient)
    return queue.result
  }

  private static func run(
    _ scenario: Scenario, seed: UInt64, with runner: SuiteRunner, isImpatient: Bool = false
  ) -> ScenarioResult {
    let runner = runner.seeded(seed)
    let queue = runner.makeQueue(scenario, seeds: 1)
    runner.run(queue, below: 1, isImpatient: isImpatient)
    return queue.result
  }
}

extension ScenarioResult {
  /// The wall time that so many seeds will take, judging by those that have run.
  package func time(forSeeds count: Int) -> Duration {
    .milliseconds(wallMilliseconds) * count / max(1, seedsRun)
  }
}
