import Synchronization
import WorkshopAPI

/// The provisional results of the uploads that wait for their grades. They are kept only in memory, so that none can
/// become a grade.
final class ProvisionalResults: Sendable {
  /// By receipt. The value is nil while a check runs, and if it gave no result.
  private let results: Mutex<[Int64: WorkResult.Provisional?]> = Mutex([:])

  subscript(upload: Upload) -> WorkResult.Provisional? {
    get { results.withLock { $0[upload.receipt.number] ?? nil } }
    set { results.withLock { $0[upload.receipt.number] = .some(newValue) } }
  }

  /// Returns the first upload that has not been taken before and meets a condition.
  ///
  /// - Parameter isUnwanted: Whether an upload gets no result. It is then not looked at again.
  func take(
    firstOf uploads: [Upload], where isReady: (Upload) throws -> Bool, dropping isUnwanted: (Upload) -> Bool
  ) throws -> Upload? {
    try results.withLock { results in
      for upload in uploads where try !results.keys.contains(upload.receipt.number) && isReady(upload) {
        results[upload.receipt.number] = .some(nil)
        if !isUnwanted(upload) { return upload }
      }
      return nil
    }
  }
}
