import GRDB

/// The code and the checks that give a result.
public struct ResultKey: Sendable, Hashable {
  /// The digest of the student's sources.
  public let sources: String
  /// The digest of `lab` and of an exercise's checks; nil if an early release did not record it.
  public let checks: String?

  /// Creates a key from two digests.
  public init(sources: String, checks: String?) {
    self.sources = sources
    self.checks = checks
  }
}

/// All results of one scenario with one version of the student's sources and of the checks.
public struct ScenarioHistory: Sendable, Equatable {
  /// The scenario's id.
  public let scenario: String
  /// The code and the checks.
  public let key: ResultKey
  /// The most seeds that it passed in one run; 0 if it never passed.
  public let seedsPassed: Int
  /// The outcome of the latest run that did not pass, where one with a failing seed counts first; nil if all passed.
  public let outcome: String?
  /// The points of that run.
  public let points: Int
  /// How many seeds that run had.
  public let seedsRun: Int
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

  /// A week's results by scenario and key, the latest first.
  public func scenarioHistories(week: String) throws -> [ScenarioHistory] {
    try read { database in
      try Row.fetchAll(
        database,
        sql: """
          SELECT version.*, other.outcome, other.points, other.seedsRun, other.failingSeed FROM (
            SELECT scenario, sourceDigest, checksDigest, MAX(result.id) AS latest,
              MAX(IIF(result.outcome = 'passed', seedsRun, 0)) AS seedsPassed,
              COALESCE(
                MAX(IIF(failingSeed IS NULL, NULL, result.id)), MAX(IIF(result.outcome = 'passed', NULL, result.id))
              ) AS otherID
            FROM scenarioResult AS result JOIN run ON run.id = result.run
            WHERE week = ? AND result.outcome <> 'skipped' GROUP BY scenario, sourceDigest, checksDigest
          ) AS version LEFT JOIN scenarioResult AS other ON other.id = otherID ORDER BY latest DESC
          """, arguments: [week]
      ).map { row in
        ScenarioHistory(
          scenario: row["scenario"],
          key: ResultKey(sources: row["sourceDigest"], checks: row["checksDigest"]),
          seedsPassed: row["seedsPassed"],
          outcome: row["outcome"], points: row["points"] ?? 0, seedsRun: row["seedsRun"] ?? 0,
          failingSeed: (row["failingSeed"] as String?).flatMap { UInt64($0, radix: 16) })
      }
    }
  }
}
