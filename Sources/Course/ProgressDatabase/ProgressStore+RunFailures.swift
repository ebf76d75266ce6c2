import GRDB

/// The first thing that went wrong in a run.
public struct RunFailure: Sendable, Equatable {
  /// The run's week.
  public let week: String
  /// When the run started.
  public let startedMilliseconds: Int
  /// How its first scenario that did not pass ended, or the whole run if it did not build; nil if all passed.
  public let outcome: String?
  /// That scenario's id.
  public let scenario: String?
  /// The id of the requirement that it broke.
  public let requirementID: String?

  /// Creates the record of a run.
  public init(
    week: String, startedMilliseconds: Int, outcome: String?, scenario: String?, requirementID: String?
  ) {
    (self.week, self.startedMilliseconds, self.outcome) = (week, startedMilliseconds, outcome)
    (self.scenario, self.requirementID) = (scenario, requirementID)
  }
}

extension ProgressStore {
  /// Whether the run that found a failure had a process per node.
  package func wasFoundApart(failure: Int64) throws -> Bool {
    let sql = "SELECT run.mode FROM failure JOIN run ON run.id = failure.run WHERE failure.id = ?"
    return try read { try String.fetchOne($0, sql: sql, arguments: [failure]) } == "apart"
  }

  /// The digest of the checks that found a failure; nil if an earlier release recorded it.
  public func checksDigest(ofFailure failure: Int64) throws -> String? {
    let sql = "SELECT run.checksDigest FROM failure JOIN run ON run.id = failure.run WHERE failure.id = ?"
    return try read { try Optional<String>.fetchOne($0, sql: sql, arguments: [failure]) } ?? nil
  }

  /// The latest runs of some weeks that have any result, the newest first.
  public func runFailures(in weeks: [String], limit: Int) throws -> [RunFailure] {
    try read { database in
      try Row.fetchAll(
        database,
        sql: """
          SELECT week, startedMilliseconds, scenario, requirementID,
            COALESCE(result.outcome, IIF(run.outcome = 'didNotBuild', run.outcome, NULL)) AS outcome
          FROM run LEFT JOIN scenarioResult AS result ON result.id = (
            SELECT MIN(id) FROM scenarioResult WHERE run = run.id AND outcome NOT IN ('passed', 'skipped'))
          WHERE week IN (\(databaseQuestionMarks(count: weeks.count)))
            AND (run.outcome = 'didNotBuild' OR EXISTS (SELECT 1 FROM scenarioResult WHERE run = run.id))
          ORDER BY run.id DESC LIMIT \(limit)
          """, arguments: StatementArguments(weeks)
      ).map { row in
        RunFailure(
          week: row["week"], startedMilliseconds: row["startedMilliseconds"], outcome: row["outcome"],
          scenario: row["scenario"], requirementID: row["requirementID"])
      }
    }
  }
}
