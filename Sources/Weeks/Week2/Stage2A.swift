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
    bound: "every cause has a smaller timestamp than its effect", program: "lamport", clusterSizes: [3, 4, 5]
  ) { trial in
    let run = ClockRun(trial)
    run.judge = { [unowned run] event in
      let time = run.events[event].stamped.numbers[0]
      for cause in run.history.directCauses(of: event) {
        let earlier = run.events[cause].stamped.numbers[0]
        guard earlier >= time else { continue }
        throw run.violation(
          .clockCondition, of: [event, cause],
          """
          \(run.name(cause)) happened before \(run.name(event)), so its timestamp must be smaller. It is \
          \(earlier), and the later event's is \(time).
          """)
      }
    }
    trial.setAllLinks(stormyLinks)
    trial.boot(trial.nodes)
    try run.live(.init(hasCrashes: true))
  }
  .composed(oneIn: 8)

  /// Messages are lost, doubled, and overtake each other.
  private static let stormyLinks = LinkProfile(
    delayMicroseconds: 1_000...30_000, lossPartsPerMillion: 100_000, duplicationPartsPerMillion: 100_000)

  // MARK: Vector clocks

  private static let vector = Scenario(
    "2A.vector", "vector clocks distinguish before, after and concurrent", points: 2,
    bound: "every pair of timestamps compares correctly", program: "vector", clusterSizes: [3, 4, 5]
  ) { trial in
    let run = ClockRun(trial)
    trial.boot(trial.nodes)
    try run.live()
    try trial.always(run.judgeOrders)
  }

  private static let storm = Scenario(
    "2A.storm", "vector clocks with message loss, reordering and crashes", points: 1,
    bound: "every pair of timestamps compares correctly", program: "vector", clusterSizes: [3, 4, 5]
  ) { trial in
    let run = ClockRun(trial)
    let swarm = Swarm(trial)
    trial.setAllLinks(swarm.setting("links", stormyLinks, or: swarm.link()))
    trial.boot(trial.nodes)
    try run.live(.init(hasCrashes: true), rounds: trial.isExtended ? 90 : 30)
    guard run.events.contains(where: { $0.process.boot > 1 }) else {
      throw NotExercised("no node had an event after a restart")
    }
    try trial.always(run.judgeOrders)
    if trial.isComposed { try run.judgeMerging() }
  }
  .extended(oneIn: 8, clusterSizes: [2, 6, 12])
  .composed(oneIn: 8)

  private static let merge = Scenario(
    "2A.merge", "a merged vector clock covers the events of both inputs", points: 1,
    bound: "every pair of timestamps compares correctly", program: "vector", clusterSizes: [3, 4, 5]
  ) { trial in
    let run = ClockRun(trial)
    trial.boot(trial.nodes)
    try run.live()
    try run.judgeMerging()
  }

  // MARK: Hybrid logical clocks

  private static let offsets = ClockBounds.serverOffsetsMilliseconds

  private static let servers = Scenario(
    "2A.servers", "hybrid clocks on three servers with clock skew", points: 1,
    bound: "one wall clock is \(offsets[1]) ms fast, another \(-offsets[2]) ms slow", program: "hybrid",
    clusterSizes: [3]
  ) { trial in
    let run = ClockRun(trial)
    run.judgeHybridStamps()
    trial.boot(trial.nodes)
    for (node, offset) in zip(trial.nodes, offsets) {
      run.setWallClock(of: node, milliseconds: offset)
    }
    try run.live()
    try run.judgeHybridComparison()
  }

  private static let synchronised = Scenario(
    "2A.close", "hybrid clocks stay close to synchronized wall clocks", points: 2,
    bound: "at most \(ClockBounds.synchronisedMilliseconds) ms from the wall clock", program: "hybrid",
    clusterSizes: [3, 4, 5]
  ) { trial in
    let run = ClockRun(trial)
    run.judgeHybridStamps(within: ClockBounds.synchronisedMilliseconds)
    trial.setAllLinks(stormyLinks)
    trial.boot(trial.nodes)
    for node in trial.nodes {
      run.setWallClock(
        of: node, milliseconds: trial.choices.next(in: 0...ClockBounds.synchronisedMilliseconds))
    }
    try run.live(.init(hasCrashes: true))
    try run.judgeHybridComparison()
  }

  private static let jump = Scenario(
    "2A.jump", "hybrid clocks when wall clocks jump forward and backward", points: 1,
    bound: "wall clocks are off by up to \(ClockBounds.jumpMilliseconds) ms", program: "hybrid",
    clusterSizes: [3, 4, 5]
  ) { trial in
    let run = ClockRun(trial)
    run.judgeHybridStamps()
    let isStormy = Swarm(trial).shapeHas("stormy")
    if isStormy { trial.setAllLinks(stormyLinks) }
    trial.boot(trial.nodes)
    try run.live(.init(hasCrashes: isStormy, hasJumps: true))
    let hasGoneBack = run.events.indices.contains { event in
      run.history.directCauses(of: event).contains { cause in
        run.events[cause].process == run.events[event].process
          && run.events[cause].stamped.wall > run.events[event].stamped.wall
      }
    }
    guard hasGoneBack else {
      throw NotExercised("no wall clock jumped backward between two events on its node")
    }
    try run.judgeHybridComparison()
  }
  .composed(oneIn: 8)
}

