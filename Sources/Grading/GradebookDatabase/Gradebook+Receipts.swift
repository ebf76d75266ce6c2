import GRDB

/// The uploads to `lab serve` that a gradebook has.
package struct RecordedReceipts: Sendable {
  /// The times by number. A server that was restored from a backup uses numbers again.
  fileprivate let times: [Int64: [Int?]]

  /// The highest number; 0 if there is none.
  package var lastNumber: Int64 { times.keys.max() ?? 0 }

  /// Whether the intake of this upload is complete.
  package func contains(number: Int64, receivedMilliseconds: Int) -> Bool {
    times[number, default: []].contains { $0 == nil || $0 == receivedMilliseconds }
  }
}

extension Gradebook {
  /// The uploads whose intake is complete.
  package func receipts() throws -> RecordedReceipts {
    let rows = try read { try Row.fetchAll($0, sql: "SELECT number, receivedMilliseconds FROM receipt") }
    return RecordedReceipts(
      times: Dictionary(rows.map { ($0[0] as Int64, [$0[1] as Int?]) }, uniquingKeysWith: +))
  }

  /// Notes that the intake of an upload is complete.
  package func recordReceipt(number: Int64, receivedMilliseconds: Int) throws {
    try write {
      try $0.execute(
        sql: "INSERT OR IGNORE INTO receipt VALUES (?, ?)", arguments: [number, receivedMilliseconds])
    }
  }
}
