import Checkers
import LabKit
import Runner

/// The client through which a checker asks running nodes about their state, when there are no faults.
package struct Prober: Checker {
  private let trial: Trial
  private let client: Int
  private let timeoutMilliseconds: Int
  private let requirement: Requirement

  /// Creates a client with a number of its own. A node that does not answer it in time breaks `requirement`.
  package init(_ trial: Trial, client: Int, timeoutMilliseconds: Int, citing requirement: Requirement) {
    self.trial = trial
    self.client = client
    self.timeoutMilliseconds = timeoutMilliseconds
    self.requirement = requirement
  }

  /// Sends a request, and waits for its reply.
  ///
  /// Until `deadline`, such as the end of a recovery period, the node may take longer than usual.
  package func ask<Reply: WireValue>(
    _ body: some WireValue, at node: Int, untilMilliseconds deadline: Int = 0
  ) throws -> Reply {
    let limit = max(timeoutMilliseconds, deadline - trial.nowMilliseconds)
    return try reply(to: trial.send(body, to: node, client: client), withinMilliseconds: limit)
  }

  /// Sends many requests at once, and waits for all replies.
  package func ask<Reply: WireValue>(each bodies: [some WireValue], at node: Int) throws -> [Reply] {
    let requests = bodies.map { trial.send($0, to: node, client: client) }
    return try requests.map { try reply(to: $0, withinMilliseconds: timeoutMilliseconds) }
  }

  private func reply<Reply: WireValue>(to request: SentRequest, withinMilliseconds limit: Int) throws -> Reply
  {
    if let reply: Reply = try request.awaitReply(withinMilliseconds: limit, stepMilliseconds: 1) {
      return reply
    }
    throw violation(
      requirement,
      "n\(request.node) must answer within \(limit) ms when there are no faults, but it did not.",
      at: [request.node])
  }
}
