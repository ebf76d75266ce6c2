import Checkers
import LabKit
import Runner

/// Week 0's safety rules, for the requests that a customer has made.
struct CafeRules: Hashable, Sendable {
  /// To the client, in order.
  var requests: [CafeRequest] = []

  var items: [String] { requests.compactMap { if case .order(let item) = $0 { item } else { nil } } }

  /// Checks the number of orders that the server reports.
  func check(_ event: TraceEvent) throws(Violation) {
    guard event.node == CafeRun.server, case .status(let fields) = event.kind, fields[0] > items.count else {
      return
    }
    throw Violation(
      .processedOnce,
      seen: "n1 has processed \(fields[0]) orders, but the customer has placed only \(items.count).",
      subjects: Set(items).sorted().map { Subject(.order, $0) }, nodes: [NodeID(CafeRun.server)])
  }

  /// Checks the replies to all requests against the orders that the server lists after a restart.
  func check(_ replies: [CafeReply], orders: [String]) throws(Violation) {
    guard orders.sorted() == items.sorted() else {
      let miscounted = Set(items + orders).filter { item in
        items.count { $0 == item } != orders.count { $0 == item }
      }
      throw Violation(
        .processedOnce, seen: "The customer ordered \(items), but after a restart n1 lists \(orders).",
        subjects: miscounted.sorted().prefix(4).map { Subject(.order, $0) }, nodes: [NodeID(CafeRun.server)])
    }
    var unclaimed = Dictionary(uniqueKeysWithValues: zip(1..., orders))
    for (request, reply) in zip(requests, replies) {
      switch (request, reply) {
      case (.echo(let text), .echoed(let echo)) where text == echo: break
      case (.order(let item), .confirmed(let number)) where unclaimed[number] == item:
        unclaimed[number] = nil
      default:
        throw Violation(
          .matchingReply, seen: "n2 was asked \"\(request.text)\", and replied \"\(reply.text)\".",
          subjects: request.subjects, nodes: [NodeID(CafeRun.client), NodeID(CafeRun.server)])
      }
    }
  }
}
