import Foundation
import GRDB

/// All that the points of a class are computed from, read in one step.
public struct ClassRecords: Sendable {
  /// Files of one week; whoever handed them in has their points.
  public struct Work: Sendable, Hashable {
    public var week: String
    public var digest: String

    public init(week: String, digest: String) {
      self.week = week
      self.digest = digest
    }
  }

  /// What the attempt that counts came to.
  public struct Result: Sendable, Equatable {
    public var identity: String
    public var outcome: String
    public var message: String?
    public var stages: [StageOutline]
    public var pointsByStage: [String: Int]
    public var remarks: [String]
    public var isSandboxed: Bool

    package init(
      identity: String, outcome: String, message: String?, stages: [StageOutline],
      pointsByStage: [String: Int], remarks: [String], isSandboxed: Bool
    ) {
      self.identity = identity
      self.outcome = outcome
      self.message = message
      self.stages = stages
      self.pointsByStage = pointsByStage
      self.remarks = remarks
      self.isSandboxed = isSandboxed
    }
  }

  public var students: [Student] = []
  /// In the order in which they were received.
  public var submissions: [Submission] = []
  public var results: [Work: Result] = [:]
  /// What was tried, but ended with an error in lab each time.
  public var labErrors: Set<Work> = []
  public var extensions: [Extension] = []
  public var adjustments: [Adjustment] = []
  /// The files that wait for a decision.
  public var holds: [Hold] = []

  public init() {}
}

extension Gradebook {
  /// Reads what the points of the class are computed from.
  ///
  /// - Parameter rejudging: one that is to be taken for applied, to see what would come of it.
  public func classRecords(assuming rejudging: Rejudging? = nil) throws -> ClassRecords {
    var records = ClassRecords()
    records.students = try students()
    records.extensions = try extensions()
    records.adjustments = try adjustments()
    records.holds = try holds()
    try read { database in
      let sql = "SELECT * FROM correctedSubmission ORDER BY receivedMilliseconds, id"
      records.submissions = try Row.fetchAll(database, sql: sql).map(Submission.init)
      records.results = try results("SELECT id FROM countingAttempt", [], in: database)
      if let rejudging {
        let newer = try results(
          """
          SELECT MAX(attempt.id) FROM attempt JOIN attemptEnd ON attemptEnd.attempt = attempt.id
          WHERE rejudging = ? AND outcome <> 'labError' GROUP BY digest
          """, [rejudging.id], in: database)
        records.results.merge(newer) { $1 }
      }
      let ended = try Row.fetchAll(
        database, sql: "SELECT DISTINCT week, digest FROM attempt JOIN attemptEnd ON attempt = id")
      records.labErrors = Set(ended.map { ClassRecords.Work(week: $0[0], digest: $0[1]) })
        .subtracting(records.results.keys)
    }
    return records
  }

  private func results(
    _ attempts: String, _ arguments: StatementArguments, in database: Database
  ) throws -> [ClassRecords.Work: ClassRecords.Result] {
    var points: [Int64: [String: Int]] = [:]
    let sums = try Row.fetchCursor(
      database,
      sql: """
        SELECT attempt, stage, SUM(points) FROM score JOIN scenario ON scenario.id = score.scenario
        WHERE attempt IN (\(attempts)) GROUP BY attempt, stage
        """, arguments: arguments)
    while let row = try sums.next() { points[row[0], default: [:]][row[1]] = row[2] }
    var outlines: [Int64: [StageOutline]] = [:]
    for row in try Row.fetchAll(database, sql: "SELECT id, text FROM document WHERE kind = 'stages'") {
      outlines[row[0]] = try decoded([StageOutline].self, row[1])
    }
    let rows = try Row.fetchAll(
      database,
      sql: """
        SELECT id, identity, week, digest, outcome, message, stages, remarks, isSandboxed
        FROM attempt JOIN attemptEnd ON attempt = id WHERE id IN (\(attempts))
        """, arguments: arguments)
    var results: [ClassRecords.Work: ClassRecords.Result] = [:]
    for row in rows {
      results[ClassRecords.Work(week: row["week"], digest: row["digest"])] = ClassRecords.Result(
        identity: row["identity"], outcome: row["outcome"], message: row["message"],
        stages: outlines[row["stages"]] ?? [],
        pointsByStage: points[row["id"]] ?? [:],
        remarks: row["remarks"] == "[]" ? [] : try decoded([String].self, row["remarks"]),
        isSandboxed: row["isSandboxed"])
    }
    return results
  }

  /// How the scenarios of a week ended in the attempts that count, by the digest of the submission.
  public func countingScores(week: String) throws -> [String: [ScenarioRecord]] {
    try read { database in
      // A class has many scores of few scenarios, so each of these is read once.
      let scenarios = Dictionary(
        uniqueKeysWithValues: try Row.fetchAll(
          database, sql: "SELECT id, stage, name, title, maxPoints FROM scenario"
        ).map { row -> (Int64, ScenarioRecord) in
          let blank = ScenarioRecord(
            stage: row[1], scenario: row[2], title: row[3], outcome: "", points: 0, maxPoints: row[4],
            seedsRun: 0,
            seedsFailed: 0, failingSeed: nil, message: nil, virtualMilliseconds: 0, wallMilliseconds: 0)
          return (row[0], blank)
        })
      let rows = try Row.fetchCursor(
        database,
        sql: """
          SELECT digest, scenario, outcome, points, seedsRun, seedsFailed, failingSeed, message, virtualMilliseconds,
            wallMilliseconds
          FROM countingAttempt JOIN score ON score.attempt = countingAttempt.id WHERE week = ?
          ORDER BY score.attempt, scenario
          """, arguments: [week])
      var scores: [String: [ScenarioRecord]] = [:]
      while let row = try rows.next() {
        guard var score = scenarios[row[1]] else { throw GradebookError.damaged(file: file) }
        score.outcome = row[2]
        score.points = row[3]
        score.seedsRun = row[4]
        score.seedsFailed = row[5]
        score.failingSeed = (row[6] as String?).flatMap { UInt64($0, radix: 16) }
        score.message = row[7]
        score.virtualMilliseconds = row[8]
        score.wallMilliseconds = row[9]
        scores[row[0], default: []].append(score)
      }
      return scores
    }
  }
}
