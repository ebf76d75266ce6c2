import Checkers
import LabKit
import Runner
import Workloads

/// Keeps the books from what clients are told, and checks each reply against them.
final class BankChecker: ReplyChecker {
  let trial: Trial
  /// Whether there are no faults, so that each request must be answered in time.
  let isCalm: Bool
  let level: IsolationLevel
  /// All requests, oldest first.
  var entries: [BankEntry] = []
  private(set) var ledger: BankLedger = BankLedger(
    accounts: AccountID.all.map(\.description), initialBalance: BankBounds.initialCents)
  /// The money that was paid out.
  private var withdrawn: Int = 0
  /// Each account's notes, in the order of the replies to their appends.
  private(set) var notes: [AccountID: [Int]] = [:]

  init(_ trial: Trial, isCalm: Bool, level: IsolationLevel) {
    self.trial = trial
    self.isCalm = isCalm
    self.level = level
  }

  func check(_ reply: BankReply, to attempt: Attempt<BankEntry>) throws {
    let entry = attempt.details
    if attempt.isLate { return entry.lateReplies.append(reply) }
    guard reply.fits(entry.operation) else {
      throw violation(
        .bankAnswerFitsRequest,
        """
        \(entry.clientName) asked to \(entry.operation.message) and got \"\(reply.message)\", which is not a valid reply to \
        that request.
        """, client: entry.client, accounts: entry.operation.accounts)
    }
    if let first = entry.reply { return try requireSameReply(reply, as: first, to: entry) }
    entry.reply = reply
    entry.return = attempt.replyMicroseconds
    try trial.always { try apply(reply, to: entry) }
  }

  func check(overdue attempt: Attempt<BankEntry>) throws {
    try trial.always { throw unanswered(attempt.operation) }
  }

  /// The balances must be what the replies add up to.
  func requireBalances(_ cents: [Int]) throws { try require(ledger.check(reading(cents)), client: 1) }

  private func apply(_ reply: BankReply, to entry: BankEntry) throws {
    switch (entry.operation, reply) {
    case (.transfer(let cents, let from, let to), .done):
      ledger.add(-cents, to: "\(from)")
      ledger.add(cents, to: "\(to)")
    case (.withdrawLinked(let cents, let from, _), .done):
      ledger.add(-cents, to: "\(from)")
      withdrawn += cents
    case (.transfer(let cents, let from, _), .refused):
      let least = minBalance(of: from, during: entry)
      guard least >= cents else { return }
      throw violation(
        .refusalNeedsInsufficientFunds,
        """
        \(entry.clientName) asked to transfer \(cents) cents from \(from) and was refused, although \
        \(from) held at least \(least) cents throughout the request.
        """, client: entry.client, accounts: [from])
    case (.withdrawLinked(let cents, let from, let linked), .refused):
      let least = minBalance(of: from, during: entry) + minBalance(of: linked, during: entry)
      guard least >= cents else { return }
      throw violation(
        .refusalNeedsInsufficientFunds,
        """
        \(entry.clientName) asked to withdraw \(cents) cents and was refused, although \(from) and \(linked) \
        together held at least \(least) cents throughout the request.
        """, client: entry.client, accounts: [from, linked])
    case (.readAll, .balances(let balances)): try check(reading(balances), in: entry)
    case (.transaction(let steps), .notes):
      for case .append(let note, let account) in steps { notes[account, default: []].append(note) }
    default: return
    }
  }

  /// The least that an account can have held during a client's request, whatever other clients did meanwhile.
  private func minBalance(of account: AccountID, during request: BankEntry) -> Int {
    var least = ledger.balance(of: "\(account)")
    for entry in entries
    where entry !== request && entry.return ?? .max >= request.call {
      switch entry.operation {
      // What was paid in may have come too late; what was to be paid out may have been set aside.
      case .transfer(let cents, let from, account) where from != account && entry.reply == .done:
        least -= cents
      case .transfer(let cents, account, _) where entry.reply != .done: least -= cents
      case .withdrawLinked(let cents, account, _) where entry.reply != .done: least -= cents
      default: break
      }
    }
    return least
  }

  private func reading(_ balances: [Int]) -> BankInvariant.Reading {
    BankInvariant.Reading(
      operation: 0,
      balances: Dictionary(uniqueKeysWithValues: zip(AccountID.all.map(\.description), balances)))
  }

  private func check(_ reading: BankInvariant.Reading, in entry: BankEntry) throws {
    let invariant = BankInvariant(
      accounts: Set(ledger.balances.keys), total: BankBounds.initialCents * BankBounds.accounts - withdrawn,
      allowsNegative: withdrawn > 0)
    let strays = ledger.check(reading, leavingOut: touched(since: entry.call))
    // If the wrong accounts are known, the other balances are left out.
    let hasUnknownTotal = entries.contains {
      if case .withdrawLinked = $0.operation { $0.return ?? .max >= entry.call } else { false }
    }
    let verdict =
      hasUnknownTotal
      ? .holds : invariant.check([reading], reader: entry.name, listsBalances: strays == .holds)
    switch (verdict, strays) {
    case (.violated(var violation), .violated(let strays)):
      violation.seen = [violation.seen, strays.seen].joined(by: " ")
      violation.subjects += strays.subjects.filter { !violation.subjects.contains($0) }
      try require(.violated(violation), client: entry.client)
    case (.violated(var violation), _):
      // Only an account with a concurrent request can be wrong.
      if violation.subjects.isEmpty, case .violated(let unsettled) = ledger.check(reading) {
        violation.subjects = unsettled.subjects
      }
      try require(.violated(violation), client: entry.client)
    case (_, .violated(let strays)):
      // An old count has the right sum as well.
      try require(
        .violated(entry.isAlone ? strays : strays.citing(.readsSeeAcknowledgedWrites)), client: entry.client)
    default: return
    }
  }

  /// The accounts that a request may have changed at a time or later.
  private func touched(since call: Int) -> Set<String> {
    var touched: Set<AccountID> = []
    for entry in entries where entry.return ?? .max >= call {
      switch entry.operation {
      case .transfer(_, let from, let to): touched.formUnion([from, to])
      case .withdrawLinked(_, let from, _): touched.insert(from)
      case .readAll, .transaction: break
      }
    }
    return Set(touched.map(\.description))
  }

  // MARK: Nodes

  /// A violation about at most four accounts, at a client's latest coordinator and then at their homes.
  func violation(_ requirement: Requirement, _ seen: Text, client: Int, accounts: [AccountID]) -> Violation {
    let subjects = accounts.prefix(4).map { Subject(.account, $0) }
    let coordinator = coordinator(of: client)
    return violation(
      requirement, seen, about: subjects, at: [coordinator] + homes(of: subjects).filter { $0 != coordinator }
    )
  }

  /// The home nodes of the accounts among the subjects.
  func homes(of subjects: [Subject]) -> [Int] {
    Set(AccountID.all.filter { subjects.contains(Subject(.account, $0)) }.map(\.home.number)).sorted()
  }

  private func coordinator(of client: Int) -> Int { entries.last { $0.client == client }?.coordinator ?? 1 }

  private func require(_ verdict: Verdict, client: Int) throws {
    guard case .violated(let violation) = verdict else { return try require(verdict) }
    let homes = homes(of: violation.subjects)
    let coordinator = coordinator(of: client)
    try require(verdict, at: homes.contains(coordinator) ? homes : homes + [coordinator])
  }
}
