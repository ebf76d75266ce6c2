import Foundation
import GRDB
import Platform
import SQLiteSupport
import SharedRecords

extension Gradebook {
  /// Keeps a submission with its files.
  ///
  /// The same files again are the same submission, received when they first came, unless others came in between.
  public func receive(_ new: NewSubmission) throws -> Submission {
    if let known = try read({ try Self.submission(like: new, in: $0) }) { return known }
    return try write { database in try receive(new, in: database) }
  }

  func receive(_ new: NewSubmission, in database: Database) throws -> Submission {
    if let known = try Self.submission(like: new, in: database) { return known }
    guard try Self.holds(new, in: database) else { return try keep(new, in: database) }
    // The student went back to these files, and those in between are said to have come at the very same time.
    var later = new
    later.receivedMilliseconds += 1
    return try receive(later, in: database)
  }

  /// Records the versions that a submission was packed with, also if its files are known.
  public func recordVersions(of new: NewSubmission) throws {
    guard new.sourceVersions != nil else { return }
    try write { try Self.recordVersions(of: new, in: $0) }
  }

  static func recordVersions(of new: NewSubmission, in database: Database) throws {
    for version in new.sourceVersions ?? [] {
      try database.execute(
        sql: "INSERT OR IGNORE INTO sourceVersion (digest, version) VALUES (?, ?)",
        arguments: [new.digest, version])
    }
  }

  /// Whether the student handed in these very files at this very time.
  static func holds(_ new: NewSubmission, in database: Database) throws -> Bool {
    let sql = """
      SELECT EXISTS (
        SELECT 1 FROM submission WHERE student = ? AND week = ? AND stages = ? AND receivedMilliseconds = ? AND digest = ?)
      """
    return try Bool.fetchOne(
      database, sql: sql, arguments: new.key + [new.receivedMilliseconds, new.digest]) == true
  }

  /// Writes a submission down, whatever came before it.
  func keep(_ new: NewSubmission, in database: Database) throws -> Submission {
    try enrolIfUnknown(new.student, in: database)
    let change = try log(
      .received, student: new.student, in: new.scope,
      "\(new.source), \(new.files.count.counted("file")), digest \(new.digest.prefix(12))", in: database)
    try database.execute(
      sql: """
        INSERT INTO submission (change, student, digest, receivedMilliseconds, source, dropped, timeSource, timeZone, receipt,
          week, assignment, stages)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """,
      arguments: [
        change, new.student, new.digest, new.receivedMilliseconds, new.source,
        new.dropped.joined(separator: "\n"), (new.timeSource ?? .unrecorded).rawValue, new.timeZone,
        new.receipt,
      ] + new.scope.columns)
    let id = database.lastInsertedRowID
    let sql = "SELECT EXISTS (SELECT 1 FROM sourceFile WHERE digest = ?)"
    if try Bool.fetchOne(database, sql: sql, arguments: [new.digest]) != true {
      for (path, content) in new.files.sorted(by: { $0.key < $1.key }) {
        let packed = SourceEncoding.pack(content)
        try database.execute(
          sql: "INSERT INTO sourceFile (digest, path, encoding, size, content) VALUES (?, ?, ?, ?, ?)",
          arguments: [new.digest, path, packed.encoding.rawValue, content.count, packed.content])
      }
    }
    for stage in new.copiedStages ?? [] {
      try database.execute(
        sql: "INSERT OR IGNORE INTO copiedStage VALUES (?, ?)", arguments: [new.digest, stage])
    }
    var submission = Submission(
      id: id, student: new.student, scope: new.scope, digest: new.digest,
      receivedMilliseconds: new.receivedMilliseconds, source: new.source, dropped: new.dropped,
      timeSource: new.timeSource ?? .unrecorded)
    submission.timeZone = new.timeZone.flatMap(TimeZone.init(identifier:))
    submission.receipt = new.receipt
    return submission
  }

