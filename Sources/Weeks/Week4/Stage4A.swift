import Curriculum
import LabKit
import Localization
import Runner
import Workloads

extension Stage {
  /// 4A: a circuit breaker before each service (Nygard, "Release It!", 2nd edition, 2018, chapter 5).
  package static let breaker = Stage(
    "4A", "The circuit breaker", needs: [], hours: 3,
    scenarios: [trip, probe, late, share, clock, chaos])

  private static let notes = BreakerSettings()

  private static let trip = Scenario(
    "4A.trip", "five consecutive failures open that service's breaker", points: 2,
    bound: "reject immediately when open; time out after \(notes.timeoutMilliseconds) ms", seeds: 32,
    program: "breaker", clusterSizes: [1], fullSeeds: nil,
    workload: { CallerClients($0, notes) },
    script: { _, clients in
      try clients.work(rounds: 60)
    },
    epilogue: { _, clients in
      try clients.checker.requireOpenings()
    })

  private static let probe = Scenario(
    "4A.probe", "after 60 s, one probe is admitted and other calls rejected", points: 2,
    bound: "stay open for \(notes.openMilliseconds / 1_000) s, then admit one probe at a time",
    program: "breaker", clusterSizes: [1], fullSeeds: FullSeeds(handsOver: false)
  ) { trial in
    let probes = Swarm(trial).shape("probes", trial.choices.next(in: 1...3), in: 1...8)
    return CallerClients(trial, BreakerSettings(probes: probes))
  } script: { _, clients in
    clients.load = .init(failsPercent: (sick: 90, well: 30), burst: 1...8, longRestPercent: 20)
    try clients.work(rounds: 80)
  } epilogue: { _, clients in
    try clients.checker.requireOpenings(2)
  }

  private static let late = Scenario(
    "4A.late", "calls end after the breaker has opened or closed again", points: 2,
    bound: "ignore outcomes of calls admitted in an earlier state", seeds: 96, program: "breaker",
    clusterSizes: [1],
    fullSeeds: nil
  ) { trial in
    let clients = CallerClients(
      trial,
      BreakerSettings(
        limit: .inARow(trial.choices.next(in: 3...5)), openMilliseconds: trial.choices.next(in: 200...600),
        probes: trial.choices.next(in: 1...2), timeoutMilliseconds: 3_000, slowMilliseconds: 3_000))
    return clients
  } script: { _, clients in
    clients.load = .init(
      failsPercent: (sick: 80, well: 25), lateFailurePercent: 10, burst: 2...8, longRestPercent: 5,
      quickMilliseconds: nil)
    try clients.work(rounds: 80)
  } epilogue: { _, clients in
    try clients.checker.requireOpenings(lateOutcomes: 1)
  }

  private static let share = Scenario(
    "4A.share", "a failure rate opens the breaker; slow calls are failures", points: 2,
    bound: "follow the configured thresholds and timeouts", seeds: 96, program: "breaker", clusterSizes: [1],
    fullSeeds: FullSeeds(handsOver: false)
  ) { trial in
    CallerClients(
      trial, drawsLimit(trial) ? BreakerSettings(Swarm(trial), isShare: true) : settings(isShare: true, trial)
    )
  } script: { trial, clients in
    if drawsLimit(trial) {
      try clients.approachLimit()
      clients.load = .init(Swarm(trial), for: clients.settings)
    } else {
      clients.load = .init(failsPercent: (sick: 60, well: 15), slowPercent: 15, burst: 1...6)
    }
    try clients.work(rounds: 100)
  } epilogue: { _, clients in
    try clients.checker.requireOpenings()
  }

  /// Whether 4A.share has a limit at which rounding shows, instead of a multiple of 10 %.
  private static func drawsLimit(_ trial: Trial) -> Bool { BreakerSettings.drawWindow(Swarm(trial)) != nil }

  private static let clock = Scenario(
    "4A.clock", "the wall clock jumps forward and backward", points: 1,
    bound: "measure time with the monotonic clock",
    program: "breaker", clusterSizes: [1],
    workload: { CallerClients($0, BreakerSettings(slowMilliseconds: 200)) },
    script: { trial, clients in
      clients.load.longRestPercent = 10
      clients.load.slowPercent = 10
      try clients.work(rounds: 80) {
        let seconds = trial.choices.next(in: -200...200)
        guard trial.choices.chance(partsPerMillion: 300_000) else { return }
        trial.command(
          .setClock(
            node: CallerClients.caller, driftPartsPerMillion: 0, wallOffsetMicroseconds: seconds * 1_000_000))
      }
    },
    epilogue: { _, clients in
      try clients.checker.requireOpenings()
    })

  private static let chaos = Scenario(
    "4A.chaos", "new settings and restarts; messages lost, duplicated or late", points: 1,
    bound: "follow the configured thresholds and timeouts", seeds: 80, program: "breaker", clusterSizes: [1],
    fullSeeds: FullSeeds(lastingFaultsOneIn: 4)
  ) { trial in
    let isShare = trial.choices.chance(partsPerMillion: 500_000)
    let clients = CallerClients(trial, settings(isShare: isShare, trial))
    return clients
  } script: { trial, clients in
    try trial.handOverIfPlanned()
    let swarm = Swarm(trial)
    clients.load = .init(
      failsPercent: (sick: swarm.setting("failures", 70, or: 100), well: 15),
      slowPercent: swarm.rate("slow-calls", 10, or: 40), burst: swarm.setting("burst", 1...8, or: 1...2),
      longRestPercent: 15,
      quickMilliseconds: nil)
    clients.checker.areLinksOrdinary = false
    trial.setAllLinks(swarm.link())
    for rounds in [5, 45, 50] {
      try clients.work(rounds: rounds)
      try clients.beginFailures()
      if trial.choices.chance(partsPerMillion: 400_000) { try clients.restartCaller() }
      try clients.use(settings(isShare: trial.choices.chance(partsPerMillion: 500_000), trial))
    }
    try clients.work(rounds: 10)
  }

  /// Any settings of a kind.
  private static func settings(isShare: Bool, _ trial: Trial) -> BreakerSettings {
    let window = trial.choices.next(in: 4...16)
    let share = BreakerSettings.Limit.share(
      percent: trial.choices.next(in: 3...8) * 10, window: window, least: trial.choices.next(in: 2...window))
    let row = BreakerSettings.Limit.inARow(trial.choices.next(in: 1...6))
    let slow = trial.choices.next(in: 150...400)
    return BreakerSettings(
      limit: isShare ? share : row, openMilliseconds: trial.choices.next(in: 2...200) * 100,
      probes: trial.choices.next(in: 1...3), timeoutMilliseconds: slow * trial.choices.next(in: 1...4),
      slowMilliseconds: slow)
  }
}
