import Platform
import Runner

/// Looks for a shorter run that breaks the same property as a failing one, or that traps like it.
///
/// Every try is a run, so what it finds does fail. What broke decides what may be left out: a property that must always
/// hold is broken in any run, but one that a scenario requires after certain faults is broken only in a run that has them.
public struct Shrinker: Sendable {
  public let runner: SuiteRunner
  public let scenario: Scenario
  public let seed: UInt64
  /// How much work it may do.
  public let effort: Effort
  /// Whether Ctrl-C ends the search with the best run so far, instead of ending `lab`.
  public var defersInterrupt: Bool = false
  /// How the run ends.
  private let outcome: Outcome

  /// Creates a shrinker for a run that ends with this outcome.
  public init(
    _ runner: SuiteRunner, _ scenario: Scenario, seed: UInt64, effort: Effort, outcome: Outcome = .failed
  ) {
    // Only unoptimised code says exactly where it traps.
    self.runner = outcome == .crashed ? runner.unoptimised : runner
    self.outcome = outcome
    self.scenario = scenario
    self.seed = seed
    self.effort = effort
  }

  /// The smallest failing run that it finds, or nil if the run does not fail now, or in no way that can be shrunk.
  ///
  /// - Parameter start: An earlier result to continue from.
  public func shrink(from start: Alterations = .none) -> ShrunkRun? {
    guard effort.events > 0, outcome.isShrinkable else { return nil }
    let tries = Tries(self)
    let work = { search(from: start, tries) }
    guard let (first, best) = defersInterrupt ? Interrupt.deferring(work) : work() else { return nil }
    // The terminal sends the signal to the programs too.
    if Interrupt.isDeferred { tries.restart() }
    return finish(best, tries, first, from: start) { last in
      Interrupt.isDeferred || tries.isCutShort && (start == .none || last.eventsSeen < first.eventsSeen)
    }
  }

  /// The run that it starts from, and the best alterations; nil if that run cannot be shrunk.
  private func search(from start: Alterations, _ tries: Tries) -> (SuiteRunner.SeedResult, Alterations)? {
    let first = tries.run(start, recording: .trace)
    guard first.outcome == outcome, outcome == .failed ? first.property != nil : first.endedInHandler else {
      return nil
    }
    let whole = start.withFullWait == start ? first : tries.run(start.withFullWait, recording: .trace)
    let search = Search(tries, from: Candidate(start.withFullWait, whole))
    search.run(isContinued: start != .none)
    return (first, search.best.alterations)
  }

  /// An earlier shrunk run of this seed, if it still fails with the same message. An edit then does not change the screen.
  public func reuse(_ record: ShrunkRecord) -> ShrunkRun? {
    guard effort.events > 0, outcome.isShrinkable else { return nil }
    let tries = Tries(self)
    let first = tries.run(.none, recording: .trace)
    let run = finish(record.alterations.withFullWait, tries, first, from: .none) { _ in
      record.isUnfinished == true
    }
    return run?.result.message?.english == record.message ? run : nil
  }

  /// Runs the result of a search once more with its sources.
  private func finish(
    _ alterations: Alterations, _ tries: Tries, _ first: SuiteRunner.SeedResult, from start: Alterations,
    isUnfinished: (SuiteRunner.SeedResult) -> Bool
  ) -> ShrunkRun? {
    // The replay finds the handler in which a program ends, and gives it its full time.
    let isStorm = first.violation?.isMessageStorm == true
    let last =
      outcome.isEndOfProgram || isStorm
      ? runner.replay(scenario, seed: seed, recorded: outcome, wasStorm: isStorm, alterations: alterations)
      : tries.run(alterations, recording: .traceWithSources)
    guard last.failsLike(first) else { return nil }
    return ShrunkRun(
      scenario: scenario.id, alterations: alterations, result: last, before: size(first, start),
      after: size(last, alterations), work: tries.work, isUnfinished: isUnfinished(last))
  }

  func makePool(worker: Int) -> ProcessPool { runner.makePool(worker: worker, shrinking: outcome) }

  private func size(_ result: SuiteRunner.SeedResult, _ alterations: Alterations) -> RunSize {
    RunSize(
      result, alterations,
      nodes: SuiteRunner.configuration(scenario, seed: seed, alterations: alterations).nodes)
  }
}

/// A shrunk run, which fails like the one it was made from.
public struct ShrunkRun: Sendable {
  /// The scenario's id.
  public let scenario: String
  public let alterations: Alterations
  /// Its result, with its trace.
  public let result: SuiteRunner.SeedResult
  public let before: RunSize
  public let after: RunSize
  /// How much of the effort was used.
  public let work: Int
  /// Whether the search was interrupted, or made progress and then used up its effort.
  public let isUnfinished: Bool
}

extension SuiteRunner.SeedResult {
  /// Whether this run breaks the same property as another, and no less clearly, or traps on the same line.
  func failsLike(_ other: Self) -> Bool {
    outcome == other.outcome && violation?.requirement == other.violation?.requirement
      && trapLocation == other.trapLocation && endedInHandler == other.endedInHandler
      && (isUnconditional || !other.isUnconditional)
  }
}
