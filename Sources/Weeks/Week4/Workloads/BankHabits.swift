import LabKit
import Runner
import Workloads

/// What a bank's clients ask for, and how.
struct BankHabits {
  /// The relative frequency of each kind of request.
  var transfers: Int = 0
  var readings: Int = 0
  var transactions: Int = 0
  var withdrawals: Int = 0
  /// The accounts that requests are about.
  var accounts: [AccountID] = AccountID.all
  var cents: ClosedRange<Int> = 1...20
  var restMilliseconds: ClosedRange<Int> = 0...100
  /// The percentage of replies that are lost, and of requests that are sent twice.
  var repeatsPercent: Int = 0
  /// Whether amounts are often at the edge of what the accounts cover.
  var aimsAtBalances: Bool = false
  var maxSteps: Int = 4
  /// Whether notes come from a few small values, including 0 and negative ones.
  var repeatsNotes: Bool = false
  /// The nodes that get the requests.
  var coordinators: ClosedRange<Int> = 1...BankBounds.nodes

  /// Draws an operation. `lastNote` is the highest note so far.
  func operation(_ choices: inout RandomStream, ledger: BankLedger, lastNote: inout Int) -> BankOperation {
    let kind = choices.next(in: 1...transfers + readings + transactions + withdrawals)
    if kind <= transfers { return transfer(&choices, ledger: ledger) }
    if kind <= transfers + readings { return .readAll }
    if kind > transfers + readings + transactions { return withdrawal(&choices, ledger: ledger) }
    return .transaction(
      (0..<choices.next(in: 1...maxSteps)).map { _ in
        let account = choices.element(of: accounts)
        if choices.chance(partsPerMillion: 500_000) { return .read(account) }
        lastNote += 1
        return .append(repeatsNotes ? choices.next(in: -1...2) : lastNote, to: account)
      })
  }

  private func transfer(_ choices: inout RandomStream, ledger: BankLedger) -> BankOperation {
    let (cents, from, to) = (
      choices.next(in: cents), choices.element(of: accounts), choices.element(of: accounts)
    )
    // Withdrawals empty the accounts, so the others refill them.
    if withdrawals > 0, choices.chance(partsPerMillion: 600_000) {
      return .transfer(cents: min(cents, 20), from: choices.element(of: AccountID.all), to: to)
    }
    guard aimsAtBalances, choices.chance(partsPerMillion: 500_000) else {
      return .transfer(cents: cents, from: from, to: to)
    }
    return .transfer(
      cents: max(1, ledger.balance(of: "\(from)") + choices.next(in: -1...1)), from: from, to: to)
  }

  private func withdrawal(_ choices: inout RandomStream, ledger: BankLedger) -> BankOperation {
    let pair = choices.shuffled(accounts)
    let total = ledger.balance(of: "\(pair[0])") + ledger.balance(of: "\(pair[1])")
    let cents = choices.element(of: [total, total + 1, total * 2 / 3, aimsAtBalances ? total - 1 : 1])
    return .withdrawLinked(cents: max(1, cents), from: pair[0], linked: pair[1])
  }
}

extension BankHabits {
  /// Drawn habits. Two accounts that are five apart share a node.
  init(_ swarm: Swarm) {
    let shuffled = swarm.trial.choices.shuffled(AccountID.all)
    let neighbors = AccountID.all.filter { $0.home == shuffled[0].home }
    let (transfers, readings, transactions, withdrawals) = swarm.shape(
      "mix", (4, 1, 2, 2), or: (5, 2, 0, 0), (0, 0, 1, 0), (3, 1, 0, 4))
    let coordinator = swarm.trial.choices.next(in: swarm.trial.nodes)
    self.init(
      transfers: transfers, readings: readings, transactions: transactions, withdrawals: withdrawals,
      accounts: swarm.shape(
        "accounts", AccountID.all, or: Array(shuffled.prefix(2)), Array(shuffled.prefix(3)),
        neighbors + shuffled.filter { !neighbors.contains($0) }.prefix(1)),
      cents: swarm.shape("cents", 1...20, or: 1...1, 40...120),
      restMilliseconds: swarm.shape("rest", 0...200, or: 0...40, 0...600),
      repeatsPercent: swarm.shape("retries", 20, or: 0, 50), aimsAtBalances: swarm.shapeHas("exact-amounts"),
      maxSteps: swarm.shape("steps", 4, or: 1, 9),
      coordinators: swarm.shape(
        "coordinators", swarm.trial.nodes, or: swarm.trial.nodes, coordinator...coordinator))
  }
}
