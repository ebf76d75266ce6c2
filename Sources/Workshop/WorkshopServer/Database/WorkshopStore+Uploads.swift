import Foundation
import GRDB
import Platform
import WorkshopAPI

/// A submission that has a receipt. It is first recorded in the gradebook, and then graded.
package struct Upload: Sendable, Equatable {
  /// Its receipt.
  package let receipt: Receipt
  /// The sender's id in the gradebook.
  package let student: String
  /// A stage of its assignment, which finds that after it was renamed; nil for a week.
  package let stage: String?
  /// When the gradebook had it; nil until then.
  package let recorded: Date?
  /// The digest of its sources by week, once it is recorded.
  package let digests: [String: String]
  /// Whether the server has finished grading it.
  package let isGraded: Bool

  fileprivate init(_ row: Row) throws {
    receipt = Receipt(
      number: row["number"], work: row["work"], receivedMilliseconds: row["receivedMilliseconds"],
      sha256: row["sha256"])
    (student, stage, isGraded) = (row["student"], row["stage"], row["isGraded"])
    recorded = (row["recordedMilliseconds"] as Int?).map(WorkshopStore.date)
    digests = try JSONDecoder().decode(
      [String: String].self, from: Data((row["digests"] as String? ?? "{}").utf8))
  }
}

extension WorkshopStore {
  /// Stores an archive durably, and returns its receipt.
  ///
  /// A repetition of the participant's latest upload gets the same receipt, because the client may have missed the reply.
  /// It gets a new one if `isReplaced` says that a teammate's work came in between.
  ///
  /// - Throws: A `Refusal` if they have sent `floodLimit` other archives for this work within the last hour.
  package func store(
    _ archive: Data, from participant: Participant, work: String, stage: String?, at time: Date,
    floodLimit: Int, isReplaced: (Upload) throws -> Bool = { _ in false }
  ) throws -> Receipt {
    let (sha256, now) = (SHA256.hexadecimal(archive), Self.milliseconds(time))
    return try write { database in
      let own = try Self.uploads(where: "participant = ?", [participant.id], in: database)
      if let latest = own.last, latest.receipt.work == work, latest.receipt.sha256 == sha256,
        try !isReplaced(latest)
      {
        return latest.receipt
      }
      let recent = own.map(\.receipt).filter { $0.work == work }.map {
        $0.receivedMilliseconds + 3_600_000 - now
      }.filter {
        $0 > 0
      }
      if recent.count >= floodLimit {
        throw Refusal.tooManySubmissions(
          limit: floodLimit, minutesLeft: recent[recent.count - floodLimit] / 60_000 + 1)
      }
      try database.execute(
        sql: """
          INSERT INTO upload (participant, work, stage, receivedMilliseconds, sha256, archive) VALUES (?, ?, ?, ?, ?, ?)
          """, arguments: [participant.id, work, stage, now, sha256, archive])
      return Receipt(
        number: database.lastInsertedRowID, work: work, receivedMilliseconds: now, sha256: sha256)
    }
  }

  /// Everyone's uploads, the oldest first.
  package func uploads(includingLost: Bool = false) throws -> [Upload] {
    try read { try Self.uploads(where: "1", [], includingLost: includingLost, in: $0) }
  }

  /// A student's uploads, the oldest first.
  package func uploads(of student: String) throws -> [Upload] {
    try read { try Self.uploads(where: "student = ?", [student], in: $0) }
  }

  /// The uploads that are not graded yet, the oldest first.
  package func ungradedUploads() throws -> [Upload] {
    try read { try Self.uploads(where: "NOT isGraded", [], in: $0) }
  }

  /// The uploads that wait for the intake, the oldest first.
  package func unrecordedUploads() throws -> [Upload] {
    try read { try Self.uploads(where: "recordedMilliseconds IS NULL", [], in: $0) }
  }

  /// The archive of an upload; nil if version 0.4.0 recorded it, which kept only its file.
  package func archive(of upload: Upload) throws -> Data? {
    try read {
      try Data.fetchOne(
        $0, sql: "SELECT archive FROM upload WHERE number = ?", arguments: [upload.receipt.number])
    }
  }

  /// Notes that the gradebook has an upload.
  package func markRecorded(_ upload: Upload, digests: [String: String], at time: Date) throws {
    try write { database in
      try database.execute(
        sql:
          "UPDATE upload SET recordedMilliseconds = ?, digests = ? WHERE number = ?",
        arguments: [Self.milliseconds(time), try Self.json(digests), upload.receipt.number])
    }
  }

  /// Notes that an upload is graded.
  package func markGraded(_ upload: Upload) throws {
    try write {
      try $0.execute(
        sql: "UPDATE upload SET isGraded = 1 WHERE number = ?", arguments: [upload.receipt.number])
    }
  }

  private static func uploads(
    where condition: String, _ arguments: StatementArguments, includingLost: Bool = false,
    in database: Database
  )
    throws -> [Upload]
  {
    try Row.fetchAll(
      database,
      sql: """
        SELECT number, student, work, stage, receivedMilliseconds, sha256, recordedMilliseconds, digests, isGraded
        FROM upload JOIN participant ON id = participant WHERE \(condition)
          AND (\(includingLost) OR number NOT IN lostUpload) ORDER BY number
        """, arguments: arguments
    ).map(Upload.init)
  }
}

extension Upload {
  /// Each student's newest upload for a piece of work. Both lists have the oldest first.
  package static func newest(among uploads: [Upload]) -> [Upload] {
    let numbers = Set(
      Dictionary(uploads.map { ([$0.student, $0.receipt.work], $0.receipt.number) }) { $1 }.values)
    return uploads.filter { numbers.contains($0.receipt.number) }
  }

  /// Each student's newest upload for a piece of work first, because somebody is waiting for its result.
  ///
  /// - Parameter uploads: The oldest first.
  package static func inGradingOrder(_ uploads: [Upload]) -> [Upload] {
    let newest = Set(Self.newest(among: uploads).map(\.receipt.number))
    return uploads.filter { newest.contains($0.receipt.number) }
      + uploads.filter { !newest.contains($0.receipt.number) }
  }
}
