import Checkers
import LabKit
import Runner
import Workloads

/// What a service's clients ask for, and what they make of the replies. The extension runs them on a `OldClientPool`.
package protocol OldWorkload: AnyObject {
  associatedtype Details
  associatedtype Reply: WireValue

  var pool: OldClientPool<Details> { get }
  /// Gives a turn to a client that has rested and waits for nothing.
  func begin(_ client: Int)
  /// Records or checks a reply.
  func take(_ reply: Reply, at microseconds: Int, to request: OldSentRequest<Details>) throws
  /// Handles a request whose node crashed before it replied.
  func lose(_ request: OldSentRequest<Details>)
  /// Throws the violation for a request that a running node has not answered in time, unless that is excused.
  func timeOut(_ request: OldSentRequest<Details>) throws
  /// Lets time pass until a client can continue.
  func idle(withinMilliseconds limit: Int) throws
}

extension OldWorkload {
  package var trial: Trial { pool.trial }

  /// Boots all nodes.
  package func start() throws { try trial.start() }

  /// Lets the clients work for a time.
  package func work(milliseconds: Int) throws {
    try trial.driveClients(milliseconds: milliseconds) { try step(within: $0 - trial.nowMilliseconds) }
  }

  /// Gives the clients their turns, lets some time pass, and handles what happened.
  package func step(within limit: Int) throws {
    let (pool, now) = (pool, trial.nowMilliseconds)
    for client in pool.restsUntil.indices where now >= pool.restsUntil[client] && !pool.isWaiting[client] {
      begin(client)
    }
    try idle(withinMilliseconds: limit)
    try hear()
  }

  package func idle(withinMilliseconds limit: Int) throws {
    try trial.idle(for: zip(pool.restsUntil, pool.isWaiting).map { ($0, $1) }, withinMilliseconds: limit)
  }

  /// Handles the replies, crashes and timeouts so far.
  package func hear() throws {
    for (request, event) in pool.takeEvents() {
      switch event {
      case .replied(let body, let time):
        do { try take(Reply(wireBytes: body), at: time, to: request) } catch var violation as Violation {
          if violation.witnesses.isEmpty { violation.witnesses = [request.witness] }
          throw violation
        }
      case .lost: lose(request)
      case .overdue: try timeOut(request)
      }
    }
  }

  /// Lets time pass while some request in flight satisfies a condition. No client gets a turn.
  package func wait(for isAwaited: (OldSentRequest<Details>) -> Bool) throws {
    while pool.inFlight.contains(where: isAwaited) {
      try trial.idle()
      try hear()
    }
  }

  /// Lets all requests in flight end. No client gets a turn.
  package func drain() throws {
    while !pool.inFlight.isEmpty {
      try trial.pass(milliseconds: 50, stopsOnReply: true)
      try hear()
    }
  }
}
