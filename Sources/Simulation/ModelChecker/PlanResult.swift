import Localization
import Runner

/// How the search of one plan ended.
package struct PlanResult: Sendable {
  /// The four outcomes, the most important first.
  package enum Outcome: String, Sendable, Encodable, CaseIterable {
    case violated, stopped, notExercised, complete
  }

  /// A run that breaks a requirement, as the engine has confirmed it.
  package struct Counterexample: Sendable {
    /// The steps after the nodes' first starts.
    package let steps: Int
    /// Makes the stage's replay scenario run it.
    package let alterations: Alterations
    /// The engine's run, with its trace.
    package let run: SuiteRunner.SeedResult
  }

  /// The plan, with the bounds that were used.
  package let plan: SearchPlan
  /// How it ended.
  package var outcome: Outcome = .stopped
  /// Why it stopped, or what it never reached.
  package var reason: Text?
  /// The distinct states of the last search that ran.
  package var states: Int = 0
  /// Every run of up to this many steps from that search's start was checked.
  package var depth: Int = 0
  /// How many pairs of state and event the program was asked about.
  package var handlerCalls: Int = 0
  /// The wall-clock time of the search.
  package var milliseconds: Int = 0
  /// The most memory that `lab` and the program were seen to use.
  package var residentBytes: Int = 0
  /// The requests that a project's workload chose.
  package var requests: [Text] = []
  /// Set if it is violated.
  package var counterexample: Counterexample?
}
