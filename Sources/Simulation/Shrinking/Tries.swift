import Dispatch
import Foundation
import Platform
import Runner

/// Runs a search's tries, several at once, and counts their work.
final class Tries: @unchecked Sendable {
  // A pool is used by one try at a time: the n-th of those that run at once, or the only one.
  private var pools: [ProcessPool]
  let shrinker: Shrinker
  /// In the unit of `Shrinker.Effort`.
  private(set) var work: Int = 0
  private var workAtLastProgress: Int = 0
  private var isTooSlow: Bool = false
  private var batches: Int = 0
  private let started: SuspendingClock.Instant = .now
  // Every access to the results holds the lock.
  private let lock: NSLock = NSLock()
  private var results: [SuiteRunner.SeedResult] = []

  /// Most searches end sooner, with effort to spare.
  private static let timeToEstimate: Duration = .seconds(3)

  init(_ shrinker: Shrinker) {
    self.shrinker = shrinker
    pools = (0..<max(1, shrinker.runner.workers)).map(shrinker.makePool)
  }

  /// Whether the search must end.
  var areUsedUp: Bool { isCutShort || work - workAtLastProgress >= shrinker.effort.eventsWithoutProgress }

  /// Whether it must end although it may still make progress.
  var isCutShort: Bool { work >= shrinker.effort.events || isTooSlow || isStopped }

  private var isStopped: Bool { Interrupt.isDeferred || shrinker.runner.isCancelled() }

  func noteProgress() { workAtLastProgress = work }

  /// Replaces the running programs.
  func restart() { pools = pools.indices.map(shrinker.makePool) }

  /// Runs one try that is not counted.
  func run(_ alterations: Alterations, recording: Recording, on pool: Int = 0) -> SuiteRunner.SeedResult {
    shrinker.runner.runSeed(
      shrinker.scenario, shrinker.seed, pools[pool], recording: recording, alterations: alterations)
  }

  /// Runs candidates within a limit, and returns the position of the first that `accepts` takes.
  ///
  /// Runs after that one are not counted, so that the number of cores does not change the search.
  func first(
    of candidates: some Sequence<Alterations>, within limit: EventLimit,
    accepts: (Alterations, SuiteRunner.SeedResult) -> Bool
  ) -> Int? {
    var (rest, position) = (candidates.makeIterator(), 0)
    while !areUsedUp {
      let batch = pools.compactMap { _ in rest.next() }
      guard !batch.isEmpty else { break }
      for (candidate, result) in zip(batch, run(batch, within: limit)) where !areUsedUp {
        work += Shrinker.Effort.work(of: result)
        if accepts(candidate, result) { return position }
        position += 1
      }
    }
    return nil
  }

  private func run(_ batch: [Alterations], within limit: EventLimit) -> [SuiteRunner.SeedResult] {
    batches += 1
    if batches.isMultiple(of: 4) { checkSpeed() }
    lock.withLock { results = batch.map { _ in SuiteRunner.SeedResult(.labError, nil, nil, of: nil) } }
    DispatchQueue.concurrentPerform(iterations: batch.count) { number in
      var limited = batch[number]
      limited.eventLimit = limit
      let result = run(limited, recording: .trace, on: number)
      lock.withLock { results[number] = result }
    }
    return lock.withLock { results }
  }

  /// Moves to the optimised build, if the remaining tries would take longer than compiling it. Both give the same runs.
  private func checkSpeed() {
    let elapsed = SuspendingClock.now - started
    guard elapsed > Self.timeToEstimate else { return }
    isTooSlow = pools.reduce(0) { $0 + $1.processorSeconds } > shrinker.effort.maxProcessorSeconds
    guard let tiers = shrinker.runner.tiers else { return }
    tiers.optimise(ifRemaining: elapsed * (shrinker.effort.events - work) / max(1, work))
    tiers.waitWhileOptimising { !isStopped }
    if pools[0].program != shrinker.runner.bestProgram { restart() }
  }
}
