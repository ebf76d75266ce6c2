import Dispatch
import Foundation
import LabKit

/// Looks for a smaller run that breaks the same property as a failing one.
///
/// It leaves out what the scenario did, by Zeller and Hildebrandt's delta debugging (IEEE Transactions on Software
/// Engineering, 2002), takes fewer nodes, and treats messages as on ordinary links. Every try is a run, so that what is
/// found does fail. One seed's run may be long whatever is left out of it: as long as the best is more than one takes in
/// at a glance, other seeds that fail in the same way are made smaller, too.
///
/// What broke decides what may be left out: a property that must always hold is broken in any run; one that a scenario
/// demands after certain faults is broken only in a run that has them.
public struct Shrinker: Sendable {
  public let runner: SuiteRunner
  public let scenario: Scenario
  public let seed: UInt64
  /// How many runs it may try.
  public let effort: Effort

  public init(_ runner: SuiteRunner, _ scenario: Scenario, seed: UInt64, effort: Effort) {
    self.runner = runner
    self.scenario = scenario
    self.seed = seed
    self.effort = effort
  }

  /// The smallest failing run that it finds, or nil if the run does not fail now, or in no way that can be shrunk.
  ///
  /// - Parameter start: An earlier result to continue from.
  public func shrink(from start: Alterations = .none) -> ShrunkRun? {
    guard effort.tries > 0 else { return nil }
    let search = Search(self, from: start)
    guard let first = search.begin() else { return nil }
    if start == .none {
      search.judgeEarly()
      search.takeFewerNodes()
      search.takeShortestSeed()
    }
    search.descend()
    search.tryOtherSeeds()
    return search.found(from: first)
  }
}

/// A smaller run that fails like the one it was made from.
public struct ShrunkRun: Sendable {
  public let alterations: Alterations
  /// What the smaller run came to, with its trace.
  public let result: SuiteRunner.SeedResult
  public let before: RunSize
  public let after: RunSize
  public let tries: Int
  /// Whether the search made progress and then ran out of tries.
  public let isUnfinished: Bool
}

private final class Search {
  private let shrinker: Shrinker
  private let workshop: Workshop
  private var best = Alterations.none
  private var result = SuiteRunner.SeedResult(outcome: .passed)
  private var tries = 0
  /// How many messages were lost, doubled or late before anything was changed.
  private var extraordinaryAtFirst = 0

  private let start: Alterations
  private let started: SuspendingClock.Instant = .now
  /// Most searches end sooner, with tries to spare.
  private static let timeToEstimate: Duration = .seconds(3)

  init(_ shrinker: Shrinker, from start: Alterations) {
    self.shrinker = shrinker
    (self.start, best) = (start, start)
    workshop = Workshop(shrinker)
  }

  private var scenario: Scenario { shrinker.scenario }
  private var isOver: Bool {
    tries >= shrinker.effort.tries || SuspendingClock.now - started >= shrinker.effort.safetyLimit
  }

  private func run(_ alterations: Alterations, recording: Recording = .nothing) -> SuiteRunner.SeedResult {
    workshop.run(alterations, on: 0, recording: recording)
  }

  func begin() -> SuiteRunner.SeedResult? {
    result = run(start, recording: .traceWithSources)
    extraordinaryAtFirst = ExtraordinaryMessages.of(result.trace).count
    return result.outcome == .failed && result.property != nil ? result : nil
  }

  func found(from first: SuiteRunner.SeedResult) -> ShrunkRun? {
    let last = best == start ? first : run(best, recording: .traceWithSources)
    guard isSame(last) else { return nil }
    return ShrunkRun(
      alterations: best, result: last, before: RunSize(first, start, nodes: nodes(start)),
      after: RunSize(last, best, nodes: nodes(best)), tries: tries,
      isUnfinished: isOver && (start == .none || last.eventsSeen < first.eventsSeen))
  }

  private func nodes(_ alterations: Alterations) -> Int {
    SuiteRunner.configuration(scenario, seed: shrinker.seed, alterations: alterations).nodes
  }

  private func isSame(_ other: SuiteRunner.SeedResult) -> Bool {
    other.outcome == result.outcome && other.property == result.property
      && other.isUnconditional == result.isUnconditional
  }

  /// How much there is to look at in a run: a fault or a request less is worth some more events, and events since the
  /// first fault are those that one has to understand.
  private func cost(_ alterations: Alterations, _ result: SuiteRunner.SeedResult) -> Int {
    var cost =
      result.eventsSeen + 2 * result.eventsSinceFault + 5
      * (alterations.extraordinary?.count ?? extraordinaryAtFirst)
    for (number, step) in result.steps.enumerated() where !alterations.leftOut.contains(number) {
      switch step {
      case .fault, .request: cost += 10
      case .boot, .wait: cost += 1
      case .fixed: break
      }
    }
    return cost
  }

