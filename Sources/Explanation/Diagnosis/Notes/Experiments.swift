import LabKit
import Runner

/// Runs a failing program again, to test a guess about its failure before a screen shows it.
public struct Experiments {
  /// Whether the failure goes away with an intervention.
  package let prevents: (Intervention) -> Bool
  /// The shapes of the fields that a restart loses in a seed that passes; nil if no such seed was found.
  package let volatileFields: () -> Set<String>?

  /// Confirms no guess, so that a picture has only the notes that need no test.
  public static var none: Experiments { Experiments(prevents: { _ in false }, volatileFields: { nil }) }

  /// A run that fails so much later, or after a later crash, has got past the failure, and met the same mistake again.
  private static let minDelayMilliseconds: Int = 1_000
  private static let maxSeeds: Int = 6
  private static let maxEventsOfSeed: Int = 8_000
  /// How many handlers before and after a seed's first restart are inspected.
  private static let inspectedHandlers: Int = 300

  /// Creates experiments with known results.
  package init(prevents: @escaping (Intervention) -> Bool, volatileFields: @escaping () -> Set<String>?) {
    self.prevents = prevents
    self.volatileFields = volatileFields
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
    var volatile: Set<String>??
    volatileFields = {
      if volatile == nil { volatile = .some(Self.volatileFields(of: scenario, base: seed, runner, pool)) }
      return volatile ?? nil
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

  private static func volatileFields(
    of scenario: Scenario, base: UInt64, _ runner: SuiteRunner, _ pool: ProcessPool
  )
    -> Set<String>?
  {
    var limited = Alterations()
    limited.eventLimit = EventLimit(maxEventsOfSeed)
    for seed in (1...maxSeeds).map({ SuiteRunner.seed($0, base: base) }) {
      let run = runner.runSeed(scenario, seed, pool, recording: .trace, alterations: limited)
      guard run.outcome == .passed, let restart = firstRestart(in: run.trace) else { continue }
      limited.eventLimit = EventLimit(restart + inspectedHandlers)
      let inspected = runner.inspect(
        scenario, seed: seed, alterations: limited, from: max(0, restart - inspectedHandlers))
      var (paths, latest, lost) = ([Int: Set<String>](), [Int: Set<String>](), Set<String>())
      for handler in inspected.inspection?.handlers ?? [] {
        let changed = Set(handler.fields.map(\.path))
        // Only a start reports the whole disk again. A crash in the previous handler loses even what is persisted.
        if handler.disk != nil {
          let older = changed.intersection(paths[handler.node] ?? []).subtracting(latest[handler.node] ?? [])
          lost.formUnion(older.map { FieldPath($0).shape })
        }
        paths[handler.node, default: []].formUnion(changed)
        latest[handler.node] = changed
      }
      return lost
    }
    return nil
  }

  /// How many events come before the first restart.
  private static func firstRestart(in trace: [UInt8]) -> Int? {
    var (reader, events, first) = (TraceReader(), 0, Int?.none)
    try? reader.read(trace) { _, record in
      if case .started(_, 2...) = record { first = first ?? events }
      if record.isEvent { events += 1 }
    }
    return first
  }
}
