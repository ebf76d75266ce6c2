import Checkers
import Curriculum
import LabKit
import Runner
import Workloads

extension Stage {
  /// 4C: the gateway keeps its promise (Nygard, "Release It!", 2nd edition, 2018, chapters 4 and 5; Dean and Barroso, "The Tail
  /// at Scale", Communications of the ACM, 2013).
  package static let gateway = Stage(
    "4C", "A resilient gateway", needs: [], hours: 6,
    scenarios: [page, other, kept, promise], chart: PromiseChart.plan)

  private static let page = Scenario(
    "4C.page", "all services are healthy, with varying latency", points: 2,
    bound: "a page takes no longer than its slowest part", seeds: 16, program: "gateway", clusterSizes: [1],
    fullSeeds: FullSeeds(handsOver: false), recovers: false,
    workload: { GatewayClients($0) },
    script: { trial, clients in
      let maxBurst = Swarm(trial).shape("burst", 3, in: 1...300)
      let (rounds, bursts) = (min(40, max(2, 120 / maxBurst)), max(1, maxBurst - 2)...maxBurst)
      for _ in 0..<rounds {
        let users = (0..<trial.choices.next(in: bursts)).map { _ in trial.choices.next(in: 1...9) }
        let times = PagePart.allCases.map { _ in trial.choices.next(in: 1...GatewayBounds.wellMilliseconds) }
        try trial.always {
          for (part, time) in zip(PagePart.allCases, times) {
            clients.setMood(
              of: part.instances.map(\.number), InstanceMood(takesMilliseconds: time...time))
          }
          try trial.advance(milliseconds: 1)
        }
        let requests = users.map { clients.ask(for: $0) }
        try clients.settle()
        try trial.always {
          try clients.checker.requireParallelFetches(for: requests, serviceMilliseconds: times)
        }
      }
    })

  private static let other = Scenario(
    "4C.other", "one instance of each service is down, slow or faulty",
    points: 3,
    bound: "at least \(GatewayBounds.freshPercent)% of sections are fresh", seeds: 48, program: "gateway",
    clusterSizes: [1], fullSeeds: FullSeeds(handsOver: false, lastingFaultsOneIn: 2), recovers: false,
    workload: { GatewayClients($0) }
  ) { trial, clients in
    if Swarm(trial).shapeHas("burst-of-failures") { try trial.always { try failBurst(clients) } }
    var sections: [(section: Section, part: PagePart, faulty: Int)] = []
    // A failure that comes late meets the hedged request in flight.
    let troubles = Swarm(trial).shape(
      "troubles", GatewayClients.troubles, or: [InstanceMood(.fails, takesMilliseconds: 60...110)],
      [InstanceMood(.damages, takesMilliseconds: 60...110)],
      [InstanceMood(.damages, takesMilliseconds: 1...5)])
    for _ in 0..<6 {
      let sick = PagePart.allCases.map { trial.choices.element(of: $0.instances).number }
      let moods = sick.map { _ in trial.choices.element(of: troubles) }
      let deaths = sick.map { _ in trial.choices.chance(partsPerMillion: 200_000) }
      for (instance, (mood, dies)) in zip(sick, zip(moods, deaths)) {
        if dies { trial.crash(instance) } else { clients.setMood(of: [instance], mood) }
      }
      try trial.advance(milliseconds: 1)
      let asksBefore = clients.checker.asks(to: sick)
      var requests: [SentRequest] = []
      for _ in 0..<15 {
        let user = trial.choices.next(in: 1...9)
        let rest = trial.choices.next(in: 20...300)
        requests.append(clients.ask(for: user))
        try trial.advance(milliseconds: rest)
      }
      try clients.settle()
      if clients.checker.asks(to: sick) > asksBefore { trial.reachSituation() }
      for told in requests.compactMap(clients.checker.page) {
        for (part, sick) in zip(PagePart.allCases, sick) { sections.append((told.page[part], part, sick)) }
      }
      if Swarm(trial).shapeHas("slow-recovery") { try trial.always { try recoverSlowly(clients) } }
      try trial.always { try closeBreakers(clients) }
    }
    try clients.checker.requireFailover(sections)
    try clients.endureFaults(expendable: GatewayClients.instances)
    if trial.hasLastingFaults { try trial.always { try requireCompletePage(clients) } }
    if trial.lostNodes.isEmpty { try clients.requireEveryInstanceUsed() }
  }.reaching("the gateway calls a faulty instance")

