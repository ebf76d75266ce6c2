import GRDB
import SharedRecords

/// A row of the view `countingAttempt`.
struct CountingAttempt {
  static let newestFirst: String = "ORDER BY milliseconds DESC, appliedChange DESC, id DESC"

  let id: Int64
  let digest: String
  let scope: Scope

  /// The attempts that meet a condition, the newest first.
  static func all(where condition: String, _ arguments: StatementArguments, in database: Database) throws
    -> [CountingAttempt]
  {
    try Row.fetchAll(
      database,
      sql: "SELECT id, digest, week, onlyStages FROM countingAttempt WHERE \(condition) \(newestFirst)",
      arguments: arguments
    ).map {
      CountingAttempt(id: $0[0], digest: $0[1], scope: Scope(week: $0[2], stages: Scope.stages(in: $0[3])))
    }
  }

  func has(stage: String) -> Bool { scope.stages?.contains(stage) ?? true }
}

extension Gradebook {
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
            wallMilliseconds, score.attempt, messageTemplate, requirementID
          FROM countingAttempt JOIN score ON score.attempt = countingAttempt.id WHERE week = ?
          ORDER BY scenario
          """, arguments: [week])
      let attempts = Dictionary(
        grouping: try CountingAttempt.all(where: "week = ?", [week], in: database), by: \.digest)
      var scores: [String: [ScenarioRecord]] = [:]
      while let row = try rows.next() {
        guard var score = scenarios[row[1]] else { throw GradebookError.damaged(file: file) }
        guard attempts[row[0]]?.first(where: { $0.has(stage: score.stage) })?.id == row[10] else { continue }
        score.outcome = row[2]
        score.points = row[3]
        score.seedsRun = row[4]
        score.seedsFailed = row[5]
        score.failingSeed = (row[6] as String?).flatMap { UInt64($0, radix: 16) }
        score.englishMessage = row[7]
        score.virtualMilliseconds = row[8]
        score.wallMilliseconds = row[9]
        score.messageTemplate = row[11]
        score.requirementID = row[12]
        scores[row[0], default: []].append(score)
      }
      return scores
    }
  }

  /// For each stage in which some files have a result, the attempt that counts.
  package func countingAttempts(at digest: String, week: String, stages: [String]) throws -> [String:
    FinishedAttempt]
  {
    try read { database in
      var attempts: [String: FinishedAttempt] = [:]
      for counting in try CountingAttempt.all(where: "week = ? AND digest = ?", [week, digest], in: database)
        .reversed()
      {
        let attempt = try attempt(counting.id, in: database)
        for stage in stages where counting.has(stage: stage) { attempts[stage] = attempt }
      }
      return attempts
    }
  }

  /// The newest attempt that counts and has run a stage's scenarios.
  public func lastAttempt(running stage: String, week: String) throws -> FinishedAttempt? {
    try read { database in
      for counting in try CountingAttempt.all(where: "week = ?", [week], in: database)
      where counting.has(stage: stage) {
        let attempt = try attempt(counting.id, in: database)
        if attempt.scores.contains(where: { $0.stage == stage }) { return attempt }
      }
      return nil
    }
  }

  /// The ids of all scenarios of a stage that were ever graded.
  public func scenariosEverUsed(in stage: String) throws -> Set<String> {
    try read { try String.fetchSet($0, sql: "SELECT name FROM scenario WHERE stage = ?", arguments: [stage]) }
  }
}
