import LabKit

/// A client's request to the bank, and what came of it.
final class BankEntry {
  /// Counted from 1.
  let client: Int
  /// Its number among that client's requests.
  let number: Int
  let operation: BankOperation
  /// The node that gets every attempt.
  let coordinator: Int
  let call: Int
  var `return`: Int?
  /// The first reply that the client used.
  var reply: BankReply?
  /// The replies that it did not use.
  var lateReplies: [BankReply] = []
  /// Whether it was sent to a healthy bank while no other client was active.
  var isAlone: Bool = false
  /// Whether its client has sent it again after a reply. It does that at most once.
  var wasRepeated: Bool = false
  /// When its client repeats it after the reply, if it waits before that.
  var repeatsAtMilliseconds: Int?

  init(client: Int, number: Int, _ operation: BankOperation, to coordinator: Int, call: Int) {
    self.client = client
    self.number = number
    self.operation = operation
    self.coordinator = coordinator
    self.call = call
  }

  var name: String { "c\(client).\(number)" }
  var clientName: String { "c\(client)" }
}

extension BankReply {
  /// Whether it can be the answer to an operation.
  func fits(_ operation: BankOperation) -> Bool {
    switch (operation, self) {
    case (_, .aborted): true
    case (.transfer, .done), (.transfer, .refused), (.withdrawLinked, .done), (.withdrawLinked, .refused):
      true
    case (.readAll, .balances(let balances)): balances.count == BankBounds.accounts
    case (.transaction(let steps), .notes(let notes)):
      notes.count == steps.count { if case .read = $0 { true } else { false } }
    default: false
    }
  }

  /// Whether the operation has changed something: asked for again, it is answered the same.
  func isDone(of operation: BankOperation) -> Bool {
    switch (operation, self) {
    case (.transfer(_, let from, let to), .done): from != to
    case (_, .done): true
    case (.transaction(let steps), .notes): steps.contains { if case .append = $0 { true } else { false } }
    default: false
    }
  }
}
