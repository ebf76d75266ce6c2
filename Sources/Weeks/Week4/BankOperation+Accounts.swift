import LabKit

extension BankOperation {
  /// The accounts that it reads or changes, each once.
  var accounts: [AccountID] {
    switch self {
    case .transfer(_, let from, let other), .withdrawLinked(_, let from, let other):
      from == other ? [from] : [from, other]
    case .readAll: AccountID.all
    case .transaction(let steps): Set(steps.map(\.account)).sorted()
    }
  }
}
