import GRDB

/// The gradebook's tables. The list of migrations only grows.
///
/// Rows are added and never changed: triggers refuse UPDATE and DELETE. What ends, replaces or takes back something is a
/// row of its own. `change` says who wrote a row, when and why. The one exception is a `Renaming`, which replaces a name.
enum GradebookSchema {
  static var all: DatabaseMigrator {
    var migrator = DatabaseMigrator()
    migrator.registerMigration("gradebook 1") { database in
      try database.execute(sql: tables)
      for table in appendOnly { try protect(table, in: database) }
      try database.execute(sql: views)
    }
    migrator.registerMigration("gradebook 2") { database in
      try database.execute(sql: releases)
      for table in ["release", "releasedRun"] { try protect(table, in: database) }
    }
    migrator.registerMigration("gradebook 3") { database in
      try database.execute(sql: intake)
      for table in ["timeCorrection", "withdrawal", "fileAssignment", "hold", "holdEnd", "inputFile"] {
        try protect(table, in: database)
      }
    }
    migrator.registerMigration("gradebook 4") { database in
      try database.execute(
        sql: """
          -- The settings that grades were last shown with. The newest row applies.
          CREATE TABLE settingsUse (
            change INTEGER PRIMARY KEY REFERENCES change,
            document INTEGER NOT NULL REFERENCES document
          );
          """)
      try protect("settingsUse", in: database)
    }
    migrator.registerMigration("gradebook 5", migrate: addAssignments)
    migrator.registerMigration("gradebook 6") { database in
      try database.execute(
        sql: """
          -- The English message as JSON, [template, argument, …], so that feedback can translate it.
          ALTER TABLE score ADD COLUMN messageTemplate TEXT;
          ALTER TABLE attemptEnd ADD COLUMN messageTemplate TEXT;
          -- The id of the requirement that was violated.
          ALTER TABLE score ADD COLUMN requirementID TEXT;
          -- NULL in older rows.
          ALTER TABLE hold ADD COLUMN hasSeveralCopies INTEGER;
          """)
    }
    migrator.registerMigration("gradebook 7", migrate: addTeams)
    migrator.registerMigration("gradebook 8") { database in
      try database.execute(
        sql: """
          -- What came with a submission in SUBMISSION.md. The newest row applies.
          CREATE TABLE formAnswers (
            id INTEGER PRIMARY KEY,
            submission INTEGER NOT NULL REFERENCES submission,
            tools TEXT NOT NULL,
            time TEXT NOT NULL,
            hours REAL,
            difficulties TEXT NOT NULL
          );
          CREATE INDEX formAnswersBySubmission ON formAnswers (submission);
          """)
      try protect("formAnswers", in: database)
    }
    migrator.registerMigration("gradebook 9", migrate: addReceipts)
    migrator.registerMigration("gradebook 10") { database in
      try database.execute(
        sql: """
          -- A `Renaming`. `new` is NULL for what was removed from the course.
          CREATE TABLE renaming (change INTEGER PRIMARY KEY REFERENCES change, kind TEXT NOT NULL, old TEXT NOT NULL, new TEXT);
          -- A `ContractMismatch` as JSON.
          ALTER TABLE attemptEnd ADD COLUMN contractMismatch TEXT;
          """)
      try protect("renaming", in: database)
    }
    migrator.registerMigration("gradebook 11", migrate: addBases)
    migrator.registerMigration("gradebook 12", migrate: identifyOldFailures)
    return migrator
  }

  /// Marks a file as a gradebook, for `file` and for whoever finds it: "LabG".
  static let applicationID = 0x4C61_6247

  private static let appendOnly = [
    "change", "studentEntry", "submission", "sourceFile", "seedKey", "document", "rejudging", "rejudgingEnd",
    "attempt", "attemptEnd", "scenario", "score", "extension", "adjustment",
  ]

  static func protect(_ table: String, in database: Database) throws {
    for action in ["UPDATE", "DELETE"] {
      try database.execute(
        sql: """
          CREATE TRIGGER "\(table) refuses \(action)" BEFORE \(action) ON "\(table)"
          BEGIN SELECT RAISE(ABORT, 'a gradebook only grows: nothing in \(table) may be changed'); END
          """)
    }
  }

  static func unprotect(_ table: String, in database: Database) throws {
    for action in ["UPDATE", "DELETE"] {
      try database.execute(sql: "DROP TRIGGER \"\(table) refuses \(action)\"")
    }
  }

