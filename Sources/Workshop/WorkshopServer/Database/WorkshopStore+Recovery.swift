import Foundation
import GRDB
import WorkshopAPI

/// The changes after a restore, when the gradebook, this database and the uploaded files may be of different ages.
extension WorkshopStore {
  /// Puts uploads back into the queue.
  ///
  /// - Parameter recordsAgain: Whether they also go through the intake again.
  package func requeue(_ uploads: [Upload], recordsAgain: Bool) throws {
    guard !uploads.isEmpty else { return }
    try write { database in
      for upload in uploads {
        try database.execute(
          sql:
            "UPDATE upload SET isGraded = 0, recordedMilliseconds = IIF(?, NULL, recordedMilliseconds) WHERE number = ?",
          arguments: [recordsAgain, upload.receipt.number])
      }
    }
  }

  /// Replaces the list of uploads whose code is gone. Other queries leave them out, so their senders can send them again.
  package func setLost(_ uploads: [Upload]) throws {
    try write { database in
      try database.execute(sql: "DELETE FROM lostUpload")
      for upload in uploads {
        try database.execute(sql: "INSERT INTO lostUpload VALUES (?)", arguments: [upload.receipt.number])
      }
    }
  }

  /// Adds an upload with the receipt that it was given. Its sender must be a participant.
  package func restore(_ archive: Data, receipt: Receipt, from student: String, stage: String?) throws {
    try write { database in
      try database.execute(
        sql: """
          INSERT OR IGNORE INTO upload (number, participant, work, stage, receivedMilliseconds, sha256, archive)
          SELECT ?, id, ?, ?, ?, ?, ? FROM participant WHERE student = ?
          """,
        arguments: [
          receipt.number, receipt.work, stage, receipt.receivedMilliseconds, receipt.sha256, archive, student,
        ])
    }
  }

  /// Makes later receipts get higher numbers than this.
  package func reserveNumbers(through number: Int64) throws {
    try write { database in
      try database.execute(
        sql: """
          INSERT INTO sqlite_sequence SELECT 'upload', 0 WHERE 'upload' NOT IN (SELECT name FROM sqlite_sequence);
          UPDATE sqlite_sequence SET seq = MAX(seq, ?) WHERE name = 'upload'
          """, arguments: [number])
    }
  }
}
