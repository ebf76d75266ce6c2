import LabKit
import Platform

/// Runs as many seeds as `lab test` does, so that grading finds the bugs that only rare seeds show.
///
/// The search runs in-process, which is fast. It is not trusted, because there the student's program runs the engine and
/// writes the trace. So a seed fails only if it fails again with a process per node, and a program that lies in the
/// search can at most hide a failure that the trusted seeds missed too.
package struct SeedSearch {
  /// After this many failures that are not confirmed, the rest of a scenario's seeds run with a process per node.
  private static let maxUnconfirmed: Int = 3
  private static let failures: Set<Outcome> = [
    .failed, .crashed, .hung, .exited, .exhausted, .notImplemented,
  ]

  /// A sandbox has a limit on processor time, so only a program that has used little of it goes on to the next scenario.
  private static let maxSecondsForReuse: Double = 2

  private let runner: SuiteRunner
  private var inProcess: ProcessPool
  private let confirmer: SuiteRunner
  private let limits: GradingLimits
  /// The processor time that is left for all scenarios.
  private var remainingSeconds: Double

  /// The search that follows a runner's seeds; nil if its mode has none.
  package init?(after trusted: SuiteRunner, week: String) {
    guard trusted.mode.searches, let secret = trusted.mode.secret, let limits = trusted.mode.limits else {
      return nil
    }
    // The program sees these seeds, so they must reveal nothing about the trusted ones.
    runner = trusted.switched(to: .diagnosis(isSandboxed: trusted.mode.isSandboxed, limits: limits))
      .seeded(secret.number(for: [stableHash(week), stableHash("search")]))
    confirmer = runner.running(apart: true)
    inProcess = runner.makePool()
    self.limits = limits
    remainingSeconds = limits.searchProcessorTime / .seconds(1)
  }

  /// Adds the search's seeds to a result whose trusted seeds have passed. Running out of processor time costs no points.
  package mutating func search(after trusted: ScenarioResult) -> ScenarioResult {
    // `lab` and the program take turns, which is much faster on one processor than across two.
    OneProcessor.keep(number: 0) { searchHere(after: trusted) }
  }

  private mutating func searchHere(after trusted: ScenarioResult) -> ScenarioResult {
    let scenario = trusted.scenario
    if inProcess.processorSeconds > Self.maxSecondsForReuse { inProcess = runner.makePool() }
    let earlierSeconds = inProcess.processorSeconds
    let apart = runner.makePool()
    let whole = RunBudget.Allowance(limits)
    var allowance = whole
    let available = min(whole.processorSeconds, remainingSeconds)
    var (result, unconfirmed, used) = (trusted, 0, 0.0)
    let started = SuspendingClock.now
    // Each run of a scattered scenario has a process per node already, and does not repeat itself.
    for number in 0..<(scenario.isScattered ? max(0, scenario.seeds - trusted.seedsRun) : scenario.seeds) {
      let seed = scenario.seed(number, base: runner.baseSeed)
      let isSearched = !scenario.isScattered && unconfirmed < Self.maxUnconfirmed
      allowance.processorSeconds = available - used
      var run = SuiteRunner.SeedResult(outcome: .incomplete)
      if used < available {
        run = (isSearched ? runner : confirmer).runSeed(
          scenario, seed, isSearched ? inProcess : apart, within: allowance)
      }
      let needsConfirmation = isSearched && (Self.failures.contains(run.outcome) || run.outcome == .labError)
      if needsConfirmation { run = confirmer.runSeed(scenario, seed, apart, within: whole) }
      used = inProcess.processorSeconds - earlierSeconds + apart.processorSeconds
      guard run.outcome != .incomplete else {
        result.remark = "the search ran out of processor time after \(number) of \(scenario.seeds) seeds"
        break
      }
      result.seedsRun += 1
      if run.hasReachedSituation { result.seedsReached += 1 }
      result.virtualMilliseconds += run.virtualMilliseconds
      if Self.failures.contains(run.outcome) || run.outcome == .labError {
        (result.outcome, result.message, result.failingSeed) = (run.outcome, run.message, seed)
        (result.seedsFailed, result.pooled) = (1, nil)
        (result.violation, result.trapLocation) = (run.violation, run.trapLocation)
        result.isAuthorsMistake = run.isAuthorsMistake
        break
      }
      if needsConfirmation {
        unconfirmed += 1
        result.remark =
          unconfirmed == 1
          ? "1 seed failed in-process but not with a process per node. The nodes may share state"
          : "\(unconfirmed) seeds failed in-process but not with a process per node. The nodes may share state"
      }
    }
    remainingSeconds -= used
    result.wallMilliseconds += Int(started.duration(to: .now) / .milliseconds(1))
    return result
  }
}
