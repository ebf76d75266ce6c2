import LabKit
import Runner

/// A service's clients: their operations, the attempts at each, and who may start another one.
///
/// Clients are counted from 0, and each waits for one operation at a time. Any number of operations belong to a script
/// instead. The pool keeps every attempt until its reply comes, however late that is.
package final class ClientPool<Details> {
  /// The order in which `takeEvents` reports what has happened since its last call.
  package enum EventOrder {
    case byClient, byReplyTime, byRequest
  }

  /// What became of an attempt or an operation.
  package enum Event {
    case replied(Attempt<Details>)
    /// An open operation has no attempt at a node that is still running. It is reported until that changes.
    case interrupted(ClientOperation<Details>)
    /// A running node has not answered an operation's latest attempt in time. It is reported until that changes.
    case overdue(Attempt<Details>)
  }

  /// The run.
  package let trial: Trial
  /// By client, the millisecond before which it starts no operation.
  package var restsUntil: [Int]
  /// The operations that a client or a script is waiting for, oldest first.
  package private(set) var openOperations: [ClientOperation<Details>] = []
  /// Decides whether the next awaited reply is lost on its way to the client.
  package var losesReply: () -> Bool = { false }
  private let timeoutMilliseconds: Int?
  private let order: EventOrder
  /// By client, the operation that it waits for.
  private var current: [ClientOperation<Details>?]
  /// By request number, the attempts whose reply has not been reported.
  private var unreported: [Int: Attempt<Details>] = [:]
  /// How many of the trial's replies were looked at.
  private var seenReplies: Int = 0

  /// Creates clients that expect a running node to reply within a time, if there is one.
  package init(_ trial: Trial, clients: Int, timeoutMilliseconds: Int? = nil, order: EventOrder = .byClient) {
    self.trial = trial
    self.timeoutMilliseconds = timeoutMilliseconds
    self.order = order
    restsUntil = Array(repeating: 0, count: clients)
    current = Array(repeating: nil, count: clients)
  }

  // MARK: Clients

  /// The clients' indices.
  package var clients: Range<Int> { current.indices }

  /// Adds a client, and returns its index.
  @discardableResult
  package func addClient() -> Int {
    restsUntil.append(0)
    current.append(nil)
    return current.count - 1
  }

  /// Removes the client that was added last. It must be waiting for nothing.
  package func removeLastClient() {
    let waiting = current.removeLast()
    precondition(waiting == nil)
    restsUntil.removeLast()
  }

  /// The operation that a client waits for.
  package func operation(of client: Int) -> ClientOperation<Details>? { current[client] }

  /// Whether a client has rested, and waits for nothing.
  package func isReady(_ client: Int) -> Bool {
    current[client] == nil && trial.nowMilliseconds >= restsUntil[client]
  }

  /// Keeps a client from starting an operation for a random time.
  package func rest(_ client: Int, milliseconds: ClosedRange<Int>) {
    restsUntil[client] = trial.nowMilliseconds + trial.choices.next(in: milliseconds)
  }

  // MARK: Operations

  /// Opens an operation, without an attempt yet. Its client gives up on the previous one.
  ///
  /// - Parameter number: The client's number in the trace, if that is not its index plus one.
  package func open(_ details: Details, by client: Int?, number: Int? = nil) -> ClientOperation<Details> {
    let operation = ClientOperation(
      details, client: client, clientNumber: number ?? (client ?? current.count) + 1)
    add(operation)
    return operation
  }

  /// Opens an operation, and makes its first attempt.
  @discardableResult
  package func begin(_ details: Details, sending body: some WireValue, to node: Int, by client: Int?)
    -> ClientOperation<Details>
  {
    let operation = open(details, by: client)
    send(body, to: node, for: operation)
    return operation
  }

  /// Makes an attempt. If the operation has ended, this is a duplicate, whose reply is late.
  ///
  /// Shrinking cannot remove an attempt: guard the whole operation with `takesRequest(about:)`.
  @discardableResult
  package func send(
    _ body: some WireValue, to node: Int, for operation: ClientOperation<Details>,
    afterMicroseconds delay: Int = 1
  ) -> SentRequest {
    send(encoded: body.wireBytes, to: node, for: operation, afterMicroseconds: delay)
  }

  /// The same for a request whose type `lab` does not know.
  @discardableResult
  package func send(
    encoded body: [UInt8], to node: Int, for operation: ClientOperation<Details>, afterMicroseconds delay: Int
  ) -> SentRequest {
    let request = trial.send(
      encoded: body, to: node, client: operation.clientNumber, afterMicroseconds: delay)
    operation.attempts.append(request)
    unreported[request.number] = Attempt(operation: operation, request: request)
    return request
  }

  /// Stops waiting for an operation, if that is still open.
  package func close(_ operation: ClientOperation<Details>) {
    guard operation.isOpen else { return }
    operation.isOpen = false
    openOperations.removeAll { $0 === operation }
    guard let client = operation.client else { return }
    precondition(current[client] === operation)
    current[client] = nil
  }

  /// Lets a client wait for an operation again that has ended, as if it had had no reply.
  package func reopen(_ operation: ClientOperation<Details>) {
    close(operation)
    operation.isOpen = true
    operation.abandonAttempts()
    add(operation)
  }

  private func add(_ operation: ClientOperation<Details>) {
    if let client = operation.client {
      if let previous = current[client] { close(previous) }
      current[client] = operation
    }
    openOperations.append(operation)
  }

  // MARK: Events

  /// The attempt with a request's number, unless its reply was reported.
  package func attempt(numbered number: Int) -> Attempt<Details>? { unreported[number] }

  /// The attempts whose reply has not been reported, oldest first.
  package var unansweredAttempts: [Attempt<Details>] { unreported.sorted { $0.key < $1.key }.map(\.value) }

  /// The attempts that have had their reply since the last call, in the order of those replies.
  func takeReplies() -> [Attempt<Details>] {
    defer { seenReplies = trial.answeredRequests.count }
    return trial.answeredRequests[seenReplies...].compactMap { unreported.removeValue(forKey: $0) }
  }

  /// The new replies, and the other open operations that need attention.
  func takeEvents() -> [Event] {
    let replies = takeReplies()
    var events = replies.map(Event.replied)
    for operation in openOperations
    where !replies.contains(where: { $0.operation === operation && awaits($0) }) {
      guard let latest = operation.awaitedAttempts.last, !latest.isInterrupted else {
        events.append(.interrupted(operation))
        continue
      }
      if let timeoutMilliseconds,
        trial.nowMicroseconds - latest.callMicroseconds > timeoutMilliseconds * 1_000
      {
        events.append(.overdue(Attempt(operation: operation, request: latest)))
      }
    }
    // The sort is stable, so the replies to one operation stay in the order of their times.
    if events.count > 1 { events.sort { rank(of: $0) < rank(of: $1) } }
    return events
  }

  /// Whether the client would use the reply to an attempt.
  func awaits(_ attempt: Attempt<Details>) -> Bool {
    attempt.operation.awaitedAttempts.first.map { $0.number <= attempt.request.number } ?? false
  }

  private func rank(of event: Event) -> (Int, Int) {
    let operation: ClientOperation<Details>
    let request: SentRequest?
    switch event {
    case .replied(let attempt), .overdue(let attempt):
      operation = attempt.operation
      request = attempt.request
    case .interrupted(let interrupted):
      operation = interrupted
      request = interrupted.attempts.last
    }
    return switch order {
    case .byClient: (operation.clientNumber, operation.attempts.first?.number ?? .max)
    case .byReplyTime: (request?.replyMicroseconds ?? .max, request?.number ?? .max)
    case .byRequest: (request?.number ?? .max, 0)
    }
  }
}
