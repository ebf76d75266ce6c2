import LabKit
import Runner
import WeekSupport
import Workloads

extension BankClients {
  /// Runs a drawn workload, with the nemesis unless the scenario promises that there are no faults.
  func continueScript() throws {
    let swarm = Swarm(trial)
    habits = BankHabits(swarm)
    // Only these scenarios rule out write skew.
    if checker.level == .serializable, swarm.shapeHas("linked-pair") {
      (habits.transfers, habits.withdrawals) = (3, 4)
      habits.accounts = Array(habits.accounts.prefix(2))
    }
    if checker.isCalm {
      // Retries come later in the stage.
      habits.repeatsPercent = 0
      try work(milliseconds: 1_500)
    } else {
      if swarm.shapeHas("one-time-clients") { addOneTimeClients(6) }
      try Nemesis(swarm, FaultTargets(allOf: trial))
        .run(rounds: 8, milliseconds: 100...600) { try work(milliseconds: $0) }
    }
  }

  /// Every waiting client must get its reply. Then the accounts must hold what the clients were told, before and after a
  /// restart of all nodes.
  func requireGoals() throws {
    try settle()
    try trial.advance(milliseconds: 1_000)
    try readBack()
    for node in trial.nodes { trial.crash(node) }
    try trial.endCrashes()
    try trial.advance(milliseconds: 1_000)
    try readBack()
    try checker.checkHistory(hasDistinctNotes: !habits.repeatsNotes)
  }

  /// Reads all balances and notes, which must be what the clients were told.
  private func readBack() throws {
    if case .balances(let cents) = try serve(.readAll) { try checker.requireBalances(cents) }
    if case .notes(let found) = try serve(.transaction(AccountID.all.map { .read($0) })) {
      try checker.requireNotes(found)
    }
  }

  /// Without faults, the restart in `requireGoals` is enough to check durability.
  func audit() throws {
    if !checker.isCalm { try requireDurableWrites() }
    guard let homeCheckPeriod, Swarm(trial).samples("home", oneIn: homeCheckPeriod) else { return }
    try requireHomeToTakePart()
  }

  /// Writes to every account and through every node, and restarts all nodes right after the last reply. Then each of these
  /// requests is retried, and everything is read back.
  private func requireDurableWrites() throws {
    habits.repeatsPercent = 0
    let nodes = trial.choices.shuffled(Array(trial.nodes))
    for (client, node) in nodes.enumerated() {
      _ = try serve(client == 0 ? appendEverywhere() : smallWrite(), at: node, by: client)
    }
    try trial.restartForAudit(trial.nodes)
    for client in nodes.indices { retryLatestWrite(of: client) }
    try settle()
    try readBack()
  }

  private func appendEverywhere() -> BankOperation {
    .transaction(
      AccountID.all.map { account in
        lastNote += 1
        return .append(lastNote, to: account)
      })
  }

  private func smallWrite() -> BankOperation {
    let accounts = trial.choices.shuffled(AccountID.all)
    let from = accounts.first { checker.ledger.balance(of: "\($0)") > 0 } ?? accounts[0]
    let other = accounts.last { $0 != from } ?? accounts[1]
    return trial.chance(percent: 50)
      ? .transfer(cents: 1, from: from, to: other) : .withdrawLinked(cents: 1, from: from, linked: other)
  }
}
