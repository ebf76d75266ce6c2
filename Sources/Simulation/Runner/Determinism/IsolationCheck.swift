import Dispatch
import Foundation
import Localization

/// Runs one seed in other ways than the suite did, and says what differs and why.
///
/// The same seed must give the same trace in one process and in several, in a fresh process and in a used one. Where
/// it does not, a node reads a clock or the system's random source, or shares state with another node or with an
/// earlier run. The order of sets and dictionaries is told apart from these: it differs between processes for a
/// correct node as well, and costs no points.
public struct IsolationCheck: Sendable {
  /// What a check found.
  public enum Finding: Sendable, Equatable {
    /// Two runs of one seed differ through the node's own fault.
    case nonDeterministic(Text, parting: TraceDivergence?)
    /// Two runs differ by the order in which a set or dictionary is gone through.
    case hashOrder(Text)
  }

  private let runner: SuiteRunner

  /// `runner` has the program, and says whether the ordinary runs were together or apart.
  public init(_ runner: SuiteRunner) { self.runner = runner }

  private enum Way {
    case together, apart
    /// Apart, with random hashing.
    case scattered
    /// Apart, with a new process for every boot.
    case freshBoots
  }

  private func run(
    _ scenario: Scenario, _ seed: UInt64, _ way: Way, recording: Recording = .nothing, attempt: Int = 1,
    mayReuse: Bool = false
  )
    -> SuiteRunner.SeedResult
  {
    let isApart = way != .together && !scenario.isSelfChecked
    let runner = runner.running(apart: isApart, hasFreshBoots: way == .freshBoots).forAttempt(attempt)
    let isRandom = way == .scattered
    let pool =
      mayReuse
      ? runner.reusablePool(usesRandomHashing: isRandom) : runner.makePool(usesRandomHashing: isRandom)
    return runner.runSeed(scenario, seed, pool, recording: recording)
  }

  /// Checks a seed that passed, with the digest that its trace had then. Nil if all is well.
  public func finding(for scenario: Scenario, seed: UInt64, digest: UInt64) -> Finding? {
    let digest = comparable(digest, scenario, seed)
    let others = Results(2)
    // What the suite ran together is run apart, and the other way round.
    let other: Way = runner.isApart ? .together : .apart
    @Sendable func runOther(_ number: Int) {
      others[number] = run(scenario, seed, number == 0 ? other : .scattered, mayReuse: true)
    }
    // A program ends with the thread that started it, so those that are kept must start on this one.
    if runner.mode.isSequential {
      (0..<2).forEach(runOther)
    } else {
      DispatchQueue.concurrentPerform(iterations: 2, execute: runOther)
    }
    guard let way = others[0], let scattered = others[1] else { return nil }
    // An error in lab is no evidence against anyone.
    guard way.outcome != .labError, scattered.outcome != .labError else { return nil }
    if way.digest == digest && scattered.digest == digest { return nil }
    return cause(scenario, seed, digest)
  }

  /// Checks a seed that passed as the grader runs it: every boot has a new process. Nil if all is well.
  package func findingOfFreshBoots(in scenario: Scenario, seed: UInt64, digest: UInt64) -> Finding? {
    guard !runner.mode.hasFreshBoots, !scenario.isSelfChecked, !scenario.isScattered else { return nil }
    let fresh = run(scenario, seed, .freshBoots)
    guard ![.passed, .notExercised, .undecided, .labError].contains(fresh.outcome) else { return nil }
    if let cause = cause(scenario, seed, digest), case .nonDeterministic = cause { return cause }
    let lines: [Text] = [
      "This seed fails when every boot has a new process, as in grading:", end(fresh),
      "To see that run: lab test \(scenario.id) --apart --seed \("0x" + String(seed, radix: 16)) --seeds 1",
    ]
    return .nonDeterministic(lines.joined(by: "\n"), parting: nil)
  }

  /// The digest that a run of the suite has without fresh boots.
  private func comparable(_ digest: UInt64, _ scenario: Scenario, _ seed: UInt64) -> UInt64 {
    runner.mode.hasFreshBoots ? run(scenario, seed, .apart).digest : digest
  }

  /// Checks that a seed that failed fails again in the same way. Nil if it does.
  public func findingOfRepetition(of scenario: Scenario, seed: UInt64, digest: UInt64) -> Finding? {
    let way: Way = runner.isApart ? .apart : .together
    let again = run(scenario, seed, runner.mode.hasFreshBoots ? .freshBoots : way)
    if again.digest == digest || again.outcome == .labError { return nil }
    return cause(scenario, seed, comparable(digest, scenario, seed))
  }

