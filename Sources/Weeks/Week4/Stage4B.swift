import Curriculum
import LabKit
import Localization
import Runner
import Workloads

extension Stage {
  /// 4B: timeouts, retries and bulkheads (Nygard, "Release It!", 2nd edition, 2018, chapter 5; Beyer and others, "Site
  /// Reliability Engineering", 2016, chapters 21 and 22).
  package static let proxy = Stage(
    "4B", "Timeouts, retries and bulkheads", needs: [], hours: 5,
    scenarios: [deadline, retry, jitter, budget, bulkhead, chaos])

  private static let direct = [ProxyClients.front]
  private static let chain = ProxyClients.chain
  /// The back proxy's longest backoff in 4B.jitter, in milliseconds. It lets many retries take little time.
  private static let shortBackoff: Int = 40

  private static let deadline = Scenario(
    "4B.deadline", "each call has a deadline that is propagated to the service",
    points: 3,
    bound: "answer by the deadline, or give up within \(ProxyBounds.marginMilliseconds) ms after it",
    // The random phases need retries, which come later in the stage.
    program: "proxy", clusterSizes: [2], fullSeeds: FullSeeds(handsOver: false)
  ) { trial in
    var settings = ProxySettings(attemptMilliseconds: 10_000)
    settings.permits = trial.choices.next(in: 1...3)
    settings.places = trial.choices.next(in: 0...6)
    return ProxyClients(trial, settings, modelling: ProxyClients.drawModelledProxy(trial))
  } script: { trial, clients in
    let jumpsClock = Swarm(trial).shapeHas("clock-jumps")
    for _ in 0..<60 {
      let service = trial.choices.next(in: 0...1)
      let route = trial.choices.chance(partsPerMillion: 500_000) ? clients.directRoute : chain
      let (limit, takes) = (trial.choices.next(in: 40...1_500), trial.choices.next(in: 0...800))
      let outcome = trial.choices.element(
        of: [.isSilent, .refuses] + Array(repeating: Manner.Outcome.answers, count: 6))
      let repetition = clients.repetition()
      let rest = trial.choices.next(in: 0...250)
      // Several whose time is over at one instant.
      let count = trial.choices.chance(partsPerMillion: 200_000) ? 3 : 1
      if trial.takes(.request) {
        for _ in 0..<count {
          clients.ask(
            service, through: route, within: limit, repetition, manners: [(outcome, milliseconds: takes)])
        }
      }
      if jumpsClock, trial.chance(percent: 20) { trial.jumpWallClock(of: clients.directRoute[0]) }
      try trial.advance(milliseconds: rest)
    }
    try clients.settle(milliseconds: 2_000)
  }

  private static let retry = Scenario(
    "4B.retry", "one attempt in ten fails; not every call is safe to retry",
    points: 3,
    bound: "answer at least \(ProxyBounds.answeredPercent)% of the calls that can succeed with retries",
    program: "proxy", clusterSizes: [2], recovers: false,
    workload: { ProxyClients($0, ProxySettings(), modelling: ProxyClients.drawModelledProxy($0)) },
    script: { trial, clients in
      let settings = clients.settings
      // Two attempts that come to nothing, and the waits for them, take no longer than this.
      var allowance = RetryAllowance(
        reserve: settings.retryReserve, percent: settings.retryPercent, delay: 1_500_000)
      var attainable: [String] = []
      for _ in 0..<150 {
        let service = trial.choices.next(in: 0...1)
        let repetition = clients.repetition()
        let trouble: Manner.Outcome = trial.choices.element(of: [.fails, .isSilent, .isBusy])
        let kind = trial.choices.next(in: 0...99)
        let takes = trial.choices.next(in: 0...100)
        let rest = trial.choices.next(in: 20...200)
        guard trial.takes(.request) else {
          try trial.advance(milliseconds: rest)
          continue
        }
        let good = (kind >= 90 ? Manner.Outcome.refuses : .answers, milliseconds: takes)
        let bad = (trouble, milliseconds: trouble == .isSilent ? 0 : takes)
        let name = clients.ask(
          service, through: clients.testedRoute, within: 5_000, repetition,
          manners: kind < 2 ? [bad, bad, good] : kind < 10 ? [bad, good] : [good])
        let isRepeated = kind < 10 && (repetition != .never || trouble == .isBusy)
        allowance.asked(name, retries: isRepeated ? kind < 2 ? 2 : 1 : 0, at: trial.nowMicroseconds)
        if kind < 90, kind >= 10 || isRepeated { attainable.append(name) }
        try trial.advance(milliseconds: rest)
      }
      try clients.settle(milliseconds: 5_000)
      try trial.always {
        try clients.checker.requireRetries(
          of: attainable.filter(allowance.covers), at: clients.directRoute[0])
      }
      if clients.checker.modelledProxy != nil { try answerDuringBackoff(clients) }
    })

