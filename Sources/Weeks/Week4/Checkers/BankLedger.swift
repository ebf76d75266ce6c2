import Checkers

/// What a bank's accounts hold, by all that its clients were told. It can be compared with a reading once no client waits any
/// more: then whatever happened is known.
public struct BankLedger: Sendable {
  /// What each account must hold.
  public private(set) var balances: [String: Int]

  public init(accounts: some Sequence<String>, initialBalance: Int) {
    balances = Dictionary(accounts.map { ($0, initialBalance) }) { first, _ in first }
  }

  public func balance(of account: String) -> Int { balances[account] ?? 0 }

  /// Money has come into an account, or has left it if the amount is below 0.
  public mutating func add(_ amount: Int, to account: String) { balances[account, default: 0] += amount }

  /// Whether a reading shows what has happened, each of it once.
  ///
  /// - Parameter unsettled: accounts in which something is still under way; whatever they hold may be right.
  public func check(_ reading: BankInvariant.Reading, leavingOut unsettled: Set<String> = []) -> Verdict {
    let wrong = balances.keys.sorted().filter {
      !unsettled.contains($0) && reading.balances[$0] != balances[$0]
    }
    guard !wrong.isEmpty else { return .holds }
    let named = 3
    var words = wrong.prefix(named).map { account -> Text in
      let found: Text = reading.balances[account].map { "\($0)" } ?? "nothing"
      return "\(account) holds \(found) instead of \(balance(of: account))"
    }
    if wrong.count > named { words.append("\(wrong.count - named) more are wrong") }
    return .violated(
      Violation(
        .writesApplyExactlyOnce,
        seen: "The balances do not match the replies that clients received: \(list(words)).",
        subjects: wrong.prefix(named).map { Subject(.account, $0) }))
  }
}
