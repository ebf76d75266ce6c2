import Checkers
import LabKit
import Runner
import Workloads

/// Outages of whole services, which begin with closed breakers.
extension GatewayClients {
  /// Caches pages of many users, and requests them again while each instance of some services has a fault of its own.
  func endureOutage(_ swarm: Swarm) throws {
    let users = swarm.shape("cached-users", 9, in: 1...400)
    let burst = max(users / 15, swarm.shape("burst", 1, or: 5))
    func askAll() throws -> [SentRequest] {
      try (1...users).map { user in
        if user.isMultiple(of: burst) { try trial.advance(milliseconds: trial.choices.next(in: 10...150)) }
        return ask(for: user)
      }
    }
    _ = try askAll()
    try settle()
    let cachedAt = trial.nowMilliseconds
    let down = trial.choices.shuffled(PagePart.allCases).prefix(swarm.shape("services-down", 1, or: 1, 2, 3))
    for instance in down.flatMap(\.instances) { disable(instance.number) }
    try trial.advance(milliseconds: 1)
    var requests = try askAll()
    // Showing a piece must not renew it.
    for seconds in swarm.shapeHas("expiry") ? [20, 35, 45, 50, 57, 59, 60, 61, 64] : [] {
      try trial.advance(milliseconds: max(0, cachedAt + seconds * 1_000 - trial.nowMilliseconds))
      requests += [ask(for: 1), ask(for: users)]
    }
    try settle()
    try checker.requireIsolation(of: requests, from: Array(down))
  }

  /// Caches pieces that were long on their way, and asks for them as they expire. Their age does not count from their arrival.
  func expireDelayedPieces() throws {
    let instances = trial.choices.element(of: PagePart.allCases).instances.map(\.number)
    let slowLink = LinkProfile(delayMicroseconds: 140_000...140_000)
    setMood(of: instances, InstanceMood(takesMilliseconds: 1...1))
    for instance in instances { trial.command(.setLink(from: instance, to: Self.gateway, slowLink)) }
    try trial.advance(milliseconds: 1)
    let expiry = trial.nowMilliseconds + GatewayBounds.keptSeconds * 1_000
    ask(for: 1)
    try settle()
    trial.healNetwork()
    setMood(of: instances, InstanceMood(.fails, takesMilliseconds: 1...1))
    try trial.advance(milliseconds: max(0, expiry - trial.nowMilliseconds))
    for _ in 0..<15 {
      ask(for: 1)
      try trial.advance(milliseconds: 20)
    }
    try settle()
  }

  /// Requests pages steadily while both instances of a service fail. The gateway must skip them, but not for too long.
  func requireSkipsAndProbes(_ swarm: Swarm) throws {
    try trial.always {
      let outcome = swarm.shape("outage", InstanceMood.Outcome.fails, or: .damages, .isSilent)
      let part = trial.choices.element(of: PagePart.allCases)
      let instances = part.instances.map(\.number)
      setMood(of: instances, InstanceMood(outcome))
      let timeout = outcome == .isSilent ? Self.lateTimeoutMilliseconds : 0
      // Long enough for two open periods, and for the failures before each.
      let (start, pages) = (trial.nowMilliseconds, 130 + timeout / 20)
      var hasSkipped = false
      for page in 0..<pages {
        let before = checker.asks(to: instances)
        ask(for: page % 9 + 1)
        try trial.advance(milliseconds: 10)
        hasSkipped = hasSkipped || checker.asks(to: instances) == before
        try trial.advance(milliseconds: 40)
        try checker.requireProbes(of: part, since: start, timeoutMilliseconds: timeout)
      }
      try settle()
      if !hasSkipped { throw checker.neverSkipped(part, pages: pages) }
    }
  }

  private func disable(_ instance: Int) {
    switch trial.choices.next(in: 0...5) {
    case 0: trial.crash(instance)
    case 1: trial.separate(instance, Self.gateway)
    case 2: setMood(of: [instance], InstanceMood(takesMilliseconds: 520...1_000))
    case 3: setMood(of: [instance], InstanceMood(.isSilent))
    default:
      setMood(
        of: [instance],
        InstanceMood(trial.choices.element(of: [.fails, .damages]), takesMilliseconds: 1...150))
    }
  }
}