  /// Runs candidates, several at once, and returns the position of the first that `accepts` takes.
  ///
  /// Runs after that one are not counted, so that the number of cores does not change the search.
  private func first(
    of candidates: some Sequence<Alterations>, accepts: (Alterations, SuiteRunner.SeedResult) -> Bool
  ) -> Int? {
    var (rest, position) = (candidates.makeIterator(), 0)
    while !isOver {
      let batch = (0..<workshop.size).compactMap { _ in rest.next() }
      guard !batch.isEmpty else { break }
      let elapsed = SuspendingClock.now - started
      if elapsed > Self.timeToEstimate {
        workshop.speedUp(remaining: elapsed * (shrinker.effort.tries - tries) / max(1, tries))
      }
      for (candidate, result) in zip(batch, workshop.run(batch)) where !isOver {
        tries += Shrinker.Effort.tries(for: result)
        if accepts(candidate, result) { return position }
        position += 1
      }
    }
    return nil
  }

  /// Makes a run the best one if it fails in the same way and is no bigger.
  private func adopt(_ candidate: Alterations, _ outcome: SuiteRunner.SeedResult) -> Bool {
    guard isSame(outcome), cost(candidate, outcome) <= cost(best, result) else { return false }
    (best, result) = (candidate, outcome)
    return true
  }

  private func adopt(first candidates: [Alterations]) -> Bool { first(of: candidates, accepts: adopt) != nil }

  /// Leaves out of the present run what it can.
  func descend() {
    makeMessagesOrdinary()
    skipFinalWork()
    leaveOutSubjects()
    leaveOutSteps()
    makeSomeMessagesOrdinary()
    shortenWaits()
    leaveOutSteps()
  }

  /// So many events since the first fault are taken in at a glance, and so many others are tried.
  private static let eventsAtAGlance = 40
  private static let mostSeeds = 400
  private static let eventsOfLongRun: Int = 400

  /// Begins anew with other seeds, as long as the best run is long, and keeps the smallest.
  func tryOtherSeeds() {
    guard result.eventsSinceFault > Self.eventsAtAGlance else { return }
    // A continued search draws other seeds than the first one did.
    let offset = start == .none ? 0 : Self.mostSeeds * result.eventsSeen
    _ = first(of: (16..<Self.mostSeeds).map { otherSeed(offset + $0) }) { start, startResult in
      guard isSame(startResult) else { return false }
      let (champion, championResult) = (best, result)
      (best, result) = (start, startResult)
      descend()
      if cost(best, result) >= cost(champion, championResult) { (best, result) = (champion, championResult) }
      return result.eventsSinceFault <= Self.eventsAtAGlance
    }
  }

  /// Spends a quarter of the tries on seeds that may fail sooner than a long run, whose shrinking would use all of them.
  func takeShortestSeed() {
    guard result.eventsSeen > Self.eventsOfLongRun else { return }
    _ = first(of: (16..<Self.mostSeeds).reversed().map(otherSeed)) { candidate, outcome in
      _ = adopt(candidate, outcome)
      return result.eventsSeen <= Self.eventsOfLongRun || tries >= shrinker.effort.tries / 4
    }
  }

  private func otherSeed(_ number: Int) -> Alterations {
    var start = Alterations()
    start.seed = scenario.seed(number, like: shrinker.seed)
    start.nodes = scenario.clusterSizes(for: shrinker.seed).min()
    start.judgesEarly = best.judgesEarly
    return start
  }

  // MARK: What may be left out

  /// Ends the run where its history first contradicts itself.
  func judgeEarly() {
    var candidate = best
    candidate.judgesEarly = true
    _ = adopt(first: [candidate])
  }

  /// Another seed may do it with fewer nodes.
  func takeFewerNodes() {
    for size in scenario.clusterSizes(for: shrinker.seed).sorted()
    where size + scenario.spareNodes < nodes(best) {
      let candidates = (0..<16).map { number in
        var candidate = best
        candidate.nodes = size
        candidate.seed = number == 0 ? nil : scenario.seed(number, like: shrinker.seed)
        return candidate
      }
      if adopt(first: candidates) { return }
    }
  }

  func makeMessagesOrdinary() {
    var candidate = best
    candidate.extraordinary = []
    _ = adopt(first: [candidate])
  }

  func skipFinalWork() {
    guard result.isUnconditional else { return }
    var candidate = best
    candidate.skipsFinalWork = true
    _ = adopt(first: [candidate])
  }

