import Checkers
import LabKit
import Runner

/// A request that was sent to a node, and its reply once that has come.
package final class SentRequest {
  /// Its number in the trace.
  package let number: Int
  /// The client's number in the trace, counted from 1.
  package let client: Int
  /// The node that receives it.
  package let node: Int
  /// How often that node had started when the request was sent.
  package let boot: Int
  /// When it was sent.
  package let sentMilliseconds: Int
  /// When it reaches the node.
  package let callMicroseconds: Int
  private unowned let trial: Trial

  fileprivate init(number: Int, client: Int, node: Int, delay: Int, in trial: Trial) {
    self.number = number
    self.client = client
    self.node = node
    self.trial = trial
    boot = trial.boots[node]
    sentMilliseconds = trial.nowMilliseconds
    callMicroseconds = trial.nowMicroseconds + delay
  }

  /// When the node replied; nil if it has not.
  package var replyMicroseconds: Int? { trial.replies[number]?.timeMicroseconds }

  /// Whether the node has replied.
  package var isAnswered: Bool { replyMicroseconds != nil }

  /// Whether the node has been down since the request was sent.
  ///
  /// A reply may still come: a request that was in flight during a restart reaches the restarted node.
  package var isInterrupted: Bool { !trial.isUp[node] || trial.boots[node] != boot }

  /// The request, for a failure screen to point at.
  package var witness: Violation.Witness {
    .operation(client: client, callMicroseconds: callMicroseconds, returnMicroseconds: nil)
  }

  /// The handler that received it, for a failure screen to point at.
  package var arrival: Violation.Witness { .event(node: NodeID(node), microseconds: callMicroseconds) }

  /// The reply; nil if none has come.
  package func reply<Reply: WireValue>(as type: Reply.Type = Reply.self) throws -> Reply? {
    try trial.replies[number].map { try Reply(wireBytes: $0.body) }
  }

  /// Lets time pass until the reply has come, and returns it; nil if it does not come in time.
  package func awaitReply<Reply: WireValue>(withinMilliseconds limit: Int, stepMilliseconds: Int = 10) throws
    -> Reply?
  {
    _ = try trial.advance(
      until: { isAnswered }, withinMilliseconds: limit, stepMilliseconds: stepMilliseconds)
    return try reply()
  }
}

extension Trial {
  /// When a client's request that is sent now arrives: after every reply so far, or a history would show the two as concurrent.
  package var nextInstant: Int { nowMicroseconds + 1 }

  /// Sends one request, which nothing retries. Clients use a `ClientPool` instead.
  ///
  /// - Parameter isStep: Whether shrinking may remove it.
  @discardableResult
  package func send(
    _ body: some WireValue, to node: Int, client: Int = 1, afterMicroseconds delay: Int = 0,
    isStep: Bool = false
  ) -> SentRequest {
    send(encoded: body.wireBytes, to: node, client: client, afterMicroseconds: delay, isStep: isStep)
  }

  func send(
    encoded body: [UInt8], to node: Int, client: Int, afterMicroseconds delay: Int, isStep: Bool = false
  ) -> SentRequest {
    let number = request(encoded: body, to: node, client: client, afterMicroseconds: delay, isStep: isStep)
    return SentRequest(number: number, client: client, node: node, delay: delay, in: self)
  }
}
