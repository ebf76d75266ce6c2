/// Jepsen's `bank` checker: transfers move money between accounts, so every read of all accounts has the same total.
public struct BankChecker: Sendable {
  /// An operation of the workload.
  public enum Input: Sendable, Equatable {
    /// Returns every account's balance.
    case read
    case transfer(accounts: [String])
  }

  /// The balances that a read returned, by account.
  public typealias Balances = [String: Int?]

  private static let requirement: Requirement = Requirement(
    "bank", stage: nil, title: "Account balances", source: "Jepsen's \("bank") checker",
    sentence: "Every read shows the same total, and only valid balances of existing accounts.")

  private let total: Int?
  private let accounts: Set<String>?
  private let allowsNegativeBalances: Bool

  /// Creates a checker. Without a `total`, it requires the one that most reads have. Without `accounts`, they are those of
  /// the first read and of all transfers.
  public init(total: Int? = nil, accounts: Set<String>? = nil, allowsNegativeBalances: Bool = false) {
    self.total = total
    self.accounts = accounts
    self.allowsNegativeBalances = allowsNegativeBalances
  }

  /// Reports the first wrong read.
  public func check(_ history: History<Input, Balances>) -> Verdict {
    let reads = history.operations.filter { $0.input == .read && $0.output != nil }
      .sorted { $0.deadline < $1.deadline }
    guard let first = reads.first?.output else { return .holds }
    var guessed = Set(first.keys)
    for case .transfer(let names) in history.operations.map(\.input) { guessed.formUnion(names) }
    let sums = reads.map { ($0.output ?? [:]).values.reduce(Int128(0)) { $0 + Int128($1 ?? 0) } }
    let counts = Dictionary(sums.map { ($0, 1) }, uniquingKeysWith: +)
    let usual = sums.indices.max { counts[sums[$0], default: 0] < counts[sums[$1], default: 0] } ?? 0

    for (read, sum) in zip(reads, sums) {
      let balances = read.output ?? [:]
      let seen: Text
      if let account = Set(balances.keys).subtracting(accounts ?? guessed).min() {
        seen =
          accounts == nil
          ? "\(read.label) read account \(account), which is in neither the first read nor any transfer. If it exists, name all accounts with --accounts."
          : "\(read.label) read account \(account), which is not one of the bank's accounts."
      } else if let account = balances.filter({ $0.value == nil }).keys.min() {
        seen = "\(read.label) read no balance for account \(account)."
      } else if let total, sum != total {
        seen = "\(read.label) read a total of \(sum) instead of \(total)."
      } else if total == nil, sum != sums[usual] {
        seen =
          "\(read.label) read a total of \(sum), but \(reads[usual].label) read a total of \(sums[usual])."
      } else if !allowsNegativeBalances,
        let overdrawn = balances.filter({ $0.value ?? 0 < 0 }).min(by: { $0.key < $1.key })
      {
        seen = "\(read.label) read the negative balance \(overdrawn.value ?? 0) for account \(overdrawn.key)."
      } else {
        continue
      }
      return .violated(Violation(Self.requirement, seen: seen))
    }
    return .holds
  }
}
