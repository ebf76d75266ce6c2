import GRDB
import SharedRecords

extension GradebookSchema {
  /// Gives the failures from before version 6 the ids of their requirements.
  @Sendable static func identifyOldFailures(_ database: Database) throws {
    let rows = try Row.fetchAll(
      database,
      sql: """
        SELECT attempt, scenario, week, message FROM score JOIN attempt ON attempt.id = score.attempt
        WHERE requirementID IS NULL AND outcome = 'failed' AND message NOT NULL
        """)
    try unprotect("score", in: database)
    for row in rows {
      guard let failure = try OldFailure(message: row["message"], week: row["week"]) else { continue }
      try database.execute(
        sql: "UPDATE score SET message = ?, requirementID = ? WHERE attempt = ? AND scenario = ?",
        arguments: [
          failure.message, failure.requirementID, row["attempt"] as Int64, row["scenario"] as Int64,
        ])
    }
    try protect("score", in: database)
  }
}
