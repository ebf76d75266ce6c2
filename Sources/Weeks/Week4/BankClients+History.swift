import Checkers
import LabKit
import Runner

/// The checks of a bank's whole history, once every request has its reply.
extension BankClients {
  func checkHistory() throws {
    try requireEqualReplies()
    try requireOrderOfMoney()
    // The isolation checker tells notes apart by their values.
    guard !habits.repeatsNotes else { return }
    try judgeTransactions(level)
    try requireRealTimeOrderOfNotes()
  }

  /// A node may reply to every copy of a request, and not only to the one that its client took.
  private func requireEqualReplies() throws {
    for wish in wishes {
      guard let first = wish.reply, first.isDone(of: wish.operation) else { continue }
      for body in wish.copies.compactMap({ trial.replies[$0]?.body }) {
        try requireSameReply(try BankReply(wireBytes: body), as: first, to: wish)
      }
    }
  }

  func requireSameReply(_ reply: BankReply, as first: BankReply, to wish: Wish) throws {
    guard reply != first else { return }
    try trial.always {
      throw broken(
        .retriedRequestAppliesOnce,
        """
        \(name(wish.client - 1)) asked to \(wish.operation.message) and got \"\(first.message)\". It retried the same request and \
        got a different reply, \"\(reply.message)\".
        """, wish.client - 1, accounts: wish.operation.accounts)
    }
  }

  private func requireOrderOfMoney() throws {
    let completed = wishes.filter { $0.reply == .done || $0.operation == .readAll && $0.reply != .aborted }
    let entries = completed.map {
      MoneyHistory.Entry($0.operation, $0.reply ?? .done, call: $0.call, return: $0.return ?? .max)
    }
    guard let conflict = MoneyHistory(entries, allowsWriteSkew: level != .serializable).conflict() else {
      return
    }
    let wish = completed[conflict.index]
    let accounts =
      wish.reply.flatMap { wrongAccounts(in: $0, expected: .balances(conflict.balances)) }
      ?? wish.operation.accounts
    let balances = accounts.map { "\($0) = \(conflict.balances[$0.number - 1])" }
    let requirement: Requirement =
      switch wish.operation {
      case .transfer: .noOverdraft
      case .withdrawLinked: .linkedAccountsNotOverdrawn
      case .readAll, .transaction: .readsSeeAcknowledgedWrites
      }
    throw violation(
      requirement,
      """
      No order of the requests explains all replies. \(wish.name) asked to \(wish.operation.message) and got \
      \"\((wish.reply ?? .done).message)\", but the order that explains the most leaves \
      \(list(verbatim: balances)) at that point.
      """, about: accounts, [wish])
  }

  private func requireRealTimeOrderOfNotes() throws {
    var appends: [AccountID: [(note: Int, wish: Wish)]] = [:]
    var reads: [(account: AccountID, notes: [Int], wish: Wish)] = []
    for wish in wishes {
      guard case .transaction(let steps) = wish.operation, case .notes(var found) = wish.reply else {
        continue
      }
      for step in steps {
        switch step {
        case .append(let note, let account): appends[account, default: []].append((note, wish))
        case .read(let account): reads.append((account, found.removeFirst(), wish))
        }
      }
    }
    for (account, notes, reader) in reads {
      let seen = Set(notes)
      let missed = appends[account]?.first { $0.wish.return ?? .max < reader.call && !seen.contains($0.note) }
      guard let (note, writer) = missed else { continue }
      throw violation(
        .readsSeeAcknowledgedWrites,
        """
        \(writer.name) appended note \(note) to \(account) and had its reply before \(reader.name) began, but \
        \(reader.name) read \(account) without that note.
        """, about: [account], [writer, reader])
    }
  }

  private func violation(
    _ requirement: Requirement, _ seen: Text, about accounts: [AccountID], _ wishes: [Wish]
  )
    -> Violation
  {
    let subjects = accounts.prefix(4).map { Subject(.account, $0) }
    return Violation(
      requirement, seen: seen, subjects: subjects, nodes: nodes(storing: subjects),
      witnesses: wishes.map {
        .operation(client: $0.client, callMicroseconds: $0.call + 1, returnMicroseconds: $0.return)
      })
  }
}
