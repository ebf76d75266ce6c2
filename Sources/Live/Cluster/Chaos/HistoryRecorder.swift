import Checkers
import Histories
import Platform
import Synchronization

/// Collects the operations and faults of a chaos run, for `history.edn`.
package final class HistoryRecorder: Sendable {
  private let operations: Mutex<[JepsenOperation]> = Mutex([])

  /// Creates an empty history.
  package init() {}

  /// The history in Jepsen's format.
  package var edn: String { JepsenOperation.edn(of: operations.withLock { $0 }) }

  /// Records an operation that ends now. Without a client, it is a fault.
  package func record(
    client: Int?, _ function: String, _ value: EDN, _ outcome: Outcome<EDN>, since begin: Int
  ) {
    let operation = JepsenOperation(
      client: client, function, value, outcome: outcome, microseconds: begin...Clock.uptimeMicroseconds)
    operations.withLock { $0.append(operation) }
  }

  /// Records an operation on a key-value store that ends now.
  package func record(
    client: Int, _ input: KeyValueInput, _ outcome: Outcome<KeyValueOutput>, since begin: Int
  ) {
    let operation = JepsenOperation(
      client: client, input, outcome: outcome, microseconds: begin...Clock.uptimeMicroseconds)
    operations.withLock { $0.append(operation) }
  }
}
