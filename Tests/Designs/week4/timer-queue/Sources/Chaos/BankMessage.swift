import LabKit

/// Identifies a transaction, also across restarts of its coordinator.
struct TransactionID: Hashable, Comparable, Codable {
  let coordinator: NodeID
  let incarnation: Int
  let number: Int

  static func < (left: Self, right: Self) -> Bool {
    (left.coordinator, left.incarnation, left.number) < (right.coordinator, right.incarnation, right.number)
  }
}

struct Account: Hashable, Codable {
  var cents: Int = BankBounds.initialCents
  var notes: [Int] = []
  /// Keeps a duplicated commit from undoing a later one.
  var version: Int = 0
}

/// Everything that one handler sends to one node.
public struct BankMessage: NodeMessage {
  enum Item: Hashable, Codable {
    case lock([AccountID], TransactionID)
    case vote([AccountID: Account], TransactionID)
    case query(TransactionID)
    case commit([AccountID: Account], TransactionID)
    case abort(TransactionID)
    case ack(TransactionID)
  }

  let items: [Item]

  /// The label in traces.
  public var kind: String { "batch" }
}
