import Checkers
import LabKit
import Runner
import Workloads

extension ClockChecker {
  /// Checks a timestamp: above its causes, close to the wall clock, with a counter no larger than needed.
  func checkHybridStamp(of event: Int, within maxAhead: Int?) throws {
    let stamped = events[event].stamped
    let (physical, counter) = (stamped.numbers[0], stamped.numbers[1])
    let causes = history.directCauses(of: event)
    let latest = causes.reduce(stamped.wall) { max($0, latestReadings[$1]) }
    latestReadings.append(latest)
    for cause in causes where parts(cause) >= parts(event) {
      throw violation(
        .hybridClockMonotonic,
        """
        \(name(cause)) happened before \(name(event)), so its timestamp must be smaller. It is \
        \(shown(cause)), and the later event's is \(shown(event)).
        """, events: [event, cause])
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
      throw violation(.hybridClockPhysicalPart, seen, events: [event])
    }
    if let maxAhead, physical - stamped.wall > maxAhead {
      throw violation(
        .boundedDrift,
        """
        \(name(event)) has timestamp \(shown(event)) while its wall clock reads \(stamped.wall). The \
        physical part may be at most \(maxAhead) ms ahead, because no two wall clocks differ by more.
        """, events: [event])
    }
    let sharing = (0..<event).count {
      events[$0].stamped.numbers[0] == physical && history.happenedBefore($0, event)
    }
    guard (0...sharing).contains(counter) else {
      throw violation(
        .hybridClockCounter,
        """
        \(name(event)) has timestamp \(shown(event)), but the counter must be between 0 and \(sharing), \
        the number of events that happened before it with the same physical part.
        """, events: [event])
    }
  }

  /// The student's `<` orders stamps by their physical part, then by their counter.
  func requireHybridOrders() throws {
    let sample = sample(16)
    let orders = try probe.orders(of: sample.map(stamp))
    for (row, first) in sample.enumerated() {
      for (column, second) in sample.enumerated() {
        let expected: CausalOrder =
          if parts(first) == parts(second) { .equal } else { parts(first) < parts(second) ? .before : .after }
        guard orders[row][column] != expected else { continue }
        throw violation(
          .hybridTimestampOrder,
          """
          The order of \(shown(first)) relative to \(shown(second)) must be `.\(expected)`, but your `<` \
          gives `.\(orders[row][column])`.
          """, events: [first, second])
      }
    }
  }

  /// Physical part and counter.
  private func parts(_ event: Int) -> (Int, Int) {
    (events[event].stamped.numbers[0], events[event].stamped.numbers[1])
  }

  private func shown(_ event: Int) -> String { "(\(parts(event).0), \(parts(event).1))" }
}
