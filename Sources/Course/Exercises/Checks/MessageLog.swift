import LabKit
import Runner

/// Follows the messages in a trace that has their sizes, and knows which are still in flight.
final class MessageLog {
  enum Event {
    /// `followsPersist` says whether the same handler has persisted something before.
    case sent(LinkMessage, size: Int, followsPersist: Bool)
    case received(index: Int)
  }

  /// In the order in which they were sent. The checks know a message by its index here.
  private(set) var sent: [LinkMessage] = []
  private var indices: [LinkMessage: Int] = [:]
  /// By index, the copies in flight that no script has delivered or dropped.
  private var copies: [Int: Int] = [:]
  /// By index, the copies that a script has delivered or dropped, and whose records are still to come.
  private var steeredCopies: [Int: Int] = [:]
  /// By node, the latest handler that has persisted something.
  private var persistingHandlers: [Int: Int] = [:]

  func see(_ event: TraceEvent) -> Event? {
    switch event.kind {
    case .persisted: persistingHandlers[event.node] = event.handler
    case .sent(let message, let fate):
      if fate != .lost { copies[sent.count] = fate == .duplicated ? 2 : 1 }
      indices[message.id] = sent.count
      sent.append(message.id)
    case .weighed(let message, let size):
      return .sent(message.id, size: size, followsPersist: persistingHandlers[event.node] == event.handler)
    case .received(let message): return endCopy(of: message.id).map(Event.received)
    case .lost(let message): _ = endCopy(of: message.id)
    default: break
    }
    return nil
  }

  /// The indices of the messages in flight on some links, in order, and once per copy.
  func inFlight(on links: Set<Link>) -> [Int] {
    copies.filter { links.contains(Link(from: sent[$0.key].from, to: sent[$0.key].to)) }
      .flatMap { repeatElement($0.key, count: $0.value) }.sorted()
  }

  /// Notes that a script delivers or drops a copy.
  func takeCopy(of index: Int) {
    copies.decrement(index)
    steeredCopies[index, default: 0] += 1
  }

  func addCopy(of index: Int) { copies[index, default: 0] += 1 }

  /// Nil if there is no such message. A student's process may have written the trace.
  private func endCopy(of message: LinkMessage) -> Int? {
    guard let index = indices[message] else { return nil }
    if steeredCopies[index] != nil { steeredCopies.decrement(index) } else { copies.decrement(index) }
    return index
  }
}

/// One direction between two nodes.
struct Link: Hashable, Comparable {
  let from: Int
  let to: Int

  static func < (left: Link, right: Link) -> Bool { (left.from, left.to) < (right.from, right.to) }
}

extension [Int: Int] {
  /// Removes the entry when it reaches 0.
  fileprivate mutating func decrement(_ key: Int) { self[key] = self[key].flatMap { $0 > 1 ? $0 - 1 : nil } }
}
