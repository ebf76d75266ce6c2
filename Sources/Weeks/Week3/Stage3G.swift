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
    bound: decisionBound, seeds: 40, program: "choreography", clusterSizes: [3]
  ) { trial in
    let clients = ChoreographyClients(trial, isCalm: true)
    clients.trouble = .init(refusedPercent: 40, mostTimesPutOff: 2)
    trial.reachSituation(atSagaEffect: .undone)
    try trial.start()
    try clients.work(milliseconds: 1_500)
    try clients.closeInCalm(withinMilliseconds: ChoreographyBounds.decisionMilliseconds)
  }
  .reaching("a finished step is compensated")

  private static let cancel = Scenario(
    "3G.cancel", "users cancel at any time; steps are slow or never finish", points: 2,
    bound:
      """
      no shipping starts more than \(ChoreographyBounds.cancelMilliseconds) ms after a cancellation; \
      \(decisionBound)
      """,
    seeds: 40, program: "choreography", clusterSizes: [3]
  ) { trial in
    let clients = ChoreographyClients(trial, isCalm: true)
    clients.trouble = .init(
      refusedPercent: 10, slowPercent: 60, cancelledPercent: 50, mostTimesPutOff: 1, repeatsPercent: 20)
    trial.reachSituation(atSagaEffect: .blocked)
    try trial.start()
    try clients.work(milliseconds: 2_000)
    try clients.closeInCalm(withinMilliseconds: ChoreographyBounds.decisionMilliseconds)
  }
  .reaching("a compensation blocks a step that is not done yet")
  .composed()

  private static let between = Scenario(
    "3G.between", "services crash between any two effects while users cancel", points: 1,
    bound: settleBound, seeds: 80, program: "choreography", clusterSizes: [3]
  ) { trial in
    let clients = ChoreographyClients(trial, isCalm: false)
    clients.trouble = .init(
      refusedPercent: 20, slowPercent: 20, cancelledPercent: 10, mostTimesPutOff: 1, repeatsPercent: 10)
    trial.reachSituationAtCrashInHandler()
    try trial.start()
    for _ in 0..<8 {
      clients.strikeSomeService()
      try clients.work(milliseconds: trial.choices.next(in: 50...600), untilServiceFalls: true)
      // Whoever comes back finds two events that say the opposite, and reads them in any order.
      clients.losePatience()
      try clients.work(milliseconds: trial.choices.next(in: 0...400))
      try clients.run.raiseTheFallen()
    }
    try clients.run.holdOutage(ofOneOf: [ServiceRun.log, SagaStep.shipping.participant.number]) {
      try clients.work(milliseconds: $0)
    }
    try clients.closeInCalm()
  }
  .reaching("a node crashes between two effects of a handler")
  .extended(oneIn: 20)
  .composed()

  private static let chaos = Scenario(
    "3G.chaos", "all faults combined", points: 1, bound: settleBound, seeds: 30, program: "choreography",
    clusterSizes: [3]
  ) { trial in
    let clients = ChoreographyClients(trial, isCalm: false)
    let swarm = Swarm(trial)
    clients.trouble = .init(
      refusedPercent: swarm.rate("refusals", 20, or: 70), slowPercent: swarm.rate("slow-steps", 20, or: 70),
      cancelledPercent: swarm.rate("cancellations", 30, or: 90),
      mostTimesPutOff: swarm.setting("retries", 2, or: 0),
      repeatsPercent: swarm.rate("redelivery", 10, or: 50))
    try trial.start()
    try clients.endureFaults(rounds: 12)
    try clients.closeInCalm()
  }
  .extended(oneIn: 6)
  .composed(oneIn: 3)
}
