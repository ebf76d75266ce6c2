import Foundation

/// The seeds of one scenario, handed out to workers, and what became of them.
final class SeedQueue: @unchecked Sendable {
  // Every access to the fields below holds the lock.
  private let lock = NSLock()
  private var count: Int
  private let keepsGoing: Bool
  private var taken = 0
  private var isStopped = false
  private var inconclusive = 0
  private var results: [(number: Int, seed: UInt64, nodes: Int, result: SuiteRunner.SeedResult)] = []
  private var haste: (begin: SuspendingClock.Instant, fewest: Int)?

  init(count: Int, keepsGoing: Bool) {
    self.count = count
    self.keepsGoing = keepsGoing
  }

  /// Hands out no more seeds after an instant, once so many have passed.
  func hurry(after instant: SuspendingClock.Instant, onceHavePassed fewest: Int) {
    lock.withLock { haste = (instant, fewest) }
  }

  func next() -> Int? {
    lock.withLock {
      guard taken < count, !isStopped, !isLate else { return nil }
      defer { taken += 1 }
      return taken
    }
  }

  private var isLate: Bool {
    haste.map { results.count - inconclusive >= $0.fewest && SuspendingClock.now > $0.begin } ?? false
  }

  /// Seeds that came to something are rarer than those that did not.
  private var isHopeless: Bool { inconclusive >= 10 && inconclusive > results.count - inconclusive }

  /// Returns how many there are now.
  func add(_ result: SuiteRunner.SeedResult, _ number: Int, _ seed: UInt64, _ nodes: Int) -> Int {
    lock.withLock {
      results.append((number, seed, nodes, result))
      switch result.outcome {
      case .passed: break
      case .notExercised:
        inconclusive += 1
        count += 1
        isStopped = isStopped || isHopeless
      default: isStopped = isStopped || !keepsGoing
      }
      return results.count
    }
  }

  /// What all seeds come to, which took `workers` at a time so long.
  func result(of scenario: Scenario, wall: Duration, workers: Int) -> ScenarioResult {
    lock.withLock {
      let ordered = results.sorted { $0.number < $1.number }
      var summary = ScenarioResult(scenario: scenario, outcome: .passed)
      summary.seedsRun = ordered.count
      summary.virtualMilliseconds = ordered.reduce(0) { $0 + $1.result.virtualMilliseconds }
      summary.measurements = ordered.flatMap(\.result.measurements).worst
      summary.calls = ordered.reduce(0) { $0 + $1.result.calls }
      summary.hasPrinted = ordered.contains(where: \.result.hasPrinted)
      summary.wallMilliseconds = Int(wall / .milliseconds(1))
      summary.sample = ordered.last { $0.result.outcome == .passed }.map { ($0.seed, $0.result.digest) }
      let failed = ordered.filter { $0.result.outcome != .passed && $0.result.outcome != .notExercised }
      summary.seedsFailed = failed.count
      if let first = failed.first {
        summary.outcome = first.result.outcome
        summary.message = first.result.message
        summary.failingSeed = first.seed
        summary.failingDigest = first.result.digest
        summary.nodeCount = first.nodes
      } else if let idle = ordered.first(where: { $0.result.outcome == .notExercised }),
        isHopeless || summary.sample == nil
      {
        summary.outcome = .notExercised
        summary.message = idle.result.message
        summary.idleSeed = idle.seed
        summary.nodeCount = idle.nodes
      } else if ordered.isEmpty {
        summary.outcome = .notExercised
        summary.message = "no seed was run"
      } else {
        if isLate, taken < count { summary.remark = summary.remarkOnHaste(wanted: count, workers: workers) }
        if let pool = scenario.pool { summary.judgeTogether(ordered.map(\.result.tally), by: pool) }
      }
      return summary
    }
  }
}

extension ScenarioResult {
  /// Says that seeds were left out, and what took so long.
  fileprivate func remarkOnHaste(wanted: Int, workers: Int) -> String {
    let microseconds = wallMilliseconds * 1_000 * workers / max(1, calls)
    let time = microseconds < 1_000 ? "\(microseconds) µs" : "\(microseconds / 1_000) ms"
    return
      "only \(seedsRun) of \(wanted) seeds were run in \(wallMilliseconds / 1_000) s: a call of your nodes takes \(time) "
      + "on average. --seeds \(wanted) runs all of them"
  }
}
