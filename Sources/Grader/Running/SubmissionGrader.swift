import Foundation
import Intake
import LabKit
import Platform
import Records
import Reports
import Runner

/// Grades one submission: builds it, runs each scenario with its nodes apart, and writes down what came of it.
public struct SubmissionGrader {
  /// What may be spent on one submission.
  public struct Limits: Sendable {
    /// Of running, after the build. What has not ended by then is exhausted.
    public let runningSeconds: Int
    /// Of one scenario: a bug that makes its runs long takes no time, and so no points, from the others.
    public let scenarioSeconds: Int
    /// A program that has hung in so many scenarios, and passed none, is not waited for in the others.
    public var hangingScenarios = 5
    /// Of the process that grades it. All that a student's code can bring about ends long before; one that takes longer hangs.
    public var graderSeconds: Int { 3_600 + 2 * runningSeconds + searchSeconds }
    /// Of the search for failing seeds, in addition to `runningSeconds`. One scenario gets at most a fifth of it.
    public let searchSeconds = 900

    /// Several times what the slowest scenarios take of a correct program on a busy machine.
    ///
    /// - Parameter seeds: how many an ordinary scenario runs.
    public init(seeds: Int) {
      scenarioSeconds = 20 + 2 * seeds
      runningSeconds = 10 * scenarioSeconds
    }
  }

  public let bench: GradingBench
  public let terms: GradingTerms
  public let limits: Limits

  private var suite: Suite { bench.suite }

  public init(bench: GradingBench, terms: GradingTerms) {
    self.bench = bench
    self.terms = terms
    limits = Limits(seeds: terms.seeds)
  }

  /// Grades the files of an attempt that has begun, and ends it.
  ///
  /// - Throws: `LabError` where scenarios ended in an error in lab. What came of the others is written down all
  ///   the same.
  public func grade(_ attempt: OpenAttempt, at digest: String, in gradebook: Gradebook) throws {
    let (end, errors) = try grade(gradebook.files(of: digest), after: attempt.takenOver) {
      try gradebook.record($0, attempt: attempt)
    }
    try gradebook.finish(attempt, end)
    if !errors.isEmpty { throw LabError(errors.joined(separator: "\n")) }
  }

  /// Builds and runs some files, and passes on each scenario's score as soon as it is known.
  ///
  /// - Parameter earlier: The scores of an interrupted attempt. These scenarios do not run again.
  /// - Returns: How the attempt ended, and the errors in lab.
  func grade(
    _ sources: [String: Data], after earlier: [ScenarioRecord] = [], record: (ScenarioRecord) throws -> Void
  ) throws -> (end: AttemptEnd, errors: [String]) {
    let started = SuspendingClock.now
    func end(_ outcome: Outcome, _ message: String?, _ remarks: [String] = [], built: Duration) -> AttemptEnd
    {
      AttemptEnd(
        outcome: outcome.rawValue, message: message, remarks: remarks,
        buildMilliseconds: Int(built / .milliseconds(1)),
        wallMilliseconds: Int((SuspendingClock.now - started) / .milliseconds(1)))
    }
    do {
      return try bench.withProgram(of: sources) { program in
        let built = SuspendingClock.now - started
        let (outcomes, remarks, errors) = try run(program.path, after: earlier, record: record)
        return (
          end(
            Outcome.combined(outcomes), nil, program.forbiddenUses.map(\.description) + remarks, built: built),
          errors
        )
      }
    } catch let failure as BuildFailure {
      let errors = failure.errors.isEmpty ? ["the compiler printed no message"] : failure.errors
      return (
        end(.didNotBuild, errors.prefix(20).joined(separator: "\n"), built: SuspendingClock.now - started), []
      )
    }
  }

