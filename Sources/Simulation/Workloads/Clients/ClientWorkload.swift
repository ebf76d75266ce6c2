import LabKit
import Runner

/// What a client does after a reply.
package enum AfterReply {
  /// The operation has ended.
  case close
  /// The client waits on, and perhaps retries.
  case keepWaiting
}

/// A workload whose clients run on a `ClientPool`. It says which operation comes next, and what a client makes of a reply.
///
/// Every reply goes to the checker first, also one that no client is waiting for.
package protocol ClientWorkload: Workload {
  /// The type of its checker.
  associatedtype Checks: ReplyChecker

  /// The clients.
  var pool: ClientPool<Checks.Details> { get }
  /// Records and checks the replies.
  var checker: Checks { get }

  /// Gives a turn to a client that has rested and waits for nothing.
  func takeTurn(_ client: Int)
  /// Updates what a client knows, from a reply that it was waiting for. By default the operation just ends.
  func receive(_ reply: Checks.Reply, to attempt: Attempt<Checks.Details>) throws -> AfterReply
  /// Handles an open operation without an attempt at a running node. By default its client gives up.
  func retry(interrupted operation: ClientOperation<Checks.Details>)
  /// Handles an overdue attempt that the checker has excused. By default its client waits on.
  func retry(overdue attempt: Attempt<Checks.Details>)
  /// Lets time pass until a client can continue.
  func idle(withinMilliseconds limit: Int) throws
}

extension ClientWorkload {
  package var trial: Trial { pool.trial }

  package func takeTurn(_ client: Int) {}

  package func receive(_ reply: Checks.Reply, to attempt: Attempt<Checks.Details>) -> AfterReply { .close }

  package func retry(interrupted operation: ClientOperation<Checks.Details>) { pool.close(operation) }

  package func retry(overdue attempt: Attempt<Checks.Details>) {}

  package func idle(withinMilliseconds limit: Int) throws {
    let pool = pool
    try trial.idle(
      for: pool.clients.lazy.map { (pool.restsUntil[$0], pool.operation(of: $0) != nil) },
      withinMilliseconds: limit)
  }

  package func step(until end: Int) throws {
    giveTurns()
    try idle(withinMilliseconds: end - trial.nowMilliseconds)
    try handleEvents()
  }

  /// Gives a turn to each client that is ready.
  package func giveTurns() {
    let pool = pool
    for client in pool.clients where pool.isReady(client) { takeTurn(client) }
  }

  /// Handles the replies, crashes and timeouts so far.
  package func handleEvents() throws {
    for event in pool.takeEvents() {
      switch event {
      case .replied(let attempt): try handleReply(to: attempt)
      case .interrupted(let operation): retry(interrupted: operation)
      case .overdue(let attempt):
        try checker.check(overdue: attempt)
        retry(overdue: attempt)
      }
    }
  }

  /// Handles each reply where it stands in the trace. A checker needs that if it compares a reply with earlier outputs.
  package var repliesInTraceOrder: Invariant {
    Invariant(.outcomes) { [self] event in
      guard case .replied = event.kind else { return }
      for attempt in pool.takeReplies() { try handleReply(to: attempt) }
    }
  }

  /// Lets time pass until an operation has ended, and returns its reply; nil if its client gave up. No client gets a turn.
  package func awaitReply(to operation: ClientOperation<Checks.Details>) throws -> Checks.Reply? {
    while operation.isOpen {
      try trial.idle()
      try handleEvents()
    }
    return try operation.answeredAttempt?.reply()
  }

  /// Lets all open operations end. No client gets a turn.
  package func drain() throws {
    while !pool.openOperations.isEmpty {
      try trial.pass(milliseconds: 50, stopsOnReply: true)
      try handleEvents()
    }
  }

  private func handleReply(to replied: Attempt<Checks.Details>) throws {
    guard let reply: Checks.Reply = try replied.request.reply() else { preconditionFailure() }
    var attempt = replied
    attempt.isLate = !pool.awaits(attempt) || pool.losesReply()
    try checker.check(reply, to: attempt)
    guard !attempt.isLate, try receive(reply, to: attempt) == .close else { return }
    attempt.operation.answeredAttempt = attempt.request
    pool.close(attempt.operation)
  }
}
