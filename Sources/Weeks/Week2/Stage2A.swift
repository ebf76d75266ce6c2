import Curriculum
import LabKit
import Localization
import Runner
import Workloads

extension Stage {
  /// 2A: clocks that tell which event came first (Lamport, 1978; Fidge, 1988; Mattern, 1989; Kulkarni and others, 2014).
  static let timeAndOrder = Stage(
    "2A", "Logical clocks", needs: [], hours: 3,
    scenarios: [lamport, vector, storm, merge, servers, synchronised, jump])

  // MARK: Lamport clocks

  private static let lamport = Scenario(
    "2A.lamport", "Lamport clocks with message loss, reordering and crashes", points: 2,
    bound: "every cause has a smaller timestamp than its effect", seeds: 32, program: "lamport",
    clusterSizes: [3, 4, 5], fullSeeds: FullSeeds(handsOver: false), recovers: false
  ) { trial in
    let run = ClockRun(trial, checking: .lamport)
    trial.setAllLinks(stormyLinks)
    return run
  } script: { _, run in
    try run.live(.init(hasCrashes: true))
  }

  /// Messages are lost, doubled, and overtake each other.
  private static let stormyLinks = LinkProfile(
    delayMicroseconds: 1_000...30_000, lossPartsPerMillion: 100_000, duplicationPartsPerMillion: 100_000)

  // MARK: Vector clocks

  private static let vector = Scenario(
    "2A.vector", "vector clocks distinguish before, after and concurrent", points: 2,
    bound: "every pair of timestamps compares correctly", seeds: 32, program: "vector",
    clusterSizes: [3, 4, 5],
    fullSeeds: nil, recovers: false,
    workload: { ClockRun($0) },
    script: { trial, run in
      try run.live()
      try trial.always(run.checker.requireOrders)
    })

  private static let storm = Scenario(
    "2A.storm", "vector clocks with message loss, reordering and crashes", points: 1,
    bound: "every pair of timestamps compares correctly", seeds: 48, program: "vector",
    clusterSizes: [3, 4, 5],
    fullSeeds: FullSeeds(handsOver: false, clusterSizes: [2, 4, 6, 12]), recovers: false
  ) { trial in
    let run = ClockRun(trial)
    let swarm = Swarm(trial)
    trial.setAllLinks(swarm.setting("links", stormyLinks, or: swarm.link()))
    return run
  } script: { trial, run in
    try run.live(.init(hasCrashes: true), rounds: Swarm(trial).shape("rounds", 30, in: 30...120))
    guard run.checker.events.contains(where: { $0.process.boot > 1 }) else {
      throw NotExercised("no node had an event after a restart")
    }
    try trial.always(run.checker.requireOrders)
    try run.checker.requireMerges()
  }

  private static let merge = Scenario(
    "2A.merge", "a merged vector clock covers the events of both inputs", points: 1,
    bound: "every pair of timestamps compares correctly", seeds: 48, program: "vector",
    clusterSizes: [3, 4, 5],
    fullSeeds: nil, recovers: false,
    workload: { ClockRun($0) },
    script: { _, run in
      try run.live()
      try run.checker.requireMerges()
    })

  // MARK: Hybrid logical clocks

  private static let offsets = ClockBounds.serverOffsetsMilliseconds

  private static let servers = Scenario(
    "2A.servers", "hybrid clocks on three servers with clock skew", points: 1,
    bound: "one wall clock is \(offsets[1]) ms fast, another \(-offsets[2]) ms slow", seeds: 32,
    program: "hybrid",
    clusterSizes: [3], fullSeeds: nil, recovers: false,
    workload: { ClockRun($0, checking: .hybrid()) },
    script: { trial, run in
      for (node, offset) in zip(trial.nodes, offsets) {
        run.setWallClock(of: node, milliseconds: offset)
      }
      try run.live()
      try run.checker.requireHybridOrders()
    })

  private static let synchronised = Scenario(
    "2A.close", "hybrid clocks stay close to synchronized wall clocks", points: 2,
    bound: "at most \(ClockBounds.synchronisedMilliseconds) ms from the wall clock", seeds: 48,
    program: "hybrid",
    clusterSizes: [3, 4, 5], fullSeeds: nil, recovers: false
  ) { trial in
    let run = ClockRun(trial, checking: .hybrid(maxAheadMilliseconds: ClockBounds.synchronisedMilliseconds))
    trial.setAllLinks(stormyLinks)
    return run
  } script: { trial, run in
    for node in trial.nodes {
      run.setWallClock(
        of: node, milliseconds: trial.choices.next(in: 0...ClockBounds.synchronisedMilliseconds))
    }
    try run.live(.init(hasCrashes: true))
    try run.checker.requireHybridOrders()
  }

  private static let jump = Scenario(
    "2A.jump", "hybrid clocks when wall clocks jump forward and backward", points: 1,
    bound: "wall clocks are off by up to \(ClockBounds.jumpMilliseconds) ms", program: "hybrid",
    clusterSizes: [3, 4, 5], fullSeeds: FullSeeds(handsOver: false), recovers: false
  ) { trial in
    let run = ClockRun(trial, checking: .hybrid())
    if Swarm(trial).shapeHas("stormy") { trial.setAllLinks(stormyLinks) }
    return run
  } script: { trial, run in
    try run.live(.init(hasCrashes: Swarm(trial).shapeHas("stormy"), hasJumps: true))
    let hasGoneBack = run.checker.events.indices.contains { event in
      run.checker.history.directCauses(of: event).contains { cause in
        run.checker.events[cause].process == run.checker.events[event].process
          && run.checker.events[cause].stamped.wall > run.checker.events[event].stamped.wall
      }
    }
    guard hasGoneBack else {
      throw NotExercised("no wall clock jumped backward between two events on its node")
    }
    try run.checker.requireHybridOrders()
  }
}
