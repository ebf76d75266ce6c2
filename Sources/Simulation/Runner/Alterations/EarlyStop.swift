import LabKit

/// Ends the wait for a deadline once the nodes only repeat themselves.
///
/// It is valid only for the code that it was found with, whose run fails in the same way when the wait has its full length.
public struct EarlyStop: Hashable, Sendable, Codable {
  /// Handlers that do the same again and again.
  public struct Repetition: Hashable, Sendable, Codable {
    /// What starts a handler.
    public enum Trigger: String, Sendable, Codable { case message, timer, request }

    /// What starts them.
    public let trigger: Trigger
    /// The name of the message or the timer.
    public let label: String
    /// The nodes that run them.
    public var nodes: Set<Int> = []
    /// The kinds of message that they send.
    public let sends: [String]
    /// The receivers of those.
    public var receivers: Set<Int> = []
    /// How many there are until the deadline.
    public var count: Int = 0
  }

  /// After this time, no node sends or changes anything in a way that does not go on until the deadline.
  public let settledMicroseconds: Int
  /// When the wait ends.
  public package(set) var stopMilliseconds: Int
  /// When it would have ended.
  public let deadlineMilliseconds: Int
  /// One round of what repeats, in order.
  public let round: [Repetition]
  /// How many events the full wait has after the stop.
  public package(set) var skippedEvents: Int

  /// Whether a node's timer goes on firing until the deadline.
  public func repeats(timer: String, on node: Int) -> Bool {
    round.contains {
      $0.trigger == .timer && $0.nodes.contains(node) && $0.label == Self.label(ofTimer: timer)
    }
  }

  /// Timers of single requests differ only in their numbers.
  private static func label(ofTimer timer: String) -> String {
    let start = timer.prefix { !$0.isNumber }
    return start.count < timer.count ? start + "…" : timer
  }
}

extension EarlyStop {
  /// The run goes on for one round, but it waits longer than this only for a timer that has not fired yet.
  private static let maxRoundMicroseconds: Int = 250_000

  /// One handler of the wait.
  private struct Handler {
    /// Equal for handlers that do the same, whatever data they carry.
    struct Behaviour: Hashable {
      let trigger: Repetition.Trigger
      let label: String
      let isOnBlamedNode: Bool
      var sends: [String] = []
      var reachesBlamedNode: Bool = false
      var changesState: Bool = false
    }

    let microseconds: Int
    let node: Int
    var behaviour: Behaviour
    var receivers: Set<Int> = []
  }

  /// The earliest stop for a failing run with its trace; nil if it did not fail after a long wait.
  package init?(for result: SuiteRunner.SeedResult) {
    guard let wait = result.expiredWait else { return nil }
    let (handlers, events, lastFault) = Self.read(result, during: wait)
    let lastThird = (wait.endMilliseconds - wait.lengthMilliseconds / 3) * 1_000
    let lasting = Set(handlers.lazy.filter { $0.microseconds >= lastThird }.map(\.behaviour))
    let lastingTimers = Set(lasting.filter { $0.trigger == .timer && $0.isOnBlamedNode }.map(\.label))
    let settled = max(
      wait.startMilliseconds * 1_000, lastFault,
      handlers.last {
        let behaviour = $0.behaviour
        // The last firing of a timer matters even if it does nothing, because that may be the mistake.
        let isLastFiring = behaviour.trigger == .timer && !lastingTimers.contains(behaviour.label)
        return !lasting.contains(behaviour)
          && (behaviour.changesState || !behaviour.sends.isEmpty || isLastFiring && behaviour.isOnBlamedNode)
      }?.microseconds ?? 0)
    var (round, positions) = ([Repetition](), [Handler.Behaviour: Int]())
    var (roundEnd, seenEarlier) = (settled, Set<Handler.Behaviour>())
    for handler in handlers where lasting.contains(handler.behaviour) {
      let behaviour = handler.behaviour
      guard handler.microseconds > settled else {
        seenEarlier.insert(behaviour)
        continue
      }
      if positions[behaviour] == nil {
        positions[behaviour] = round.count
        round.append(Repetition(trigger: behaviour.trigger, label: behaviour.label, sends: behaviour.sends))
        let isSoon = handler.microseconds - settled <= Self.maxRoundMicroseconds
        if isSoon
          || !seenEarlier.contains(behaviour) && behaviour.trigger == .timer && !behaviour.sends.isEmpty
        {
          roundEnd = handler.microseconds
        }
      }
      guard let position = positions[behaviour] else { continue }
      round[position].count += 1
      // Another node may have done the same only once, early in the wait.
      guard handler.microseconds >= lastThird else { continue }
      round[position].nodes.insert(handler.node)
      round[position].receivers.formUnion(handler.receivers)
    }
    let stop = roundEnd / 1_000 + 1
    guard stop * 1_000 < lastThird else { return nil }
    self.init(
      settledMicroseconds: settled, stopMilliseconds: stop, deadlineMilliseconds: wait.endMilliseconds,
      round: round, skippedEvents: events.count { $0 > stop * 1_000 })
  }

  /// The handlers of a wait, the times of all its events, and the time of its last fault or restart.
  private static func read(_ result: SuiteRunner.SeedResult, during wait: LongWait) -> ([Handler], [Int], Int)
  {
    let blamed = result.violation?.nodes.first?.number
    var (handlers, events, lastFault) = ([Handler](), [Int](), 0)
    var reader = TraceReader()
    // A trace ends where a program did, and what was read until then counts.
    try? reader.read(result.trace) { time, record in
      guard time >= wait.startMilliseconds * 1_000, time < wait.endMilliseconds * 1_000 else { return }
      if record.isEvent { events.append(time) }
      func begin(_ trigger: Repetition.Trigger, _ label: String, on node: Int) {
        let behaviour = Handler.Behaviour(trigger: trigger, label: label, isOnBlamedNode: node == blamed)
        handlers.append(Handler(microseconds: time, node: node, behaviour: behaviour))
      }
      let last = handlers.count - 1
      switch record {
      case .delivered(let node, _, let kind, _): begin(.message, TraceMessage.kind(in: kind), on: node)
      case .timerFired(let node, let timer): begin(.timer, label(ofTimer: timer), on: node)
      case .requested(let node, _, _): begin(.request, "", on: node)
      case .sent(let receiver, let kind, _):
        guard last >= 0 else { return }
        let label = TraceMessage.kind(in: kind)
        if !handlers[last].behaviour.sends.contains(label) { handlers[last].behaviour.sends.append(label) }
        if receiver == blamed { handlers[last].behaviour.reachesBlamedNode = true }
        handlers[last].receivers.insert(receiver)
      case .persisted, .status, .log:
        if last >= 0 { handlers[last].behaviour.changesState = true }
      case .started, .crashed, .paused, .resumed, .faultChanged: lastFault = time
      case .lost, .timerSet, .timerCancelled, .replied, .output, .continued, .weighed, .diskWeighed, .source:
        break
      }
    }
    return (handlers, events, lastFault)
  }
}
