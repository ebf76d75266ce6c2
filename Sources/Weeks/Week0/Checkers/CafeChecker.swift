import Checkers
import LabKit
import Runner
import Workloads

/// Applies `CafeRules` to a run, and requires its replies.
final class CafeChecker: RunChecker {
  private static let progressSeconds: Int = 15

  let trial: Trial
  private var rules = CafeRules()
  private var sent: [SentRequest] = []

  init(_ trial: Trial) { self.trial = trial }

  var hasOrders: Bool { !rules.items.isEmpty }

  func record(_ request: SentRequest, asking body: CafeRequest) {
    sent.append(request)
    rules.requests.append(body)
  }

  func check(_ event: TraceEvent) throws { try rules.check(event) }

  /// Waits for the reply to each of the customer's requests.
  func requireReplies() throws -> [CafeReply] { try zip(sent, rules.requests).map(reply) }

  /// `listing` is the request for the server's orders, in a stage that has orders.
  func requireListedOrders(_ listing: SentRequest?, matching replies: [CafeReply]) throws {
    var orders: [String] = []
    if let listing, case .orders(let listed) = try reply(to: listing, asking: .listOrders) { orders = listed }
    try rules.check(replies, orders: orders)
  }

  private func reply(to request: SentRequest, asking body: CafeRequest) throws -> CafeReply {
    if let reply: CafeReply = try request.awaitReply(withinMilliseconds: 1_000 * Self.progressSeconds) {
      return reply
    }
    throw violation(
      request.node == CafeRun.server ? .ordersListed : .everyRequestAnswered,
      "n\(request.node) has not replied to \"\(body.text)\" after \(Self.progressSeconds) s without faults.",
      about: body.subjects, at: [request.node])
  }
}