  /// A few calls get their answer just after the timeout. A proxy must pass it on or retry, and the model checks which.
  private static func answerDuringBackoff(_ clients: ProxyClients) throws {
    let late = clients.settings.attemptMilliseconds + 10
    for _ in 0..<4 where clients.trial.takes(.request) {
      clients.ask(
        0, through: clients.testedRoute, within: 1_000,
        manners: [(.answers, milliseconds: late), (.answers, milliseconds: 0)])
      try clients.settle(milliseconds: 1_100)
    }
  }

  private static let jitter = Scenario(
    "4B.jitter", "fifty calls fail at the same instant, then fail again", points: 2,
    bound: "at most \(ProxyBounds.busiestPercent)% of first retries in any 100 ms window",
    program: "proxy", clusterSizes: [2], isShrunk: false, fullSeeds: FullSeeds(handsOver: false),
    recovers: false
  ) { trial in
    if let proxy = ProxyClients.drawModelledProxy(trial) {
      return ProxyClients(trial, ProxyClients.backoffSettings(trial), modelling: proxy)
    }
    let settings = ProxySettings(
      backoffMilliseconds: 2_000, longestBackoffMilliseconds: 3_000, retryReserve: 400, permits: 15,
      places: 50)
    let clients = ProxyClients(trial, settings, modelling: nil)
    clients.settingsByProxy[ProxyClients.back]?.backoffMilliseconds = shortBackoff / 2
    clients.settingsByProxy[ProxyClients.back]?.longestBackoffMilliseconds = shortBackoff
    return clients
  } script: { _, clients in
    if clients.checker.modelledProxy != nil { return try clients.failRepeatedly() }
    let names = (0..<50).map { _ in
      clients.ask(
        0, through: direct, within: 60_000,
        manners: [(.fails, milliseconds: 0), (.fails, milliseconds: 0), (.answers, milliseconds: 0)])
    }
    try clients.settle(milliseconds: 20_000)
    try clients.checker.requireSpreadRetries(of: names)
    try failUntilLongestBackoff(clients)
    // A wait that is doubled as often as this fits no number: the longest wait is all there is to it.
    let (failures, limit) = (70, 15_000)
    let name = clients.ask(
      0, through: [ProxyClients.back], within: limit,
      manners: Array(repeating: (Manner.Outcome.fails, milliseconds: 0), count: failures)
        + [(.answers, milliseconds: 0)])
    try clients.settle(milliseconds: limit)
    try clients.checker.requireAnswer(
      to: name, afterFailures: failures, withinMilliseconds: limit, longestBackoff: shortBackoff)
  }

  /// Later retries are spread out too, although their backoff no longer grows.
  private static func failUntilLongestBackoff(_ clients: ProxyClients) throws {
    let failures = 5
    let manners = Array(repeating: (Manner.Outcome.fails, milliseconds: 0), count: failures)
    for _ in 0..<50 {
      clients.ask(0, through: direct, within: 60_000, manners: manners + [(.answers, milliseconds: 0)])
    }
    try clients.settle(milliseconds: 20_000)
    try clients.checker.requireSpreadWaits(beforeRetries: 2...failures)
  }

  private static let budget = Scenario(
    "4B.budget", "a service behind two proxies goes down and recovers", points: 3,
    bound: "at most \(ProxyBounds.attemptsPercent) attempts per 100 calls, through both proxies",
    seeds: 32, program: "proxy", clusterSizes: [2], recovers: false
  ) { trial in
    let proxy = Swarm(trial).shape("modelled-proxy", nil, or: ProxyClients.back)
    let clients = ProxyClients(trial, ProxySettings(), modelling: proxy)
    if proxy == nil { clients.settingsByProxy[ProxyClients.front]?.attemptMilliseconds = 5_000 }
    return clients
  } script: { trial, clients in
    let outage = trial.choices.element(of: [Manner.Outcome.fails, .isSilent, .isBusy])
    try trial.always {
      // Good times save nothing beyond the reserve.
      for _ in 0..<150 {
        clients.ask(0, through: chain, within: 2_000)
        try trial.advance(milliseconds: 30)
      }
      try clients.settle(milliseconds: 2_000)
      let before = clients.checker.rules.attempts
      clients.setMood(of: 0, outage)
      var failing: [String] = []
      for _ in 0..<200 {
        failing.append(clients.ask(0, through: chain, within: 2_000))
        try trial.advance(milliseconds: trial.choices.next(in: 60...120))
      }
      try clients.settle(milliseconds: 2_000)
      let attempts = clients.checker.rules.attempts - before
      try clients.checker.requireNoAmplification(attempts: attempts, during: outage)
      let retried = clients.checker.rules.arrivals(of: failing, attempt: 2).count
      if retried > 0, retried < clients.checker.rules.arrivals(of: failing, attempt: 1).count {
        trial.reachSituation()
      }
      clients.setMood(of: 0, .answers)
      let names = try (0..<20).map { _ in
        try trial.advance(milliseconds: 50)
        return clients.ask(0, through: chain, within: 2_000)
      }
      try clients.settle(milliseconds: 2_000)
      try clients.checker.requireAnswersAfterRecovery(to: names)
    }
  }.reaching("the retry budget runs out during an outage")

