import LabKit
import Runner
import Workloads

extension AccountClients {
  private static let largeStoreEvents: Int = 6_000

  // MARK: Old events

  /// Gives the store some events of schema 1, for the accounts that the clients share.
  func fill(events count: Int) {
    var entries: [EventStoreRequest.Entry] = []
    for _ in 0..<count {
      let account = anyAccount
      var dollars = trial.choices.next(in: 1...300)
      if trial.choices.chance(partsPerMillion: 400_000) {
        dollars = -min(dollars, checker.rules.balance(of: account) / 100)
      }
      if dollars != 0 { entries.append(oldEvent(changing: account, byDollars: dollars)) }
    }
    trial.arrange(EventStoreRequest(events: entries), at: Self.store, client: Self.clientCount + 1)
  }

  /// Gives the store more events than a projection can read while a command may wait. Only the last one is of `a1`.
  func fillLargeStore() {
    let accounts = (0..<Self.largeStoreEvents).map { "b\($0 % 100)" } + ["a1"]
    let entries = accounts.map { oldEvent(changing: $0, byDollars: 1) }
    trial.arrange(EventStoreRequest(events: entries), at: Self.store, client: Self.clientCount + 1)
  }

  /// After `fillLargeStore`, a node that keeps commands apart from queries answers a command for `a1` at once.
  func requireCommandWithoutProjection() throws {
    try trial.always {
      let operation = pool.open(newCommand(changing: "a1", by: -100), by: 0)
      let node = trial.choices.next(in: Self.services)
      attempt(operation, at: node)
      try checker.requireAnswer(to: operation, at: node, besideEvents: Self.largeStoreEvents)
    }
  }

  private func oldEvent(changing account: String, byDollars dollars: Int) -> EventStoreRequest.Entry {
    checker.rules.noteOld(account: account, cents: dollars * 100, time: trial.nowMilliseconds)
    return .init(
      account: account, record: EventRecord(schema: 1, kind: "changed", amount: dollars, command: ""))
  }

  // MARK: Phases

  func makeNemesis() -> Nemesis {
    let services = Array(Self.services)
    let provided = [Self.store, Self.post]
    let nemesis = Nemesis(
      Swarm(trial),
      FaultTargets(crashable: services, crashableBetweenHandlers: provided, connected: provided + services))
    nemesis.preferredVictim = { [unowned self] in trial.choices.element(of: services) }
    nemesis.add("rebuild") { [unowned self] _ in rebuild(trial.choices.element(of: services)) }
    return nemesis
  }

  /// Every operation must end, and every letter be mailed. Then each node is asked for everything, before a restart and after it.
  func requireGoals() throws {
    let isFaultFree = checker.isFaultFree
    let letterLimit = isFaultFree ? AccountBounds.letterMilliseconds : AccountBounds.settleMilliseconds
    let end = trial.nowMilliseconds + trial.timeLimit(letterLimit)
    try settle(withinMilliseconds: replyLimit)
    try checker.requireLetters(before: end)
    if hasLongOutage { try trial.pass(milliseconds: max(0, end - trial.nowMilliseconds)) }
    // The restart would excuse an unfinished rebuild.
    while checker.rebuilds.isAnyUnfinished { try pass(milliseconds: 100) }
    try checker.requireCorrectProjections(of: accounts, untilMilliseconds: isFaultFree ? 0 : end)
    for node in Self.services { trial.crash(node) }
    try trial.endCrashes()
    try checker.requireCorrectProjections(of: accounts)
    // A client may have asked both nodes, and the slower one may have written an event since.
    try checker.requireLetters(before: trial.nowMilliseconds + letterLimit)
  }

  /// The goals have read back the projections. Snapshots and command ids show only in commands.
  func audit() throws {
    guard isAudited else { return }
    try trial.restartForAudit(trial.nodes)
    checker.checksFreshness = true
    // Clients retry only in the scenarios with faults. A retry must get its original version.
    if !checker.isFaultFree {
      let old = trial.sample(doneCommands, each: 2)
      for node in Self.services { try perform(old, at: node) }
    }
    try withdrawEverything()
    try queryTotalsAfterPause()
    try checker.requireCorrectProjections(of: accounts)
    try checker.requireLetters(before: trial.nowMilliseconds + AccountBounds.settleMilliseconds)
  }

  var replyLimit: Int {
    checker.isFaultFree ? AccountBounds.answerMilliseconds : AccountBounds.settleMilliseconds
  }

  /// Tests each node's idea of a balance to the cent, with a withdrawal of one cent too much and one of everything.
  private func withdrawEverything() throws {
    for node in trial.choices.shuffled(Array(Self.services)) {
      let account = anyAccount
      try perform([newCommand(changing: account, by: Letter.leastCents)], at: node)
      for excess in [1, 0] {
        let cents = max(1, checker.rules.balance(of: account) + excess)
        try perform([newCommand(changing: account, by: -cents)], at: node)
      }
    }
  }

  /// Writes an event, and asks for the totals after a pause. Only a projection that advances by itself has the event then.
  func queryTotalsAfterPause() throws {
    try perform([newCommand(changing: anyAccount, by: 1)], at: trial.choices.next(in: Self.services))
    try pass(milliseconds: AccountBounds.freshMilliseconds + 10)
    for node in Self.services { try perform([.total], at: node) }
  }

  /// Sends requests to a node, as many at a time as there are clients, and waits for the replies.
  func perform(_ requests: [AccountRequest], at node: Int) throws {
    for (index, request) in requests.enumerated() {
      let client = index % Self.clientCount
      attempt(pool.open(request, by: client), at: node)
      if client == Self.clientCount - 1 || index == requests.count - 1 {
        try settle(withinMilliseconds: replyLimit)
      }
    }
  }
}
