import Foundation
import GRDB
import Platform
import SQLiteSupport

/// The server's own records: codes, tokens, the board's data, and the uploads with their receipts.
///
/// Several processes may use one file at once.
package struct WorkshopStore: Sendable {
  private let queue: DatabaseQueue
  private let file: String

  /// Opens the records, and creates them if there are none.
  package init(file: String) throws(RecordsError) {
    self.file = file
    do {
      queue = try FileLock.holding(file + ".lock") {
        FileSystem.makePrivateFile(file)
        let queue = try DatabaseQueue.durable(at: file)
        if try queue.read(Self.migrations.hasBeenSuperseded) { throw RecordsError.newer(file: file) }
        try Self.migrations.migrate(queue)
        return queue
      }
    } catch {
      throw (error as? DatabaseError).map { RecordsError($0, file: file) } ?? error as? RecordsError
        ?? .unreachable(file: file, reason: "\(error)")
    }
  }

  private static var migrations: DatabaseMigrator {
    var migrator = DatabaseMigrator()
    migrator.registerMigration("1 participants and uploads") { database in
      try database.execute(
        sql: """
          CREATE TABLE setting (name TEXT PRIMARY KEY, value TEXT NOT NULL);
          CREATE TABLE participant (
            id INTEGER PRIMARY KEY AUTOINCREMENT, student TEXT NOT NULL UNIQUE, code TEXT NOT NULL UNIQUE,
            isGuest INTEGER NOT NULL, joinedMilliseconds INTEGER, report TEXT, reportedMilliseconds INTEGER,
            question TEXT, askedMilliseconds INTEGER, askedInStage TEXT);
          CREATE TABLE token (hash TEXT PRIMARY KEY, participant INTEGER NOT NULL REFERENCES participant);
          CREATE TABLE upload (
            number INTEGER PRIMARY KEY AUTOINCREMENT, participant INTEGER NOT NULL REFERENCES participant,
            work TEXT NOT NULL, stage TEXT, receivedMilliseconds INTEGER NOT NULL, sha256 TEXT NOT NULL,
            recordedMilliseconds INTEGER, digests TEXT, isGraded INTEGER NOT NULL DEFAULT 0, archive BLOB);
          CREATE INDEX uploadByParticipant ON upload (participant);
          """)
    }
    migrator.registerMigration("2 restores and merged guests") { database in
      try database.execute(
        sql: """
          -- The student's row in the gradebook as JSON, for a restored gradebook that lacks it.
          ALTER TABLE participant ADD COLUMN rosterEntry TEXT;
          ALTER TABLE participant ADD COLUMN mergedInto INTEGER REFERENCES participant;
          -- Neither the gradebook nor the server has the code of these.
          CREATE TABLE lostUpload (number INTEGER PRIMARY KEY REFERENCES upload);
          """)
    }
    migrator.registerMigration("3 shared work and replies") { database in
      try database.execute(
        sql: """
          ALTER TABLE participant ADD COLUMN assistant TEXT;
          ALTER TABLE participant ADD COLUMN isAnswered INTEGER NOT NULL DEFAULT 0;
          CREATE TABLE sharedWork (
            participant INTEGER PRIMARY KEY REFERENCES participant, sharedMilliseconds INTEGER NOT NULL, content TEXT NOT NULL);
          CREATE TABLE reply (
            participant INTEGER NOT NULL REFERENCES participant, sentMilliseconds INTEGER NOT NULL,
            assistant TEXT NOT NULL, text TEXT NOT NULL);
          CREATE INDEX replyByParticipant ON reply (participant, sentMilliseconds);
          -- A hand can go down in several ways, and each ends the sharing.
          CREATE TRIGGER handLowered AFTER UPDATE OF askedMilliseconds ON participant
          WHEN OLD.askedMilliseconds IS NOT NULL AND NEW.askedMilliseconds IS NULL BEGIN
            DELETE FROM sharedWork WHERE participant = NEW.id;
            UPDATE participant SET assistant = NULL WHERE id = NEW.id;
          END;
          """)
    }
    migrator.registerMigration("4 revoked codes") { database in
      try database.execute(
        sql: """
          ALTER TABLE participant ADD COLUMN isCodeRevoked INTEGER NOT NULL DEFAULT 0;
          UPDATE participant SET isCodeRevoked = 1 WHERE mergedInto IS NOT NULL AND code = student;
          """)
    }
    return migrator
  }

  /// Writes a consistent copy to a new file.
  package func backUp(toFile path: String) throws {
    do { try queue.backUp(toFile: path) } catch let error as DatabaseError {
      throw RecordsError(error, file: file)
    }
  }

  /// Makes a change in one transaction.
  func write<Value>(_ body: (Database) throws -> Value) throws -> Value {
    do { return try queue.write(body) } catch let error as DatabaseError {
      throw RecordsError(error, file: file)
    }
  }

  func read<Value>(_ body: (Database) throws -> Value) throws -> Value {
    do { return try queue.read(body) } catch let error as DatabaseError {
      throw RecordsError(error, file: file)
    }
  }

  static func milliseconds(_ date: Date) -> Int { Int(date.timeIntervalSince1970 * 1_000) }

  static func date(_ milliseconds: Int) -> Date { Date(timeIntervalSince1970: Double(milliseconds) / 1_000) }

  static func json(_ value: some Encodable) throws -> String {
    String(decoding: try JSONEncoder().encode(value), as: UTF8.self)
  }
}

extension WorkshopStore {
  /// A single value that the server keeps.
  package enum Setting: String {
    /// The instructor's token. It is stored as it is, so that the board's address survives a restart.
    case boardToken
    /// The code for a room without a roster.
    case roomCode
    /// The SHA-256 of the codes that were last written to a file.
    case writtenCodes
  }

  /// A setting's value; nil if it has none.
  package func value(of setting: Setting) throws -> String? {
    try read {
      try String.fetchOne($0, sql: "SELECT value FROM setting WHERE name = ?", arguments: [setting.rawValue])
    }
  }

  /// Replaces a setting's value.
  package func set(_ setting: Setting, to value: String) throws {
    try write {
      try $0.execute(sql: "REPLACE INTO setting VALUES (?, ?)", arguments: [setting.rawValue, value])
    }
  }
}
