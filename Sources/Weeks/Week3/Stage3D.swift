import Curriculum
import LabKit
import Localization
import Runner
import WeekSupport
import Workloads

extension Stage {
  /// 3D: sagas (Garcia-Molina and Salem, "Sagas", SIGMOD 1987; Richardson, "Microservices Patterns", 2018, chapter 4).
  static let saga = Stage(
    "3D", "Sagas", needs: [], hours: 7,
    scenarios: [calm, refused, slow, between, late, lost, chaos], exploration: .saga)

  private static let decisionBound: Text =
    "each order completed or cancelled within \(SagaBounds.decisionMilliseconds) ms"
  private static let settleBound: Text =
    "each order completed or cancelled within \(SagaBounds.settleMilliseconds / 1_000) s of the last fault"

  private static let calm = Scenario(
    "3D.calm", "every order completes, one step at a time", points: 2,
    bound: "each order completed within \(SagaBounds.calmMilliseconds) ms", seeds: 16, program: "saga",
    clusterSizes: [1]
  ) { trial in
    let clients = SagaClients(trial, isFaultFree: true)
    clients.settleMilliseconds = SagaBounds.calmMilliseconds
    return clients
  } script: { _, clients in
    clients.askForUnknownOrder()
    try clients.work(milliseconds: 1_000)
    try clients.runManyOrders()
  }

  private static let refused = Scenario(
    "3D.refused", "a participant refuses; some compensations need retries", points: 3,
    bound: decisionBound, seeds: 48, program: "saga", clusterSizes: [1]
  ) { trial in
    let clients = SagaClients(trial, isFaultFree: true)
    clients.mix.refusedPercent = 60
    clients.mix.maxPostponements = 3
    trial.reachSituation(atSagaEffect: .undone)
    clients.settleMilliseconds = SagaBounds.decisionMilliseconds
    return clients
  } script: { _, clients in
    try clients.work(milliseconds: 1_000)
  }
  .reaching("a finished step is compensated")

  private static let slow = Scenario(
    "3D.slow", "a slow step finishes after its timeout", points: 4,
    bound:
      "wait at least \(SagaBounds.patienceMilliseconds) ms for a step; \(decisionBound)", seeds: 48,
    program: "saga",
    clusterSizes: [1]
  ) { trial in
    let clients = SagaClients(trial, isFaultFree: true)
    clients.mix.slowPercent = 60
    clients.mix.maxPostponements = 1
    trial.reachSituation(atSagaEffect: .blocked)
    clients.settleMilliseconds = SagaBounds.decisionMilliseconds
    return clients
  } script: { _, clients in
    try clients.work(milliseconds: 1_000)
  }
  .reaching("a compensation blocks a step that is not done yet")

  private static let between = Scenario(
    "3D.between", "the orchestrator crashes between effects; starts are retried", points: 4,
    bound: settleBound, program: "saga", clusterSizes: [1]
  ) { trial in
    let clients = SagaClients(trial, isFaultFree: false)
    clients.mix = .init(
      refusedPercent: 30, slowPercent: 20, maxPostponements: 2, repeatsPercent: 25, restMilliseconds: 0...120)
    clients.auditsResumption = true
    trial.reachSituationAtCrashInHandler()
    return clients
  } script: { trial, clients in
    if Swarm(trial).shapeHas("many-open-sagas", oneIn: 8) { return try clients.restartDuringManySagas() }
    for _ in 0..<8 {
      trial.planCrash(of: SagaClients.service, withinNext: 8)
      try clients.work(milliseconds: trial.choices.next(in: 50...600), untilCrashOf: [SagaClients.service])
      try trial.endCrashes()
    }
    if Swarm(trial).samples("restart-at-pivot", oneIn: 2) { try clients.restartAtPivot() }
  }
  .reaching("a node crashes between two effects of a handler")

  private static let late = Scenario(
    "3D.late", "messages sent before an orchestrator crash arrive late", points: 3,
    bound: settleBound, seeds: 128, program: "saga", clusterSizes: [1]
  ) { trial in
    let clients = SagaClients(trial, isFaultFree: false)
    trial.reachSituation(atRestartWithMessagesFrom: SagaClients.service)
    return clients
  } script: { trial, clients in
    let service = SagaClients.service
    let timeout = SagaBounds.patienceMilliseconds
    for _ in 0..<6 {
      let step = trial.choices.element(of: [SagaStep.payment, .inventory])
      let participant = step.participant.number
      // The step ends a little after the required wait.
      let milliseconds = trial.choices.next(in: timeout + 200...2 * timeout)
      if trial.takes(.request) { clients.startOrder(slow: [step: milliseconds]) }
      try clients.wait(milliseconds: 100)
      let delay = trial.choices.next(in: 200...timeout)
      trial.command(
        .setLink(
          from: service, to: participant,
          LinkProfile(delayMicroseconds: delay * 1_000...(delay + 100) * 1_000)))
      let timesOut = trial.choices.chance(partsPerMillion: 700_000)
      if timesOut { try clients.wait(milliseconds: trial.choices.next(in: timeout - 150...timeout + 350)) }
      trial.planCrash(
        of: service, at: .sent, peer: participant, occurrence: trial.choices.next(in: 1...(timesOut ? 3 : 8)))
      try clients.wait(milliseconds: 1_000, untilCrashOf: [SagaClients.service])
      trial.setAllLinks(LinkProfile())
      try trial.endCrashes()
      try clients.wait(milliseconds: trial.choices.next(in: 100...timeout))
    }
  }
  .reaching("the orchestrator restarts while its messages are in flight")

  private static let lost = Scenario(
    "3D.lost", "messages are lost, duplicated or late; participants crash", points: 1,
    bound: settleBound, seeds: 96, program: "saga", clusterSizes: [1]
  ) { trial in
    let clients = SagaClients(trial, isFaultFree: false)
    clients.mix = .init(
      refusedPercent: 20, slowPercent: 20, maxPostponements: 2, restMilliseconds: 0...300)
    return clients
  } script: { trial, clients in
    if Swarm(trial).shapeHas("long-outage") { return try clients.holdOutage(ofOneOf: Array(1...4)) }
    for _ in 0..<4 {
      trial.setAllLinks(.harsh)
      try clients.work(milliseconds: trial.choices.next(in: 200...1_500))
      trial.crash(trial.choices.next(in: 1...4))
      try clients.work(milliseconds: trial.choices.next(in: 50...3_500))
      try trial.endCrashes()
    }
  }

  private static let chaos = Scenario(
    "3D.chaos", "all faults combined", points: 3, bound: settleBound, seeds: 80, program: "saga",
    clusterSizes: [1],
    fullSeeds: FullSeeds(lastingFaultsOneIn: 2), faultRounds: 12
  ) { trial in
    let clients = SagaClients(trial, isFaultFree: false)
    let swarm = Swarm(trial)
    clients.mix = .init(
      refusedPercent: swarm.rate("refusals", 25, or: 90), slowPercent: swarm.rate("slow-steps", 25, or: 90),
      maxPostponements: swarm.setting("retries", 3, or: 0),
      repeatsPercent: swarm.rate("repeated-starts", 15, or: 45),
      restMilliseconds: swarm.setting("think-time", 0...120, or: 0...1_000))
    return clients
  }
}
