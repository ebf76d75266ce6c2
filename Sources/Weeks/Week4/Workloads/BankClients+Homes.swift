import Checkers
import LabKit
import Runner
import Workloads

/// Checks that transactions are distributed. A bank on one node gives its clients the same replies.
extension BankClients {
  /// Numbers that no client of the workload has.
  private static let writer: Int = 990
  private static let reader: Int = 991

  /// Requires an account's home to store its changes, and to take part in them. It ends the run, with requests in flight.
  func requireHomeToTakePart() throws {
    habits.repeatsPercent = 0
    let accounts = trial.choices.shuffled(AccountID.all)
    let account = accounts[0]
    let others = accounts.filter { $0.home != account.home }
    // Transfers out of this one are not refused, unless linked withdrawals have emptied the whole bank.
    let richest =
      others.max { checker.ledger.balance(of: "\($0)") < checker.ledger.balance(of: "\($1)") } ?? accounts[1]
    let coordinator = trial.choices.element(of: others).home.number
    try requireStorage(of: account, payingFrom: richest, through: coordinator)
    try requireNoCommitWithoutHome(of: account, along: richest, through: coordinator)
  }

  private func requireStorage(of account: AccountID, payingFrom source: AccountID, through coordinator: Int)
    throws
  {
    let home = account.home.number
    let notes = LargeValue(
      trial, size: 1_400, named: "a long list of notes that was appended to \(account)",
      about: [Subject(.account, account)])
    _ = try serve(.transaction(notes.numbers.map { .append($0, to: account) }), at: coordinator)
    try trial.require(
      notes, onDiskOf: home, withinMilliseconds: BankBounds.settleMilliseconds,
      citing: .accountsAreStoredAtHome)

    // A balance is too small to weigh, but changing it takes a write.
    let write = trial.watch(Watch(.persisted, on: home)) { _, _ in }
    guard try serve(.transfer(cents: 1, from: source, to: account), at: coordinator) == .done else { return }
    let hasWritten = try trial.advance(
      until: { trial.hits(of: write) > 0 }, withinMilliseconds: BankBounds.settleMilliseconds)
    if !hasWritten { throw checker.unstoredTransfer(to: account) }
    // A node that saves only the latest request has lost the notes by now.
    try trial.require(
      notes, onDiskOf: home, withinMilliseconds: BankBounds.settleMilliseconds,
      citing: .accountsAreStoredAtHome)
  }

  /// Keeps a home from preparing, and sends a write. It must not be acknowledged, and its part at another home must not be visible.
  private func requireNoCommitWithoutHome(
    of account: AccountID, along other: AccountID, through coordinator: Int
  )
    throws
  {
    let home = account.home.number
    // The scenarios without faults pass before the handout's step that persists the prepared state.
    if checker.isCalm {
      trial.isolate([home])
    } else {
      trial.watch(Watch(.persisted, on: home)) { [unowned trial] _, _ in
        trial.applyFirst(0)
        trial.crash(home)
      }
    }
    lastNote += 1
    let append = BankOperation.transaction([.append(lastNote, to: other), .append(lastNote, to: account)])
    let operation = trial.choices.element(of: [
      append, append, .transfer(cents: 1, from: other, to: account),
      .withdrawLinked(cents: 1, from: account, linked: other),
    ])
    let before = try notes(of: other, through: coordinator, number: 1)
    var hasCommitted =
      try reply(
        to: BankRequest(client: Self.writer, number: 1, operation), at: coordinator,
        withinMilliseconds: BankBounds.answerMilliseconds
      ).map { $0 != .aborted && $0 != .refused } ?? false
    if !hasCommitted, operation == append, let before {
      hasCommitted =
        try notes(of: other, through: coordinator, number: 2).map { $0.count > before.count } ?? false
    }
    guard hasCommitted else { return }
    throw checker.committed(operation, withoutHomeOf: account, through: coordinator)
  }

  /// Nil if the read aborts or waits, as it may for a lock.
  private func notes(of account: AccountID, through node: Int, number: Int) throws -> [Int]? {
    let request = BankRequest(client: Self.reader, number: number, .transaction([.read(account)]))
    guard case .notes(let lists) = try reply(to: request, at: node, withinMilliseconds: 300) else {
      return nil
    }
    return lists.first
  }

  private func reply(to request: BankRequest, at node: Int, withinMilliseconds limit: Int) throws
    -> BankReply?
  {
    try trial.firstReply(to: [request], from: node, client: request.client, withinMilliseconds: limit) {
      (_: BankReply) in true
    }
  }
}
