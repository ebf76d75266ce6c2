import Curriculum
import LabKit
import Localization
import Runner
import WeekSupport
import Workloads

extension Stage {
  /// 3B: the outbox (Kleppmann, 2017, chapter 11).
  package static let outbox = Stage(
    "3B", "The transactional outbox", needs: [], hours: 4,
    scenarios: [calm, again, between, away, late, chaos])

  private static let calm = Scenario(
    "3B.calm", "every order is placed and published; then the relay is idle", points: 3,
    bound:
      """
      each reply within \(OrderBounds.answerMilliseconds) ms; each event published within \
      \(OrderBounds.calmPublishMilliseconds) ms
      """,
    seeds: 48, program: "orders", clusterSizes: [1], fullSeeds: FullSeeds(handsOver: false)
  ) { trial in
    let clients = OrderClients(trial)
    clients.publishMilliseconds = OrderBounds.calmPublishMilliseconds
    return clients
  } script: { _, clients in
    try clients.work(milliseconds: 1_500)
  } epilogue: { _, clients in
    try clients.requireIdleRelay()
  }

  private static let again = Scenario(
    "3B.again", "keys are reused: in flight, after a crash, for another order", points: 4,
    bound: "each reply within \(OrderBounds.answerMilliseconds) ms", seeds: 32, program: "orders",
    clusterSizes: [1], fullSeeds: FullSeeds(handsOver: false)
  ) { trial in
    let count = Swarm(trial).shape("concurrent-requests", 3, in: 2...24)
    let clients = OrderClients(trial, clients: count + 1)
    clients.restMilliseconds = 0...(count > 3 ? 10 * count : 4)
    return clients
  } script: { trial, clients in
    let prefix = Swarm(trial).shape("key-prefix", "r", or: "a, b:c/d|", String(repeating: "k", count: 300))
    for round in 0..<5 {
      let order = Order(item: "book", quantity: 1)
      let other = Order(item: "lamp", quantity: trial.choices.next(in: 1...2))
      // They all arrive before the price does.
      for client in clients.pool.clients.dropLast() {
        let isOther = client > 0 && trial.choices.chance(partsPerMillion: 300_000)
        let user = client == 2 && trial.choices.chance(partsPerMillion: 500_000) ? "ben" : "ana"
        if trial.takes(.request) {
          clients.place(isOther ? other : order, user: user, key: "\(prefix)\(round)", by: client)
        }
      }
      try clients.work(milliseconds: trial.choices.next(in: 1...60))
      if round % 2 == 1 {
        trial.crash(OrderClients.service)
        try trial.endCrashes()
      }
      try clients.settle()
    }
    if clients.checker.hasConcurrentRetry { trial.reachSituation() }
    try clients.retryOldKeysMuchLater()
  }
  .reaching("a retry arrives before the first request is answered")

  private static let between = Scenario(
    "3B.between", "the service crashes between any two effects", points: 4,
    bound: "all events published within \(OrderBounds.publishMilliseconds / 1_000) s of the last fault",
    program: "orders", clusterSizes: [1]
  ) { trial in
    let clients = OrderClients(trial)
    trial.reachSituationAtCrashInHandler()
    return clients
  } script: { trial, clients in
    for _ in 0..<8 {
      trial.planCrash(of: OrderClients.service, withinNext: 4)
      try clients.workUntilCrash(withinMilliseconds: trial.choices.next(in: 50...600))
      try trial.endCrashes()
    }
    trial.planCrashBeforeLastWrite(of: OrderClients.service)
    try clients.workUntilCrash(withinMilliseconds: 300)
  }
  .reaching("a node crashes between two effects of a handler")

  private static let away = Scenario(
    "3B.away", "orders are accepted while the log is down or unreachable", points: 3,
    bound: "each reply within \(OrderBounds.answerMilliseconds) ms", seeds: 48, program: "orders",
    clusterSizes: [1]
  ) { trial in
    let clients = OrderClients(trial)
    clients.restMilliseconds = 0...150
    return clients
  } script: { trial, clients in
    if Swarm(trial).shapeHas("long-outage") { return try clients.holdOutage(ofOneOf: [OrderClients.log]) }
    for _ in 0..<3 {
      if trial.choices.chance(partsPerMillion: 500_000) {
        trial.crash(OrderClients.log)
      } else {
        trial.isolate([OrderClients.log])
      }
      let before = clients.orderIDs.count
      try clients.work(milliseconds: trial.choices.next(in: 200...3_000))
      if clients.orderIDs.count > before { trial.reachSituation() }
      // What the service has accepted meanwhile must survive a crash.
      if trial.choices.chance(partsPerMillion: 500_000) { trial.crash(OrderClients.service) }
      try trial.endCrashes()
      trial.heal()
      try clients.work(milliseconds: trial.choices.next(in: 0...300))
    }
  }
  .reaching("an order is accepted while the log is unavailable")

  private static let late = Scenario(
    "3B.late", "messages to and from the log are lost, duplicated, delayed", points: 3,
    bound: "all events published within \(OrderBounds.publishMilliseconds / 1_000) s of the last fault",
    seeds: 128, program: "orders", clusterSizes: [1],
    workload: { OrderClients($0) }
  ) { trial, clients in
    for _ in 0..<3 {
      trial.disturb(OrderClients.log, OrderClients.service)
      try clients.work(milliseconds: trial.choices.next(in: 500...2_000))
      // The log's replies to one incarnation arrive in the next.
      trial.planCrash(of: OrderClients.service, withinNext: 4, of: [.sent])
      try clients.workUntilCrash(withinMilliseconds: 1_000)
      try trial.endCrashes()
    }
    // The log hears only the first of two incarnations, and its replies keep arriving in the second.
    let echoing = LinkProfile(delayMicroseconds: 1_000...500_000, duplicationPartsPerMillion: 1_000_000)
    trial.command(.setLink(from: OrderClients.log, to: OrderClients.service, echoing))
    try clients.work(milliseconds: 250)
    trial.command(.cut(from: OrderClients.service, to: OrderClients.log, true))
    trial.crash(OrderClients.service)
    try trial.endCrashes()
    let cutEnd = trial.nowMilliseconds + 400
    trial.reachSituation(seeing: .everything) { [unowned trial] event in
      guard case .received(let message) = event.kind, message.from == OrderClients.log else { return false }
      return trial.nowMilliseconds < cutEnd
    }
    try clients.work(milliseconds: 400)
  }
  .reaching("an acknowledgement for the previous incarnation arrives after a restart")

  private static let chaos = Scenario(
    "3B.chaos", "all faults combined", points: 3,
    bound: "all events published within \(OrderBounds.publishMilliseconds / 1_000) s of the last fault",
    seeds: 96, program: "orders", clusterSizes: [1], fullSeeds: FullSeeds(lastingFaultsOneIn: 2)
  ) { trial in
    let swarm = Swarm(trial)
    let clients = OrderClients(trial, clients: swarm.setting("clients", 3, or: 1, 6))
    clients.restMilliseconds = swarm.setting("think-time", 0...80, or: 0...30, 0...1_000)
    clients.checker.mayAbandonRequests = swarm.shapeHas("vanishing-clients")
    return clients
  } script: { trial, clients in
    try clients.injectFaults(rounds: 12)
    if Swarm(trial).shapeHas("catalogue-outage", oneIn: 8) {
      clients.checker.isCatalogueReachable = false
      try clients.holdOutage(ofOneOf: [OrderClients.catalogue])
    }
  }
}
