import LabKit

extension BankOperation {
  /// The accounts that it reads or changes.
  var accounts: Set<AccountID> {
    switch self {
    case .transfer(_, let from, let to): [from, to]
    case .withdrawLinked(_, let from, let linked): [from, linked]
    case .readAll: Set(AccountID.all)
    case .transaction(let steps): Set(steps.map(\.account))
    }
  }

  /// Executes the operation on its accounts, and returns the client's reply.
  func apply(to accounts: inout [AccountID: Account]) -> BankReply {
    switch self {
    case .transfer(let cents, let from, let to):
      guard accounts[from, default: Account()].cents >= cents else { return .refused }
      accounts[from, default: Account()].cents -= cents
      accounts[to, default: Account()].cents += cents
      return .done
    case .withdrawLinked(let cents, let from, let linked):
      guard accounts[from, default: Account()].cents + accounts[linked, default: Account()].cents >= cents
      else { return .refused }
      accounts[from, default: Account()].cents -= cents
      return .done
    case .readAll: return .balances(AccountID.all.map { accounts[$0, default: Account()].cents })
    case .transaction(let steps):
      var found: [[Int]] = []
      for step in steps {
        switch step {
        case .read(let account): found.append(accounts[account, default: Account()].notes)
        case .append(let note, let account): accounts[account, default: Account()].notes.append(note)
        }
      }
      return .notes(found)
    }
  }
}