  private static let tables = """
    CREATE TABLE change (
      id INTEGER PRIMARY KEY,
      milliseconds INTEGER NOT NULL,
      who TEXT NOT NULL,
      action TEXT NOT NULL,
      student TEXT,
      week TEXT,
      words TEXT NOT NULL,
      reason TEXT NOT NULL
    );
    CREATE INDEX changeByStudent ON change (student);

    -- The newest entry of a student holds.
    CREATE TABLE studentEntry (
      id INTEGER PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      student TEXT NOT NULL,
      name TEXT NOT NULL,
      email TEXT NOT NULL,
      section TEXT NOT NULL,
      isEnrolled INTEGER NOT NULL
    );
    CREATE INDEX studentEntryByStudent ON studentEntry (student);

    -- What a student handed in, and when. The files lie under their digest, once for all who handed in the same.
    CREATE TABLE submission (
      id INTEGER PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      student TEXT NOT NULL,
      week TEXT NOT NULL,
      digest TEXT NOT NULL,
      receivedMilliseconds INTEGER NOT NULL,
      source TEXT NOT NULL,
      dropped TEXT NOT NULL,
      UNIQUE (student, week, receivedMilliseconds, digest)
    );
    CREATE INDEX submissionByDigest ON submission (digest);
    CREATE TABLE sourceFile (
      digest TEXT NOT NULL,
      path TEXT NOT NULL,
      -- 'plain', or 'zlib': RFC 1950, `size` bytes when unpacked.
      encoding TEXT NOT NULL,
      size INTEGER NOT NULL,
      content BLOB NOT NULL,
      PRIMARY KEY (digest, path)
    );

    -- The secret that a class's seeds are made from. The newest of a week is in use.
    CREATE TABLE seedKey (
      id TEXT PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      week TEXT NOT NULL,
      secret BLOB NOT NULL
    );

    -- Texts that many attempts share: the settings used, the stages of a suite.
    CREATE TABLE document (
      id INTEGER PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      kind TEXT NOT NULL,
      text TEXT NOT NULL,
      UNIQUE (kind, text)
    );

    -- Attempts made anew as a set, which count once the set is applied.
    CREATE TABLE rejudging (
      id TEXT PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      week TEXT NOT NULL
    );
    CREATE TABLE rejudgingEnd (
      rejudging TEXT PRIMARY KEY REFERENCES rejudging,
      change INTEGER NOT NULL REFERENCES change,
      isApplied INTEGER NOT NULL
    );

    CREATE TABLE attempt (
      id INTEGER PRIMARY KEY,
      identity TEXT NOT NULL UNIQUE,
      week TEXT NOT NULL,
      digest TEXT NOT NULL,
      rejudging TEXT REFERENCES rejudging,
      seedKey TEXT NOT NULL,
      seedsPerScenario INTEGER NOT NULL,
      suiteVersion TEXT NOT NULL,
      isSandboxed INTEGER NOT NULL,
      sandbox TEXT NOT NULL,
      labVersion TEXT NOT NULL,
      labKitVersion TEXT NOT NULL,
      settings INTEGER NOT NULL REFERENCES document,
      stages INTEGER NOT NULL REFERENCES document,
      who TEXT NOT NULL,
      reason TEXT NOT NULL,
      processID INTEGER NOT NULL,
      processStart INTEGER NOT NULL,
      startedMilliseconds INTEGER NOT NULL
    );
    CREATE INDEX attemptByDigest ON attempt (week, digest);
    CREATE TABLE attemptEnd (
      attempt INTEGER PRIMARY KEY REFERENCES attempt,
      outcome TEXT NOT NULL,
      message TEXT,
      remarks TEXT NOT NULL,
      buildMilliseconds INTEGER NOT NULL,
      wallMilliseconds INTEGER NOT NULL,
      finishedMilliseconds INTEGER NOT NULL
    );

    CREATE TABLE scenario (
      id INTEGER PRIMARY KEY,
      stage TEXT NOT NULL,
      name TEXT NOT NULL,
      title TEXT NOT NULL,
      maxPoints INTEGER NOT NULL,
      UNIQUE (name, stage, title, maxPoints)
    );
    CREATE TABLE score (
      attempt INTEGER NOT NULL REFERENCES attempt,
      scenario INTEGER NOT NULL REFERENCES scenario,
      outcome TEXT NOT NULL,
      points INTEGER NOT NULL,
      seedsRun INTEGER NOT NULL,
      seedsFailed INTEGER NOT NULL,
      failingSeed TEXT,
      message TEXT,
      virtualMilliseconds INTEGER NOT NULL,
      wallMilliseconds INTEGER NOT NULL,
      PRIMARY KEY (attempt, scenario)
    ) WITHOUT ROWID;

    -- A due date for one student. The newest holds; one without a date takes it back.
    CREATE TABLE extension (
      id INTEGER PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      student TEXT NOT NULL,
      week TEXT NOT NULL,
      dueMilliseconds INTEGER
    );
    -- Points given or taken by hand. All of them count.
    CREATE TABLE adjustment (
      id INTEGER PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      student TEXT NOT NULL,
      week TEXT NOT NULL,
      hundredths INTEGER NOT NULL
    );
    """

  private static let releases = """
    -- Attempts whose failing runs students may see.
    CREATE TABLE release (
      attempt INTEGER PRIMARY KEY REFERENCES attempt,
      change INTEGER NOT NULL REFERENCES change
    );
    CREATE TABLE releasedRun (
      attempt INTEGER NOT NULL REFERENCES release,
      scenario TEXT NOT NULL,
      isRepeatable INTEGER NOT NULL,
      -- As in sourceFile.
      encoding TEXT NOT NULL,
      size INTEGER NOT NULL,
      content BLOB NOT NULL,
      PRIMARY KEY (attempt, scenario)
    );
    """

