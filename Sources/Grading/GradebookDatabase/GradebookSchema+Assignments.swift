import GRDB

/// Gradebook 5. In each table, `assignment` and `stages` are a `Scope`: the stage ids with spaces between them, or none for the week.
extension GradebookSchema {
  static func addAssignments(to database: Database) throws {
    try database.execute(sql: scopedSubmissions)
    try database.execute(sql: assignmentTables)
    try listSubmittedFiles(in: database)
    let tables: [String] = [
      "submission", "override", "idChange", "submittedFile", "releasedStage", "reportedGrade", "gradeReport",
    ]
    for table in tables { try protect(table, in: database) }
  }

  /// The team of an older submission is the students who have a row for its file.
  private static func listSubmittedFiles(in database: Database) throws {
    let rows = try Row.fetchAll(
      database, sql: "SELECT week, source, digest, student FROM correctedSubmission ORDER BY id")
    let files = Dictionary(grouping: rows) { row -> [String] in [row[0], row[1], row[2]] }
    for (file, rows) in files.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
      try database.execute(
        sql: """
          INSERT INTO submittedFile (lastChange, week, stages, source, digest, students) VALUES (0, ?, '', ?, ?, ?)
          """,
        arguments: StatementArguments(file + [Gradebook.json(Set(rows.map { $0[3] as String }).sorted())]))
    }
  }

  /// The table is rebuilt because its uniqueness constraint changes: one file may be submitted for two assignments.
  private static let scopedSubmissions: String = """
    DROP VIEW correctedSubmission;
    CREATE TABLE scopedSubmission (
      id INTEGER PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      student TEXT NOT NULL,
      week TEXT NOT NULL,
      digest TEXT NOT NULL,
      receivedMilliseconds INTEGER NOT NULL,
      source TEXT NOT NULL,
      dropped TEXT NOT NULL,
      timeSource TEXT NOT NULL,
      assignment TEXT,
      stages TEXT NOT NULL
    );
    INSERT INTO scopedSubmission
      SELECT id, change, student, week, digest, receivedMilliseconds, source, dropped, timeSource, NULL, '' FROM submission;
    DROP TABLE submission;
    ALTER TABLE scopedSubmission RENAME TO submission;
    CREATE UNIQUE INDEX submissionByStudent ON submission (student, week, stages, receivedMilliseconds, digest);
    CREATE INDEX submissionByDigest ON submission (digest);
    CREATE VIEW correctedSubmission AS
      SELECT submission.id AS id, student, week, assignment, stages, digest, source, dropped,
        submission.receivedMilliseconds AS originalMilliseconds,
        COALESCE(timeCorrection.receivedMilliseconds, submission.receivedMilliseconds) AS receivedMilliseconds,
        COALESCE(timeCorrection.timeSource, submission.timeSource) AS timeSource
      FROM submission LEFT JOIN timeCorrection ON timeCorrection.id =
        (SELECT MAX(id) FROM timeCorrection AS newest WHERE newest.submission = submission.id)
      WHERE (SELECT isWithdrawn FROM withdrawal WHERE withdrawal.submission = submission.id
        ORDER BY withdrawal.id DESC LIMIT 1) IS NOT 1;
    """

  private static let assignmentTables: String = """
    ALTER TABLE change ADD COLUMN assignment TEXT;
    ALTER TABLE hold ADD COLUMN assignment TEXT;
    ALTER TABLE hold ADD COLUMN stages TEXT NOT NULL DEFAULT '';
    ALTER TABLE adjustment ADD COLUMN assignment TEXT;
    ALTER TABLE adjustment ADD COLUMN stages TEXT NOT NULL DEFAULT '';
    ALTER TABLE extension ADD COLUMN assignment TEXT;
    ALTER TABLE extension ADD COLUMN stages TEXT NOT NULL DEFAULT '';
    -- Of the rows without this flag, which are from gradebook 4 or older, only a week's newest applies.
    ALTER TABLE extension ADD COLUMN isCumulative INTEGER NOT NULL DEFAULT 0;

    -- The stages that an attempt was limited to.
    ALTER TABLE attempt ADD COLUMN onlyStages TEXT NOT NULL DEFAULT '';
    -- The newest attempt at each set of stages of the same files. A stage counts from the newest of these that has it.
    DROP VIEW countingAttempt;
    CREATE VIEW countingAttempt AS
      SELECT id, week, digest, onlyStages, milliseconds, appliedChange FROM (
        SELECT attempt.id, attempt.week, attempt.digest, onlyStages, rejudgingEnd.change AS appliedChange,
          COALESCE(change.milliseconds, attemptEnd.finishedMilliseconds) AS milliseconds, ROW_NUMBER() OVER (
          PARTITION BY attempt.week, attempt.digest, onlyStages
          ORDER BY COALESCE(change.milliseconds, attemptEnd.finishedMilliseconds) DESC,
            rejudgingEnd.change DESC, attempt.id DESC) AS age
        FROM attempt JOIN attemptEnd ON attemptEnd.attempt = attempt.id
          LEFT JOIN rejudgingEnd ON rejudgingEnd.rejudging = attempt.rejudging AND rejudgingEnd.isApplied
          LEFT JOIN change ON change.id = rejudgingEnd.change
        WHERE attemptEnd.outcome <> 'labError'
          AND (attempt.rejudging IS NULL OR rejudgingEnd.rejudging IS NOT NULL)
      ) WHERE age = 1;

    -- The stages of an attempt that students may see.
    CREATE TABLE releasedStage (
      attempt INTEGER NOT NULL REFERENCES release,
      stage TEXT NOT NULL,
      PRIMARY KEY (attempt, stage)
    );
    INSERT INTO releasedStage
      SELECT DISTINCT release.attempt, stage FROM release JOIN score ON score.attempt = release.attempt
        JOIN scenario ON scenario.id = score.scenario;

    -- Grades that were set, excuses, marks and chosen submissions.
    CREATE TABLE override (
      id INTEGER PRIMARY KEY,
      change INTEGER NOT NULL REFERENCES change,
      student TEXT NOT NULL,
      week TEXT NOT NULL,
      assignment TEXT,
      stages TEXT NOT NULL,
      kind TEXT NOT NULL,
      hundredths INTEGER,
      digest TEXT
    );

    -- Rows that were written before `change` and name the student `old` belong to the student `new`.
    CREATE TABLE idChange (
      change INTEGER PRIMARY KEY REFERENCES change,
      old TEXT NOT NULL,
      new TEXT NOT NULL
    );

    -- The students that each file was taken in for, as a JSON array. The newest row of a file applies.
    CREATE TABLE submittedFile (
      id INTEGER PRIMARY KEY,
      lastChange INTEGER NOT NULL,
      week TEXT NOT NULL,
      assignment TEXT,
      stages TEXT NOT NULL,
      source TEXT NOT NULL,
      digest TEXT NOT NULL,
      students TEXT NOT NULL
    );

    -- The grades as the instructor last saw them, up to the change `lastChange`. The newest row of a grade applies.
    CREATE TABLE gradeReport (lastChange INTEGER PRIMARY KEY);
    CREATE TABLE reportedGrade (
      id INTEGER PRIMARY KEY,
      lastChange INTEGER NOT NULL REFERENCES gradeReport,
      student TEXT NOT NULL,
      item TEXT NOT NULL,
      value TEXT NOT NULL,
      lastKnown TEXT NOT NULL
    );
    """
}
