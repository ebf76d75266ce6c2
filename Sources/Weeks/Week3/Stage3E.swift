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
    bound: calmBound, seeds: 32, program: "accounts", clusterSizes: [2]
  ) { trial in
    let clients = AccountClients(trial, isFaultFree: true)
    clients.mix.maxCents = Swarm(trial).shape("max-cents", 2_000, in: 1...100_000_000_000)
    return clients
  } script: { _, clients in
    try clients.work(milliseconds: 1_500)
  } epilogue: { trial, clients in
    try trial.always { try clients.queryTotalsAfterPause() }
  }

  private static let conflict = Scenario(
    "3E.conflict", "all clients use the same account concurrently", points: 2, bound: calmBound,
    program: "accounts", clusterSizes: [2]
  ) { trial in
    let clients = AccountClients(trial, isFaultFree: true)
    clients.mix = .init(
      restMilliseconds: 0...15, accounts: 1, maxCents: 3_000, withdrawalPercent: 60, queryPercent: 20)
    return clients
  } script: { trial, clients in
    try clients.work(milliseconds: 1_000)
    try trial.always(clients.withdrawAtBothNodes)
  } epilogue: { trial, clients in
    if trial.sentCount(like: .storeAnswer(.conflict(version: 0), call: 0)) > 0 { trial.reachSituation() }
  }
  .reaching("the store refuses an append because of a version conflict")

  private static let old = Scenario(
    "3E.old", "the store holds events in an old schema", points: 2, bound: calmBound,
    seeds: 32, program: "accounts", clusterSizes: [2]
  ) { trial in
    let clients = AccountClients(trial, isFaultFree: true)
    clients.mix.accounts = Swarm(trial).shape("account-count", 3, in: 1...AccountClients.maxAccounts)
    clients.fill(events: max(trial.choices.next(in: 20...80), 2 * clients.mix.accounts))
    return clients
  } script: { _, clients in
    try clients.work(milliseconds: 1_000)
  }

  private static let long = Scenario(
    "3E.long", "accounts have long histories, and nodes restart", points: 3,
    bound:
      """
      \(calmBound); after a restart, at most \(AccountBounds.mostReadAgain) events reread per account \
      or from the stream of all events
      """,
    seeds: 48, program: "accounts", clusterSizes: [2], recovers: false
  ) { trial in
    let clients = AccountClients(trial, isFaultFree: true)
    guard !Swarm(trial).shapeHas("large-store", oneIn: 4) else {
      clients.fillLargeStore()
      return clients
    }
    clients.mix = .init(restMilliseconds: 0...20, accounts: 2)
    clients.isAudited = true
    clients.fill(events: 400)
    return clients
  } script: { trial, clients in
    if Swarm(trial).shapeHas("large-store", oneIn: 4) { return try clients.requireCommandWithoutProjection() }
    for _ in 0..<3 {
      try clients.work(milliseconds: 500)
      try clients.settle(withinMilliseconds: AccountBounds.answerMilliseconds)
      try trial.advance(milliseconds: 300)
      trial.crash(trial.choices.next(in: AccountClients.services))
      try trial.endCrashes()
    }
    try clients.work(milliseconds: 300)
    try clients.recover()
  }

  private static let rebuild = Scenario(
    "3E.rebuild", "the projection is rebuilt while new events arrive", points: 2,
    bound: "\(calmBound); all events reread within \(AccountBounds.rebuildMilliseconds) ms",
    seeds: 48, program: "accounts", clusterSizes: [2]
  ) { trial in
    let clients = AccountClients(trial, isFaultFree: true)
    clients.mix = .init(restMilliseconds: 0...20, accounts: 4, withdrawalPercent: 60, queryPercent: 50)
    clients.isAudited = true
    clients.fill(events: trial.choices.next(in: 0...150))
    return clients
  } script: { trial, clients in
    for _ in 0..<4 {
      try clients.work(milliseconds: trial.choices.next(in: 100...700))
      clients.rebuild(trial.choices.next(in: AccountClients.services))
    }
    try clients.work(milliseconds: 300)
  } epilogue: { trial, clients in
    if clients.checker.hasQueryDuringRebuild { trial.reachSituation() }
  }
  .reaching("a node answers a query during a rebuild")

  private static let between = Scenario(
    "3E.between", "nodes crash between any two effects", points: 2, bound: settleBound, seeds: 112,
    program: "accounts", clusterSizes: [2]
  ) { trial in
    let clients = AccountClients(trial, isFaultFree: false)
    clients.mix = .init(restMilliseconds: 0...20, accounts: 3, withdrawalPercent: 50)
    clients.fill(events: trial.choices.next(in: 0...60))
    trial.reachSituationAtCrashInHandler()
    return clients
  } script: { trial, clients in
    let swarm = Swarm(trial)
    if swarm.shapeHas("long-outage", oneIn: 4) { return try clients.holdLongOutage() }
    if swarm.shapeHas("old-retries", oneIn: 4) { return try clients.retryOldCommands() }
    if swarm.shapeHas("lossy-rebuild", oneIn: 4) { return try clients.rebuildDespiteLoss() }
    for _ in 0..<8 {
      let service = trial.choices.next(in: AccountClients.services)
      if trial.choices.chance(partsPerMillion: 300_000) {
        // The crash comes around a request for a letter.
        trial.planCrash(
          of: service, at: .sent, peer: AccountClients.post, occurrence: trial.choices.next(in: 1...4))
      } else {
        trial.planCrash(
          of: service, at: trial.choices.element(of: [.persisted, .persisted, .sent, .replied]),
          occurrence: trial.choices.next(in: 1...8))
      }
      try clients.work(
        milliseconds: trial.choices.next(in: 50...500), untilCrashOf: Array(AccountClients.services))
      try trial.endCrashes()
    }
    // One node makes up for what the other forgets, unless both crash at the same point.
    for service in AccountClients.services { trial.planCrashBeforeLastWrite(of: service) }
    try clients.work(milliseconds: 100)
    try trial.endCrashes()
    trial.crash(AccountClients.post)
    try clients.work(milliseconds: 300)
    for service in AccountClients.services { trial.planCrashAfterFirstWrite(of: service, at: .replied) }
    clients.mix.queryPercent = 0
    try clients.work(milliseconds: 100)
  }
  .reaching("a node crashes between two effects of a handler")

  private static let chaos = Scenario(
    "3E.chaos", "all faults combined", points: 2, bound: settleBound, seeds: 96, program: "accounts",
    clusterSizes: [2],
    fullSeeds: FullSeeds(lastingFaultsOneIn: 2)
  ) { trial in
    let clients = AccountClients(trial, isFaultFree: false)
    let swarm = Swarm(trial)
    clients.mix = .init(
      restMilliseconds: 0...40, accounts: swarm.setting("accounts", 3, or: 1), largePercent: 40)
    clients.mix.withdrawalPercent = swarm.rate("withdrawals", 50, or: 80)
    clients.mix.queryPercent = swarm.rate("queries", 40, or: 85)
    clients.fill(events: trial.choices.next(in: 0...swarm.rate("old-events", 100, or: 300)))
    clients.abandonsRequests = swarm.shapeHas("vanishing-clients", oneIn: 4)
    return clients
  } script: { trial, clients in
    try clients.injectFaults(rounds: 12)
    clients.mix = .init(restMilliseconds: 0...40, accounts: clients.mix.accounts, largePercent: 40)
    // Letters pile up at both nodes. Then the post gets half of them, and acknowledges those twice.
    try trial.endFaults()
    trial.crash(AccountClients.post)
    try clients.work(milliseconds: 400)
    for service in AccountClients.services {
      trial.command(
        .setLink(from: service, to: AccountClients.post, LinkProfile(lossPartsPerMillion: 500_000)))
      trial.command(
        .setLink(from: AccountClients.post, to: service, LinkProfile(duplicationPartsPerMillion: 1_000_000)))
    }
    try trial.endCrashes()
    try clients.work(milliseconds: 200)
  }
}