  // MARK: Causes

  /// Finds out why runs of one seed differ, by running it again in each way.
  private func cause(_ scenario: Scenario, _ seed: UInt64, _ digest: UInt64) -> Finding? {
    let ordinary: Way = runner.isApart ? .apart : .together
    let once = run(scenario, seed, ordinary, recording: .trace)
    let twice = run(scenario, seed, ordinary, recording: .trace, attempt: 2)
    if once.digest != twice.digest {
      let parting = parting(once, "first", twice, "second", of: scenario)
      return finding(runner.runtime.unrepeatedRunAdvice, parting, once, twice)
    }
    let apart = ordinary == .apart ? once : run(scenario, seed, .apart, recording: .trace)
    // A set of two has few orders: one run may well hit the same one.
    let scattered = (1...4).lazy.map { run(scenario, seed, .scattered, recording: .trace, attempt: $0) }
      .first { $0.digest != apart.digest }
    let together = ordinary == .together ? once : run(scenario, seed, .together, recording: .trace)
    if scattered == nil, together.digest != apart.digest {
      let parting = parting(together, "one process", apart, "process per node", of: scenario)
      return finding(
        """
        The nodes share state: they behave differently in one process than in a process each. Keep all of a node's \
        state in its own fields, without globals, locks or shared classes.
        """, parting, together, apart)
    }
    if once.digest != digest { return remembering(scenario, seed, once, ordinary) }
    guard let scattered else { return nil }
    let place = [runner.firstOrderDependence(in: scenario, seed: seed)].compactMap(\.self)
    let difference = words(parting(apart, "one order", scattered, "another", of: scenario), apart, scattered)
    let collection = runner.runtime.terms.unorderedCollection
    return .hashOrder(
      """
      A node's behaviour depends on the order of \(collection), which differs in every process. Sort it before \
      you iterate. The order alone costs no points.
      \((place + [difference]).joined(by: "\n"))
      """)
  }

  /// A fresh process repeats itself, a used one did something else: the program remembers an earlier run.
  private func remembering(
    _ scenario: Scenario, _ seed: UInt64, _ fresh: SuiteRunner.SeedResult, _ way: Way
  ) -> Finding {
    let runner = runner.running(apart: way != .together)
    let pool = runner.makePool()
    var used = fresh
    for number in 1...3 where used.digest == fresh.digest {
      _ = runner.runSeed(scenario, SuiteRunner.seed(number, base: ~seed), pool)
      used = runner.runSeed(scenario, seed, pool, recording: .trace)
    }
    let introduction: Text =
      """
      The program remembers earlier runs: this seed does something else in a process that has run other seeds. \
      Keep all that a node knows in its fields, without globals.
      """
    guard used.digest != fresh.digest else { return .nonDeterministic(introduction, parting: nil) }
    return finding(introduction, parting(fresh, "fresh", used, "used", of: scenario), fresh, used)
  }

  private func finding(
    _ introduction: Text, _ parting: TraceDivergence?, _ first: SuiteRunner.SeedResult,
    _ second: SuiteRunner.SeedResult
  ) -> Finding {
    var parting = parting
    parting?.introduction = introduction
    return .nonDeterministic(
      [introduction, words(parting, first, second)].joined(by: "\n"), parting: parting)
  }

  private func parting(
    _ first: SuiteRunner.SeedResult, _ firstName: Text, _ second: SuiteRunner.SeedResult,
    _ secondName: Text, of scenario: Scenario
  ) -> TraceDivergence? {
    try? TraceDivergence(
      between: first.trace, named: firstName, and: second.trace, named: secondName, of: scenario)
  }

  private func words(
    _ parting: TraceDivergence?, _ first: SuiteRunner.SeedResult, _ second: SuiteRunner.SeedResult
  ) -> Text {
    parting?.text
      ?? "Their traces are the same, but their results differ: \(end(first)); \(end(second))"
  }

  private func end(_ result: SuiteRunner.SeedResult) -> Text { result.message ?? result.outcome.words }

  /// Results of runs at once, each written by one of them.
  private final class Results: @unchecked Sendable {
    // Every access holds the lock.
    private let lock = NSLock()
    private var results: [SuiteRunner.SeedResult?]
    init(_ count: Int) { results = Array(repeating: nil, count: count) }
    subscript(number: Int) -> SuiteRunner.SeedResult? {
      get { lock.withLock { results[number] } }
      set { lock.withLock { results[number] = newValue } }
    }
  }
}