  /// Makes all instances healthy, and lets the gateway probe those that it has skipped.
  private static func closeBreakers(_ clients: GatewayClients) throws {
    try clients.healInstances()
    try clients.trial.advance(milliseconds: GatewayBounds.restMilliseconds)
    for user in 0..<20 {
      clients.ask(for: user % 9 + 1)
      try clients.trial.advance(milliseconds: 100)
    }
    try clients.settle()
  }

  /// All instances answer, but so slowly that a gateway hedges. A probe's answer then often comes after its twin's.
  private static func recoverSlowly(_ clients: GatewayClients) throws {
    try clients.healInstances()
    clients.setMood(of: GatewayClients.instances, InstanceMood(takesMilliseconds: 100...120))
    try clients.trial.advance(milliseconds: GatewayBounds.restMilliseconds)
    for user in 1...2 {
      clients.ask(for: user)
      try clients.settle()
    }
  }

  /// One instance fails a burst of pages before its twin can answer any. That opens a breaker which both share.
  ///
  /// It must start with closed breakers, because a correct half-open breaker rejects a burst too.
  private static func failBurst(_ clients: GatewayClients) throws {
    let trial = clients.trial
    let part = trial.choices.element(of: PagePart.allCases)
    let faulty = trial.choices.element(of: part.instances).number
    clients.setMood(of: part.instances.map(\.number), InstanceMood(takesMilliseconds: 35...40))
    clients.setMood(of: [faulty], InstanceMood(.fails, takesMilliseconds: 1...1))
    try trial.advance(milliseconds: 1)
    for user in 1...8 { clients.ask(for: user) }
    let requests = try (1...6).map { user in
      try trial.advance(milliseconds: 80)
      return clients.ask(for: user)
    }
    try clients.settle()
    let sections = requests.compactMap(clients.checker.page).map { ($0.page[part], part, faulty) }
    // The burst may have used up a retry budget, so one fresh section is enough.
    try clients.checker.requireFailover(sections, freshPercent: 1)
    try closeBreakers(clients)
  }

  /// Each of these users asks only once, so the cache cannot complete their pages.
  private static func requireCompletePage(_ clients: GatewayClients) throws {
    let (trial, users) = (clients.trial, 101...160)
    trial.heal()
    trial.setAllLinks(LinkProfile())
    clients.setMood(of: GatewayClients.instances, InstanceMood())
    try trial.advance(milliseconds: lateTimeoutMilliseconds + GatewayBounds.restMilliseconds)
    let requests = try users.map { user in
      try trial.advance(milliseconds: 100)
      return clients.ask(for: user)
    }
    try clients.settle()
    try clients.checker.requireCompletePage(among: requests)
  }

