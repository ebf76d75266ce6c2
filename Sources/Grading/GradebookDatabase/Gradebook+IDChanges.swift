import GRDB
import SharedRecords

/// The changes of student ids. Rows are never rewritten, so a row has the id that its student had at the time.
struct IDHistory {
  private let changes: [(change: Int64, old: String, new: String)]

  init(in database: Database, table: String = "idChange") throws {
    changes = try Row.fetchAll(database, sql: "SELECT change, old, new FROM \(table) ORDER BY change").map {
      ($0[0], $0[1], $0[2])
    }
  }

  /// The changes of the names of marked assignments, which work in the same way.
  static func ofAssignments(in database: Database) throws -> IDHistory {
    try IDHistory(in: database, table: "nameChange")
  }

  /// The scope of a row, with today's name if it is a marked assignment's.
  func scope(of row: Row) -> Scope {
    let scope = Scope(row)
    let name = current(scope.week, asOf: row["change"])
    return name == scope.week ? scope : Scope(week: name, assignment: name)
  }

  /// Today's id of the student who had `id` at the time of a change.
  func current(_ id: String, asOf change: Int64) -> String {
    changes.reduce(id) { $1.change > change && $1.old == $0 ? $1.new : $0 }
  }

  /// Today's id of the student of a row with the columns `student` and `change`.
  func student(of row: Row) -> String { current(row["student"], asOf: row["change"]) }
}

extension Gradebook {
  /// Gives a student another id, with all of their records. If `new.id` is in the class already, the two become one.
  public func changeID(of old: Student, to new: Student, reason: String) throws {
    try write { database in
      let change = try log(.renamed, student: new.id, "the id was \(old.id)", reason: reason, in: database)
      try database.execute(
        sql: "INSERT INTO idChange (change, old, new) VALUES (?, ?, ?)", arguments: [change, old.id, new.id])
      try insert(old, isEnrolled: false, isRemoved: false, change, in: database)
      try insert(new, isEnrolled: true, isRemoved: false, change, in: database)
      // Submissions are copied and withdrawn, because intake looks them up by student through an index.
      try database.execute(
        sql: """
          INSERT OR IGNORE INTO submission
            (change, student, week, assignment, stages, digest, receivedMilliseconds, source, dropped, timeSource, timeZone, receipt)
          SELECT :change, :new, week, assignment, stages, digest, receivedMilliseconds, source, dropped, timeSource, timeZone, receipt
          FROM correctedSubmission WHERE student = :old ORDER BY id;
          -- A student who returns to an earlier id has withdrawn rows in place of the copies.
          INSERT INTO withdrawal (change, submission, isWithdrawn)
          SELECT :change, own.id, 0 FROM submission AS own JOIN correctedSubmission AS moved
            ON own.student = :new AND moved.student = :old AND own.change < :change
            AND (own.week, own.stages, own.receivedMilliseconds, own.digest)
              = (moved.week, moved.stages, moved.receivedMilliseconds, moved.digest);
          INSERT INTO withdrawal (change, submission, isWithdrawn)
          SELECT :change, id, 1 FROM correctedSubmission WHERE student = :old;
          """, arguments: ["change": change, "old": old.id, "new": new.id])
    }
  }

  /// Gives all records of a marked assignment to another name.
  public func renameAssignment(_ old: String, to new: String, reason: String) throws {
    try write { database in
      let change = try log(
        .renamed, student: nil, in: Scope(week: new, assignment: new), "the name was \(old)", reason: reason,
        in: database)
      try database.execute(
        sql: "INSERT INTO nameChange (change, old, new) VALUES (?, ?, ?)", arguments: [change, old, new])
    }
  }

  /// Today's id of the student who has or had an id.
  package func currentID(for id: String) throws -> String { try read { try Self.localID(for: id, in: $0) } }

  /// Today's id for an id from another copy of the gradebook, which may not know that it has changed.
  static func localID(for id: String, in database: Database) throws -> String {
    let sql = "SELECT isEnrolled OR isRemoved FROM studentEntry WHERE student = ? ORDER BY id DESC LIMIT 1"
    guard try Bool.fetchOne(database, sql: sql, arguments: [id]) == false else { return id }
    return try IDHistory(in: database).current(id, asOf: 0)
  }
}
