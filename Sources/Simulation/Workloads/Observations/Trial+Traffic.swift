import Checkers
import LabKit
import Runner

/// Checks which data is sent, by the sizes of the messages.
extension Trial {
  /// A message that a node has sent.
  package struct WeighedMessage {
    let sender: Int
    let receiver: Int
    let microseconds: Int
    /// Its encoded size.
    package let bytes: Int
  }

  /// The messages that the nodes send while `body` lets time pass.
  package func messages(sentDuring body: () throws -> Void) rethrows -> [WeighedMessage] {
    var messages: [WeighedMessage] = []
    func see(_ event: TraceEvent) {
      guard case .weighed(let message, let bytes) = event.kind else { return }
      messages.append(
        WeighedMessage(
          sender: message.from, receiver: message.to, microseconds: event.microseconds, bytes: bytes))
    }
    weighMessages()
    defer { command(.weighMessages(false)) }
    try observe(.everything, see, during: body)
    return messages
  }

  /// Requires that a value which has reached all of its nodes is not sent again and again.
  ///
  /// - Parameters:
  ///   - maxCopies: How many messages of the value's size each node may receive.
  ///   - body: Lets time pass. It returns false if something has justified sending the value again.
  package func require(
    _ value: LargeValue, resentAtMost maxCopies: Int, citing requirement: Requirement,
    during body: () throws -> Bool
  ) throws {
    let start = nowMilliseconds
    var isConclusive = false
    let copies = try messages { isConclusive = try body() }.filter { $0.bytes >= value.size }
    func count(_ node: Int) -> Int { copies.count { $0.receiver == node } }
    guard isConclusive, let node = nodes.max(by: { count($0) < count($1) }), count(node) > maxCopies else {
      return
    }
    let shown = copies.filter { $0.receiver == node }.suffix(2)
    throw Violation(
      requirement,
      seen: """
        The nodes already had \(value.name), which takes \(value.size) bytes. In the next \
        \(nowMilliseconds - start) ms, n\(node) was sent \(count(node)) more messages of at least that size. \
        The limit is \(maxCopies).
        """,
      subjects: value.subjects, nodes: shown.suffix(1).flatMap { [NodeID($0.sender), NodeID(node)] },
      witnesses: shown.map { .event(node: NodeID($0.sender), microseconds: $0.microseconds) })
  }
}
