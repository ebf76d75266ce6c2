import Checkers
import Curriculum
import LabKit
import Runner

/// A few short runs of a stage that the original code passes. Changed code is tried on exactly these.
package struct StageSample {
  /// One seed of one scenario.
  package struct Run {
    /// The scenario.
    package let scenario: Scenario
    /// The seed.
    package let seed: UInt64
    fileprivate let events: Int
  }

  /// How much a change breaks. The less, the more its failure says about this stage.
  enum Damage: Comparable { case someScenarios, allScenarios, earlierStage }

  /// What changed code does in the runs.
  struct Verdict {
    /// Those that break a rule, the shortest first.
    let failures: [(run: Run, requirement: Requirement)]
    let damage: Damage
  }

  /// The work of one try is counted in events, so that the result does not depend on the machine.
  private static let maxEvents: Int = 24_000
  private static let maxEventsOfRun: Int = 12_000
  private static let maxRounds: Int = 4
  private static let maxEarlierScenarios: Int = 3
  /// A stuck run goes on until its deadline.
  private static let eventsOfWait: Int = 4_000

  /// Each round has at most one run per scenario.
  private var rounds: [[Run]] = []
  private var earlierRuns: [Run] = []
  private(set) var sites: Set<CodeMap.Site> = []
  /// The sites of the stages that this one builds on.
  private(set) var earlierSites: Set<CodeMap.Site> = []

  /// All runs of the stage.
  package var runs: [Run] { rounds.flatMap(\.self) }
  /// Whether the student's code runs as nodes, and not only as functions that a provided node calls.
  package var hasNodes: Bool { !sites.isEmpty }

  /// Runs the original code. Private scenarios, and those without a single run that can be repeated quickly, are left out.
  package init(
    _ stage: Stage, of suite: Suite, only ids: Set<String>? = nil, runner: SuiteRunner, seed: UInt64
  ) {
    func usable(_ stage: Stage) -> [Scenario] {
      stage.scenarios.filter { $0.isShrunk && !$0.isScattered && !$0.isPrivate && $0.pool == nil }
    }
    let pool = runner.makePool()
    var stream = RandomStream(seed: seed)
    var (scenarios, events) = (stream.shuffled(usable(stage).filter { ids?.contains($0.id) ?? true }), 0)
    for round in 0..<Self.maxRounds {
      var runs: [Run] = []
      for scenario in scenarios where events < Self.maxEvents {
        let own = scenario.seed(round, base: seed)
        let result = Self.run(scenario, own, runner, pool, limit: Self.maxEventsOfRun, hasSources: round == 0)
        guard result.outcome == .passed else {
          if result.outcome != .notExercised || result.eventsSeen > Self.maxEventsOfRun {
            scenarios.removeAll { $0.id == scenario.id }
          }
          continue
        }
        // Starting the nodes takes as long as some hundred events.
        events += result.eventsSeen + 300
        sites.formUnion(Self.sites(in: result.trace))
        runs.append(Run(scenario: scenario, seed: own, events: result.eventsSeen))
      }
      rounds.append(runs.sorted { $0.events < $1.events })
    }
    for earlier in suite.stages where stage.needs.contains(earlier.id) {
      for scenario in usable(earlier).prefix(Self.maxEarlierScenarios) {
        let result = Self.run(scenario, seed, runner, pool, limit: Self.eventsOfWait, hasSources: true)
        earlierSites.formUnion(Self.sites(in: result.trace))
        if result.outcome == .passed, earlierRuns.isEmpty {
          earlierRuns.append(Run(scenario: scenario, seed: seed, events: result.eventsSeen))
        }
      }
    }
  }

  /// Runs changed code up to the first round with a failure. Nil if it breaks no rule, or if it crashes or hangs.
  func verdict(of runner: SuiteRunner) -> Verdict? {
    let pool = runner.makePool()
    func result(of run: Run) -> SuiteRunner.SeedResult {
      Self.run(
        run.scenario, run.seed, runner, pool, limit: 2 * run.events + Self.eventsOfWait, hasSources: false)
    }
    for round in rounds {
      var failures: [(run: Run, requirement: Requirement, events: Int)] = []
      for run in round {
        let result = result(of: run)
        guard [.passed, .failed, .notExercised].contains(result.outcome) else { return nil }
        if let violation = result.violation {
          failures.append((run, violation.requirement, result.eventsSeen))
        }
      }
      // A budget teaches little, and a safety rule breaks nearer to its cause than a lack of progress.
      let telling = failures.filter { [.safety, .progress].contains($0.requirement.kind) }.sorted {
        ($0.requirement.kind == .safety ? 0 : 1, $0.events) < (
          $1.requirement.kind == .safety ? 0 : 1, $1.events
        )
      }
      guard !telling.isEmpty else { continue }
      let damage: Damage =
        earlierRuns.contains { result(of: $0).outcome == .failed }
        ? .earlierStage : round.count > 2 && failures.count == round.count ? .allScenarios : .someScenarios
      return Verdict(failures: telling.map { ($0.run, $0.requirement) }, damage: damage)
    }
    return nil
  }

  private static func run(
    _ scenario: Scenario, _ seed: UInt64, _ runner: SuiteRunner, _ pool: ProcessPool, limit: Int,
    hasSources: Bool
  ) -> SuiteRunner.SeedResult {
    var limited = Alterations()
    limited.eventLimit = EventLimit(limit)
    return runner.runSeed(
      scenario, seed, pool, recording: hasSources ? .traceWithSources : .nothing, alterations: limited)
  }

  private static func sites(in trace: [UInt8]) -> Set<CodeMap.Site> {
    var (reader, found) = (TraceReader(), [String: Set<Int>]())
    try? reader.read(trace) { _, record in
      if case .source(let file, let line) = record { found[file, default: []].insert(line) }
    }
    return Set(
      found.filter { !$0.key.hasPrefix("LabKit/") }.flatMap { file, lines in
        lines.map { CodeMap.Site(file: String(file.split(separator: "/").last ?? ""), line: $0) }
      })
  }
}
