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
    seeds: 50, program: "orders", clusterSizes: [1]
  ) { trial in
    let clients = OrderClients(trial)
    trial.cancelHandOver()
    try clients.start()
    try clients.work(milliseconds: 1_500)
    try clients.closeInCalm(publishingWithinMilliseconds: OrderBounds.calmPublishMilliseconds)
    try clients.requireRest()
  }
  .composed()

  private static let again = Scenario(
    "3B.again", "keys are reused: in flight, after a crash, for another order", points: 4,
    bound: "each reply within \(OrderBounds.answerMilliseconds) ms", seeds: 60, program: "orders",
    clusterSizes: [1]
  ) { trial in
    let writers = trial.isExtended ? 8 : 3
    let clients = OrderClients(trial, clients: writers + 1)
    clients.restMilliseconds = trial.isExtended ? 0...40 : 0...4
    trial.cancelHandOver()
    try clients.start()
    for round in 0..<5 {
      let order = Order(item: "book", quantity: 1)
      let other = Order(item: "lamp", quantity: trial.choices.next(in: 1...2))
      // They all come before the price does.
      for client in 0..<writers {
        let isOther = client > 0 && trial.choices.chance(partsPerMillion: 300_000)
        let user = client == 2 && trial.choices.chance(partsPerMillion: 500_000) ? "ben" : "ana"
        if trial.takes(.request) {
          clients.openPlace(user: user, key: "r\(round)", isOther ? other : order, by: client)
        }
      }
      try clients.work(milliseconds: trial.choices.next(in: 1...60))
      if round % 2 == 1 {
        trial.crash(OrderClients.service)
        try clients.run.raiseTheFallen()
      }
      try clients.settle()
    }
    if clients.hasConcurrentRetry { trial.reachSituation() }
    if trial.isExtended { try clients.retryOldKeysMuchLater() }
    try clients.closeInCalm()
  }
  .reaching("a retry arrives before the first request is answered")
  .extended(oneIn: 10)
  .composed()

  private static let between = Scenario(
    "3B.between", "the service crashes between any two effects", points: 4,
    bound: "all events published within \(OrderBounds.publishMilliseconds / 1_000) s of the last fault",
    program: "orders", clusterSizes: [1]
  ) { trial in
    let clients = OrderClients(trial)
    trial.reachSituationAtCrashInHandler()
    try clients.start()
    for _ in 0..<8 {
      clients.run.strikeService(within: 4)
      try clients.work(untilServiceFallsOrMilliseconds: trial.choices.next(in: 50...600))
      try clients.run.raiseTheFallen()
    }
    clients.run.strikeHalfway(OrderClients.service)
    try clients.work(untilServiceFallsOrMilliseconds: 300)
    try clients.closeInCalm()
  }
  .reaching("a node crashes between two effects of a handler")
  .composed()

  private static let away = Scenario(
    "3B.away", "orders are accepted while the log is down or unreachable", points: 3,
    bound: "each reply within \(OrderBounds.answerMilliseconds) ms", seeds: 70, program: "orders",
    clusterSizes: [1]
  ) { trial in
    let clients = OrderClients(trial)
    clients.restMilliseconds = 0...150
    try clients.start()
    for _ in 0..<3 {
      if trial.choices.chance(partsPerMillion: 500_000) {
        trial.crash(OrderClients.log)
      } else {
        trial.isolate([OrderClients.log])
      }
      let before = clients.orderCount
      try clients.work(milliseconds: trial.choices.next(in: 200...3_000))
      if clients.orderCount > before { trial.reachSituation() }
      // What the service keeps meanwhile, it keeps through a crash.
      if trial.choices.chance(partsPerMillion: 500_000) { trial.crash(OrderClients.service) }
      try clients.run.raiseTheFallen()
      trial.heal()
      try clients.work(milliseconds: trial.choices.next(in: 0...300))
    }
    try clients.run.holdOutage(ofOneOf: [OrderClients.log]) { try clients.work(milliseconds: $0) }
    try clients.closeInCalm()
  }
  .reaching("an order is accepted while the log is unavailable")
  .extended(oneIn: 12)
  .composed()

  private static let late = Scenario(
    "3B.late", "messages to and from the log are lost, duplicated, delayed", points: 3,
    bound: "all events published within \(OrderBounds.publishMilliseconds / 1_000) s of the last fault",
    seeds: 80, program: "orders", clusterSizes: [1]
  ) { trial in
    let clients = OrderClients(trial)
    try clients.start()
    for _ in 0..<3 {
      clients.run.disturb(OrderClients.log, OrderClients.service)
      try clients.work(milliseconds: trial.choices.next(in: 500...2_000))
      // What the log has to say to an earlier life comes in the next one.
      clients.run.strikeService(within: 4, at: [.sent])
      try clients.work(untilServiceFallsOrMilliseconds: 1_000)
      try clients.run.raiseTheFallen()
    }
    // Two short lives: the log hears the first alone, and its answers go on coming in the second.
    let echoing = LinkProfile(delayMicroseconds: 1_000...500_000, duplicationPartsPerMillion: 1_000_000)
    trial.command(.setLink(from: OrderClients.log, to: OrderClients.service, echoing))
    try clients.work(milliseconds: 250)
    trial.command(.cut(from: OrderClients.service, to: OrderClients.log, true))
    trial.crash(OrderClients.service)
    try clients.run.raiseTheFallen()
    let cutEnd = trial.nowMilliseconds + 400
    trial.reachSituation(seeingMessages: true) { [unowned trial] record in
      guard case .delivered(OrderClients.service, OrderClients.log, _, _) = record else { return false }
      return trial.nowMilliseconds < cutEnd
    }
    try clients.work(milliseconds: 400)
    try clients.closeInCalm()
  }
  .reaching("an acknowledgement for the previous incarnation arrives after a restart")
  .composed()

  private static let chaos = Scenario(
    "3B.chaos", "all faults combined", points: 3,
    bound: "all events published within \(OrderBounds.publishMilliseconds / 1_000) s of the last fault",
    program: "orders", clusterSizes: [1]
  ) { trial in
    let swarm = Swarm(trial)
    let clients = OrderClients(trial, clients: swarm.setting("clients", 3, or: 1, 6))
    clients.restMilliseconds = swarm.setting("think-time", 0...80, or: 0...30, 0...1_000)
    clients.abandonsRequests = trial.isExtended && swarm.enables("vanishing-clients")
    try clients.start()
    try clients.endureFaults(rounds: 12)
    if trial.isExtended, !swarm.enables("no-catalogue-outage") {
      clients.isCatalogueInReach = false
      try clients.run.holdOutage(ofOneOf: [OrderClients.catalogue], work: clients.work(milliseconds:))
    }
    try clients.closeInCalm()
  }
  .extended(oneIn: 6)
  .composed(oneIn: 3)
}
