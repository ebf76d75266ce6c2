import Checkers
import Platform
import Runner

/// How reliably the seeds of `lab test` catch a mutant, and with which checks.
struct MutantEvidence: Sendable {
  /// A bug that fails fewer seeds than this on average passes in about 2 % of the runs, or more.
  static let enoughFailures: Int = 4

  /// The scenario that failed first.
  private(set) var first: ScenarioResult
  /// The seeds that ran, from that scenario on.
  private(set) var seedsRun: Int
  /// The seeds among them that did not pass.
  private(set) var failures: Int = 1
  /// Whether a check found one of these failures, rather than the program's end.
  private(set) var isCaughtByCheck: Bool
  /// The ids of the checks that it broke.
  private(set) var brokenChecks: Set<String>
  /// The first error in the checks that a later seed met.
  private(set) var error: Text?

  /// Whether the mutant would pass in some runs.
  var isNarrow: Bool { isCaughtByCheck && failures < Self.enoughFailures }

  /// Continues after a first failure with the remaining seeds of the scenarios, until enough have failed.
  init(after first: ScenarioResult, in scenarios: [Scenario], _ runner: SuiteRunner) {
    self.first = first
    seedsRun = first.seedsRun
    isCaughtByCheck = first.outcome == .failed
    brokenChecks = first.violation?.checks ?? []
    // Each of these seeds would take as long as the time limit.
    guard ![.hung, .exhausted].contains(first.outcome) else { return }
    let pool = runner.makePool()
    addSimilarSeeds(to: first.failingSeed ?? 0, of: first.scenario, runner, pool)
    for scenario in scenarios.drop(while: { $0.id != first.scenario.id }) {
      let start = scenario.id == first.scenario.id ? first.seedsRun : 0
      for number in (0..<scenario.seeds).dropFirst(start) where failures < Self.enoughFailures {
        let seed = scenario.seed(number, base: runner.baseSeed)
        if add(runner.runSeed(scenario, seed, pool)), failures < Self.enoughFailures {
          addSimilarSeeds(to: seed, of: scenario, runner, pool)
        }
      }
    }
  }

  /// A scenario may have only one seed with an outage or an extreme. That is enough for a bug that every such seed finds.
  private mutating func addSimilarSeeds(
    to seed: UInt64, of scenario: Scenario, _ runner: SuiteRunner, _ pool: ProcessPool
  ) {
    let similar = (1..<Self.enoughFailures).map { scenario.seed($0, like: seed) }
    var repeated = self
    if similar.allSatisfy({ repeated.add(runner.runSeed(scenario, $0, pool)) }) { self = repeated }
  }

  /// Returns whether the seed has failed.
  private mutating func add(_ result: SuiteRunner.SeedResult) -> Bool {
    seedsRun += 1
    if result.outcome == .labError { error = error ?? result.message }
    guard ![.passed, .notExercised, .labError].contains(result.outcome) else { return false }
    failures += 1
    isCaughtByCheck = isCaughtByCheck || result.outcome == .failed
    brokenChecks.formUnion(result.violation?.checks ?? [])
    return true
  }

  /// What an author should know about this mutant.
  func warnings(about name: String) -> [String] {
    let crashed =
      "no check caught the mutant \(name). Its only outcome is \"\(first.outcome.words.english)\", "
      + "so it may have a typing mistake: \(reason)"
    let narrow =
      "the mutant \(name) fails only \(failures.counted("seed")), so some runs will miss its bug. "
      + "Add a script that aims at it."
    return [
      isCaughtByCheck ? nil : crashed, isNarrow ? narrow : nil,
      error.map { "with the mutant \(name), the checks end with an error: \($0.english)" },
    ].compactMap(\.self)
  }

  private var reason: Substring { first.message?.english.split(separator: "\n").first ?? "" }
}

extension Violation {
  /// The ids of the checks that this shows to be able to fail.
  var checks: Set<String> { Set([requirement.id, provokingCheck].compactMap(\.self)) }
}
