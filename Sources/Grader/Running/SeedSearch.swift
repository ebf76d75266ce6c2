import LabKit
import Runner

/// Runs as many seeds as `lab test` does, so that grading finds the bugs that only rare seeds show.
///
/// The search runs in-process, which is fast. It is not trusted, because there the student's program runs the engine and
/// writes the trace. So a seed fails only if it fails again with a process per node, and a program that lies in the
/// search can at most hide a failure that the trusted seeds missed too.
package struct SeedSearch {
  /// What the search of one scenario found.
  package struct Finding {
    /// The scenario's result, with the search's seeds added.
    package let result: ScenarioResult
    /// What the instructor should know, and costs no points.
    package let remark: String?
  }

  /// After this many failures that are not confirmed, the rest of a scenario's seeds run with a process per node.
  private static let maxUnconfirmed = 3
  private static let failures: Set<Outcome> = [
    .failed, .crashed, .hung, .exited, .exhausted, .notImplemented,
  ]

  private let runner: SuiteRunner
  private let inProcess: ProcessPool
  private let apart: ProcessPool

  package init(program: String, suite: Suite, secret: SecretKey, isSandboxed: Bool) {
    // The program sees these seeds, so they must reveal nothing about the trusted ones.
    var runner = SuiteRunner(
      program: program, baseSeed: secret.number(for: [stableHash(suite.week), stableHash("search")]))
    runner.isSandboxed = isSandboxed
    runner.isUntrusted = true
    self.runner = runner
    inProcess = runner.makePool()
    apart = runner.makePool()
  }

  /// Searches a scenario whose trusted seeds have passed. Reaching the deadline costs no points.
  package func search(after trusted: ScenarioResult, until deadline: SuspendingClock.Instant) -> Finding {
    let scenario = trusted.scenario
    var runner = runner
    runner.deadline = deadline
    var confirmer = runner
    confirmer.isApart = true
    var result = trusted
    var unconfirmed = 0
    var remark: String?
    let started = SuspendingClock.now
    // Each run of a scattered scenario has a process per node already, and does not repeat itself.
    for number in 0..<(scenario.isScattered ? max(0, scenario.seeds - trusted.seedsRun) : scenario.seeds) {
      let seed = SuiteRunner.seed(number, base: runner.baseSeed)
      let isSearched = !scenario.isScattered && unconfirmed < Self.maxUnconfirmed
      var run =
        isSearched ? runner.runSeed(scenario, seed, inProcess) : confirmer.runSeed(scenario, seed, apart)
      let needsConfirmation = isSearched && ![.passed, .notExercised, .undecided].contains(run.outcome)
      if needsConfirmation { run = confirmer.runSeed(scenario, seed, apart) }
      guard SuspendingClock.now < deadline else {
        remark = "the search ran out of time after \(number) of \(scenario.seeds) seeds"
        break
      }
      result.seedsRun += 1
      result.virtualMilliseconds += run.virtualMilliseconds
      if Self.failures.contains(run.outcome) {
        (result.outcome, result.message, result.failingSeed) = (run.outcome, run.message, seed)
        (result.seedsFailed, result.pooled) = (1, nil)
        break
      }
      if needsConfirmation {
        unconfirmed += 1
        remark =
          "\(unconfirmed.counted("seed")) failed in-process but not with a process per node. The nodes may share state"
      }
    }
    result.wallMilliseconds += Int(started.duration(to: .now) / .milliseconds(1))
    return Finding(result: result, remark: remark.map { "\(scenario.id): \($0)" })
  }
}
