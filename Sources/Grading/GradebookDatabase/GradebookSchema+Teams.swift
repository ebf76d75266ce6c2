import GRDB
import Yams

/// Gradebook 7: teams per assignment, the maximum of each mark, and toolchain versions.
extension GradebookSchema {
  static func addTeams(to database: Database) throws {
    try database.execute(sql: teamTables)
    try describeOlderMarks(in: database)
    let tables: [String] = ["teamEntry", "rosterTeam", "nameChange", "sourceVersion", "override"]
    for table in tables { try protect(table, in: database) }
  }

  /// An older mark's maximum is in the settings that were in use when it was recorded.
  private static func describeOlderMarks(in database: Database) throws {
    try database.execute(
      sql: """
        DROP TRIGGER "override refuses UPDATE";
        DROP TRIGGER "override refuses DELETE";
        -- The command to excuse a student requires a reason, so an excuse without one is from a table.
        UPDATE override SET isImported = 1
        WHERE kind = 'mark' OR (kind = 'excused' AND change IN (SELECT id FROM change WHERE reason = ''));
        """)
    let rows = try Row.fetchAll(
      database,
      sql: """
        SELECT override.id, week, text FROM override JOIN document ON document.id =
          (SELECT document FROM settingsUse WHERE settingsUse.change < override.change ORDER BY settingsUse.change DESC LIMIT 1)
        WHERE override.kind IN ('mark', 'set') AND week = assignment
        """)
    for (text, rows) in Dictionary(grouping: rows, by: { $0["text"] as String }) {
      let assignments = (try? compose(yaml: text))?["assignments"]
      for row in rows {
        let points = assignments?[row["week"] as String]?["points"]?.scalar.flatMap { Int($0.string) }
        try database.execute(
          sql: "UPDATE override SET maxPoints = ? WHERE id = ?", arguments: [points, row["id"] as Int64])
      }
    }
  }

  private static let teamTables: String = """
    -- A student's team in one assignment, as the instructor named it. The newest row applies.
    CREATE TABLE teamEntry (
      id INTEGER PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      student TEXT NOT NULL,
      week TEXT NOT NULL,
      assignment TEXT,
      stages TEXT NOT NULL,
      team TEXT NOT NULL
    );
    -- The team cells of the roster at `path`, by the id in their row. The newest row is what was last read there.
    CREATE TABLE rosterTeam (
      id INTEGER PRIMARY KEY,
      path TEXT NOT NULL,
      student TEXT NOT NULL,
      team TEXT NOT NULL
    );

    -- Rows that were written before `change` for the marked assignment `old` belong to `new`.
    CREATE TABLE nameChange (
      change INTEGER PRIMARY KEY REFERENCES change,
      old TEXT NOT NULL,
      new TEXT NOT NULL
    );
    -- The maximum of a marked assignment when its mark or grade was recorded.
    ALTER TABLE override ADD COLUMN maxPoints INTEGER;
    ALTER TABLE override ADD COLUMN isImported INTEGER NOT NULL DEFAULT 0;

    -- The stages of the assignment that a decision was made for. `students` is now null in a row that takes one back.
    ALTER TABLE fileAssignment ADD COLUMN stages TEXT NOT NULL DEFAULT '';

    -- The versions of the compiler or interpreter with which students packed these files.
    CREATE TABLE sourceVersion (digest TEXT NOT NULL, version TEXT NOT NULL, PRIMARY KEY (digest, version));
    -- A `ToolchainFailure` as JSON.
    ALTER TABLE attemptEnd ADD COLUMN toolchainFailure TEXT;
    """
}
