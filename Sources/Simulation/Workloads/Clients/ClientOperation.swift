/// Something that a client wants done. Each request for it is an attempt.
///
/// It is a class, because generic code in another module copies structs slowly.
package final class ClientOperation<Details> {
  /// The workload's own record of it.
  package var details: Details
  /// The index of the client that waits for it; nil for an operation of a script.
  package let client: Int?
  /// The client's number in the trace.
  package let clientNumber: Int
  /// All attempts, oldest first.
  package internal(set) var attempts: [SentRequest] = []
  /// Whether its client is still waiting.
  package internal(set) var isOpen: Bool = true
  /// The attempt whose reply has ended it; nil if it is open, or if its client gave up.
  package internal(set) var answeredAttempt: SentRequest?
  /// The index of the oldest attempt whose reply the client would still use.
  var firstAwaited: Int = 0

  init(_ details: Details, client: Int?, clientNumber: Int) {
    self.details = details
    self.client = client
    self.clientNumber = clientNumber
  }

  /// The attempts whose reply the client would still use.
  package var awaitedAttempts: ArraySlice<SentRequest> { isOpen ? attempts[firstAwaited...] : [] }

  /// Makes the replies to all attempts so far late ones.
  package func abandonAttempts() { firstAwaited = attempts.count }
}

/// An attempt at an operation that has had its reply, or is overdue.
package struct Attempt<Details> {
  /// What it is an attempt at.
  package let operation: ClientOperation<Details>
  /// The request that was sent.
  package let request: SentRequest
  /// Whether the client does not use the reply: it has had another one, has given up, or has not received this one.
  package internal(set) var isLate: Bool = false

  /// The workload's record of the operation.
  package var details: Details { operation.details }

  /// The node that was asked.
  package var node: Int { request.node }

  /// When that node replied.
  package var replyMicroseconds: Int { request.replyMicroseconds ?? .max }
}
