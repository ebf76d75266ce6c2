import Foundation
import GRDB
import Platform
import SQLiteSupport

extension Gradebook {
  /// Keeps an interrupt from ending this process during a commit, so that the file can be copied without its journal.
  package func finishWritesOnInterrupt() {
    Interrupt.beforeEnding {
      let isComplete = DispatchSemaphore(value: 0)
      queue.asyncWriteWithoutTransaction { database in
        // The write lock is held until the process ends, so workers and other threads begin no further commit.
        try? database.execute(sql: "PRAGMA busy_timeout = 2000; BEGIN IMMEDIATE")
        isComplete.signal()
        Interrupt.stopHereIfPending()
      }
      isComplete.wait()
    }
  }

  /// Writes a consistent copy to a new file.
  package func backUp(toFile path: String) throws {
    do { try queue.backUp(toFile: path) } catch let error as DatabaseError {
      throw GradebookError(error, file: file)
    }
  }
}
