import Foundation
import Localization

/// The seeds of one scenario, handed out to workers, and what became of them.
///
/// Results are added up in the order of their seeds, whichever ends first. So the sum does not depend on the number of
/// workers or on the machine's load, and no result is kept once it is added.
package final class SeedQueue: @unchecked Sendable {
  private typealias Ended = (seed: UInt64, nodes: Int, result: SuiteRunner.SeedResult)

  /// For a sample. A single restart may come before the node has persisted anything.
  private static let enoughRestarts: Int = 5

  let scenario: Scenario
  // Every access to the fields below holds the lock.
  private let lock = NSLock()
  private var count: Int
  private let keepsGoing: Bool
  private let processorBudget: Double?
  private var taken = 0
  /// No more seeds are handed out: one that is not added yet has failed.
  private var isClosed = false
  /// No more results are added.
  private var isDecided = false
  private var waiting: [Int: Ended] = [:]
  private var sum: ScenarioResult
  private var firstInconclusive: Ended?
  private var inconclusive = 0
  private var sampledRestarts: Int = 0
  private var processorSeconds = 0.0

  /// - Parameter processorBudget: The seconds that the seeds may use together.
  init(_ scenario: Scenario, count: Int, keepsGoing: Bool = false, processorBudget: Double? = nil) {
    self.scenario = scenario
    self.count = count
    self.keepsGoing = keepsGoing
    self.processorBudget = processorBudget
    sum = ScenarioResult(scenario: scenario, outcome: .passed)
  }

  /// How many seeds have not been handed out.
  package var remaining: Int { lock.withLock { isClosed || isDecided ? 0 : count - taken } }

  /// What the seeds that were added have used.
  var usedProcessorSeconds: Double { lock.withLock { processorSeconds } }

  func next(below limit: Int) -> Int? {
    lock.withLock {
      guard taken < min(count, limit), !isClosed, !isDecided else { return nil }
      defer { taken += 1 }
      return taken
    }
  }

  /// Seeds that came to something are rarer than those that did not.
  private var isHopeless: Bool { inconclusive >= 10 && inconclusive > sum.seedsRun - inconclusive }

  private var isOverBudget: Bool { sum.seedsRun < count && processorSeconds > processorBudget ?? .infinity }

  /// Returns how many there are now.
  func add(_ result: SuiteRunner.SeedResult, _ number: Int, _ seed: UInt64, _ nodes: Int) -> Int {
    lock.withLock {
      waiting[number] = (seed, nodes, result)
      if ![.passed, .notExercised].contains(result.outcome), !keepsGoing { isClosed = true }
      while !isDecided, let next = waiting.removeValue(forKey: sum.seedsRun) { addToSum(next) }
      return sum.seedsRun
    }
  }

  private func addToSum(_ ended: Ended) {
    let result = ended.result
    sum.seedsRun += 1
    if result.hasReachedSituation { sum.seedsReached += 1 }
    sum.virtualMilliseconds += result.virtualMilliseconds
    sum.calls += result.calls
    sum.hasPrinted = sum.hasPrinted || result.hasPrinted
    if !result.measurements.isEmpty { sum.measurements = (sum.measurements + result.measurements).worst }
    sum.tally.merge(result.tally)
    if let coverage = result.coverage { sum.coverage.merge(coverage) }
    processorSeconds += result.processorSeconds
    switch result.outcome {
    case .passed:
      sum.sample = (ended.seed, result.digest)
      if result.restarts > sampledRestarts, sampledRestarts < Self.enoughRestarts {
        sum.restartSample = sum.sample
        sampledRestarts = result.restarts
      }
    case .notExercised:
      inconclusive += 1
      count += 1
      firstInconclusive = firstInconclusive ?? ended
    default:
      sum.seedsFailed += 1
      if sum.failingSeed == nil {
        (sum.outcome, sum.message) = (result.outcome, result.message)
        (sum.violation, sum.trapLocation) = (result.violation, result.trapLocation)
        (sum.failingSeed, sum.failingDigest, sum.nodeCount) = (ended.seed, result.digest, ended.nodes)
        (sum.failingEvents, sum.hasRandomFaults) = (result.eventsSeen, result.hasRandomFaults)
        sum.hasFaults = result.eventsSinceFault > 0
        sum.isAuthorsMistake = result.isAuthorsMistake
      }
    }
    isDecided = isHopeless || isOverBudget || sum.failingSeed != nil && !keepsGoing
  }

  func addWallTime(_ duration: Duration) {
    lock.withLock { sum.wallMilliseconds += Int(duration / .milliseconds(1)) }
  }

  /// What the seeds so far come to.
  package var result: ScenarioResult {
    lock.withLock {
      var summary = sum
      guard summary.failingSeed == nil else { return summary }
      if let idle = firstInconclusive, isHopeless || summary.sample == nil {
        summary.outcome = .notExercised
        summary.message = idle.result.message
        summary.idleSeed = idle.seed
        summary.nodeCount = idle.nodes
      } else if summary.seedsRun == 0 {
        summary.outcome = .notExercised
        summary.message = "no seed was run"
      } else if isOverBudget {
        summary.outcome = .incomplete
        summary.message =
          """
          Only \(summary.seedsRun) of \(count) seeds ran in the \(Int(processorBudget ?? 0)) s of processor \
          time that your code may use per scenario.
          """
      } else if let pool = scenario.pool {
        summary.judgeTogether([sum.tally], seeds: summary.seedsRun, by: pool)
      }
      return summary
    }
  }
}
