import Checkers
import LabKit

/// Nodes that answer each other without end, or timers that ring on and on: more handlers run within a second of virtual time
/// than correct nodes need. The engine ends such a run; here is kept where it began, for what follows is the same again and
/// again.
package struct MessageStorm {
  package static let requirement: Requirement = Requirement(
    "messages-come-to-an-end", stage: nil, kind: .endless, title: "Messages come to an end",
    sentence:
      "Messages must not cause each other without end.",
    advice:
      "Do not send again just because a reply arrived with nothing new. If you need to retry, use a timer.")

  /// How far a run had come.
  struct Place {
    var records: Int
    var events: Int
    var eventsSinceFault: Int
    var recordedBytes: Int
  }

  /// Time is looked at in windows of this length. A longer one would hold a storm together with what came before it, such as
  /// a burst of requests, and that would be shown in its place.
  private static let windowMicroseconds = 100_000
  /// A window with so many events may be a part of it, and they show how it goes on.
  private static let busyEvents = 200
  /// So many timers with a shorter delay than this keep a storm going.
  private static let minShortTimers: Int = 500
  private static let shortDelayMicroseconds: Int = 2_000

  /// Where it shows, if it is one: in the first of the last windows that were all busy.
  private(set) var place: Place?
  private var windowEnd = 0
  private var eventsInWindow = 0
  /// How many short timers were set since `place`, and the last of them.
  private var shortTimers: (count: Int, name: String, microseconds: Int)?

  /// Takes in that an event took place, the last one of `place`.
  mutating func see(_ place: Place, at microseconds: Int) {
    if microseconds >= windowEnd {
      if eventsInWindow < Self.busyEvents {
        self.place = nil
        shortTimers = nil
      }
      (windowEnd, eventsInWindow) = (microseconds + Self.windowMicroseconds, 0)
    }
    eventsInWindow += 1
    if eventsInWindow == Self.busyEvents, self.place == nil { self.place = place }
  }

  /// Notes a short timer that is set while the nodes are busy.
  mutating func see(_ record: TraceRecord) {
    guard place != nil, case .timerSet(let name, let delay) = record, delay < Self.shortDelayMicroseconds
    else { return }
    shortTimers = ((shortTimers?.count ?? 0) + 1, name, delay)
  }

  /// - Parameter sent: How many messages of each kind were sent in the whole run.
  func violation(sent: [(kind: String, count: Int)]) -> Violation {
    let handlers: Text =
      "Over \(AdvanceEnd.handlersOfStorm / 1_000),000 handlers ran within a second of virtual time"
    if let (count, name, microseconds) = shortTimers, count >= Self.minShortTimers {
      let rule: Text =
        "A timer must not fire so often that the nodes never rest. Check its delay and its unit."
      let delay = String(Double(microseconds) / 1_000)
      return Violation(
        Self.requirement.headed("Timers leave the nodes time to rest", rule: rule),
        seen: "\(handlers). Timer \(name) is set again and again, with a delay of \(delay) ms.")
    }
    let most = sent.sorted { $0.count > $1.count }.prefix(2).map { "\($0.count) \($0.kind) messages" as Text }
    let messages: Text = most.isEmpty ? "no message was sent" : "\(list(most)) were sent"
    return Violation(Self.requirement, seen: "\(handlers), with no end in sight; \(messages).")
  }
}

extension Violation {
  /// Whether the run ended in a message storm.
  package var isMessageStorm: Bool { requirement.id == MessageStorm.requirement.id }
}

extension Alterations {
  /// The alterations that repeat a run as far as it is shown. Describing the rest of a message storm would take seconds.
  func limited(toShownPartOf run: SuiteRunner.SeedResult) -> Alterations {
    var limited = self
    if run.violation?.isMessageStorm == true { limited.stormEvent = run.eventsSeen }
    return limited
  }
}
