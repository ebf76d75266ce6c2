import LabKit
import Runner
import Workloads

/// Situations that the scenarios bring about.
extension BankClients {
  /// A node's part in a transaction.
  enum Role { case coordinator, participant }

  /// One client asks for something while no other does.
  func askAlone() throws {
    let number = trial.choices.next(in: 0...pool.clients.count - 1)
    let (operation, isLinked) = (drawOperation(of: number), trial.choices.chance(partsPerMillion: 200_000))
    let (node, rest) = (trial.choices.next(in: trial.nodes), trial.choices.next(in: 50...300))
    guard trial.takes(.request) else { return }
    if isLinked, case .transfer(let cents, let from, let to) = operation, from != to {
      try askAlone(.withdrawLinked(cents: cents, from: from, linked: to), node, by: number)
    } else {
      try askAlone(operation, node, by: number)
    }
    try trial.advance(milliseconds: rest)
  }

  private func askAlone(_ operation: BankOperation, _ node: Int, by client: Int) throws {
    try trial.always {
      let expected = checker.expectedReply(to: operation)
      let entry = ask(operation, node, by: client)
      entry.isAlone = true
      try settle()
      try checker.requireReply(expected, to: entry)
    }
  }

  /// Two clients transfer all that an account holds, at once; then the money is counted. No other client waits for anything.
  func spendTwice() throws {
    let accounts = trial.choices.shuffled(AccountID.all)
    let cents = checker.ledger.balance(of: "\(accounts[0])")
    for number in 1...2 {
      let node = trial.choices.next(in: trial.nodes)
      if trial.takes(.request) {
        ask(.transfer(cents: cents, from: accounts[0], to: accounts[number]), node, by: number)
      }
    }
    try settle()
    if trial.takes(.request) { ask(.readAll, 1, by: 0) }
    try settle()
  }

  /// A node gets the same transfer right after each of two restarts. The second time it cannot reach the accounts' home for
  /// a while, and receives duplicates of the messages from the first time.
  func transferAcrossRestart() throws {
    try trial.endFaults()
    habits.repeatsPercent = 0
    try settle()
    let nodes = trial.choices.shuffled(Array(trial.nodes))
    let (node, home) = (nodes[0], nodes[1])
    let accounts = AccountID.all.filter { $0.home.number == home }
    func restartAndAsk() throws {
      trial.crash(node)
      try trial.endCrashes()
      ask(.transfer(cents: 1, from: accounts[0], to: accounts[1]), node, by: 0)
    }
    let echoing = LinkProfile(delayMicroseconds: 1_000...60_000, duplicationPartsPerMillion: 1_000_000)
    trial.command(.setLink(from: home, to: node, echoing))
    try restartAndAsk()
    try settle()
    trial.command(.cut(from: node, to: home, true))
    try restartAndAsk()
    try trial.advance(milliseconds: 100)
  }

  /// A client retries a write as late as it may, after 300 other clients have written through its node. The bank must be idle.
  func retryAfterCrowd() throws {
    let node = trial.choices.next(in: trial.nodes)
    lastNote += 1
    _ = try serve(.transaction([.append(lastNote, to: trial.choices.element(of: AccountID.all))]), at: node)
    let retryAt = trial.nowMilliseconds + Self.maxRetryMilliseconds
    // A slow bank gets fewer clients, so that the retry is still in time.
    for round in 0..<60 where trial.nowMilliseconds + BankBounds.answerMilliseconds < retryAt {
      for home in trial.nodes {
        let pair = AccountID.all.filter { $0.home.number == home }
        addOneTimeClients(1)
        ask(
          .transfer(cents: 1, from: pair[round % 2], to: pair[1 - round % 2]), node,
          by: pool.clients.count - 1)
      }
      try settle()
    }
    try trial.advance(milliseconds: max(0, retryAt - 1 - trial.nowMilliseconds))
    retryLatestWrite(of: 0)
    try settle()
  }

  /// Crashes the coordinator or a participant of a transfer when the coordinator writes or replies. The bank must be idle.
  func interruptTransfer(at role: Role) throws {
    let nodes = trial.choices.shuffled(Array(trial.nodes))
    let accounts = nodes[1...2].compactMap { node in AccountID.all.first { $0.home.number == node } }
    let (coordinator, victim) = (nodes[0], role == .coordinator ? nodes[0] : nodes[1])
    let event = trial.choices.element(of: [Watch.Event.persisted, .replied])
    let occurrence = event == .persisted ? trial.choices.next(in: 1...2) : 1
    let watch = trial.watch(Watch(event, on: coordinator, occurrence: occurrence)) { [unowned trial] hit, _ in
      trial.applyFirst(victim == coordinator ? hit.afterFirstWrite.lowerBound : hit.effects.count)
      trial.crash(victim)
    }
    if trial.takes(.request) {
      ask(.transfer(cents: 1, from: accounts[0], to: accounts[1]), coordinator, by: 0)
    }
    try trial.advance(milliseconds: 1_000)
    trial.unwatch(watch)
    try handleEvents()
  }

  /// Two clients withdraw at once, each from one of two accounts that are linked: as much as both hold together, or a little less.
  func withdraw(from pair: [AccountID]) throws {
    let most = pair.reduce(0) { $0 + checker.ledger.balance(of: "\($1)") }
    for number in 0...1 {
      let (cents, node) = (trial.choices.next(in: most / 2 + 1...most), trial.choices.next(in: trial.nodes))
      let rest = trial.choices.next(in: 0...30)
      if trial.takes(.request) {
        if number == 1, pool.operation(of: 0)?.awaitedAttempts.contains(where: \.isAnswered) == false {
          trial.reachSituation()
        }
        ask(.withdrawLinked(cents: cents, from: pair[number], linked: pair[1 - number]), node, by: number)
      }
      try trial.advance(milliseconds: rest)
    }
    try settle()
    try trial.always {
      try checker.requireNoOverdraft(of: pair)
      // A bank that refuses everything fails here.
      try trial.advance(milliseconds: 200)
      try askAlone(.withdrawLinked(cents: 1, from: pair[0], linked: pair[1]), pair[0].home.number, by: 2)
    }
  }

  /// Restarts the home of an account that one request only reads, while that request cannot reach the account that it changes.
  /// A second request does the reverse meanwhile, so both commit if the restart has lost the read lock.
  func restartUnderReadLock() throws {
    let nodes = trial.choices.shuffled(Array(trial.nodes))
    let accounts = nodes.prefix(2).map { node in
      trial.choices.element(of: AccountID.all.filter { $0.home.number == node })
    }
    let total = accounts.reduce(0) { $0 + checker.ledger.balance(of: "\($1)") }
    let withdraws = trial.chance(percent: 50) && total > 0
    func operation(reading read: AccountID, changing changed: AccountID) -> BankOperation {
      if withdraws { return .withdrawLinked(cents: total / 2 + 1, from: changed, linked: read) }
      lastNote += 1
      return .transaction([.read(read), .append(lastNote, to: changed)])
    }
    guard trial.takes(.fault) else { return }
    try trial.always {
      trial.command(.cut(from: nodes[2], to: nodes[1], true))
      ask(operation(reading: accounts[0], changing: accounts[1]), nodes[2], by: 0)
      try trial.advance(milliseconds: 40)
      trial.crash(nodes[0])
      try trial.endCrashes()
      ask(operation(reading: accounts[1], changing: accounts[0]), nodes[3], by: 1)
      try trial.advance(milliseconds: 100)
      trial.heal()
      try settle()
    }
  }
}
