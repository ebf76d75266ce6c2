import Localization
import Platform
import Runner
import Synchronization

/// Runs a stage's plans against a built program, and confirms each counterexample in the engine.
package struct StageExplorer: Sendable {
  /// The default of `maxStates`.
  package static let defaultMaxStates: Int = 5_000_000
  /// The default of `maxMebibytes`.
  package static let defaultMaxMebibytes: Int = 2_048

  /// The stage's plans and monitor.
  package let exploration: Exploration
  /// The scenario that replays counterexamples.
  package let scenario: Scenario
  /// A search stops before it would store more states.
  package var maxStates: Int = defaultMaxStates
  /// A search stops once `lab` and the program use this much memory.
  package var maxMebibytes: Int = defaultMaxMebibytes
  /// Told about ten times per second.
  package var progress: @Sendable (_ states: Int, _ depth: Int) -> Void = { _, _ in }
  private let runner: SuiteRunner

  /// Creates an explorer. The runner's seed chooses a project's requests.
  package init(_ exploration: Exploration, replayedBy scenario: Scenario, runner: SuiteRunner) {
    self.exploration = exploration
    self.scenario = scenario
    self.runner = runner
  }

  /// Searches one plan.
  package func explore(_ plan: SearchPlan) throws -> PlanResult {
    let start = ContinuousClock.now
    let shared = Mutex(PlanSearch(plan, by: self))
    let searching = Scenario(
      scenario.id, scenario.title, points: 0, program: scenario.program, clusterSizes: [plan.members],
      spareNodes: scenario.spareNodes
    ) { trial in try shared.withLock { try $0.run(trial) } }
    let ended = runner.runSeed(searching, runner.baseSeed, runner.makePool())
    Interrupt.stopHereIfPending()
    let search = shared.withLock { $0 }
    var result = search.result
    result.milliseconds = Int((ContinuousClock.now - start) / .milliseconds(1))
    switch ended.outcome {
    case .passed: break
    case .labError: throw LabError(translatable: ended.message ?? "")
    default:
      (result.outcome, result.reason) = (
        ended.outcome == .notExercised ? .notExercised : .stopped, ended.message
      )
    }
    guard let found = search.found else { return result }
    var alterations = Alterations()
    (alterations.nodes, alterations.script) = (plan.members, found.script)
    let run = runner.replay(scenario, seed: runner.baseSeed, recorded: .failed, alterations: alterations)
    if run.outcome.exitCode == 1 {
      result.outcome = .violated
      result.counterexample = PlanResult.Counterexample(
        steps: found.steps, alterations: alterations, run: run)
    } else {
      result.reason =
        found.trouble
        ?? "It found a violation that did not happen again in the simulator. Does a node depend on a global, or on the order of a set?"
    }
    return result
  }
}
