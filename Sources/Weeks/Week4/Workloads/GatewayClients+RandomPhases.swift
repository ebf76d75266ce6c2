import Checkers
import LabKit
import Runner
import Workloads

extension GatewayClients {
  /// How long a request from before a recovery may still take to time out.
  static let lateTimeoutMilliseconds: Int = 1_000
  static let troubles: [InstanceMood] = [
    InstanceMood(.isSilent), InstanceMood(.fails), InstanceMood(.damages), InstanceMood(.damages),
    InstanceMood(takesMilliseconds: 90...200), InstanceMood(takesMilliseconds: 400...1_000),
  ]

  func continueScript() throws {
    try endureFaults(expendable: [])
    try requireEveryInstanceUsed()
    try recover()
    let swarm = Swarm(trial)
    try requireSkipsAndProbes(swarm)
    try recover()
    if swarm.shapeHas("delayed-pieces", oneIn: 4) {
      try expireDelayedPieces()
    } else {
      try endureOutage(swarm)
    }
  }

  /// Whatever happens to the instances and the network, every page is on time and shows only what it may.
  ///
  /// - Parameter expendable: The instances of which one may never restart.
  func endureFaults(expendable: [Int]) throws {
    let swarm = Swarm(trial)
    let (users, instances) = (swarm.setting("users", 9, or: 1), Self.instances)
    let nemesis = Nemesis(swarm, FaultTargets(crashable: [], connected: Array(trial.nodes)))
    nemesis.preferredVictim = { Self.gateway }
    nemesis.add("faulty-instance") { [unowned self] _ in
      setMood(of: [trial.choices.element(of: instances)], trial.choices.element(of: Self.troubles))
    }
    nemesis.didHeal = { [unowned self] in setMood(of: instances, InstanceMood()) }
    func work(milliseconds: Int) throws {
      for _ in 0..<2 { ask(for: trial.choices.next(in: 1...users)) }
      if trial.chance(percent: 10) { trial.jumpWallClock(of: Self.gateway) }
      try trial.advance(milliseconds: milliseconds)
    }
    nemesis.lasting.maxDelayMilliseconds = GatewayBounds.limitMilliseconds
    nemesis.lasting.expendable = expendable
    nemesis.lasting.spreadOverOutages(work)
    try nemesis.run(rounds: 12, milliseconds: 20...300, work: work)
    try settle()
  }

  /// Restarts the instances that are down, and makes all of them healthy.
  func healInstances() throws {
    for instance in Self.instances where !trial.isUp[instance] { trial.boot(instance) }
    try trial.advance(milliseconds: 1)
    setMood(of: Self.instances, InstanceMood())
  }

  /// Lets each instance's twin fail. A breaker that earlier faults left stuck shows only then.
  func requireEveryInstanceUsed() throws {
    try trial.always {
      for side in 0...1 {
        try endFaults()
        setMood(of: PagePart.allCases.map { $0.instances[1 - side].number }, InstanceMood(.fails))
        var stale = PagePart.allCases
        let (pages, rest) = (40, 200)
        for _ in 0..<pages where !stale.isEmpty {
          let request = ask(for: 1)
          try trial.advance(milliseconds: rest)
          _ = try trial.advance(
            until: { checker.page(for: request) != nil }, withinMilliseconds: GatewayBounds.limitMilliseconds)
          stale.removeAll { checker.page(for: request)?.page[$0].isFresh == true }
        }
        try settle()
        try checker.requireNoStaleParts(stale, healthySide: side, pages: pages, restMilliseconds: rest)
      }
    }
  }

  /// Repairs the network and the instances, and waits until a breaker may close again.
  func endFaults() throws {
    trial.healNetwork()
    try healInstances()
    try trial.advance(milliseconds: Self.lateTimeoutMilliseconds + GatewayBounds.restMilliseconds)
  }

  /// After enough pages to close every breaker, a burst of pages must be entirely fresh.
  func requireGoals() throws {
    for page in 0..<16 {
      ask(for: page % 9 + 1)
      try trial.advance(milliseconds: 350)
    }
    let requests = (0..<trial.choices.element(of: [1, 4, 30])).map { _ in
      ask(for: trial.choices.next(in: 1...9))
    }
    try settle()
    for page in requests.compactMap(checker.page) { try checker.requireFresh(page) }
  }
}
