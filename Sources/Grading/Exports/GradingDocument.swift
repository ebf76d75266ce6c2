import CourseFolder
import Foundation
import GradebookDatabase
import Localization
import Runner
import SharedRecords
import TestReports

/// The document that `lab grade --json` prints: each submission in the form of `lab test --json`. `grade-json.md` in the manual
/// says what it has beside.
public struct GradingDocument: Encodable {
  private let schema = 1
  private let week: String
  private let assignment: String?
  private let labVersion = CourseVersion.lab
  private var submissions: [Submission] = []

  public init(week: String, assignment: String? = nil) {
    self.week = week
    self.assignment = assignment
  }

  /// - Parameter attempt: the attempt at what the student handed in; nil if it came to no end.
  public mutating func add(student: String, digest: String, week: String, _ attempt: FinishedAttempt?) {
    submissions.append(Submission(student: student, digest: digest, week: week, attempt))
  }

  public func json() throws -> String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return String(decoding: try encoder.encode(self), as: UTF8.self) + "\n"
  }
}

private struct Submission: Encodable {
  let student, digest: String
  @Explicit var attempt: String?
  let schema = 1
  let week: String
  let labVersion: String
  @Explicit var run: Int?
  let outcome: String
  let points, maxPoints, bonusPoints, maxBonusPoints: Int
  @Explicit var seed: String?
  let mode = "apart"
  let isProvisional = false
  let wallSeconds: Double
  let buildErrors, warnings: [String]
  let stages: [Stage]
  @Explicit var shrunk: String?

  init(student: String, digest: String, week: String, _ attempt: FinishedAttempt?) {
    self.student = student
    self.digest = digest
    self.attempt = attempt?.identity
    self.week = week
    labVersion = attempt?.attempt.labVersion ?? CourseVersion.lab
    outcome = attempt?.end.outcome ?? Outcome.labError.rawValue
    points = attempt?.points ?? 0
    bonusPoints = attempt?.bonusPoints ?? 0
    let outlines = attempt?.attempt.stages ?? []
    func sum(isBonus: Bool) -> Int {
      outlines.reduce(0) { $0 + ($1.isBonus == isBonus ? $1.maxPoints : 0) }
    }
    maxPoints = sum(isBonus: false)
    maxBonusPoints = sum(isBonus: true)
    wallSeconds = seconds(attempt?.end.wallMilliseconds ?? 0)
    buildErrors = attempt?.end.message?.english.components(separatedBy: "\n") ?? []
    warnings = attempt?.end.remarks ?? []
    let scores = Dictionary(grouping: attempt?.scores ?? [], by: \.stage)
    stages = outlines.compactMap { outline in scores[outline.id].map { Stage(outline, $0) } }
  }
}

private struct Stage: Encodable {
  let id, title: String
  let isBonus: Bool
  let outcome: String
  let points, maxPoints: Int
  let scenarios: [Scenario]

  init(_ outline: StageOutline, _ scores: [ScenarioRecord]) {
    id = outline.id
    title = outline.title
    isBonus = outline.isBonus
    outcome = Outcome.combined(scores.map { Outcome(rawValue: $0.outcome) ?? .labError }).rawValue
    points = scores.reduce(0) { $0 + $1.points }
    maxPoints = outline.maxPoints
    scenarios = scores.map(Scenario.init)
  }
}

private struct Scenario: Encodable {
  let id, title, outcome: String
  let points, maxPoints, seedsRun, seedsFailed: Int
  /// Seeds of graded runs are nobody's business as long as the week goes on.
  @Explicit var failingSeed: String?
  @Explicit var nodes: Int?
  @Explicit var violation: String?
  @Explicit var details: String?
  @Explicit var situation: String?
  @Explicit var seedsReached: Int?
  @Explicit var failure: Int?
  let virtualSeconds, wallSeconds: Double
  @Explicit var bands: String?

  init(_ score: ScenarioRecord) {
    id = score.scenario
    title = score.title
    outcome = score.outcome
    points = score.points
    maxPoints = score.maxPoints
    seedsRun = score.seedsRun
    seedsFailed = score.seedsFailed
    violation = score.message?.english
    virtualSeconds = seconds(score.virtualMilliseconds)
    wallSeconds = seconds(score.wallMilliseconds)
  }
}

private func seconds(_ milliseconds: Int) -> Double { Double(milliseconds) / 1_000 }