  /// Removes whole clients, keys and accounts. Unlike step numbers, their names stay the same when the run changes.
  func leaveOutSubjects() {
    guard result.isUnconditional else { return }
    var candidate = best
    candidate.leftOutSubjects = best.leftOutSubjects ?? []
    guard adopt(first: [candidate]) else { return }
    reduce { [self] in
      result.subjects
    } without: { part, best in
      best.leftOutSubjects?.formUnion(part)
    }
  }

  func leaveOutSteps() {
    guard result.isUnconditional else { return }
    reduce { [self] in
      result.steps.indices.filter { result.steps[$0] != .fixed && !best.leftOut.contains($0) }
    } without: { part, best in
      best.leftOut.formUnion(part)
    }
  }

  private static let mostShortening = 256

  /// Lets what must be waited for take a part of its time.
  func shortenWaits() {
    guard result.isUnconditional else { return }
    for divisor in [16, 4, 2] {
      reduce { [self] in
        result.steps.indices.filter {
          result.steps[$0] == .wait && !best.leftOut.contains($0)
            && best.shortened[$0, default: 1] < Self.mostShortening
        }
      } without: { part, best in
        for step in part { best.shortened[step, default: 1] *= divisor }
      }
    }
  }

  /// Keeps of the lost, doubled and late messages only those that it takes.
  func makeSomeMessagesOrdinary() {
    guard best.extraordinary?.isEmpty != true else { return }
    var candidate = best
    candidate.extraordinary = ExtraordinaryMessages.of(run(best, recording: .trace).trace)
    guard adopt(first: [candidate]) else { return }
    reduce { [self] in
      best.extraordinary ?? []
    } without: { part, best in
      let gone = Set(part)
      best.extraordinary?.removeAll(where: gone.contains)
    }
  }

  /// Leaves out as many of the parts of a run as it can: halves first, then smaller shares, then one after another. The
  /// latest come first, for what they are does not depend on the others.
  private func reduce<Part>(_ parts: () -> [Part], without: @escaping ([Part], inout Alterations) -> Void) {
    var size = max(1, parts().count / 2)
    while !isOver {
      var hasFound = false
      var end = parts().count
      while end > 0, !isOver {
        let all = parts()
        end = min(end, all.count)
        let candidates = stride(from: end, to: 0, by: -size).map { all[max(0, $0 - size)..<$0] }.lazy.map {
          [best] part in
          var candidate = best
          without(Array(part), &candidate)
          return candidate
        }
        guard let position = first(of: candidates, accepts: adopt) else { break }
        hasFound = true
        end -= size * (position + 1)
      }
      if size > 1 { size /= 2 } else if !hasFound { return }
    }
  }
}

/// Runs tries, several at once.
private final class Workshop: @unchecked Sendable {
  // A pool is used by one try at a time: the n-th of those that run at once, or the only one. Every access to the results
  // holds the lock.
  private var pools: [ProcessPool]
  private let shrinker: Shrinker
  private let lock = NSLock()
  private var results: [SuiteRunner.SeedResult] = []

  init(_ shrinker: Shrinker) {
    self.shrinker = shrinker
    pools = (0..<max(1, shrinker.runner.workers)).map { shrinker.runner.makePool(worker: $0) }
  }

  /// Moves to the optimised build, if the remaining tries would take longer than compiling it. Both give the same runs.
  func speedUp(remaining work: Duration) {
    guard let tiers = shrinker.runner.tiers else { return }
    tiers.optimise(ifRemaining: work)
    tiers.waitWhileOptimising { true }
    if pools[0].program != shrinker.runner.bestProgram {
      pools = pools.indices.map { shrinker.runner.makePool(worker: $0) }
    }
  }

  /// How many tries run at once.
  var size: Int { pools.count }

  func run(_ alterations: Alterations, on pool: Int, recording: Recording = .nothing)
    -> SuiteRunner.SeedResult
  {
    shrinker.runner.runSeed(
      shrinker.scenario, shrinker.seed, pools[pool], recording: recording, alterations: alterations)
  }

  /// Runs as many tries at once as there are processes. At most `size`.
  func run(_ batch: [Alterations]) -> [SuiteRunner.SeedResult] {
    lock.withLock {
      results = Array(repeating: SuiteRunner.SeedResult(outcome: .labError), count: batch.count)
    }
    DispatchQueue.concurrentPerform(iterations: batch.count) { number in
      let result = run(batch[number], on: number)
      lock.withLock { results[number] = result }
    }
    return lock.withLock { results }
  }
}
