import Curriculum
import LabKit
import Localization
import Runner
import WeekSupport
import Workloads

extension Stage {
  /// 3E: event sourcing and CQRS (Vernon, "Implementing Domain-Driven Design", 2013, appendix A).
  static let accounts = Stage(
    "3E", "Event sourcing and CQRS", needs: [], hours: 6,
    scenarios: [calm, conflict, old, long, rebuild, between, chaos])

  private static let calmBound: Text = "each request answered within \(AccountBounds.answerMilliseconds) ms"
  private static let settleBound: Text =
    """
    all commands answered and all letters mailed within \(AccountBounds.settleMilliseconds / 1_000) s \
    of the last fault
    """

  private static let calm = Scenario(
    "3E.calm", "clients deposit, withdraw and read their writes on two nodes", points: 2,
    bound: calmBound, seeds: 60, program: "accounts", clusterSizes: [2]
  ) { trial in
    let clients = AccountClients(trial, isCalm: true)
    try trial.start()
    try clients.work(milliseconds: 1_500)
    try clients.closeInCalm()
  }
  .composed()

  private static let conflict = Scenario(
    "3E.conflict", "all clients use the same account concurrently", points: 2, bound: calmBound,
    program: "accounts", clusterSizes: [2]
  ) { trial in
    let clients = AccountClients(trial, isCalm: true)
    clients.habits = .init(
      restMilliseconds: 0...15, accounts: 1, mostCents: 3_000, withdrawsPercent: 60, asksPercent: 20)
    try trial.start()
    try clients.work(milliseconds: 1_000)
    try clients.closeInCalm()
    if trial.sentCount(like: .storeAnswer(.conflict(version: 0), call: 0)) > 0 { trial.reachSituation() }
  }
  .reaching("the store refuses an append because of a version conflict")

  private static let old = Scenario(
    "3E.old", "the store holds events in an old schema", points: 2, bound: calmBound,
    seeds: 50, program: "accounts", clusterSizes: [2]
  ) { trial in
    let clients = AccountClients(trial, isCalm: true)
    clients.habits.accounts = 3
    clients.fill(events: trial.choices.next(in: 20...80))
    try trial.start()
    try clients.work(milliseconds: 1_000)
    try clients.closeInCalm()
  }
  .composed()

  private static let long = Scenario(
    "3E.long", "accounts have long histories, and nodes restart", points: 3,
    bound:
      """
      \(calmBound); after a restart, at most \(AccountBounds.mostReadAgain) events reread per account \
      or from the stream of all events
      """,
    seeds: 60, program: "accounts", clusterSizes: [2]
  ) { trial in
    let clients = AccountClients(trial, isCalm: true)
    if Swarm(trial).isRare("large-store") { return try clients.requireCommandsWithoutProjection() }
    clients.habits = .init(restMilliseconds: 0...20, accounts: 2)
    clients.isAudited = true
    clients.fill(events: 400)
    try trial.start()
    for _ in 0..<3 {
      try clients.work(milliseconds: 500)
      try clients.rest(withinMilliseconds: AccountBounds.answerMilliseconds)
      try trial.advance(milliseconds: 300)
      trial.crash(trial.choices.next(in: AccountClients.services))
      try clients.run.raiseTheFallen()
    }
    try clients.work(milliseconds: 300)
    try clients.closeInCalm()
  }
  .composed()

  private static let rebuild = Scenario(
    "3E.rebuild", "the projection is rebuilt while new events arrive", points: 2,
    bound: "\(calmBound); all events reread within \(AccountBounds.rebuildMilliseconds) ms",
    seeds: 60, program: "accounts", clusterSizes: [2]
  ) { trial in
    let clients = AccountClients(trial, isCalm: true)
    clients.habits = .init(restMilliseconds: 0...20, accounts: 4, withdrawsPercent: 60, asksPercent: 50)
    clients.isAudited = true
    clients.fill(events: trial.choices.next(in: 0...150))
    try trial.start()
    for _ in 0..<4 {
      try clients.work(milliseconds: trial.choices.next(in: 100...700))
      clients.rebuild(trial.choices.next(in: AccountClients.services))
    }
    try clients.work(milliseconds: 300)
    try clients.closeInCalm()
    if clients.hasQueryDuringRebuild { trial.reachSituation() }
  }
  .reaching("a node answers a query during a rebuild")
  .composed()

