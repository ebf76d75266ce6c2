import GRDB
import SharedRecords

/// The schema's history. The list only grows.
enum Migrations {
  static var all: DatabaseMigrator {
    var migrator = DatabaseMigrator()
    migrator.registerMigration("1 runs, scenarios, failures") { database in
      try database.create(table: "run") { table in
        table.autoIncrementedPrimaryKey("id")
        table.column("week", .text).notNull()
        table.column("arguments", .text).notNull()
        table.column("seed", .text).notNull()
        table.column("mode", .text).notNull()
        table.column("sourceDigest", .text).notNull()
        table.column("labVersion", .text).notNull()
        table.column("processID", .integer).notNull()
        table.column("processStart", .integer).notNull()
        table.column("startedMilliseconds", .integer).notNull()
        table.column("outcome", .text)
        table.column("points", .integer)
        table.column("maxPoints", .integer)
        table.column("wallMilliseconds", .integer)
      }
      try database.create(table: "scenarioResult") { table in
        table.autoIncrementedPrimaryKey("id")
        table.column("run", .integer).notNull().indexed().references("run", onDelete: .cascade)
        table.column("stage", .text).notNull()
        table.column("scenario", .text).notNull()
        table.column("title", .text).notNull()
        table.column("outcome", .text).notNull()
        table.column("points", .integer).notNull()
        table.column("maxPoints", .integer).notNull()
        table.column("seedsRun", .integer).notNull()
        table.column("seedsFailed", .integer).notNull()
        table.column("failingSeed", .text)
        table.column("message", .text)
        table.column("virtualMilliseconds", .integer).notNull()
        table.column("wallMilliseconds", .integer).notNull()
      }
      try database.create(index: "scenarioResultByStage", on: "scenarioResult", columns: ["stage", "run"])
      try database.create(table: "failure") { table in
        table.autoIncrementedPrimaryKey("id")
        table.column("week", .text).notNull()
        table.column("scenario", .text).notNull()
        table.column("seed", .text).notNull()
        table.column("nodeCount", .integer).notNull()
        table.column("outcome", .text).notNull()
        table.column("message", .text).notNull()
        table.column("sourceDigest", .text).notNull()
        table.column("createdMilliseconds", .integer).notNull()
      }
    }
    migrator.registerMigration("2 weeks begun, hints shown") { database in
      try database.create(table: "weekBegun") { table in
        table.primaryKey("week", .text)
        table.column("milliseconds", .integer).notNull()
      }
      try database.create(table: "hintsShown") { table in
        table.column("week", .text).notNull()
        table.column("stage", .text).notNull()
        table.column("count", .integer).notNull()
        table.primaryKey(["week", "stage"])
      }
    }
    migrator.registerMigration("3 failures belong to runs") { database in
      try database.alter(table: "failure") { table in
        table.add(column: "run", .integer).references("run", onDelete: .setNull)
      }
    }
    migrator.registerMigration("4 points without the rows") { database in
      // `lab status` sums up every run; from this index alone it can.
      try database.create(
        index: "scenarioResultPoints", on: "scenarioResult", columns: ["run", "stage", "points"])
    }
    migrator.registerMigration("5 smaller runs of failures") { database in
      try database.alter(table: "failure") { table in table.add(column: "shrunk", .text) }
    }
    migrator.registerMigration("6 message templates and property ids") { database in
      for name in ["scenarioResult", "failure"] {
        try database.alter(table: name) { table in
          table.add(column: "messageTemplate", .text)
          table.add(column: "requirementID", .text)
        }
      }
    }
    migrator.registerMigration("7 steps") { database in
      try database.create(table: "stepPosition") { table in
        table.autoIncrementedPrimaryKey("id")
        table.column("stage", .text).notNull().unique()
        table.column("number", .integer).notNull()
        table.column("count", .integer).notNull()
        table.column("furthest", .integer).notNull()
      }
    }
    migrator.registerMigration("8 places and source history", migrate: addPlacesAndSourceHistory)
    migrator.registerMigration("9 requirement ids in old failures", migrate: identifyOldFailures)
    return migrator
  }

  @Sendable private static func identifyOldFailures(_ database: Database) throws {
    let weeks = [
      "failure": "week", "scenarioResult": "(SELECT week FROM run WHERE run.id = scenarioResult.run)",
    ]
    for (table, week) in weeks {
      let query: String = """
        SELECT id, \(week), message FROM \(table)
        WHERE requirementID IS NULL AND outcome = 'failed' AND message NOT NULL
        """
      for row in try Row.fetchAll(database, sql: query) {
        guard let failure = try OldFailure(message: row[2], week: row[1]) else { continue }
        try database.execute(
          sql: "UPDATE \(table) SET message = ?, requirementID = ? WHERE id = ?",
          arguments: [failure.message, failure.requirementID, row[0] as Int64])
      }
    }
  }

  @Sendable private static func addPlacesAndSourceHistory(_ database: Database) throws {
    try database.execute(
      sql: """
        ALTER TABLE run ADD COLUMN checksDigest TEXT;
        CREATE TABLE place (id INTEGER PRIMARY KEY AUTOINCREMENT, week TEXT NOT NULL UNIQUE, stage TEXT);
        CREATE TABLE sourceFile (
          id INTEGER PRIMARY KEY, digest TEXT NOT NULL UNIQUE, size INTEGER NOT NULL, encoding TEXT NOT NULL,
          content BLOB NOT NULL);
        CREATE TABLE sourceVersion (
          id INTEGER PRIMARY KEY AUTOINCREMENT, week TEXT NOT NULL, digest TEXT NOT NULL,
          storedMilliseconds INTEGER NOT NULL DEFAULT 0, recency INTEGER NOT NULL DEFAULT 0,
          wasTested BOOLEAN NOT NULL DEFAULT 0, UNIQUE (week, digest));
        CREATE TABLE versionFile (
          version INTEGER NOT NULL REFERENCES sourceVersion ON DELETE CASCADE, path TEXT NOT NULL,
          file INTEGER NOT NULL REFERENCES sourceFile, PRIMARY KEY (version, path)) WITHOUT ROWID;
        CREATE INDEX versionFileByFile ON versionFile (file);
        CREATE TABLE sourcePass (
          id INTEGER PRIMARY KEY AUTOINCREMENT, version INTEGER NOT NULL REFERENCES sourceVersion ON DELETE CASCADE,
          stage TEXT NOT NULL, step INTEGER);
        """)
  }
}
