import Checkers
import LabKit

/// Whether a log tells of every change of a service's state and of no other, in order for each key: what an outbox promises
/// (Kleppmann, "Designing Data-Intensive Applications", 2017, chapter 11).
public struct PublishedChanges: Sendable {
  public init() {}

  /// Judges a log.
  ///
  /// - Parameters:
  ///   - changes: for each key its events in the order of the changes, by the service's durable state.
  ///   - log: for each partition its records in order, as keys and events.
  public func check(changes: [String: [String]], log: [[(key: String, event: String)]]) -> Verdict {
    let published = Set(log.joined().map(\.event))
    var next: [String: Int] = [:]
    for (key, event) in log.joined() {
      let expected = changes[key] ?? []
      let position = next[key] ?? 0
      guard let place = expected.firstIndex(of: event) else {
        return .violated(
          Violation(
            .onlyPersistedChangesArePublished,
            seen: "The log contains \"\(event)\" (key \(key)). "
              + (expected.isEmpty
                ? "The service lists no order with that id."
                : "For that order, the service's list implies only \(words(expected))."),
            subjects: [Subject(.order, key)]))
      }
      // A relay that asks again publishes at least once.
      if place < position { continue }
      if place > position {
        guard published.contains(expected[position]) else {
          return .violated(
            Violation(
              .everyChangeIsPublished,
              seen: """
                The service lists order \(key), but \"\(expected[position])\" was never published, \
                although the later event \"\(event)\" was.
                """,
              subjects: [Subject(.order, key)]))
        }
        return .violated(
          Violation(
            .eventsArePublishedInOrderPerKey,
            seen: "The log has \"\(event)\" before \"\(expected[position])\", which happened first.",
            subjects: [Subject(.order, key)]))
      }
      next[key] = position + 1
    }
    for (key, expected) in changes.sorted(by: { $0.key < $1.key }) where next[key] ?? 0 < expected.count {
      let event = expected[next[key] ?? 0]
      return .violated(
        Violation(
          .everyChangeIsPublished,
          seen: event == OrderEvent.cancelled(id: key).value
            ? "The service lists order \(key) as cancelled, but \"\(event)\" was never published to the log."
            : "The service lists order \(key), but \"\(event)\" was never published to the log.",
          subjects: [Subject(.order, key)]))
    }
    return .holds
  }

  private func words(_ events: [String]) -> String { events.map { "\"\($0)\"" }.joined(separator: ", ") }
}
