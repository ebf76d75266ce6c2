import Foundation
import GRDB
import Settings
import Yams

/// Gradebook 11: what decisions and typed times were about, the order of receipts, and catch-up code without its marker.
extension GradebookSchema {
  /// The id of the settings that were in use at the change in the column `change`. Gradebook 3 knew only the first ones.
  static func settingsInUse(at change: String) -> String {
    """
    COALESCE(
      (SELECT document FROM settingsUse WHERE settingsUse.change < \(change) ORDER BY settingsUse.change DESC LIMIT 1),
      (SELECT MIN(id) FROM document WHERE kind = 'settings'))
    """
  }

  static func addBases(to database: Database) throws {
    try database.execute(sql: basisTables)
    let changed: [String] = ["submission", "timeCorrection"]
    for table in changed {
      try unprotect(table, in: database)
      try addTimeZones(to: table, in: database)
    }
    try database.execute(
      sql: """
        UPDATE submission SET receipt = CAST(substr(source, 9) AS INTEGER)
        WHERE timeSource = 'server' AND source GLOB 'receipt-[1-9]*.tar.gz'
        """)
    for table in changed + ["decisionBasis", "assignmentRenaming", "handedOutStage", "copiedStage"] {
      try protect(table, in: database)
    }
  }

  /// An older time may have been typed without a zone, so it gets the one that the settings had.
  private static func addTimeZones(to table: String, in database: Database) throws {
    let isTyped = "timeSource IN ('received', 'table', 'moodle', 'blackboard', 'brightspace', 'instructor')"
    try database.execute(
      sql: "UPDATE \(table) SET timeZone = ? WHERE \(isTyped)", arguments: [TimeZone.gmt.identifier])
    for row in try Row.fetchAll(database, sql: "SELECT id, text FROM document WHERE kind = 'settings'") {
      guard let name = (try? compose(yaml: row["text"] as String))?["time_zone"]?.scalar?.string,
        let zone = try? TypedTimeZone.parse(name)
      else { continue }
      try database.execute(
        sql:
          "UPDATE \(table) SET timeZone = ? WHERE \(isTyped) AND \(settingsInUse(at: table + ".change")) = ?",
        arguments: [zone.identifier, row["id"] as Int64])
    }
  }

  private static let basisTables: String = """
    -- A `DecisionBasis`, for the extension, adjustment or override of a change. The lists have spaces between their names.
    CREATE TABLE decisionBasis (
      change INTEGER PRIMARY KEY REFERENCES change,
      assignments TEXT NOT NULL,
      stages TEXT NOT NULL,
      dueStages TEXT NOT NULL,
      maxPoints INTEGER NOT NULL,
      timeZone TEXT
    );

    -- The settings gave the stages of the assignment `old` to the new name `new`. It applies to bases from before `change`.
    CREATE TABLE assignmentRenaming (change INTEGER PRIMARY KEY REFERENCES change, old TEXT NOT NULL, new TEXT NOT NULL);

    -- The number of the receipt, for an upload to lab serve.
    ALTER TABLE submission ADD COLUMN receipt INTEGER;
    -- The course's time zone, if the time was given without one.
    ALTER TABLE submission ADD COLUMN timeZone TEXT;
    ALTER TABLE timeCorrection ADD COLUMN timeZone TEXT;

    DROP VIEW correctedSubmission;
    CREATE VIEW correctedSubmission AS
      SELECT submission.id AS id, student, week, assignment, stages, digest, source, dropped, receipt,
        submission.receivedMilliseconds AS originalMilliseconds,
        COALESCE(timeCorrection.receivedMilliseconds, submission.receivedMilliseconds) AS receivedMilliseconds,
        COALESCE(timeCorrection.timeSource, submission.timeSource) AS timeSource,
        CASE WHEN timeCorrection.id IS NULL THEN submission.timeZone ELSE timeCorrection.timeZone END AS timeZone
      FROM submission LEFT JOIN timeCorrection ON timeCorrection.id =
        (SELECT MAX(id) FROM timeCorrection AS newest WHERE newest.submission = submission.id)
      WHERE (SELECT isWithdrawn FROM withdrawal WHERE withdrawal.submission = submission.id
        ORDER BY withdrawal.id DESC LIMIT 1) IS NOT 1;

    -- The stages whose catch-up code the instructor has written or offered.
    CREATE TABLE handedOutStage (stage TEXT PRIMARY KEY, change INTEGER NOT NULL REFERENCES change);
    -- The stages whose catch-up code is in some files, although no marker names them.
    CREATE TABLE copiedStage (digest TEXT NOT NULL, stage TEXT NOT NULL, PRIMARY KEY (digest, stage));
    """
}