  private static let bulkhead = Scenario(
    "4B.bulkhead", "one service hangs while the other stays fast", points: 3,
    bound: """
      per service, at most \(ProxySettings().permits) attempts in flight and \(ProxySettings().places) \
      calls queued
      """,
    seeds: 48, program: "proxy", clusterSizes: [2],
    workload: {
      ProxyClients(
        $0, ProxySettings(attemptMilliseconds: 1_000), modelling: ProxyClients.drawModelledProxy($0))
    }
  ) { trial, clients in
    let direct = clients.directRoute
    for _ in 0..<6 {
      let sick = trial.choices.next(in: 0...1)
      let mood = trial.choices.element(of: [Manner.Outcome.isSilent, .answers, .fails])
      let takes = mood == .isSilent ? 0 : trial.choices.next(in: 200...1_500)
      clients.setMood(of: sick, mood, milliseconds: takes)
      clients.setMood(of: 1 - sick, .answers)
      for _ in 0..<12 {
        let burst = trial.choices.next(in: 1...8)
        let limit = trial.choices.next(in: 300...3_000)
        let repetition = clients.repetition()
        var calls: [String] = []
        if trial.takes(.request) {
          calls = (0..<burst).map { _ in clients.ask(sick, through: direct, within: limit, repetition) }
        }
        guard trial.takes(.request) else { continue }
        try trial.always {
          let well = clients.ask(1 - sick, through: direct, within: 1_000)
          try trial.advance(milliseconds: 60)
          if calls.contains(where: { clients.checker.rules.ending(of: $0) == .overloaded }) {
            trial.reachSituation()
          }
          try clients.checker.requireIsolation(of: well, from: sick, at: direct[0])
        }
        try trial.offerHandOver()
      }
      try clients.settle(milliseconds: 3_000)
    }
  }.reaching("a call arrives while the other service's bulkhead is full")

  private static let chaos = Scenario(
    "4B.chaos", "all faults combined, with lost and delayed messages", points: 1,
    bound: "every permit is released by the end of the run", seeds: 144, program: "proxy", clusterSizes: [2],
    fullSeeds: FullSeeds(lastingFaultsOneIn: 2)
  ) { trial in
    if let proxy = ProxyClients.drawModelledProxy(trial) {
      return ProxyClients(trial, ProxySettings(Swarm(trial)), modelling: proxy)
    }
    var settings = ProxySettings(
      attemptMilliseconds: trial.choices.next(in: 50...600),
      backoffMilliseconds: trial.choices.next(in: 10...300),
      retryReserve: trial.choices.next(in: 0...20), retryPercent: trial.choices.next(in: 0...50))
    settings.permits = trial.choices.next(in: 1...8)
    settings.places = trial.choices.next(in: 0...8)
    return ProxyClients(trial, settings, modelling: nil)
  } script: { trial, clients in
    try trial.handOverIfPlanned()
    clients.checker.areLinksOrdinary = false
    let swarm = Swarm(trial)
    let kinds = swarm.subset(
      "outcomes", of: [Manner.Outcome.answers, .answers, .refuses, .fails, .isSilent, .isBusy])
    func ask(andWait milliseconds: Int?) throws {
      let service = trial.choices.next(in: 0...swarm.setting("services", 1, or: 0))
      let route = trial.choices.chance(partsPerMillion: 600_000) ? direct : chain
      let repetition = clients.repetition()
      let limit = trial.choices.next(in: 30...2_500)
      let outcomes = (0..<swarm.setting("attempts", 3, or: 8)).map { _ in trial.choices.element(of: kinds) }
      let takes = trial.choices.next(in: 0...700)
      let rest = trial.choices.next(in: 0...150)
      if trial.takes(.request) {
        clients.ask(
          service, through: route, within: limit, repetition,
          manners: outcomes.map { ($0, milliseconds: takes) })
      }
      try trial.advance(milliseconds: milliseconds ?? rest)
    }
    let nemesis = clients.nemesis(work: ask)
    nemesis.begin()
    for call in 0..<100 {
      if call == 50 { try nemesis.injectLastingFaults(work: ask) }
      if call.isMultiple(of: 10) { try nemesis.step() }
      try ask(andWait: nil)
    }
    nemesis.end()
  }
}