  private static let kept = Scenario(
    "4C.kept", "both instances of a service go down and recover", points: 5,
    bound:
      """
      show the latest piece, marked as cached; fresh again \
      \(lateTimeoutMilliseconds + GatewayBounds.restMilliseconds) ms after recovery
      """,
    seeds: 48, program: "gateway", clusterSizes: [1], fullSeeds: FullSeeds(lastingFaultsOneIn: 4),
    recovers: false,
    workload: { GatewayClients($0) }
  ) { trial, clients in
    clients.checker.checkCacheOnEveryPage()
    let hasLongOutage = Swarm(trial).shapeHas("long-outage", oneIn: 4)
    if hasLongOutage { trial.cancelHandOver() }
    for round in 0..<5 {
      // What is known of some users, and not of others.
      for _ in 0..<6 {
        let user = trial.choices.next(in: 1...6)
        clients.ask(for: user)
        try trial.advance(milliseconds: trial.choices.next(in: 1...200))
      }
      try clients.settle()
      let down = trial.choices.element(of: PagePart.allCases)
      let (mood, dies) = (trial.choices.element(of: downs), trial.choices.chance(partsPerMillion: 300_000))
      let instances = down.instances.map(\.number)
      try trial.always {
        if dies {
          for instance in instances { trial.crash(instance) }
        } else {
          clients.setMood(of: instances, mood)
        }
        try trial.advance(milliseconds: 1)
      }
      let isLong = trial.choices.chance(partsPerMillion: 200_000)
      if hasLongOutage, round == 0 {
        // Enough failed probes for an open period that grows to exceed its limit.
        for _ in 0..<trial.choices.next(in: 60...150) {
          clients.ask(for: 10)
          try trial.advance(milliseconds: GatewayBounds.restMilliseconds)
        }
      }
      for _ in 0..<12 {
        let (user, rest) = (
          trial.choices.next(in: 1...9), trial.choices.next(in: 0...(isLong ? 15_000 : 400))
        )
        let (jumps, hours) = (
          trial.choices.chance(partsPerMillion: 200_000), trial.choices.next(in: -2...2)
        )
        if jumps {
          trial.command(
            .setClock(
              node: GatewayClients.gateway, driftPartsPerMillion: 0,
              wallOffsetMicroseconds: hours * 3_600_000_000))
        }
        let shown = clients.checker.rules.shown("\(down)", of: clients.name(of: user))
        let request = clients.ask(for: user)
        try clients.settle()
        try trial.always {
          guard let told = clients.checker.page(for: request) else { return }
          try clients.checker.requireCached(told, whileDown: down, after: shown)
        }
        try trial.advance(milliseconds: rest)
      }
      try trial.always {
        try clients.healInstances()
        // A request from before the recovery may still time out, and only then open a breaker.
        try trial.advance(milliseconds: lateTimeoutMilliseconds + GatewayBounds.restMilliseconds)
        // Whoever has left an instance alone may try it with the first of these.
        for _ in 0..<4 {
          clients.ask(for: 1)
          try trial.advance(milliseconds: 100)
        }
        let request = clients.ask(for: 2)
        try clients.settle()
        try clients.checker.requireFreshAgain(request)
      }
    }
    try trial.always { try requireFewRequestsDuringOutage(clients) }
  }.reaching("a page shows a cached piece while its service is down")

  /// A gateway without circuit breakers asks both failing instances for every page.
  private static func requireFewRequestsDuringOutage(_ clients: GatewayClients) throws {
    let (trial, pages) = (clients.trial, 60)
    let instances = trial.choices.element(of: PagePart.allCases).instances.map(\.number)
    clients.setMood(of: instances, InstanceMood(.fails))
    try trial.advance(milliseconds: 1)
    let before = clients.checker.asks(to: instances)
    for page in 0..<pages {
      clients.ask(for: page % 9 + 1)
      try trial.advance(milliseconds: 50)
    }
    try clients.settle()
    try trial.measure(
      "requests to a failing service for \(pages) pages", clients.checker.asks(to: instances) - before,
      .atMost(pages),
      requirement: .failingInstancesAreSkipped, subjects: instances.map { Subject(.member, NodeID($0)) },
      nodes: [NodeID(GatewayClients.gateway)])
  }

  private static let lateTimeoutMilliseconds = GatewayClients.lateTimeoutMilliseconds
  private static let downs = [InstanceMood(.isSilent), InstanceMood(.fails), InstanceMood(.damages)]

  private static let promise = Scenario(
    "4C.promise", "a chaos monkey injects random faults into the instances", points: 10,
    bound: "scored in the bands below, over all seeds together", seeds: 56, program: "gateway",
    clusterSizes: [1],
    isShrunk: false, pool: GatewayPromise.pool, fullSeeds: nil, recovers: false,
    workload: { GatewayClients($0) },
    script: { _, clients in
      var promise = GatewayPromise(clients)
      try promise.run()
    })
}
