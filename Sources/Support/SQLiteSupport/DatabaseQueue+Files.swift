import GRDB

extension DatabaseQueue {
  /// Opens a database whose commits survive a loss of power, and moves any write-ahead log into its file.
  ///
  /// It uses the rollback journal, which needs only file locks. The write-ahead log needs shared memory, which network file
  /// systems and a container's shared folders lack, and before SQLite 3.51.3 a checkpoint could lose a commit.
  ///
  /// - Parameter waitingSeconds: How long a statement waits for another program's lock.
  package static func durable(at file: String, waitingSeconds: Double = 15) throws -> DatabaseQueue {
    var configuration = Configuration()
    configuration.busyMode = .timeout(waitingSeconds)
    let queue = try DatabaseQueue(path: file, configuration: configuration)
    try queue.inDatabase { database in
      // Deleting the journal is the commit, and only EXTRA waits until that is on the disk.
      try database.execute(sql: "PRAGMA synchronous = EXTRA")
      guard try String.fetchOne(database, sql: "PRAGMA journal_mode = DELETE") == "delete" else {
        throw DatabaseError(resultCode: .SQLITE_BUSY)
      }
    }
    return queue
  }

  /// Copies a consistent state into a new file with SQLite's backup API. Other processes may write meanwhile.
  package func backUp(toFile path: String) throws {
    let copy = try DatabaseQueue(path: path)
    try backup(to: copy)
    try copy.close()
  }
}