// MARK: Vector clocks are exact

extension ClockRun {
  /// Of every two of some events, the student's comparison says how they lie to each other.
  fileprivate func judgeOrders() throws {
    let sample = sample()
    let orders = try orders(of: sample.map(stamp))
    var counts: [CausalOrder: Int] = [:]
    for (row, first) in sample.enumerated() {
      for (column, second) in sample.enumerated() {
        let expected = CausalOrder(history.order(of: first, to: second))
        counts[expected, default: 0] += 1
        guard orders[row][column] != expected else { continue }
        throw violation(
          .vectorClockOrder, of: [first, second],
          """
          Comparing \(name(first)) with \(name(second)) must give `.\(expected)`, but your clock gave \
          `.\(orders[row][column])`. Their timestamps are (\(try words(of: stamp(first)))) and \
          (\(try words(of: stamp(second)))).
          """
        )
      }
    }
    guard counts[.before, default: 0] > 0, counts[.concurrent, default: 0] > 0 else {
      throw NotExercised("the sampled events had no concurrent pair or no causally ordered pair")
    }
  }

  /// What two events know together: each of them, what they know, and nothing else.
  fileprivate func judgeMerging() throws {
    let sample = sample(12)
    let all = sample.flatMap { first in sample.map { (first, $0) } }
    let concurrent = all.filter { history.order(of: $0, to: $1) == .concurrent }
    guard !concurrent.isEmpty else { throw NotExercised("no two of the timestamps to merge were concurrent") }
    let pairs = (0..<3).flatMap { _ in
      [trial.choices.element(of: all), trial.choices.element(of: concurrent)]
    }
    let knows = { (event: Int, other: Int) in
      event == other || self.history.happenedBefore(other, event)
    }
    let merged = try pairs.map { try self.merged(stamp($0), stamp($1)) }
    let reversed = try pairs.map { try self.merged(stamp($1), stamp($0)) }
    let orders = try orders(of: sample.map(stamp) + merged + reversed)
    for (number, (first, second)) in pairs.enumerated() {
      for row in [sample.count + number, sample.count + pairs.count + number] {
        for (column, event) in sample.enumerated() {
          let isKnown = knows(first, event) || knows(second, event)
          let knowsBoth = knows(event, first) && knows(event, second)
          let expected: CausalOrder =
            switch (knowsBoth, isKnown) {
            case (true, true): .equal
            case (true, false): .before
            case (false, true): .after
            case (false, false): .concurrent
            }
          guard orders[row][column] != expected else { continue }
          let whole = number + (row < sample.count + pairs.count ? 0 : pairs.count)
          throw violation(
            .vectorClockMerge, of: [first, second, event],
            """
            Merging the timestamps of \(name(first)) and \(name(second)) gave \
            (\(try words(of: (merged + reversed)[whole]))). Comparing that with the timestamp of \
            \(name(event)), (\(try words(of: stamp(event)))), must give `.\(expected)`, but your clock gave \
            `.\(orders[row][column])`.
            """)
        }
      }
    }
  }
}