  private static let between = Scenario(
    "3E.between", "nodes crash between any two effects", points: 2, bound: settleBound,
    program: "accounts", clusterSizes: [2]
  ) { trial in
    let clients = AccountClients(trial, isCalm: false)
    clients.habits = .init(restMilliseconds: 0...20, accounts: 3, withdrawsPercent: 50)
    clients.fill(events: trial.choices.next(in: 0...60))
    trial.reachSituationAtCrashInHandler()
    try trial.start()
    for _ in 0..<8 {
      let service = trial.choices.next(in: AccountClients.services)
      if trial.choices.chance(partsPerMillion: 300_000) {
        // While it asks for a letter, or has just done so.
        clients.run.strike(
          service, at: .sent, to: AccountClients.post, occurrence: trial.choices.next(in: 1...4))
      } else {
        clients.run.strike(
          service, at: trial.choices.element(of: [.persisted, .persisted, .sent, .replied]),
          occurrence: trial.choices.next(in: 1...8))
      }
      try clients.work(milliseconds: trial.choices.next(in: 50...500), untilOneFalls: true)
      try clients.run.raiseTheFallen()
    }
    // One node makes up for what the other forgets, unless both fall in the same place.
    for service in AccountClients.services { clients.run.strikeHalfway(service) }
    try clients.work(milliseconds: 100)
    try clients.run.raiseTheFallen()
    trial.crash(AccountClients.post)
    try clients.work(milliseconds: 300)
    for service in AccountClients.services { clients.run.strikeAfterWrite(service, at: .replied) }
    clients.habits.asksPercent = 0
    try clients.work(milliseconds: 100)
    try clients.run.holdOutage(ofOneOf: [AccountClients.store, AccountClients.post]) {
      try clients.work(milliseconds: $0)
    }
    try clients.closeInCalm()
  }
  .reaching("a node crashes between two effects of a handler")
  .extended(oneIn: 8)
  .composed()

  private static let chaos = Scenario(
    "3E.chaos", "all faults combined", points: 2, bound: settleBound, program: "accounts", clusterSizes: [2]
  ) { trial in
    let clients = AccountClients(trial, isCalm: false)
    let swarm = Swarm(trial)
    let usual = AccountClients.Habits(
      restMilliseconds: 0...40, accounts: swarm.setting("accounts", 3, or: 1), largePercent: 40)
    clients.habits = usual
    clients.habits.withdrawsPercent = swarm.rate("withdrawals", 50, or: 80)
    clients.habits.asksPercent = swarm.rate("queries", 40, or: 85)
    clients.fill(events: trial.choices.next(in: 0...swarm.rate("old-events", 100, or: 300)))
    clients.abandonsRequests = trial.isExtended && !swarm.enables("no-vanishing-clients")
    try trial.start()
    try clients.endureFaults(rounds: 12)
    clients.habits = usual
    // Letters pile up at both nodes. Then the post gets half of them, and acknowledges those twice.
    try clients.run.endFaults()
    trial.crash(AccountClients.post)
    try clients.work(milliseconds: 400)
    for service in AccountClients.services {
      trial.command(
        .setLink(from: service, to: AccountClients.post, LinkProfile(lossPartsPerMillion: 500_000)))
      trial.command(
        .setLink(from: AccountClients.post, to: service, LinkProfile(duplicationPartsPerMillion: 1_000_000)))
    }
    try clients.run.raiseTheFallen()
    try clients.work(milliseconds: 200)
    try clients.closeInCalm()
  }
  .extended(oneIn: 7)
  .composed(oneIn: 3)
}
