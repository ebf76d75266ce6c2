import Checkers
import LabKit
import Runner
import Workloads

/// What the scenarios require of the bank beyond each single reply.
extension BankChecker {
  /// The reply to a request that is alone, if all earlier requests took effect in the order of their replies.
  func expectedReply(to operation: BankOperation) -> BankReply {
    switch operation {
    case .transfer(let cents, let from, _): return ledger.balance(of: "\(from)") < cents ? .refused : .done
    case .withdrawLinked(let cents, let from, let linked):
      return ledger.balance(of: "\(from)") + ledger.balance(of: "\(linked)") < cents ? .refused : .done
    case .readAll: return .balances(AccountID.all.map { ledger.balance(of: "\($0)") })
    case .transaction(let steps):
      var (notes, found) = (notes, [[Int]]())
      for step in steps {
        switch step {
        case .read(let account): found.append(notes[account] ?? [])
        case .append(let note, let account): notes[account, default: []].append(note)
        }
      }
      return .notes(found)
    }
  }

  /// A request that was alone must succeed, and reflect all earlier requests.
  func requireReply(_ expected: BankReply, to entry: BankEntry) throws {
    guard let reply = entry.reply, reply != expected else { return }
    let operation = entry.operation
    if reply == .aborted {
      throw blocked(
        entry,
        "\(entry.clientName) asked n\(entry.coordinator) to \(operation.message) while no other request was in flight, but it was aborted."
      )
    }
    throw violation(
      .sequentialRequests,
      """
      With no other request in flight, a reply must reflect all earlier requests. \(entry.clientName) asked \
      to \(operation.message) and got \"\(reply.message)\", but the correct reply is \"\(expected.message)\".
      """, client: entry.client, accounts: wrongAccounts(in: reply, expected: expected) ?? operation.accounts)
  }

  /// Two linked accounts must not be overdrawn together, after a withdrawal by each of the first two clients.
  func requireNoOverdraft(of pair: [AccountID]) throws {
    let cents = pair.map { ledger.balance(of: "\($0)") }
    guard cents[0] + cents[1] < 0 else { return }
    throw violation(
      .linkedAccountsNotOverdrawn,
      """
      Two concurrent withdrawals both succeeded. Together they leave \(pair[0]) with \(cents[0]) and \
      its linked account \(pair[1]) with \(cents[1]), which is a total below 0.
      """, client: 2, accounts: pair)
  }

  /// The violation for a request that was alone, and was aborted again and again.
  func alwaysAborted(_ entry: BankEntry) -> Violation {
    blocked(
      entry,
      """
      With no other request in flight, a request must eventually succeed. \(entry.name) asked to \
      \(entry.operation.message), but every attempt was aborted.
      """)
  }

  /// Each note that was added is there once, and no other.
  func requireNotes(_ found: [[Int]]) throws {
    for (account, found) in zip(AccountID.all, found) {
      let added = (notes[account] ?? []).sorted()
      guard found.sorted() != added else { continue }
      throw violation(
        .notesAppendedExactlyOnce,
        """
        According to the replies that clients received, \(account) must have the notes \(added), in any \
        order. It has \(found).
        """, about: [Subject(.account, account)], at: [account.home.number])
    }
  }

  /// Without faults, enough transfers must succeed.
  func requireTransfers() throws {
    let replies = entries.compactMap { entry -> BankReply? in
      if case .transfer = entry.operation { entry.reply } else { nil }
    }
    guard !replies.isEmpty else { return }
    try trial.measure(
      "successful transfers per 100", replies.count { $0 == .done } * 100 / replies.count,
      .atLeast(BankBounds.donePercent), requirement: .transfersSucceed)
  }

  /// The accounts whose balances differ; nil unless both replies are balances.
  func wrongAccounts(in reply: BankReply, expected: BankReply) -> [AccountID]? {
    guard case .balances(let found) = reply, case .balances(let correct) = expected else { return nil }
    return AccountID.all.indices.filter { found[$0] != correct[$0] }.map { AccountID.all[$0] }
  }

  /// The violation for a request that has waited too long.
  func unanswered(_ operation: ClientOperation<BankEntry>) -> Violation {
    let entry = operation.details
    let waited = trial.nowMilliseconds - (operation.attempts.last?.sentMilliseconds ?? entry.call / 1_000)
    let seen: Text =
      "\(entry.clientName) asked n\(entry.coordinator) to \(entry.operation.message) and has no reply after \(waited) ms."
    let faults: Text =
      isCalm ? "No faults were injected." : "The last fault was \(BankBounds.settleMilliseconds) ms ago."
    let idle: Text = "All nodes are running, and no other request is in flight."
    return blocked(entry, [seen, entry.isAlone ? idle : faults].joined(by: " "))
  }

  /// The violation for a request that hangs, or that aborts although it is alone.
  private func blocked(_ entry: BankEntry, _ seen: Text) -> Violation {
    var lastServed: [AccountID: Int] = [:]
    for served in entries where served.reply != nil && served.reply != .aborted {
      for account in served.operation.accounts { lastServed[account] = served.call }
    }
    let locked = BankStatus.fieldNames.firstIndex(of: "locked") ?? 0
    let request = BlockedRequest(
      operation: entry.operation, coordinator: entry.coordinator,
      lockCounts: Dictionary(uniqueKeysWithValues: trial.nodes.map { ($0, Int(trial.statuses[$0][locked])) }),
      lastServedMicroseconds: lastServed)
    return request.violation(of: entry.isAlone ? .idleBankServes : .bankRequestAnswered, seen: seen)
  }

  /// The violation for a write that took effect although one of its homes could not prepare it.
  func committed(_ operation: BankOperation, withoutHomeOf account: AccountID, through coordinator: Int)
    -> Violation
  {
    let home = account.home.number
    let isolated: Text = """
      A request to \(operation.message) has taken effect, although n\(home), the home of \(account), has been \
      isolated since before it was sent.
      """
    let unprepared: Text = """
      A request to \(operation.message) has taken effect, although n\(home), the home of \(account), has \
      persisted nothing since it was sent.
      """
    return violation(
      .everyParticipantPrepares, isCalm ? isolated : unprepared, about: [Subject(.account, account)],
      at: [coordinator, home])
  }

  /// The violation for a transfer that its target's home has not persisted.
  func unstoredTransfer(to account: AccountID) -> Violation {
    violation(
      .accountsAreStoredAtHome,
      "A transfer to \(account) has committed, but its home n\(account.home.number) has persisted nothing since the request.",
      about: [Subject(.account, account)], at: [account.home.number])
  }
}
