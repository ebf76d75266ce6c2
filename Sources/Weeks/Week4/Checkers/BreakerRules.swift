import Checkers

/// Whether a circuit breaker lets through what it must and rejects what it must (Nygard, "Release It!", 2nd edition, 2018,
/// chapter 5): an automaton that is told, in their order, which calls of one service were let through or rejected, and how
/// those that were let through have ended.
///
/// Times are in microseconds.
public struct BreakerRules: Sendable {
  /// Which failures open a closed breaker.
  public enum Limit: Hashable, Sendable {
    /// So many failures, and no success between them.
    case inARow(Int)
    /// At least so many in a hundred of the last `window` outcomes, once there are `least`.
    case share(percent: Int, window: Int, least: Int)
  }

  private enum State: Sendable {
    /// The outcomes that count, the oldest first.
    case closed([Outcome])
    case open(since: Int, why: Cause)
    /// What the probes that succeeded were, and the one that is under way.
    case halfOpen(since: Int, succeeded: [String], probe: String?)
  }

  private struct Outcome: Sendable {
    let call: String
    let isFailure: Bool
    let isSlow: Bool
  }

  /// Why the breaker opened.
  private enum Cause: Sendable {
    case limitReached([Outcome])
    case probeFailed(Outcome)

    /// The call whose outcome opened it.
    var lastCall: String? {
      switch self {
      case .limitReached(let outcomes): outcomes.last?.call
      case .probeFailed(let probe): probe.call
      }
    }
  }

  /// The service's name.
  public let service: String
  private let limit: Limit
  private let openMicroseconds: Int
  private let probes: Int
  private var state = State.closed([])
  /// How often the state has changed: a call counts only in the state that let it through.
  private var generation = 0
  /// The calls under way, with the state that let them through.
  private var calls: [String: Int] = [:]
  /// When and why it last opened, and the latest call that has ended since and does not count.
  private var lastOpening: (time: Int, why: Cause, lateCall: String?)?
  /// How many calls have ended in a later state than the one that let them through.
  public private(set) var lateOutcomes = 0
  /// How often the breaker has opened.
  public private(set) var openings = 0

  public init(service: String, limit: Limit, openMicroseconds: Int, probes: Int) {
    self.service = service
    self.limit = limit
    self.openMicroseconds = openMicroseconds
    self.probes = probes
  }

  /// When an open breaker becomes half-open; nil if it is not open.
  public var endOfPause: Int? {
    if case .open(let since, _) = state { since + openMicroseconds } else { nil }
  }

  // MARK: As it happens

  /// Takes note of a call that was let through.
  ///
  /// - Throws: the rule that it breaks.
  public mutating func letThrough(_ call: String, at time: Int) throws(Violation) {
    halfOpenIfDue(at: time)
    switch state {
    case .closed: break
    case .open(let since, let why):
      throw violation(
        .openBreakerRejects,
        """
        \(call) was sent to \(service) at \(words(time)), but the breaker must be open from \
        \(words(since)) until \(words(since + openMicroseconds)), because \(words(why)).
        """, calls: [call, why.lastCall])
    case .halfOpen(_, let succeeded, let probe?):
      let name: Text = probes == 1 ? "the probe" : "probe \(succeeded.count + 1) of \(probes)"
      throw violation(
        .oneProbeAtATime.headed("A breaker opens, and then admits one probe at a time"),
        """
        \(call) was sent to \(service) at \(words(time)), but the breaker must be half-open, and \(probe) \
        (\(name)) is still in flight.
        """ + opening, calls: [call, probe])
    case .halfOpen(let since, let succeeded, nil):
      state = .halfOpen(since: since, succeeded: succeeded, probe: call)
    }
    calls[call] = generation
  }

  /// Takes note of a call that was rejected.
  ///
  /// - Throws: the rule that it breaks.
  public mutating func rejected(_ call: String, at time: Int) throws(Violation) {
    halfOpenIfDue(at: time)
    switch state {
    case .open, .halfOpen(_, _, _?): return
    case .closed(let outcomes):
      throw violation(
        .closedBreakerAdmits,
        """
        \(call) to \(service) was rejected at \(words(time)), but the breaker must be closed: \
        \(words(outcomes)).
        """, calls: [call, outcomes.last?.call])
    case .halfOpen(let since, let succeeded, nil):
      let words: Text =
        succeeded.isEmpty
        ? "No probe is in flight"
        : """
        Of the \(probes) required probes, only \(succeeded.joined(separator: ", ")) succeeded, and none \
        is in flight
        """
      throw violation(
        .halfOpenAdmitsProbe,
        """
        \(call) to \(service) was rejected at \(self.words(time)), but the breaker must be half-open \
        since \(self.words(since)). \(words).
        """ + opening, calls: [call, succeeded.last, lastOpening?.lateCall])
    }
  }

