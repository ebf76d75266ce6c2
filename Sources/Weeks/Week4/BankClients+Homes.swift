import Checkers
import LabKit
import Runner
import Workloads

/// Checks that transactions are distributed. A bank on one node gives its clients the same replies.
extension BankClients {
  /// Requires an account's home to store its changes, and to take part in them. It ends the run, with a request in flight.
  func requireHomeToTakePart() throws {
    habits.repeatsPercent = 0
    let account = trial.choices.element(of: AccountID.all)
    let home = account.home.number
    let coordinator = trial.choices.element(of: trial.nodes.filter { $0 != home })
    let value = LargeValue(
      trial, size: 1_400, named: "a long list of notes that was appended to \(account)",
      about: [Subject(.account, account)])
    _ = try serve(.transaction(value.numbers.map { .append($0, to: account) }), at: coordinator)
    try trial.require(
      value, onDiskOf: home, withinMilliseconds: BankBounds.settleMilliseconds,
      citing: .accountsAreStoredAtHome)

    trial.isolate([home])
    lastNote += 1
    let request = BankRequest(client: 90, number: 1, .transaction([.append(lastNote, to: account)]))
    let reply = try trial.firstReply(
      to: [request], from: coordinator, client: 90, withinMilliseconds: BankBounds.answerMilliseconds
    ) { (_: BankReply) in true }
    guard case .notes = reply else { return }
    throw Violation(
      .everyParticipantPrepares,
      seen: """
        n\(coordinator) committed a transaction that appends to \(account), although its home n\(home) has been \
        isolated since before the request.
        """,
      subjects: [Subject(.account, account)], nodes: [NodeID(coordinator), NodeID(home)])
  }
}
