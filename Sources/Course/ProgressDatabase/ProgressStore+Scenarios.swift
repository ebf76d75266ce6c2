import GRDB

/// All results of one scenario with one version of the student's sources.
public struct ScenarioHistory: Sendable, Equatable {
  /// The scenario's id.
  public let scenario: String
  /// The digest of the sources.
  public let sourceDigest: String
  /// The most seeds that it passed in one run; 0 if it never passed.
  public let seedsPassed: Int
  /// The outcome of the latest run that did not pass, where one with a failing seed counts first; nil if all passed.
  public let outcome: String?
  /// The points of that run.
  public let points: Int
  /// The seed that failed in that run.
  public let failingSeed: UInt64?
}

extension ProgressStore {
  /// Records which sources a run has built, and which checks it uses.
  package func recordDigests(sources: String, checks: String, run: Int64) throws {
    try write { database in
      try database.execute(
        sql: "UPDATE run SET sourceDigest = ?, checksDigest = ? WHERE id = ?",
        arguments: [sources, checks, run])
    }
  }

  /// By scenario, the most seeds that passed in one run of these sources and checks, unless a seed has failed.
  package func passedSeeds(week: String, sources: String, checks: String) throws -> [String: Int] {
    try read { database in
      try Row.fetchAll(
        database,
        sql: """
          SELECT scenario, MAX(IIF(result.outcome = 'passed', seedsRun, 0)) AS seeds
          FROM run JOIN scenarioResult AS result ON run.id = result.run
          WHERE week = ? AND sourceDigest = ? AND checksDigest = ? GROUP BY scenario HAVING COUNT(failingSeed) = 0
          """, arguments: [week, sources, checks]
      ).reduce(into: [:]) { $0[$1["scenario"]] = $1["seeds"] as Int }
    }
  }

  /// A week's results by scenario and version of the sources, the latest first.
  public func scenarioHistories(week: String) throws -> [ScenarioHistory] {
    try read { database in
      try Row.fetchAll(
        database,
        sql: """
          SELECT version.*, other.outcome, other.points, other.failingSeed FROM (
            SELECT scenario, sourceDigest, MAX(result.id) AS latest,
              MAX(IIF(result.outcome = 'passed', seedsRun, 0)) AS seedsPassed,
              COALESCE(
                MAX(IIF(failingSeed IS NULL, NULL, result.id)), MAX(IIF(result.outcome = 'passed', NULL, result.id))
              ) AS otherID
            FROM scenarioResult AS result JOIN run ON run.id = result.run
            WHERE week = ? AND result.outcome <> 'skipped' GROUP BY scenario, sourceDigest
          ) AS version LEFT JOIN scenarioResult AS other ON other.id = otherID ORDER BY latest DESC
          """, arguments: [week]
      ).map { row in
        ScenarioHistory(
          scenario: row["scenario"], sourceDigest: row["sourceDigest"], seedsPassed: row["seedsPassed"],
          outcome: row["outcome"], points: row["points"] ?? 0,
          failingSeed: (row["failingSeed"] as String?).flatMap { UInt64($0, radix: 16) })
      }
    }
  }
}
