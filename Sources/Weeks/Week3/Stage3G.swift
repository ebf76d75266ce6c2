import Curriculum
import LabKit
import Localization
import Runner
import WeekSupport
import Workloads

extension Stage {
  /// 3G, a bonus: choreography (Richardson, "Microservices Patterns", 2018, 4.2.1).
  static let choreography = Stage(
    "3G", "Choreography", needs: [], hours: 3, isBonus: true,
    scenarios: [calm, cancel, between, chaos])

  private static let decisionBound: Text =
    "each order completed or cancelled within \(ChoreographyBounds.decisionMilliseconds) ms"
  private static let settleBound: Text =
    """
    each order completed or cancelled within \(ChoreographyBounds.settleMilliseconds / 1_000) s of \
    the last fault
    """

  private static let calm = Scenario(
    "3G.calm", "orders pass between services; refusals trigger compensation", points: 1,
    bound: decisionBound, seeds: 32, program: "choreography", clusterSizes: [3]
  ) { trial in
    let clients = ChoreographyClients(trial, isFaultFree: true)
    clients.mix = .init(refusedPercent: 40, maxPostponements: 2)
    trial.reachSituation(atSagaEffect: .undone)
    clients.settleMilliseconds = ChoreographyBounds.decisionMilliseconds
    return clients
  } script: { _, clients in
    try clients.work(milliseconds: 1_500)
  }
  .reaching("a finished step is compensated")

  private static let cancel = Scenario(
    "3G.cancel", "users cancel at any time; steps are slow or never finish", points: 2,
    bound:
      """
      no shipping starts more than \(ChoreographyBounds.cancelMilliseconds) ms after a cancellation; \
      \(decisionBound)
      """,
    seeds: 32, program: "choreography", clusterSizes: [3]
  ) { trial in
    let clients = ChoreographyClients(trial, isFaultFree: true)
    clients.mix = .init(
      refusedPercent: 10, slowPercent: 60, cancelledPercent: 50, maxPostponements: 1, repeatsPercent: 20)
    trial.reachSituation(atSagaEffect: .blocked)
    clients.settleMilliseconds = ChoreographyBounds.decisionMilliseconds
    return clients
  } script: { _, clients in
    try clients.work(milliseconds: 2_000)
  }
  .reaching("a compensation blocks a step that is not done yet")

  private static let between = Scenario(
    "3G.between", "services crash between any two effects while users cancel", points: 1,
    bound: settleBound, program: "choreography", clusterSizes: [3]
  ) { trial in
    let clients = ChoreographyClients(trial, isFaultFree: false)
    clients.mix = .init(
      refusedPercent: 20, slowPercent: 20, cancelledPercent: 10, maxPostponements: 1, repeatsPercent: 10)
    trial.reachSituationAtCrashInHandler()
    return clients
  } script: { trial, clients in
    let swarm = Swarm(trial)
    if swarm.shapeHas("lost-cancellations", oneIn: 4) { return try clients.crashAfterCancellations() }
    if swarm.shapeHas("long-outage", oneIn: 8) {
      return try clients.holdOutage(ofOneOf: [NodeID.log.number, SagaStep.shipping.participant.number])
    }
    for _ in 0..<8 {
      clients.planCrashOfService()
      try clients.work(
        milliseconds: trial.choices.next(in: 50...600), untilCrashOf: Array(ChoreographyClients.services))
      // The restarted service finds two contrary events, and may read them in either order.
      clients.cancelSomeOrders()
      try clients.work(milliseconds: trial.choices.next(in: 0...400))
      try trial.endCrashes()
    }
  }
  .reaching("a node crashes between two effects of a handler")

  private static let chaos = Scenario(
    "3G.chaos", "all faults combined", points: 1, bound: settleBound, seeds: 32, program: "choreography",
    clusterSizes: [3], fullSeeds: FullSeeds(lastingFaultsOneIn: 4), faultRounds: 12
  ) { trial in
    let clients = ChoreographyClients(trial, isFaultFree: false)
    let swarm = Swarm(trial)
    clients.mix = .init(
      refusedPercent: swarm.rate("refusals", 20, or: 70), slowPercent: swarm.rate("slow-steps", 20, or: 70),
      cancelledPercent: swarm.rate("cancellations", 30, or: 90),
      maxPostponements: swarm.setting("retries", 2, or: 0),
      repeatsPercent: swarm.rate("redelivery", 10, or: 50))
    return clients
  }
}
