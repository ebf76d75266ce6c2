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
    bound: "a page takes no longer than its slowest part", program: "gateway", clusterSizes: [1]
  ) { trial in
    let clients = GatewayClients(trial)
    try clients.start()
    let (rounds, maxBurst) = Swarm(trial).shape("burst", (40, 3), or: (4, 70))
    for _ in 0..<rounds {
      let users = (0..<trial.choices.next(in: 1...maxBurst)).map { _ in trial.choices.next(in: 1...9) }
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
        for request in requests {
          guard let told = clients.told[request] else { continue }
          try clients.requireFresh(told)
          // A gateway may look at its clock once a millisecond.
          let longest = (times.max() ?? 0) * 1_000 + GatewayClients.wayMicroseconds + 1_000
          guard told.at - told.askedAt > longest else { continue }
          throw clients.broken(
            .parallelFetch,
            """
            The services take \(list(verbatim: times.map { "\($0)" })) ms, and a round trip takes at most \
            \(GatewayClients.wayMicroseconds / 1_000) ms, but a page took \((told.at - told.askedAt) / 1_000) \
            ms. Request all parts at once, so that you wait only for the slowest.
            """, subjects: [Subject(.key, told.user)])
        }
      }
    }
  }.composed()

  private static let other = Scenario(
    "4C.other", "one instance of each service is down, slow or faulty",
    points: 3,
    bound: "at least \(GatewayBounds.freshPercent)% of sections are fresh", program: "gateway",
    clusterSizes: [1]
  ) { trial in
    let clients = GatewayClients(trial)
    try clients.start()
    var sections: [(section: Section, part: PagePart, sick: Int)] = []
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
      let asksBefore = clients.asks(to: sick)
      var requests: [Int] = []
      for _ in 0..<15 {
        let user = trial.choices.next(in: 1...9)
        let rest = trial.choices.next(in: 20...300)
        requests.append(clients.ask(for: user))
        try trial.advance(milliseconds: rest)
      }
      try clients.settle()
      if clients.asks(to: sick) > asksBefore { trial.reachSituation() }
      for told in requests.compactMap({ clients.told[$0] }) {
        for (part, sick) in zip(PagePart.allCases, sick) { sections.append((told.page[part], part, sick)) }
      }
      try trial.always {
        try clients.healInstances()
        // Whoever was left alone is asked again.
        try trial.advance(milliseconds: GatewayBounds.restMilliseconds)
        for user in 0..<20 {
          clients.ask(for: user % 9 + 1)
          try trial.advance(milliseconds: 100)
        }
        try clients.settle()
      }
    }
    let fresh = sections.count(where: \.section.isFresh)
    guard fresh * 100 < sections.count * GatewayBounds.freshPercent,
      let (section, part, sick) = sections.first(where: { !$0.section.isFresh })
    else {
      try clients.endureFaults()
      if trial.isComposed { return try clients.requireEveryInstanceUsed() }
      if trial.isExtended { try trial.always { try requireCompletePage(clients) } }
      return
    }
    let well = part.instances.filter { $0.number != sick }
    throw clients.broken(
      .instanceFailover,
      """
      Each service had one healthy instance, but only \(fresh) of \(sections.count) sections were \
      fresh. For example, while n\(sick) was faulty and \(names(well)) was healthy, the \(part) section \
      of a page showed: \(section.message).
      """, subjects: (well + [NodeID(sick)]).map { Subject(.member, $0) })
  }.reaching("the gateway calls a faulty instance").extended(oneIn: 5).composed()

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
    let pages = requests.compactMap { clients.told[$0] }
    let gaps = pages.compactMap { told in
      PagePart.allCases.first { told.page[$0] == .missing }.map(told.subjects)
    }
    guard gaps.count == pages.count else { return }
    throw clients.broken(
      .pagesCompleteAgain,
      """
      Every service has a healthy instance and the faults have ended, but none of \(users.count) pages for new \
      users was complete.
      """, subjects: gaps.last ?? [])
  }

  private static let kept = Scenario(
    "4C.kept", "both instances of a service go down and recover", points: 5,
    bound:
      """
      show the latest piece, marked as cached; fresh again \
      \(lateTimeoutMilliseconds + GatewayBounds.restMilliseconds) ms after recovery
      """,
    program: "gateway", clusterSizes: [1]
  ) { trial in
    let clients = GatewayClients(trial)
    trial.register(clients)
    if trial.isComposed { clients.checkCacheOnEveryPage() }
    try clients.start()
    for _ in 0..<5 {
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
      // Enough failed probes for an open period that grows to exceed its limit.
      for _ in 0..<(trial.isExtended && isLong ? 60 : 0) {
        clients.ask(for: 10)
        try trial.advance(milliseconds: GatewayBounds.restMilliseconds)
      }
      if trial.isExtended { try clients.settle() }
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
        let shown = clients.rules.shown("\(down)", of: clients.name(of: user))
        let request = clients.ask(for: user)
        try clients.settle()
        try trial.always {
          guard let told = clients.told[request] else { return }
          try requireKept(told, down, shown, clients)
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
        guard let told = clients.told[request],
          let part = PagePart.allCases.first(where: { !told.page[$0].isFresh })
        else { return }
        throw clients.broken(
          .recoveredInstanceUsed,
          """
          All services have been healthy for more than \(GatewayBounds.restMilliseconds) ms and four more \
          pages were requested, but the \(part) section is still not fresh: \(told.page[part].message).
          """, subjects: told.subjects(of: part))
      }
    }
    try trial.always { try requireFewRequestsDuringOutage(clients) }
  }.reaching("a page shows a cached piece while its service is down").extended(oneIn: 8).composed(oneIn: 2)

  /// A gateway without circuit breakers asks both failing instances for every page.
  private static func requireFewRequestsDuringOutage(_ clients: GatewayClients) throws {
    let (trial, pages) = (clients.trial, 60)
    let instances = trial.choices.element(of: PagePart.allCases).instances.map(\.number)
    clients.setMood(of: instances, InstanceMood(.fails))
    try trial.advance(milliseconds: 1)
    let before = clients.asks(to: instances)
    for page in 0..<pages {
      clients.ask(for: page % 9 + 1)
      try trial.advance(milliseconds: 50)
    }
    try clients.settle()
    try trial.measure(
      "requests to a failing service for \(pages) pages", clients.asks(to: instances) - before,
      .atMost(pages),
      requirement: .failingInstancesAreSkipped, subjects: instances.map { Subject(.member, NodeID($0)) },
      nodes: [NodeID(GatewayClients.gateway)])
  }

  private static let lateTimeoutMilliseconds = GatewayClients.lateTimeoutMilliseconds
  private static let downs = [InstanceMood(.isSilent), InstanceMood(.fails), InstanceMood(.damages)]

  private static func requireKept(
    _ told: GatewayClients.Told, _ down: PagePart, _ shown: GatewayRules.Shown?, _ clients: GatewayClients
  ) throws {
    if let part = PagePart.allCases.first(where: { $0 != down && !told.page[$0].isFresh }) {
      throw clients.broken(
        .partIsolation,
        """
        Only the \(down) service is failing, but the \(part) section of a page is not fresh either: \
        \(told.page[part].message).
        """, subjects: told.subjects(of: part))
    }
    guard let shown else { return }
    switch told.page[down] {
    case .fresh: return
    case .kept(let text):
      clients.trial.reachSituation()
      guard let time = clients.rules.time(of: text), time < shown.askedAt else { return }
      throw clients.broken(
        .cacheHoldsNewest,
        """
        The \(down) service is failing, and a page shows the cached \"\(text)\". An earlier page already \
        showed a newer piece, \"\(shown.text)\".
        """, subjects: [Subject(.value, shown.text), Subject(.value, text), Subject(.key, told.user)])
    case .missing:
      let age = told.at - shown.askedAt
      guard age < (GatewayBounds.keptSeconds - 1) * 1_000_000 else { return }
      throw clients.broken(
        .cacheFallback,
        """
        The \(down) service is failing and its section is missing, although a page requested \(age / 1_000) \
        ms earlier showed \"\(shown.text)\". That piece should be in the cache.
        """, subjects: [Subject(.value, shown.text), Subject(.key, told.user)])
    }
  }

  private static let promise = Scenario(
    "4C.promise", "a chaos monkey injects random faults into the instances", points: 10,
    bound: "scored in the bands below, over all seeds together", program: "gateway", clusterSizes: [1],
    isShrunk: false, pool: GatewayPromise.pool
  ) { trial in
    var promise = GatewayPromise(trial)
    try promise.run()
  }

  private static func names(_ nodes: [NodeID]) -> Text { list(verbatim: nodes.map { "n\($0.number)" }) }
}
