import Foundation
import GRDB

/// A student as the server knows them.
package struct Participant: Sendable, Equatable {
  /// Stays the same when the student's id is corrected.
  package let id: Int64
  /// The student's id in the gradebook.
  package let student: String
  /// The code that they join with.
  package let code: String
  /// Whether they came with the room's code.
  package let isGuest: Bool

  /// Their row in the gradebook as JSON, as the server last saw it.
  package let rosterEntry: String?

  init(_ row: Row) {
    id = row["id"]
    student = row["student"]
    code = row["code"]
    isGuest = row["isGuest"]
    rosterEntry = row["rosterEntry"]
  }
}

extension WorkshopStore {
  /// The most course folders that one participant can have joined. The oldest token ends first.
  private static let maxTokens: Int = 20

  /// Everyone who has a code, in the order in which they got it.
  package func participants() throws -> [Participant] {
    try read {
      try Row.fetchAll(
        $0,
        sql:
          "SELECT id, student, code, isGuest, rosterEntry FROM participant WHERE mergedInto IS NULL ORDER BY id"
      ).map(
        Participant.init)
    }
  }

  /// Gives a code to each of these students who has none.
  package func add(students: [String], areGuests: Bool = false) throws {
    try write { database in
      for student in students {
        try database.execute(
          sql: "INSERT OR IGNORE INTO participant (student, code, isGuest) VALUES (?, ?, ?)",
          arguments: [student, Secrets.newCode(), areGuests])
      }
    }
  }

  /// How many participants there have ever been, including those who were merged with others.
  package func participantCount() throws -> Int {
    try read { try Int.fetchOne($0, sql: "SELECT COUNT(*) FROM participant") ?? 0 }
  }

  /// Keeps students' rows in the gradebook, by their ids.
  package func save(rosterEntries: [String: String]) throws {
    try write { database in
      for (student, entry) in rosterEntries {
        try database.execute(
          sql: "UPDATE participant SET rosterEntry = ? WHERE student = ?", arguments: [entry, student])
      }
    }
  }

  /// Follows a correction of a student's id. If another participant has that id, the two become one, and both codes keep working.
  package func rename(_ participant: Participant, to student: String) throws {
    try write { database in
      guard
        let other = try Int64.fetchOne(
          database, sql: "SELECT id FROM participant WHERE student = ?", arguments: [student]),
        other != participant.id
      else {
        return try database.execute(
          sql: "UPDATE participant SET student = ? WHERE id = ?", arguments: [student, participant.id])
      }
      try database.execute(
        sql: """
          UPDATE token SET participant = :new WHERE participant = :old;
          UPDATE upload SET participant = :new WHERE participant = :old;
          UPDATE reply SET participant = :new WHERE participant = :old;
          UPDATE participant SET (joinedMilliseconds, report, reportedMilliseconds, question, askedMilliseconds, askedInStage) =
            (SELECT joinedMilliseconds, report, reportedMilliseconds, question, askedMilliseconds, askedInStage FROM participant
              WHERE id IN (:old, :new)
              ORDER BY reportedMilliseconds - 1000 * json_extract(report, '$.idleSeconds') DESC, joinedMilliseconds DESC)
          WHERE id = :new;
          UPDATE OR REPLACE sharedWork SET participant = :new
          WHERE participant = :old AND (SELECT askedMilliseconds FROM participant WHERE id = :new) IS NOT NULL;
          DELETE FROM sharedWork WHERE participant = :old;
          -- No student's id has a slash, so this frees the former one.
          UPDATE participant SET mergedInto = :new, student = '/' || id, joinedMilliseconds = NULL WHERE :old IN (id, mergedInto)
          """, arguments: ["old": participant.id, "new": other])
    }
  }

  /// Gives a student a new code and ends their tokens. Returns the code.
  package func replaceCode(of student: String) throws -> String {
    let code = Secrets.newCode()
    try write { database in
      try database.execute(
        sql: """
          UPDATE participant SET code = :code WHERE student = :student;
          UPDATE participant SET isCodeRevoked = 1 WHERE mergedInto IN (SELECT id FROM participant WHERE student = :student);
          DELETE FROM token WHERE participant IN (SELECT id FROM participant WHERE student = :student)
          """, arguments: ["code": code, "student": student])
    }
    return code
  }

  /// The participant whose code this is, in its stored form.
  package func participant(withCode code: String) throws -> Participant? {
    let sql =
      "SELECT * FROM participant WHERE id = (SELECT COALESCE(mergedInto, id) FROM participant WHERE code = ? AND NOT isCodeRevoked)"
    return try read { try Row.fetchOne($0, sql: sql, arguments: [code]) }
      .map(Participant.init)
  }

  /// The participant whose token this is.
  package func participant(withToken token: String) throws -> Participant? {
    try read {
      try Row.fetchOne(
        $0, sql: "SELECT participant.* FROM token JOIN participant ON id = participant WHERE hash = ?",
        arguments: [Secrets.hash(token)])
    }.map(Participant.init)
  }

  /// Creates a token, of which only the hash is stored.
  package func newToken(for participant: Participant, at time: Date) throws -> String {
    let token = Secrets.newToken()
    try write { database in
      try database.execute(
        sql: """
          INSERT INTO token VALUES (:hash, :id);
          DELETE FROM token WHERE rowid IN
            (SELECT rowid FROM token WHERE participant = :id ORDER BY rowid DESC LIMIT -1 OFFSET \(Self.maxTokens));
          UPDATE participant SET joinedMilliseconds = :time WHERE id = :id
          """,
        arguments: ["hash": Secrets.hash(token), "id": participant.id, "time": Self.milliseconds(time)])
    }
    return token
  }
}