  private static let intake = """
    -- A JSON object: the student's ids in other systems, by kind.
    ALTER TABLE studentEntry ADD COLUMN otherIDs TEXT NOT NULL DEFAULT '{}';
    ALTER TABLE studentEntry ADD COLUMN team TEXT NOT NULL DEFAULT '';
    -- Set by an explicit command. A roster does not undo it.
    ALTER TABLE studentEntry ADD COLUMN isRemoved INTEGER NOT NULL DEFAULT 0;
    DROP VIEW student;
    CREATE VIEW student AS
      SELECT student AS id, name, email, section, isEnrolled, otherIDs, team, isRemoved FROM studentEntry
      WHERE studentEntry.id IN (SELECT MAX(id) FROM studentEntry GROUP BY student);

    -- How much longer than the class, if the extension was given as a duration.
    ALTER TABLE extension ADD COLUMN seconds INTEGER;

    ALTER TABLE submission ADD COLUMN timeSource TEXT NOT NULL DEFAULT 'unrecorded';
    -- The newest correction of a submission applies.
    CREATE TABLE timeCorrection (
      id INTEGER PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      submission INTEGER NOT NULL REFERENCES submission,
      receivedMilliseconds INTEGER NOT NULL,
      timeSource TEXT NOT NULL
    );
    CREATE INDEX timeCorrectionBySubmission ON timeCorrection (submission);
    -- Whether a submission was taken from its student because the file is not theirs. The newest row applies.
    CREATE TABLE withdrawal (
      id INTEGER PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      submission INTEGER NOT NULL REFERENCES submission,
      isWithdrawn INTEGER NOT NULL
    );
    CREATE INDEX withdrawalBySubmission ON withdrawal (submission);
    CREATE VIEW correctedSubmission AS
      SELECT submission.id AS id, student, week, digest, source, dropped,
        submission.receivedMilliseconds AS originalMilliseconds,
        COALESCE(timeCorrection.receivedMilliseconds, submission.receivedMilliseconds) AS receivedMilliseconds,
        COALESCE(timeCorrection.timeSource, submission.timeSource) AS timeSource
      FROM submission LEFT JOIN timeCorrection ON timeCorrection.id =
        (SELECT MAX(id) FROM timeCorrection AS newest WHERE newest.submission = submission.id)
      WHERE (SELECT isWithdrawn FROM withdrawal WHERE withdrawal.submission = submission.id
        ORDER BY withdrawal.id DESC LIMIT 1) IS NOT 1;

    -- Files whose owners were named by hand. The newest row of a file applies; `students` is a JSON array.
    CREATE TABLE fileAssignment (
      id INTEGER PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      week TEXT NOT NULL,
      file TEXT NOT NULL,
      students TEXT NOT NULL,
      folder TEXT
    );

    -- Files that wait for a decision, until they have a row in holdEnd.
    CREATE TABLE hold (
      id INTEGER PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      week TEXT NOT NULL,
      file TEXT NOT NULL,
      path TEXT NOT NULL,
      kind TEXT NOT NULL,
      reason TEXT NOT NULL,
      students TEXT NOT NULL
    );
    CREATE TABLE holdEnd (
      hold INTEGER PRIMARY KEY REFERENCES hold,
      change INTEGER NOT NULL REFERENCES change,
      isAccepted INTEGER NOT NULL
    );

    -- Rosters, tables of times and submissions that were read. No output may replace them.
    CREATE TABLE inputFile (
      path TEXT NOT NULL,
      kind TEXT NOT NULL,
      digest TEXT NOT NULL,
      PRIMARY KEY (path, kind, digest)
    );
    """

  private static let views = """
    CREATE VIEW student AS
      SELECT student AS id, name, email, section, isEnrolled FROM studentEntry
      WHERE id IN (SELECT MAX(id) FROM studentEntry GROUP BY student);

    -- Of all attempts at the same files, the one whose points hold: the newest that came to an end through no error in
    -- lab. One of a rejudging is as new as the moment in which that was applied.
    CREATE VIEW countingAttempt AS
      SELECT id, week, digest FROM (
        SELECT attempt.id, attempt.week, attempt.digest, ROW_NUMBER() OVER (
          PARTITION BY attempt.week, attempt.digest
          ORDER BY COALESCE(change.milliseconds, attemptEnd.finishedMilliseconds) DESC,
            rejudgingEnd.change DESC, attempt.id DESC) AS age
        FROM attempt JOIN attemptEnd ON attemptEnd.attempt = attempt.id
          LEFT JOIN rejudgingEnd ON rejudgingEnd.rejudging = attempt.rejudging AND rejudgingEnd.isApplied
          LEFT JOIN change ON change.id = rejudgingEnd.change
        WHERE attemptEnd.outcome <> 'labError'
          AND (attempt.rejudging IS NULL OR rejudgingEnd.rejudging IS NOT NULL)
      ) WHERE age = 1;
    """
}