  /// Runs what an interrupted attempt has left to do.
  ///
  /// - Returns: The outcomes of all scenarios that count, what the instructor should see, and the errors in lab.
  private func run(
    _ program: String, after earlier: [ScenarioRecord], record: (ScenarioRecord) throws -> Void
  ) throws -> (outcomes: [Outcome], remarks: [String], errors: [String]) {
    let secret = try SecretKey(terms.key)
    var runner = Self.runner(for: program, in: suite, secret, isSandboxed: bench.isSandboxed)
    let search = SeedSearch(program: program, suite: suite, secret: secret, isSandboxed: bench.isSandboxed)
    var searchTime = Duration.seconds(limits.searchSeconds)
    var deadline = SuspendingClock.now + .seconds(limits.runningSeconds)
    let done = Dictionary(earlier.map { ($0.scenario, $0) }) { $1 }
    var outcomes: [Outcome] = []
    var remarks: [String] = []
    var errors: [String] = []
    for stage in terms.stages {
      var isWritten = true
      let before = outcomes.count
      func count(_ outcome: Outcome) {
        // Nothing further in a stage can run before its function is written. A bonus has parts that need no other.
        isWritten = outcome != .notImplemented || stage.isBonus
        if !stage.isBonus || outcome != .notImplemented { outcomes.append(outcome) }
      }
      for scenario in stage.scenarios {
        if let before = done[scenario.id] {
          count(Outcome(rawValue: before.outcome) ?? .labError)
          continue
        }
        var result = ScenarioResult(scenario: scenario, outcome: .notImplemented)
        if outcomes.count >= limits.hangingScenarios, outcomes.allSatisfy({ $0 == .hung }) {
          result.outcome = .hung
          result.message = "not run: the program has hung in all scenarios before"
        } else if isWritten {
          let end = min(deadline, .now + .seconds(limits.scenarioSeconds))
          runner.deadline = end
          result = runner.run(scenario, seeds: scenario.seeds(whereOthersRun: terms.seeds))
          if result.outcome == .passed || result.outcome == .notExercised, SuspendingClock.now > end {
            result.outcome = .exhausted
            result.message =
              end < deadline
              ? "it has used the \(limits.scenarioSeconds) s that a scenario may run"
              : "the submission has used the \(limits.runningSeconds) s that it may run"
          }
          if terms.searchesAllSeeds, result.outcome == .passed || result.pooled != nil {
            let started = SuspendingClock.now
            let finding = search.search(
              after: result, until: started + min(searchTime, .seconds(limits.searchSeconds / 5)))
            result = finding.result
            if let remark = finding.remark { remarks.append(remark) }
            searchTime -= started.duration(to: .now)
            deadline += started.duration(to: .now)
          }
        }
        count(result.outcome)
        if result.outcome == .labError { errors.append("\(scenario.id): \(result.message ?? "no message")") }
        try record(ScenarioRecord(result, in: stage))
      }
      guard outcomes[before...].contains(.passed) else { continue }
      if let remark = comparison(in: stage, runner) { remarks.append(remark) }
    }
    return (outcomes, remarks, errors)
  }

  /// Runs code that nobody trusts: nodes apart, in sandboxes, with a fresh process for each of their boots.
  package static func runner(
    for program: String, in suite: Suite, _ secret: SecretKey, isSandboxed: Bool = true
  ) -> SuiteRunner {
    var runner = SuiteRunner(program: program, baseSeed: secret.number(for: [stableHash(suite.week)]))
    runner.workers = 1
    runner.isApart = true
    runner.isSandboxed = isSandboxed
    runner.secret = secret
    runner.kept = KeptPools()
    return runner
  }

  /// Runs a seed that scores nothing in one process and apart. Where the traces part, the nodes may share something: it is for
  /// the instructor to see, for there are innocent reasons.
  private func comparison(in stage: Stage, _ runner: SuiteRunner) -> String? {
    var runner = runner
    // Nodes that are told other random numbers do other things.
    runner.secret = nil
    runner.kept = nil
    runner.baseSeed = .random(in: .min ... .max)
    guard let scenario = stage.scenarios.first(where: { !$0.isScattered && $0.pool == nil }) else {
      return nil
    }
    let result = runner.run(scenario, seeds: 1)
    guard result.outcome == .passed, let sample = result.sample else { return nil }
    switch IsolationCheck(runner).finding(for: scenario, seed: sample.seed, digest: sample.digest) {
    case .nonDeterministic(let message, _): return "\(scenario.id): \(message)"
    case .hashOrder(let message): return "\(scenario.id): \(message)"
    case nil: return nil
    }
  }
}