  /// Takes note of how a call ended that was let through.
  ///
  /// - Parameter isSlow: whether it is a failure only because it was slow.
  public mutating func ended(_ call: String, isFailure: Bool, isSlow: Bool = false, at time: Int) {
    halfOpenIfDue(at: time)
    guard let generation = calls.removeValue(forKey: call) else { return }
    guard generation == self.generation else {
      lateOutcomes += 1
      lastOpening?.lateCall = call
      return
    }
    let outcome = Outcome(call: call, isFailure: isFailure, isSlow: isSlow)
    switch state {
    case .closed(let outcomes):
      let outcomes = recent(outcomes + [outcome])
      state = .closed(outcomes)
      if reachesLimit(outcomes) { open(at: time, .limitReached(outcomes)) }
    case .open: return
    case .halfOpen where isFailure: open(at: time, .probeFailed(outcome))
    case .halfOpen(let since, let succeeded, _) where succeeded.count + 1 < probes:
      state = .halfOpen(since: since, succeeded: succeeded + [call], probe: nil)
    case .halfOpen: change(to: .closed([]))
    }
  }

  // MARK: The automaton

  private mutating func change(to state: State) {
    self.state = state
    generation += 1
  }

  private mutating func open(at time: Int, _ why: Cause) {
    change(to: .open(since: time, why: why))
    openings += 1
    lastOpening = (time, why, nil)
  }

  private mutating func halfOpenIfDue(at time: Int) {
    guard let end = endOfPause, time >= end else { return }
    change(to: .halfOpen(since: end, succeeded: [], probe: nil))
  }

  /// Those outcomes that still count.
  private func recent(_ outcomes: [Outcome]) -> [Outcome] {
    switch limit {
    case .inARow: Array(outcomes.suffix(while: \.isFailure))
    case .share(_, let window, _): outcomes.suffix(window)
    }
  }

  private func reachesLimit(_ outcomes: [Outcome]) -> Bool {
    let failed = outcomes.count(where: \.isFailure)
    return switch limit {
    case .inARow(let count): failed >= count
    case .share(let percent, _, let least):
      outcomes.count >= least && failed * 100 >= percent * outcomes.count
    }
  }

  // MARK: Words

  /// Further sentences on how a half-open breaker came to be so.
  private var opening: Text {
    guard let (time, why, lateCall) = lastOpening else { return "" }
    let late: Text =
      lateCall.map { " " + "\($0) was sent before that, so its late outcome must not count." } ?? ""
    return " " + "It had to open at \(words(time)), because \(words(why))." + late
  }

  private func words(_ cause: Cause) -> Text {
    switch (cause, limit) {
    case (.probeFailed(let probe), _): return "the probe \(names([probe])) failed"
    case (.limitReached(let failed), .inARow(1)): return "the call \(names(failed)) failed"
    case (.limitReached(let failed), .inARow): return "\(names(failed)) failed in a row"
    case (.limitReached(let outcomes), .share):
      let failed = outcomes.filter(\.isFailure)
      return "\(failed.count) of the last \(outcomes.count) calls failed: \(names(failed))"
    }
  }

  private func words(_ outcomes: [Outcome]) -> Text {
    let failed = outcomes.filter(\.isFailure)
    switch limit {
    case .inARow(let count):
      return
        failed.isEmpty
        ? "no call has failed since the last success, and the threshold is \(count)"
        : "only \(names(failed)) failed since the last success, and the threshold is \(count)"
    case .share(let percent, _, let least):
      let limit: Text =
        outcomes.count < least
        ? "at least \(least) calls are needed to open it" : "the threshold is \(percent)%"
      return "\(failed.count) of the last \(outcomes.count) calls failed, and \(limit)"
    }
  }

  private func names(_ outcomes: [Outcome]) -> Text {
    list(outcomes.map { $0.isSlow ? "\($0.call) (slow)" : Text(verbatim: $0.call) })
  }

  private func words(_ microseconds: Int) -> String {
    "\(microseconds / 1_000).\(microseconds / 100 % 10) ms"
  }

  private func violation(_ requirement: Requirement, _ seen: Text, calls: [String?]) -> Violation {
    Violation(requirement, seen: seen, subjects: calls.compactMap { $0 }.map { Subject(.request, $0) })
  }
}

extension Array {
  /// The longest end of the array whose elements all satisfy a condition.
  fileprivate func suffix(while condition: (Element) -> Bool) -> ArraySlice<Element> {
    self[(lastIndex { !condition($0) }.map { $0 + 1 } ?? startIndex)...]
  }
}
