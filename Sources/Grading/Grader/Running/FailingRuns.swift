import CourseFolder
import Curriculum
import Diagnosis
import Foundation
import GradebookDatabase
import Languages
import Platform
import Runner
import SharedRecords
import Shrinking
import WeekDiagrams

/// Finds for each scenario that a submission did not pass a run that shows its student why.
public struct FailingRuns {
  private let bench: GradingBench
  /// The key that the attempt's seeds came from.
  private let secret: SecretKey

  public init(bench: GradingBench, key: SeedKey) throws {
    self.bench = bench
    secret = try SecretKey(key)
  }

  /// The failing runs of an attempt, made anew from the sources that it was about.
  public func runs(of attempt: FinishedAttempt, sources: [String: Data]) throws -> [ReleasedRun] {
    let scenarios = Dictionary(
      uniqueKeysWithValues: bench.suite.stages.flatMap(\.scenarios).map { ($0.id, $0) })
    return try bench.withProgram(of: sources) { program in
      try attempt.scores.compactMap { score in
        guard Self.explain(score), let scenario = scenarios[score.scenario], let seed = score.failingSeed
        else {
          return nil
        }
        return try run(of: scenario, like: score, seed: seed, program.path)
      }
    }
  }

  /// Whether there is a run to show of how a scenario ended. Of what is not written yet there is none.
  public static func explain(_ score: ScenarioRecord) -> Bool {
    let silent: [Outcome] = [
      .passed, .notImplemented, .notExercised, .undecided, .incomplete, .labError, .skipped,
    ]
    return score.failingSeed != nil && !silent.map(\.rawValue).contains(score.outcome)
  }

  /// How many seeds are tried until one fails where a student runs it, and how long.
  private static let mostTries = 40
  private static let patience = Duration.seconds(10)
  /// Of a longer run no picture is made.
  private static let mostHandlers = 1_000_000

  /// The nodes of a graded run are told random numbers that a student's are not. So the same seed may pass there, and another
  /// one shows the same.
  private func run(
    of scenario: Scenario, like score: ScenarioRecord, seed: UInt64, _ program: String
  ) throws -> ReleasedRun? {
    let language = bench.suite.language
    let limits = GradingLimits(language: language)
    let first = SuiteRunner(
      program: program, baseSeed: seed,
      mode: .diagnosis(isSandboxed: bench.isSandboxed, limits: limits).sequential)
    let violated = bench.suite.requirements.cited(by: score.requirementID)
    let end = SuspendingClock.now + Self.patience * language.processorTimeFactor
    for number in 0..<Self.mostTries where SuspendingClock.now < end {
      let runner = first.seeded(scenario.seed(number, like: seed))
      let result = runner.run(scenario, seeds: 1)
      guard result.outcome.rawValue == score.outcome,
        violated.isEmpty || violated.contains(where: { $0.id == result.requirement?.id })
      else { continue }
      // This is spent on every failing scenario of every submission.
      let effort = Shrinker.Effort(
        events: 100_000, maxProcessorSeconds: Double(10 * language.processorTimeFactor))
      let shrinker = Shrinker(
        runner, scenario, seed: runner.baseSeed, effort: effort, outcome: result.outcome)
      if let shrunk = shrinker.shrink() {
        let experiments = Experiments(
          on: shrunk.result, of: scenario, seed: runner.baseSeed, shrunk.alterations, runner: runner)
        return try release(shrunk.result, scenario, runner.baseSeed, shrunk.alterations, experiments)
      }
      let again = runner.replay(scenario, seed: runner.baseSeed, recorded: result.outcome)
      // The failure was in a further seed, which ran because this one showed nothing.
      if again.outcome == .notExercised { continue }
      return try release(again, scenario, runner.baseSeed)
    }
    let graded = SuiteRunner(
      program: program, baseSeed: seed, mode: .grading(secret, isSandboxed: bench.isSandboxed, limits: limits)
    )
    let result = graded.runSeed(scenario, seed, graded.makePool(), recording: .trace)
    // A limit of time, a pool of seeds or a random hash order need not give the same outcome twice.
    let mustRepeat = score.outcome == Outcome.failed.rawValue && scenario.pool == nil && !scenario.isScattered
    if mustRepeat, result.outcome == .passed {
      throw LabError(
        "\(scenario.id) no longer fails, so its result is not released. Grade again with --rejudge \"why\"")
    }
    guard result.outcome.rawValue == score.outcome else { return nil }
    return try release(result, scenario, seed, isRepeatable: false)
  }

  private func release(
    _ result: SuiteRunner.SeedResult, _ scenario: Scenario, _ seed: UInt64,
    _ alterations: Alterations = .none, _ experiments: Experiments = .none, isRepeatable: Bool = true
  ) throws -> ReleasedRun? {
    guard result.outcome != .passed, result.calls <= Self.mostHandlers else { return nil }
    let facts = RunFacts(
      suite: bench.suite, scenario: scenario, seed: seed, alterations: alterations, result: result)
    let trace = FailureTrace(
      try RunPicture(trace: result.trace, about: facts, experiments: experiments), alterations,
      outcome: result.outcome,
      message: result.message ?? "", labVersion: CourseVersion.lab)
    return ReleasedRun(
      scenario: scenario.id, isRepeatable: isRepeatable && !scenario.isPrivate,
      trace: try trace.json(texts: .templates))
  }
}

extension SecretKey {
  /// The key of a class as runs take it.
  init(_ key: SeedKey) throws {
    guard let secret = SecretKey(bytes: Array(key.secret.prefix(16))) else {
      throw LabError("the key \(key.id) of \(key.week) is damaged")
    }
    self = secret
  }
}