  /// The student's last submission before a new one, if it has the same files.
  private static func submission(like new: NewSubmission, in database: Database) throws -> Submission? {
    // A submission whose time was corrected is still the one that came with the original time.
    let corrected = try Row.fetchOne(
      database,
      sql: """
        SELECT * FROM correctedSubmission WHERE student = ? AND week = ? AND stages = ? AND digest = ?
          AND originalMilliseconds = ? AND receivedMilliseconds <> originalMilliseconds
        """, arguments: new.key + [new.digest, new.receivedMilliseconds])
    if let corrected { return Submission(corrected) }
    let own = try Row.fetchAll(
      database,
      sql:
        "SELECT * FROM correctedSubmission WHERE student = ? AND week = ? AND stages = ? ORDER BY receivedMilliseconds, id",
      arguments: new.key
    ).map(Submission.init)
    guard let before = own.upTo(milliseconds: new.receivedMilliseconds, receipt: new.receipt).last else {
      return nil
    }
    return before.digest == new.digest && before.receivedMilliseconds <= new.receivedMilliseconds
      ? before : nil
  }

  /// Changes when a submission was received, and logs the change. The earlier time stays on record.
  ///
  /// - Parameters:
  ///   - timeZone: The course's, if the time was given without one.
  ///   - words: The change as the log shows it.
  /// - Returns: The submission with its new time.
  @discardableResult
  public func correctTime(
    of submission: Submission, toMilliseconds milliseconds: Int, source: TimeSource,
    timeZone: TimeZone? = nil, words: String,
    reason: String = ""
  ) throws -> Submission {
    try write { database in
      let change = try log(
        .corrected, student: submission.student, in: submission.scope, words, reason: reason, in: database)
      try database.execute(
        sql:
          "INSERT INTO timeCorrection (change, submission, receivedMilliseconds, timeSource, timeZone) VALUES (?, ?, ?, ?, ?)",
        arguments: [change, submission.id, milliseconds, source.rawValue, timeZone?.identifier])
      var corrected = submission
      corrected.receivedMilliseconds = milliseconds
      corrected.timeSource = source
      corrected.timeZone = timeZone
      return corrected
    }
  }

  /// The submissions of a week, or of one student in it, in the order in which they were received.
  public func submissions(week: String, student: String? = nil) throws -> [Submission] {
    try read { database in
      try Row.fetchAll(
        database,
        sql: """
          SELECT * FROM correctedSubmission WHERE week = ? AND (? IS NULL OR student = ?)
          ORDER BY receivedMilliseconds, id
          """, arguments: [week, student, student]
      ).map(Submission.init)
    }
  }

  /// The files of a submission by their paths, byte for byte; none if the digest is not known.
  public func files(of digest: String) throws -> [String: Data] {
    try read { database in
      let rows = try Row.fetchAll(
        database, sql: "SELECT path, encoding, size, content FROM sourceFile WHERE digest = ?",
        arguments: [digest])
      return try Dictionary(
        uniqueKeysWithValues: rows.map { row in
          guard let encoding = SourceEncoding(rawValue: row[1]),
            let content = encoding.unpack(row[3], size: row[2])
          else { throw GradebookError.damaged(file: file) }
          return (row[0], content)
        })
    }
  }

  /// The paths of the files with this digest.
  public func paths(of digest: String) throws -> [String] {
    try read {
      try String.fetchAll($0, sql: "SELECT path FROM sourceFile WHERE digest = ?", arguments: [digest])
    }
  }
}

extension Submission {
  init(_ row: Row) {
    let dropped: String = row["dropped"]
    self.init(
      id: row["id"], student: row["student"], scope: Scope(row), digest: row["digest"],
      receivedMilliseconds: row["receivedMilliseconds"], source: row["source"],
      dropped: dropped.isEmpty ? [] : dropped.components(separatedBy: "\n"),
      timeSource: TimeSource(rawValue: row["timeSource"]) ?? .unrecorded)
    timeZone = (row["timeZone"] as String?).flatMap(TimeZone.init(identifier:))
    receipt = row["receipt"]
  }
}

extension NewSubmission {
  /// The values of the columns `student`, `week` and `stages`.
  var key: StatementArguments { [student, week, Scope.column(for: stages)] }
}
