import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// The checks of a bank's whole history, once every request has its reply.
extension BankChecker {
  /// - Parameter hasDistinctNotes: The isolation checker tells notes apart by their values.
  func checkHistory(hasDistinctNotes: Bool) throws {
    try requireEqualReplies()
    try requireOrderOfMoney()
    guard hasDistinctNotes else { return }
    try requireIsolation()
    try requireRealTimeOrderOfNotes()
  }

  /// A node may reply to every copy of a request, and not only to the one that its client took.
  private func requireEqualReplies() throws {
    for entry in entries {
      guard let first = entry.reply, first.isDone(of: entry.operation) else { continue }
      for reply in entry.lateReplies { try requireSameReply(reply, as: first, to: entry) }
    }
  }

  func requireSameReply(_ reply: BankReply, as first: BankReply, to entry: BankEntry) throws {
    guard reply != first else { return }
    try trial.always {
      throw violation(
        .retriedRequestAppliesOnce,
        """
        \(entry.clientName) asked to \(entry.operation.message) and got \"\(first.message)\". It retried the same request and \
        got a different reply, \"\(reply.message)\".
        """, client: entry.client, accounts: entry.operation.accounts)
    }
  }

  private func requireOrderOfMoney() throws {
    let completed = entries.filter { $0.reply == .done || $0.operation == .readAll && $0.reply != .aborted }
    let history = completed.map {
      MoneyHistory.Entry($0.operation, $0.reply ?? .done, call: $0.call, return: $0.return ?? .max)
    }
    guard let conflict = MoneyHistory(history, allowsWriteSkew: level != .serializable).conflict() else {
      return
    }
    let entry = completed[conflict.index]
    let accounts =
      entry.reply.flatMap { wrongAccounts(in: $0, expected: .balances(conflict.balances)) }
      ?? entry.operation.accounts
    let balances = accounts.map { "\($0) = \(conflict.balances[$0.number - 1])" }
    let requirement: Requirement =
      switch entry.operation {
      case .transfer: .noOverdraft
      case .withdrawLinked: .linkedAccountsNotOverdrawn
      case .readAll, .transaction: .readsSeeAcknowledgedWrites
      }
    throw violation(
      requirement,
      """
      No order of the requests explains all replies. \(entry.name) asked to \(entry.operation.message) and got \
      \"\((entry.reply ?? .done).message)\", but the order that explains the most leaves \
      \(list(verbatim: balances)) at that point.
      """, accounts: accounts, entries: [entry])
  }

  private func requireRealTimeOrderOfNotes() throws {
    var appends: [AccountID: [(note: Int, entry: BankEntry)]] = [:]
    var reads: [(account: AccountID, notes: [Int], entry: BankEntry)] = []
    for entry in entries {
      guard case .transaction(let steps) = entry.operation, case .notes(var found) = entry.reply else {
        continue
      }
      for step in steps {
        switch step {
        case .append(let note, let account): appends[account, default: []].append((note, entry))
        case .read(let account): reads.append((account, found.removeFirst(), entry))
        }
      }
    }
    for (account, notes, reader) in reads {
      let seen = Set(notes)
      let missed = appends[account]?.first {
        $0.entry.return ?? .max < reader.call && !seen.contains($0.note)
      }
      guard let (note, writer) = missed else { continue }
      throw violation(
        .readsSeeAcknowledgedWrites,
        """
        \(writer.name) appended note \(note) to \(account) and had its reply before \(reader.name) began, but \
        \(reader.name) read \(account) without that note.
        """, accounts: [account], entries: [writer, reader])
    }
    let writers = Dictionary(appends.values.joined().map { ($0.note, $0.entry) }) { first, _ in first }
    for (account, notes, _) in reads { try requireOrder(of: notes, in: account, writers: writers) }
  }

  /// A note must not come before one whose append had its reply before its own began.
  private func requireOrder(of notes: [Int], in account: AccountID, writers: [Int: BankEntry]) throws {
    var latest: (note: Int, writer: BankEntry)?
    for note in notes {
      guard let writer = writers[note] else { continue }
      if let latest, writer.return ?? .max < latest.writer.call {
        throw violation(
          .readsSeeAcknowledgedWrites,
          """
          \(writer.name) appended note \(note) to \(account) and had its reply before \(latest.writer.name) began to \
          append note \(latest.note), but a read shows these notes in the opposite order.
          """, accounts: [account], entries: [writer, latest.writer])
      }
      if writer.call > latest?.writer.call ?? .min { latest = (note, writer) }
    }
  }

  /// What transactions have read and added is as the level promises.
  private func requireIsolation() throws {
    let transactions = entries.enumerated().compactMap { place, entry -> Transaction<ListStep>? in
      guard case .transaction(let steps) = entry.operation else { return nil }
      var found: [[Int]]?
      if case .notes(let notes) = entry.reply { found = notes }
      let failure: TransactionOutcome = entry.reply == .aborted ? .aborted : .unknown
      var reads = 0
      return Transaction(
        id: place, client: entry.client, call: entry.call, return: entry.return,
        steps: steps.map { step in
          switch step {
          case .append(let note, let account): return .append("\(account)", note)
          case .read(let account):
            defer { reads += 1 }
            return .read("\(account)", found?[reads])
          }
        }, outcome: found == nil ? failure : .committed)
    }
    let history: TransactionHistory<ListStep>
    do { history = try TransactionHistory(transactions) } catch {
      throw LabError("the clients' transaction history is invalid: \(error)")
    }
    let verdict = ListAppendIsolation(level).check(history)
    guard case .violated(let found) = verdict else { return try trial.require(verdict) }
    // The checker numbers transactions; pictures show whose request it was.
    let names = Dictionary(uniqueKeysWithValues: entries.enumerated().map { ("T\($0)", $1.name) })
    let own: Requirement = level == .serializable ? .bankSerializability : .bankSnapshotIsolation
    // The source is the paper that defines this anomaly.
    var violation = found.citing(
      Requirement(
        own.id, stage: own.stage, title: own.title, source: found.requirement.source, sentence: own.sentence))
    violation.seen = found.seen.mappingValues { names[$0] ?? $0 }
    violation.expected = found.expected?.mappingValues { names[$0] ?? $0 }
    let values = Set(found.seen.values + found.subjects.map(\.name))
    violation.subjects = AccountID.all.filter { values.contains($0.description) }.prefix(4).map {
      Subject(.account, $0)
    }
    violation.nodes = homes(of: violation.subjects).map { NodeID($0) }
    try trial.always { throw violation }
  }

  /// A violation about at most four accounts, at their homes, that some requests show.
  private func violation(
    _ requirement: Requirement, _ seen: Text, accounts: [AccountID], entries: [BankEntry]
  ) -> Violation {
    let subjects = accounts.prefix(4).map { Subject(.account, $0) }
    return violation(
      requirement, seen, about: subjects, at: homes(of: subjects),
      witnesses: entries.map {
        .operation(client: $0.client, callMicroseconds: $0.call + 1, returnMicroseconds: $0.return)
      })
  }
}
