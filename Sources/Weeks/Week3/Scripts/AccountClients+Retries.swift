import LabKit
import Runner
import Workloads

extension AccountClients {
  /// Sends a withdrawal of the whole balance to both nodes at once. The slower one finds the account empty, and must still
  /// reply that the command is done.
  func withdrawAtBothNodes() throws {
    try settle(withinMilliseconds: replyLimit)
    for _ in 0..<2 {
      let account = anyAccount
      try perform([newCommand(changing: account, by: 500)], at: trial.choices.next(in: Self.services))
      let operation = pool.open(newCommand(changing: account, by: -checker.rules.balance(of: account)), by: 0)
      for node in Self.services { attempt(operation, at: node) }
      try settle(withinMilliseconds: replyLimit)
      try pass(milliseconds: 60)
    }
  }

  /// A script that retries commands after a year and many newer commands for the same account.
  func retryOldCommands() throws {
    trial.cancelHandOver()
    try trial.always {
      let account = anyAccount
      let old = [300, -100, 200].map { newCommand(changing: account, by: $0) }
      for command in old { try perform([command], at: trial.choices.next(in: Self.services)) }
      try pass(milliseconds: 100)
      trial.skipYear(at: Self.services)
      let count = Swarm(trial).shape("newer-commands", Swarm.maxNewerRequests, in: 1...Swarm.maxNewerRequests)
      try fill(account, withDeposits: count)
      for node in Self.services {
        try perform([newCommand(changing: account, by: 1)], at: node)
        try perform(old, at: node)
      }
    }
  }

  /// A script in which both nodes rebuild while most messages are lost. They must finish once the network is reliable.
  func rebuildDespiteLoss() throws {
    trial.cancelHandOver()
    try fill(anyAccount, withDeposits: 4 * StoreQuestion.pageSize)
    try work(milliseconds: 600)
    trial.setAllLinks(LinkProfile(lossPartsPerMillion: 600_000))
    checker.checksRebuilds = true
    for node in Self.services { rebuild(node) }
    try work(milliseconds: 300)
  }

  /// A script with a long outage of the store or the post office.
  func holdLongOutage() throws {
    hasLongOutage = true
    mix.queryPercent = 0
    try holdOutage(ofOneOf: [Self.store, Self.post])
  }

  /// Writes the events of commands that a third node has executed. No command for the account may be in progress.
  private func fill(_ account: String, withDeposits count: Int) throws {
    let entries = try (1...count).map { number in
      let id = "other\(number)"
      checker.rules.expect(.init(id: id, account: account, cents: 1))
      try checker.rules.noteAppended(id, account: account, cents: 1, time: trial.nowMilliseconds)
      return EventStoreRequest.Entry(
        account: account, record: EventRecord(kind: "deposited", amount: 1, command: id))
    }
    trial.arrange(EventStoreRequest(events: entries), at: Self.store, client: Self.clientCount + 1)
  }
}
