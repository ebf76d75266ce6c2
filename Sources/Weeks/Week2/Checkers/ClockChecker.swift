import Checkers
import LabKit
import Platform
import Runner
import Workloads

/// Records which event may have caused which, as the simulator knows it, and checks each timestamp against that.
final class ClockChecker: RunChecker {
  /// An event, the process that it belongs to, and when it was.
  struct Event {
    let process: ProcessID
    let stamped: StampedEvent
    let timeMicroseconds: Int
  }

  /// What is checked as soon as an event has its timestamp.
  enum StampRule {
    case none, lamport
    /// The physical part may be ahead of the wall clock by at most so much, if there is a limit.
    case hybrid(maxAheadMilliseconds: Int? = nil)
  }

  let trial: Trial
  private(set) var history: CausalHistory = CausalHistory()
  private(set) var events: [Event] = []
  /// For hybrid clocks, the latest wall clock reading among each event and its causes.
  var latestReadings: [Int] = []
  private let rule: StampRule
  /// The running process of each node, and its number in the history.
  private var processes: [Int: (id: ProcessID, number: Int)] = [:]
  /// The event that sent each message.
  private var sendEvents: [LinkMessage: Int] = [:]
  /// The event that sent the current handler's message.
  private var cause: Int?

  init(_ trial: Trial, _ rule: StampRule) {
    self.trial = trial
    self.rule = rule
  }

  var probe: ClockProbe { ClockProbe(trial: trial) }

  func see(_ traced: TraceEvent) throws {
    let node = traced.node
    switch traced.kind {
    case .started(let boot):
      processes[node] = (ProcessID(node: NodeID(node), boot: boot), history.addProcess())
    case .received(let message):
      cause = sendEvents[message.id]
      if cause == nil { throw LabError("n\(node) received a message that n\(message.from) did not send") }
    case .requested: cause = nil
    case .output(let body):
      guard let process = processes[node] else {
        throw LabError("n\(node) timestamped an event while it was down")
      }
      let stamped = try StampedEvent(wireBytes: body)
      let event = history.append(to: process.number, receiving: stamped.kind == .arrival ? cause : nil)
      events.append(Event(process: process.id, stamped: stamped, timeMicroseconds: traced.microseconds))
      switch rule {
      case .none: break
      case .lamport: try checkLamportStamp(of: event)
      case .hybrid(let limit): try checkHybridStamp(of: event, within: limit)
      }
    // A probe outputs the timestamp of a send event before it sends.
    case .sent(let message, _): sendEvents[message.id] = events.indices.last
    default: break
    }
  }

  /// An event in words: "n1's send at 12.345 ms".
  func name(_ event: Int) -> Text {
    let (process, time) = (events[event].process, events[event].timeMicroseconds)
    let kind = StoreWords.words(events[event].stamped.kind)
    return "\(process)'s \(kind) at \(milliseconds(time))"
  }

  /// Some of the events, in their order.
  func sample(_ count: Int = 24) -> [Int] {
    Array(trial.choices.shuffled(Array(events.indices)).prefix(count)).sorted()
  }

  func stamp(_ event: Int) -> [UInt8] { events[event].stamped.stamp }

  /// A violation that some events show, at their nodes.
  func violation(_ requirement: Requirement, _ seen: Text, events indices: [Int]) -> Violation {
    let named = indices.map { events[$0] }
    var violation = violation(
      requirement, seen,
      witnesses: named.map { .event(node: $0.process.node, microseconds: $0.timeMicroseconds) })
    violation.include(nodes: named.map(\.process.node))
    return violation
  }

  private func checkLamportStamp(of event: Int) throws {
    let time = events[event].stamped.numbers[0]
    for cause in history.directCauses(of: event) {
      let earlier = events[cause].stamped.numbers[0]
      guard earlier >= time else { continue }
      throw violation(
        .clockCondition,
        """
        \(name(cause)) happened before \(name(event)), so its timestamp must be smaller. It is \
        \(earlier), and the later event's is \(time).
        """, events: [event, cause])
    }
  }
}
