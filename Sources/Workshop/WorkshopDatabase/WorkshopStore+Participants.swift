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

  init(_ row: Row) { (id, student, code, isGuest) = (row["id"], row["student"], row["code"], row["isGuest"]) }
}

extension WorkshopStore {
  /// The most course folders that one participant can have joined. The oldest token ends first.
  private static let maxTokens: Int = 20

  /// Everyone who has a code, in the order in which they got it.
  package func participants() throws -> [Participant] {
    try read {
      try Row.fetchAll($0, sql: "SELECT id, student, code, isGuest FROM participant ORDER BY id").map(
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

  /// Follows a correction of a student's id.
  package func rename(_ participant: Participant, to student: String) throws {
    try write {
      try $0.execute(
        sql: "UPDATE participant SET student = ? WHERE id = ?", arguments: [student, participant.id])
    }
  }

  /// Gives a student a new code and ends their tokens. Returns the code.
  package func replaceCode(of student: String) throws -> String {
    let code = Secrets.newCode()
    try write { database in
      try database.execute(
        sql: """
          UPDATE participant SET code = :code WHERE student = :student;
          DELETE FROM token WHERE participant IN (SELECT id FROM participant WHERE student = :student)
          """, arguments: ["code": code, "student": student])
    }
    return code
  }

  /// The participant whose code this is, in its stored form.
  package func participant(withCode code: String) throws -> Participant? {
    try read { try Row.fetchOne($0, sql: "SELECT * FROM participant WHERE code = ?", arguments: [code]) }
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
