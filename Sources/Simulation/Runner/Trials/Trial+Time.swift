import LabKit
import Platform

extension Trial {
  /// A run with a limit of events looks at it at least this often.
  private static let limitCheckMicroseconds: Int = 200_000

  public func advance(milliseconds: Int) throws {
    try offerHandOver(beforeWaiting: milliseconds)
    try run(until: nowMicroseconds + timeLimit(waiting(milliseconds)) * 1_000)
  }

  /// Lets time pass in steps until `condition` holds; false if it does not within the time.
  ///
  /// The condition is asked at the end of each step in which a node has told something new: it may rest on what nodes claim,
  /// put out and reply, and on who is up, but neither on the time nor on the messages sent.
  public func advance(
    until condition: () throws -> Bool, withinMilliseconds limit: Int, stepMilliseconds: Int = 10
  ) throws -> Bool {
    let end = nowMicroseconds + timeLimit(limit) * 1_000
    try run(until: nowMicroseconds)
    while try !condition() {
      guard nowMicroseconds < end else { return false }
      try run(until: end, stepMicroseconds: stepMilliseconds * 1_000)
    }
    return true
  }

  /// Lets time pass until some client gets a reply, or until there is something to do for who acts at `wake`. That is looked at
  /// every ten milliseconds, so that those who wake at about the same time do so at once.
  ///
  /// It takes no longer than a tenth of a second: who waits for an answer looks at the clock, and at who is up, as well.
  public func idle(untilMilliseconds wake: Int = .max, withinMilliseconds limit: Int = .max) throws {
    try pass(milliseconds: milliseconds(until: wake, inStepsOf: 10, atMost: limit), stopsOnReply: true)
  }

  /// Lets time pass in the same way, until one of some clients may go on: it has rested, and has its answer. An answer to a
  /// client that still rests does not stop the world, and is found in `replies` with its time.
  public func idle(
    for clients: some Sequence<(restsUntilMilliseconds: Int, awaitsAnswer: Bool)>,
    withinMilliseconds limit: Int
  ) throws {
    var (wake, stopsOnReply) = (Int.max, false)
    for client in clients {
      if client.awaitsAnswer, client.restsUntilMilliseconds <= nowMilliseconds {
        stopsOnReply = true
      } else {
        wake = min(wake, client.restsUntilMilliseconds)
      }
    }
    try pass(
      milliseconds: milliseconds(until: wake, inStepsOf: 10, atMost: limit), stopsOnReply: stopsOnReply)
  }

  /// Lets time pass that is no step of the scenario: a smaller run waits as long. True if a reply has ended it.
  @discardableResult
  public func pass(milliseconds: Int, stopsOnReply: Bool = false) throws -> Bool {
    try run(until: nowMicroseconds + milliseconds * 1_000, stopsOnReply: stopsOnReply) == .reply
  }

  /// How many milliseconds clients let pass at a time who work until `end` and have nothing to do before `wake`: enough not
  /// to ask the world for every few of them, and at least one.
  public func moment(before end: Int, wake: Int = 0) -> Int {
    milliseconds(until: wake, inStepsOf: 25, atMost: end - nowMilliseconds)
  }

  private func milliseconds(until wake: Int, inStepsOf step: Int, atMost limit: Int) -> Int {
    let steps = (min(wake, nowMilliseconds + 100) - nowMilliseconds + step - 1) / step
    return min(max(1, limit), max(1, steps) * step)
  }

  /// With a step, it ends with the first one in which a node has told something new.
  @discardableResult
  func run(until end: Int, stopsOnReply: Bool = false, stepMicroseconds: Int = 0) throws -> AdvanceEnd {
    guard !isReacting else {
      throw LabError("a reaction to a watch lets time pass; it may only give commands")
    }
    if isAtRest, commands.isEmpty, end == nowMicroseconds { return .time }
    isAtRest = false
    let start = nowMicroseconds
    var (time, step) = (end, stepMicroseconds)
    while true {
      try checkEventLimit()
      shrinking.advances += 1
      let handed = commands
      commands = []
      let isSplit = alterations.eventLimit != nil && step == 0
      let result = try world.run(
        handed, until: isSplit ? min(time, nowMicroseconds + Self.limitCheckMicroseconds) : time,
        stopsOnReply: stopsOnReply, stepMicroseconds: step
      ) { try consume($0) }
      // The program's process reports the time, so a wrong one is its error and not an assertion.
      guard result.nowMicroseconds >= nowMicroseconds else {
        throw WireError.malformed(what: "a time that decreases", offset: 0)
      }
      nowMicroseconds = result.nowMicroseconds
      calls = result.calls
      switch result.reason {
      case .time:
        if isSplit, nowMicroseconds < time { continue }
        isAtRest = true
        return .time
      case .reply: return .reply
      case .watch:
        if let hit = result.hit { try react(to: hit) }
        guard step > 0 else { continue }
        // Only the step that the watch interrupted remains.
        let begun = max(1, (nowMicroseconds - start + step - 1) / step)
        (time, step) = (min(end, start + begun * step), 0)
      case .messageStorm: try endMessageStorm()
      }
    }
  }

  /// Fails the run, and cuts its trace where the storm began.
  func endMessageStorm() throws -> Never {
    shrinking.isUnconditional = true
    if let place = counts.storm.place {
      counts.rewind(to: place)
      recording = recording.map { Array($0.prefix(place.recordedBytes)) }
    }
    throw counts.storm.violation(sent: counts.sentCounts)
  }
}
