import GRDB

extension DatabaseWriter {
  /// Copies a consistent state into a new file with SQLite's backup API. Other processes may write meanwhile.
  package func backUp(toFile path: String) throws {
    let copy = try DatabaseQueue(path: path)
    try backup(to: copy)
    try copy.close()
  }
}

extension Database {
  /// Moves the write-ahead log into the main file and empties it.
  ///
  /// The file can then be copied alone, and no stale log is applied to an older copy that replaces it. If another program keeps a
  /// transaction open or the disk is full, the changes stay in the log until the next checkpoint.
  package func emptyWriteAheadLog() {
    guard let timeout = try? Int.fetchOne(self, sql: "PRAGMA busy_timeout") else { return }
    // Other writers wait while a checkpoint waits for readers.
    try? execute(sql: "PRAGMA busy_timeout = \(min(timeout, 2_000)); PRAGMA wal_checkpoint(TRUNCATE)")
    try? execute(sql: "PRAGMA busy_timeout = \(timeout)")
  }
}
