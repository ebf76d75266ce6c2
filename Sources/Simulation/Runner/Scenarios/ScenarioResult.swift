import Checkers

/// What became of one scenario over its seeds.
public struct ScenarioResult: Sendable {
  public let scenario: Scenario
  public var outcome: Outcome
  public var seedsRun = 0
  public var seedsFailed = 0
  /// How many seeds reached the scenario's situation.
  public var seedsReached: Int = 0
  public var failingSeed: UInt64?
  /// A seed in which what the scenario waits for did not come about, if it never did.
  public var idleSeed: UInt64?
  public var nodeCount = 0
  public var message: Text?
  /// What the failing seed violated, if a checker ended it.
  public var violation: Violation?
  /// The requirement that was broken, by the failing seed or by all seeds together.
  public var requirement: Requirement? {
    guard outcome == .failed else { return nil }
    return violation?.requirement ?? (pooled == nil ? nil : scenario.pool?.requirement)
  }
  /// The line of the student's code that trapped in the failing seed, if it is known.
  package var trapLocation: String?
  /// Whether the outcome `labError` comes from an exercise's own files.
  package var isAuthorsMistake: Bool = false
  /// The outcome, for a person.
  package var outcomeText: Text { outcome.text(isAuthorsMistake: isAuthorsMistake) }
  /// What the seeds have counted and noted.
  package var tally = Tally()
  public var virtualMilliseconds = 0
  public var wallMilliseconds = 0
  public var calls = 0
  /// A seed that passed, with its trace's digest: the last one, whose process had run others before.
  public var sample: (seed: UInt64, digest: UInt64)?
  /// One of the first seeds that passed with restarts, and its trace's digest.
  package var restartSample: (seed: UInt64, digest: UInt64)?
  /// The worst of what was measured against a bound, where the runner keeps it.
  public var measurements: [BoundedQuantity] = []
  /// What the seeds exercised, where the runner keeps it.
  public var coverage = Coverage()
  /// The digest of the failing seed's trace.
  public var failingDigest: UInt64 = 0
  /// Whether it was skipped after its first seeds, because it passed last time and another scenario has failed.
  public var isPostponed: Bool = false
  /// How many events the failing seed has.
  public var failingEvents: Int = 0
  /// Whether a nemesis drew the failing seed's faults, and not a script.
  public var hasRandomFaults: Bool = false
  /// Whether any fault came before the failure.
  public var hasFaults: Bool = false
  /// Where two runs of the failing seed part, if it is not deterministic.
  public var parting: TraceDivergence?
  /// Whether only unoptimised code has hung. That is not yet a verdict, because the grader runs optimised code.
  package var isUnconfirmedHang: Bool = false
  /// What costs no points and should be known: a hint at the order of a set, or at seeds that were left out.
  public var remark: Text?
  /// Whether the student's code called `print`.
  public var hasPrinted = false
  /// The seed whose run is worth a look.
  public var seedToShow: UInt64? { failingSeed ?? idleSeed }
  /// The remark with the scenario that it came up in.
  public var namedRemark: Text? { remark.map { "\(scenario.id): \($0)" } }

  /// What all seeds came to together, if they were judged together.
  public var pooled: Pool.Verdict?

  /// Whether only a few seeds ran, which earn no points.
  public var isProvisional: Bool = false

  public var points: Int {
    guard !isProvisional else { return 0 }
    return outcome == .passed ? scenario.points : pooled?.points ?? 0
  }

  public init(scenario: Scenario, outcome: Outcome) {
    self.scenario = scenario
    self.outcome = outcome
  }
}
