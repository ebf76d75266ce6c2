import LabKit
import Runner

/// Runs a failing program again, to test a guess about its failure before a screen shows it.
public struct Experiments {
  /// Whether the failure goes away with an intervention.
  package let prevents: (Intervention) -> Bool

  /// Confirms no guess, for a picture whose program is not at hand.
  public static var none: Experiments { Experiments(prevents: { _ in false }) }

  /// A run that fails so much later, or after a later crash, has got past the failure, and met the same mistake again.
  private static let minDelayMilliseconds: Int = 1_000

  /// Creates experiments with known results.
  package init(prevents: @escaping (Intervention) -> Bool) {
    self.prevents = prevents
  }

  /// Creates the experiments for a failing run. Each runs at most once.
  public init(
    on failing: SuiteRunner.SeedResult, of scenario: Scenario, seed: UInt64, _ alterations: Alterations,
    runner: SuiteRunner
  ) {
    // No two runs of a scattered scenario are alike, and an explored run has no timers of its own.
    guard failing.outcome == .failed, scenario.isShrunk, !scenario.isScattered, alterations.script == nil
    else {
      self = .none
      return
    }
    let (pool, stop) = (runner.makePool(), alterations.earlyStop)
    let end = failing.virtualMilliseconds + (stop.map { $0.deadlineMilliseconds - $0.stopMilliseconds } ?? 0)
    var known: [Intervention: Bool] = [:]
    prevents = { intervention in
      if let result = known[intervention] { return result }
      var changed = alterations.withFullWait
      changed.intervention = intervention
      changed.eventLimit = EventLimit(2_000 + 3 * (failing.eventsSeen + (stop?.skippedEvents ?? 0)))
      let result = runner.runSeed(scenario, seed, pool, recording: .trace, alterations: changed)
      known[intervention] = Self.hasPassed(failing, endingAt: end, result)
      return known[intervention] == true
    }
  }

  private static func hasPassed(
    _ failing: SuiteRunner.SeedResult, endingAt end: Int, _ result: SuiteRunner.SeedResult
  ) -> Bool {
    guard result.outcome == .failed else { return [.passed, .notExercised].contains(result.outcome) }
    if result.virtualMilliseconds > end + minDelayMilliseconds { return true }
    var (reader, hasLaterCrash) = (TraceReader(), false)
    try? reader.read(result.trace) { time, record in
      if case .crashed = record, time > 1_000 * end { hasLaterCrash = true }
    }
    if hasLaterCrash { return true }
    // A shrunk run lacks much of what its scenario goes on to require.
    return result.property != failing.property && failing.isUnconditional && !result.isUnconditional
  }
}
