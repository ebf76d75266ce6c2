import LabKit
import Runner
import Workloads

/// A service's clients: which requests are in flight, which were lost in a crash or are overdue, and who may send next.
///
/// Clients are counted from 0, and each waits for one request at a time. Any number of other requests belong to no client.
package final class OldClientPool<Details> {
  /// What became of a request. An overdue one stays in flight.
  package enum Event {
    case replied(body: [UInt8], microseconds: Int)
    case lost, overdue
  }

  package let trial: Trial
  /// By client, the millisecond before which it sends nothing.
  package var restsUntil: [Int]
  /// The requests without a reply, oldest first.
  package private(set) var inFlight: [OldSentRequest<Details>] = []
  /// Whether events come in the order of the replies' times instead of the clients' numbers.
  package var ordersByReplyTime: Bool = false
  private let timeoutMilliseconds: Int
  /// By client, whether it has a request in flight.
  package private(set) var isWaiting: [Bool]

  /// Creates clients that expect a running node to reply within a time.
  package init(_ trial: Trial, clients: Int, timeoutMilliseconds: Int) {
    self.trial = trial
    self.timeoutMilliseconds = timeoutMilliseconds
    restsUntil = Array(repeating: 0, count: clients)
    isWaiting = Array(repeating: false, count: clients)
  }

  /// The request that a client waits for.
  package func request(of client: Int) -> OldSentRequest<Details>? { inFlight.first { $0.client == client + 1 } }

  /// Keeps a client from sending for a random time.
  package func rest(_ client: Int, milliseconds: ClosedRange<Int>) {
    restsUntil[client] = trial.nowMilliseconds + trial.choices.next(in: milliseconds)
  }

  /// Sends a request. A client stops waiting for its previous one.
  @discardableResult
  package func send(_ body: some WireValue, to node: Int, by client: Int?, _ details: Details)
    -> OldSentRequest<Details>
  {
    if let client, isWaiting[client], let previous = request(of: client) { remove(previous.number) }
    if let client { isWaiting[client] = true }
    let request = trial.send(body, to: node, client: (client ?? restsUntil.count) + 1, details)
    inFlight.append(request)
    return request
  }

  /// Stops waiting for the request with a number.
  @discardableResult
  package func remove(_ number: Int) -> OldSentRequest<Details>? {
    guard let index = inFlight.firstIndex(where: { $0.number == number }) else { return nil }
    if inFlight[index].client <= isWaiting.count { isWaiting[inFlight[index].client - 1] = false }
    return inFlight.remove(at: index)
  }

  /// Returns what has happened to the requests in flight, and stops waiting for those that have ended.
  package func takeEvents() -> [(request: OldSentRequest<Details>, event: Event)] {
    var events: [(order: Int, request: OldSentRequest<Details>, event: Event)] = []
    for request in inFlight {
      let reply = trial.replies[request.number]
      let order = ordersByReplyTime ? reply?.timeMicroseconds ?? .max : request.client
      if reply != nil || trial.isInterrupted(request) {
        remove(request.number)
        events.append((order, request, reply.map { .replied(body: $1, microseconds: $0) } ?? .lost))
      } else if trial.nowMicroseconds - request.callMicroseconds > timeoutMilliseconds * 1_000 {
        events.append((order, request, .overdue))
      }
    }
    if events.count > 1 { events.sort { $0.order < $1.order } }
    return events.map { ($0.request, $0.event) }
  }
}