// MARK: Hybrid logical clocks

extension ClockRun {
  /// Judges every stamp: above its causes, close to the wall clock, with a counter no larger than needed.
  fileprivate func judgeHybridStamps(within most: Int? = nil) {
    /// For each event, the latest reading of any wall clock among it and its causes.
    var latestReadings: [Int] = []
    judge = { [unowned self] event in
      let stamped = events[event].stamped
      let (physical, counter) = (stamped.numbers[0], stamped.numbers[1])
      let causes = history.directCauses(of: event)
      let latest = causes.reduce(stamped.wall) { max($0, latestReadings[$1]) }
      latestReadings.append(latest)
      for cause in causes where words(cause) >= words(event) {
        throw violation(
          .hybridClockMonotonic, of: [event, cause],
          """
          \(name(cause)) happened before \(name(event)), so its timestamp must be smaller. It is \
          \(shown(cause)), and the later event's is \(shown(event)).
          """)
      }
      guard (stamped.wall...latest).contains(physical) else {
        let seen: Text =
          physical < stamped.wall
          ? """
          \(name(event)) has timestamp \(shown(event)), but the physical part must not be behind its \
          node's wall clock (\(stamped.wall)).
          """
          : """
          \(name(event)) has timestamp \(shown(event)), but the physical part must not exceed the \
          highest wall clock reading of this event and its causes (\(latest)).
          """
        throw violation(.hybridClockPhysicalPart, of: [event], seen)
      }
      if let most, physical - stamped.wall > most {
        throw violation(
          .boundedDrift, of: [event],
          """
          \(name(event)) has timestamp \(shown(event)) while its wall clock reads \(stamped.wall). The \
          physical part may be at most \(most) ms ahead, because no two wall clocks differ by more.
          """
        )
      }
      let sharing = (0..<event).count {
        events[$0].stamped.numbers[0] == physical && history.happenedBefore($0, event)
      }
      guard (0...sharing).contains(counter) else {
        throw violation(
          .hybridClockCounter, of: [event],
          """
          \(name(event)) has timestamp \(shown(event)), but the counter must be between 0 and \(sharing), \
          the number of events that happened before it with the same physical part.
          """
        )
      }
    }
  }

  /// The student's `<` orders stamps by their physical part, then by their counter.
  fileprivate func judgeHybridComparison() throws {
    let sample = sample(16)
    let orders = try orders(of: sample.map(stamp))
    for (row, first) in sample.enumerated() {
      for (column, second) in sample.enumerated() {
        let expected: CausalOrder =
          words(first) < words(second) ? .before : words(first) == words(second) ? .equal : .after
        guard orders[row][column] != expected else { continue }
        throw violation(
          .hybridTimestampOrder, of: [first, second],
          """
          The order of \(shown(first)) relative to \(shown(second)) must be `.\(expected)`, but your `<` \
          gives `.\(orders[row][column])`.
          """)
      }
    }
  }

  /// Physical part and counter.
  private func words(_ event: Int) -> (Int, Int) {
    (events[event].stamped.numbers[0], events[event].stamped.numbers[1])
  }

  private func shown(_ event: Int) -> String { "(\(words(event).0), \(words(event).1))" }
}

extension CausalOrder {
  fileprivate init(_ order: CausalHistory.Order) {
    self =
      switch order {
      case .before: .before
      case .after: .after
      case .equal: .equal
      case .concurrent: .concurrent
      }
  }
}
