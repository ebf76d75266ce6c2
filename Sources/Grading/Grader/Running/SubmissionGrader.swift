import Curriculum
import Foundation
import GradebookDatabase
import Intake
import LabKit
import Languages
import Platform
import Runner
import SharedRecords
import Submissions

/// Grades one submission: builds it, runs each scenario with its nodes apart, and writes down what came of it.
public struct SubmissionGrader {
  public let bench: GradingBench
  public let terms: GradingTerms
  private let limits: GradingLimits

  private var suite: Suite { bench.suite }

  public init(bench: GradingBench, terms: GradingTerms, limits: GradingLimits? = nil) {
    self.bench = bench
    self.terms = terms
    self.limits = limits ?? GradingLimits(seeds: terms.seeds, language: bench.suite.language)
  }

  /// Grades the files of an attempt that has begun, and ends it.
  ///
  /// - Throws: `LabError` if a scenario ended in an error in lab. The attempt then gives no points, and is tried again.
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
    let differingFiles = ExerciseSubmission(sources, for: suite)?.differingFiles ?? []
    var scores = earlier
    func end(_ outcome: Outcome, _ message: Text?, _ remarks: [String] = [], built: Duration) -> AttemptEnd {
      var end = AttemptEnd(
        outcome: outcome.rawValue, message: message, remarks: remarks,
        buildMilliseconds: Int(built / .milliseconds(1)),
        wallMilliseconds: Int((SuspendingClock.now - started) / .milliseconds(1)))
      if !differingFiles.isEmpty {
        end.contractMismatch = ContractMismatch(files: differingFiles)
        end.remarks.append(
          "graded with the course's \(differingFiles.joined(separator: ", ")); the student's differs")
      }
      return end
    }
    do {
      return try bench.withProgram(of: sources) { program in
        let built = SuspendingClock.now - started
        let (outcomes, remarks, errors) = try run(program.path, after: earlier) { score in
          scores.append(score)
          try record(score)
        }
        var ending = end(
          Outcome.combined(outcomes), nil, program.forbiddenUses.map(\.description) + remarks, built: built)
        // An import that fails crashes every scenario, and a missing library function those that call it.
        if outcomes.contains(.crashed) {
          ending.toolchainFailure = toolchainFailure(
            program.versionNeeds, didNotStart: outcomes.allSatisfy { $0 == .crashed })
        }
        return (ending, errors)
      }
    } catch let failure as BuildFailure {
      let message: Text =
        failure.errors.isEmpty
        ? "the compiler printed no message"
        : failure.errors.prefix(20).joined(by: "\n")
      var ending = end(.didNotBuild, message, built: SuspendingClock.now - started)
      ending.toolchainFailure = failure.versionNeeds.flatMap { toolchainFailure($0, didNotStart: true) }
      return (ending, [])
    }
  }

  /// Nil if the code started, and uses nothing that is known to be newer than this machine's tools.
  private func toolchainFailure(_ needs: [VersionNeed], didNotStart: Bool) -> ToolchainFailure? {
    guard let version = try? suite.language.tools().release else { return nil }
    let need = needs.filter { $0.version > version }.max { $0.version < $1.version }
    guard didNotStart || need != nil else { return nil }
    var failure = ToolchainFailure(
      language: suite.language.id, version: version.description, didNotStart: didNotStart)
    (failure.neededVersion, failure.evidence) = (
      need?.version.description, need?.text(in: suite.language).english
    )
    return failure
  }

  /// Runs what an interrupted attempt has left to do.
  ///
  /// - Returns: The outcomes of all scenarios that count, what the instructor should see, and the errors in lab.
  private func run(
    _ program: String, after earlier: [ScenarioRecord], record: (ScenarioRecord) throws -> Void
  ) throws -> (outcomes: [Outcome], remarks: [String], errors: [String]) {
    let secret = try SecretKey(terms.key)
    let runner = SuiteRunner(
      program: program, baseSeed: secret.number(for: [stableHash(suite.week)]),
      mode: .grading(secret, isSandboxed: bench.isSandboxed, limits: limits, searches: terms.searchesAllSeeds)
    )
    let finished = Dictionary(earlier.map { ($0.scenario, Outcome(rawValue: $0.outcome) ?? .labError) }) {
      $1
    }
    let stages = try withoutActuallyEscaping(record) { record in
      var session = SuiteSession(
        suite: suite, runner: runner, only: terms.stages.map(\.id), seeds: terms.seeds, runsAll: true
      ) { event in
        guard let (stage, results) = Self.results(in: event) else { return }
        for result in results where finished[result.scenario.id] == nil {
          try record(ScenarioRecord(result, in: stage))
        }
      }
      session.finished = finished
      session.endsAfter = { $0.outcome == .labError }
      return try session.run()
    }
    let results = stages.flatMap(\.scenarios)
    let errors = results.filter { $0.outcome == .labError }.map {
      let cause = $0.isAuthorsMistake ? "\($0.outcomeText.english): " : ""
      return "\($0.scenario.id): \(cause)\($0.message?.english ?? "no message")"
    }
    let compared = stages.filter { errors.isEmpty && $0.scenarios.contains { $0.outcome == .passed } }
    // Without the secret, because nodes that are given other random numbers do other things.
    let comparer = runner.switched(to: .diagnosis(isSandboxed: bench.isSandboxed, limits: limits).sequential)
    // An unwritten bonus is not a failure.
    let outcomes = stages.flatMap { stage in
      stage.scenarios.map(\.outcome).filter { !stage.stage.isBonus || $0 != .notImplemented }
    }
    return (
      outcomes,
      results.compactMap(\.namedRemark?.english) + compared.compactMap { comparison(in: $0.stage, comparer) },
      errors
    )
  }

  private static func results(in event: SuiteEvent) -> (Stage, [ScenarioResult])? {
    switch event {
    case .scenarioEnded(let stage, let result): (stage, [result])
    case .restSkipped(let stage, let count, _):
      (stage, stage.scenarios.suffix(count).map { ScenarioResult(scenario: $0, outcome: .notImplemented) })
    case .stageBegan, .stageSkipped, .bonusNotBegun, .previewing, .failureFound, .scenarioBegan: nil
    }
  }

  /// Runs a seed that scores nothing in one process and apart. Where the traces part, the nodes may share something: it is for
  /// the instructor to see, for there are innocent reasons.
  private func comparison(in stage: Stage, _ runner: SuiteRunner) -> String? {
    let runner = runner.seeded(.random(in: .min ... .max))
    guard let scenario = stage.scenarios.first(where: { !$0.isScattered && $0.pool == nil }) else {
      return nil
    }
    let result = runner.run(scenario, seeds: 1)
    guard result.outcome == .passed, let sample = result.sample else { return nil }
    switch IsolationCheck(runner).finding(for: scenario, seed: sample.seed, digest: sample.digest) {
    case .nonDeterministic(let message, _): return "\(scenario.id): \(message.english)"
    case .hashOrder(let message): return "\(scenario.id): \(message.english)"
    case nil: return nil
    }
  }
}
