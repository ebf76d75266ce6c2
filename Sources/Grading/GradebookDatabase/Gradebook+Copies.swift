import Dispatch
import GRDB
import Platform
import SQLiteSupport

/// People copy the gradebook's file without its write-ahead log, so every write ends with a checkpoint.
extension Gradebook {
  private static let isInBatch: TaskLocal<Bool> = TaskLocal(wrappedValue: false)

  static var defersCheckpoints: Bool { isInBatch.get() }

  /// Runs many writes with one checkpoint at the end, because a checkpoint waits for the disk.
  package func batchingWrites<Value>(_ body: () throws -> Value) rethrows -> Value {
    defer { if !Self.defersCheckpoints { checkpoint() } }
    return try Self.isInBatch.withValue(true, operation: body)
  }

  /// Makes the file complete without its write-ahead log.
  package func checkpoint() {
    if Self.hasChangesInLog(file) { pool.writeWithoutTransaction { $0.emptyWriteAheadLog() } }
  }

  /// Makes the file complete when an interrupt ends this process.
  package func checkpointOnInterrupt() {
    Interrupt.beforeEnding {
      let isComplete = DispatchSemaphore(value: 0)
      pool.asyncWriteWithoutTransaction { database in
        database.emptyWriteAheadLog()
        // The write lock is held until the process ends, so workers and other threads add nothing after the checkpoint.
        try? database.execute(sql: "PRAGMA busy_timeout = 500; BEGIN IMMEDIATE")
        isComplete.signal()
        Interrupt.stopHereIfPending()
      }
      isComplete.wait()
    }
  }

  /// Writes a consistent copy to a new file.
  package func backUp(toFile path: String) throws {
    do { try pool.backUp(toFile: path) } catch let error as DatabaseError {
      throw GradebookError(error, file: file)
    }
  }

  static func hasChangesInLog(_ file: String) -> Bool {
    ((try? FileStatus(atPath: (FileSystem.realPath(file) ?? file) + "-wal").size) ?? 0) > 0
  }
}
