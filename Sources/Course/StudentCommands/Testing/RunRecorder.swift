import Checkers
import CourseFolder
import Curriculum
import Foundation
import Platform
import ProgressDatabase
import Runner
import SharedRecords
import Shrinking
import TerminalOutput
import TestReports

/// Writes a run into the records while it goes on.
package final class RunRecorder {
  private let store: ProgressStore
  /// A project's gets its stages after the run has begun.
  var suite: Suite
  private let seed: UInt64
  private let isApart: Bool
  private var sourceDigest: String
  private let checksDigest: String
  private let history: SourceHistory
  /// The number of the tested sources in the history; nil if they are not stored.
  private var version: Int64?
  private let run: Int64
  private let started = ContinuousClock.now
  /// The numbers of the failures recorded, by scenario.
  private var failures: [String: Int64] = [:]
  /// Whether failures are kept for `lab replay`.
  var keepsFailures: Bool = true
  private var recorded: Set<String> = []
  /// By scenario, the shrunk run of its previous failure, if the same seed has failed again.
  private(set) var earlierShrunkRuns: [String: ShrunkRecord] = [:]

  package init(
    course: Course, suite: Suite, names: [String], seed: UInt64, isApart: Bool, sourceDigest: String
  ) throws {
    store = try ProgressStore(file: course.database)
    self.suite = suite
    self.seed = seed
    self.isApart = isApart
    self.sourceDigest = sourceDigest
    run = try store.beginRun(
      NewRun(
        week: suite.week, arguments: names.joined(separator: " "), seed: seed,
        mode: isApart ? "apart" : "together", sourceDigest: sourceDigest, labVersion: CourseVersion.lab))
    checksDigest = try ResultKey.checksDigest(of: suite)
    try store.recordDigests(sources: sourceDigest, checks: checksDigest, run: run)
    history = SourceHistory(of: suite.week, in: course, store: store)
    try store.recordPlace(week: suite.week)
    try storeSources()
  }

  /// Records the stage that the student is working on.
  func recordPlace(_ stage: String) throws { try store.recordPlace(week: suite.week, stage: stage) }

  /// Records which sources were built. An edit during the build makes them others than at the start.
  func follow(builtDigest: String) throws {
    try store.recordDigests(sources: builtDigest, checks: checksDigest, run: run)
    guard builtDigest != sourceDigest else { return }
    sourceDigest = builtDigest
    try storeSources()
  }

  private func storeSources() throws {
    version = nil
    let files: [String: Data]
    do { files = try history.presentFiles() } catch let tooLarge as UsageError {
      return Screen.warn(Text(describing: tooLarge))
    }
    if !files.isEmpty { version = try store.storeSources(files, week: suite.week, isTested: true) }
  }

  /// Marks the tested sources as passing.
  func record(_ pass: SourceVersion.Pass) throws {
    if let version { try store.record(pass, version: version) }
  }

  /// By id, the scenarios that have passed with all their seeds on these sources and checks.
  func passesOnTheseSources() throws -> [String: ScenarioResult] {
    let key = ResultKey(sources: sourceDigest, checks: checksDigest)
    let histories = try store.scenarioHistories(week: suite.week).filter { $0.key == key }
    return suite.stages.flatMap(\.scenarios).reduce(into: [:]) { results, scenario in
      guard let verdict = ScenarioStatus.all(of: scenario, in: histories).first, verdict.outcome == .passed
      else { return }
      results[scenario.id] = ScenarioResult(scenario: scenario, outcome: .passed)
      results[scenario.id]?.seedsRun = verdict.seedsPassed
    }
  }

  /// Records how a scenario ended, and its failure for `lab replay`.
  package func record(_ result: ScenarioResult, in stage: Stage) throws {
    // A failure that was found early is recorded then, in case the run is interrupted.
    guard recorded.insert(result.scenario.id).inserted else { return }
    // A scenario with very few seeds has run them all, so its record would change the points.
    let hasAllSeeds = result.seedsRun >= result.scenario.seeds || result.pooled != nil
    if result.isProvisional, hasAllSeeds, result.seedToShow == nil { return }
    if result.isUnconfirmedHang { return try recordFailure(result) }
    try store.record(ScenarioRecord(result, in: stage), run: run)
    // Other seeds may have passed with the same sources.
    if result.failingSeed != nil, let version { try store.removePass(ofStage: stage.id, version: version) }
    if failures[result.scenario.id] == nil { try recordFailure(result) }
  }

  /// Keeps a failure at once, before its scenario has ended.
  func recordFailure(_ result: ScenarioResult) throws {
    guard keepsFailures, let seed = result.seedToShow else { return }
    if let earlier = try store.latestFailure(of: result.scenario.id), earlier.week == suite.week,
      earlier.seed == seed
    {
      earlierShrunkRuns[result.scenario.id] = earlier.shrunk.flatMap { try? ShrunkRecord(text: $0) }
    }
    let number = try store.recordFailure(
      FailureRecord(
        id: nil, run: run, week: suite.week, scenario: result.scenario.id, seed: seed,
        nodeCount: result.nodeCount,
        outcome: result.outcome.rawValue, message: result.message ?? "",
        requirementID: result.requirement?.id,
        sourceDigest: sourceDigest,
        createdMilliseconds: Int(Date().timeIntervalSince1970 * 1_000)))
    failures[result.scenario.id] = failures[result.scenario.id] ?? number
  }

  /// The number under which a scenario's failure can be replayed.
  func failure(of scenario: String) -> Int64? { failures[scenario] }

  /// Keeps the smaller run of a scenario's failure.
  package func record(_ run: ShrunkRun, of scenario: String) throws {
    guard let failure = failures[scenario] else { return }
    try store.record(shrunk: ShrunkRecord(run).text(), failure: failure)
  }

  /// Keeps a counterexample of `lab explore`, and returns its number.
  func record(counterexample result: ScenarioResult, _ alterations: Alterations) throws -> Int64? {
    try recordFailure(result)
    guard let failure = failures[result.scenario.id] else { return nil }
    let record = ShrunkRecord(alterations, message: result.message?.english ?? "", nodes: result.nodeCount)
    try store.record(shrunk: record.text(), failure: failure)
    return failure
  }

  package func report(of results: [StageResult]) -> RunReport {
    RunReport(
      week: suite.week, labVersion: CourseVersion.lab, run: run, seed: seed, isApart: isApart,
      results: results, failures: failures)
  }

  /// Records how the run ended.
  package func finish(_ report: inout RunReport) throws {
    report.wallMilliseconds = Int((ContinuousClock.now - started) / .milliseconds(1))
    // A run has one pair of points in the records: those of a bonus where nothing else was asked for.
    let isBonusAlone = report.maxPoints == 0
    let maxPoints = isBonusAlone ? report.maxBonusPoints : report.maxPoints
    try store.finishRun(
      run, outcome: report.outcome.rawValue, points: isBonusAlone ? report.bonusPoints : report.points,
      maxPoints: report.isProvisional ? 0 : maxPoints,
      wallMilliseconds: report.wallMilliseconds)
    let passed = try passesOnTheseSources()
    let tested = report.stages.map(\.result.stage.id)
    for stage in suite.stages
    where tested.contains(stage.id) && stage.scenarios.allSatisfy({ passed[$0.id] != nil }) {
      try record(SourceVersion.Pass(stage: stage.id))
    }
  }

  func abandon() throws { try store.abandonRun(run) }

  /// By scenario, the latest verdict on any code.
  func earlierVerdicts() throws -> [String: ScenarioStatus] {
    let histories = try store.scenarioHistories(week: suite.week)
    return suite.stages.flatMap(\.scenarios).reduce(into: [:]) { verdicts, scenario in
      verdicts[scenario.id] = ScenarioStatus.all(of: scenario, in: histories).first
    }
  }
}
