import Checkers
import LabKit
import Runner
import WeekSupport

/// A customer's requests to the client, and the checks on the replies and on the server's orders.
final class CafeRun {
  static let server: Int = 1
  static let client: Int = 2
  private static let progressSeconds: Int = 15

  let trial: Trial
  private var requests: [(number: Int, request: CafeRequest)] = []
  private var items: [String] = []
  private var crashes: [Int] = []

  init(_ trial: Trial) throws {
    self.trial = trial
    try trial.start()
    trial.observe = { [unowned self] _, record in
      guard case .status(Self.server, let fields) = record, fields[0] > items.count else { return }
      throw Violation(
        .processedOnce,
        seen: "n1 has processed \(fields[0]) orders, but the customer has placed only \(items.count).",
        subjects: Set(items).sorted().map { Subject(.order, $0) }, nodes: [Self.server - 1])
    }
  }

  func loseMessages() { trial.setAllLinks(LinkProfile(lossPartsPerMillion: 300_000)) }

  /// Crashes the server between two effects of the next handler that persists something.
  func planCrash() { crashes.append(trial.strike(Self.server, occurrence: 1)) }

  func restartServer() throws { try trial.endCrashes(planned: crashes) }

  /// Gives the client a request, and waits for a while if there is no reply.
  func ask(_ request: CafeRequest, waiting milliseconds: Int = 400) throws {
    guard trial.takes(.request) else { return }
    let number = trial.request(request, to: Self.client, isStep: false)
    requests.append((number, request))
    if case .order(let item) = request { items.append(item) }
    trial.note(operation: "request")
    _ = try trial.advance(until: { trial.replies[number] != nil }, withinMilliseconds: milliseconds)
  }

  /// Ends the faults, and checks every reply against what the server has on its disk.
  func finish() throws {
    try trial.always {
      try trial.endFaults(restart: restartServer)
      let replies = try requests.map { try reply(to: $0.number, $0.request, from: Self.client) }
      var orders: [String] = []
      if !items.isEmpty {
        trial.crash(Self.server)
        try restartServer()
        let list = trial.request(CafeRequest.listOrders, to: Self.server, isStep: false)
        if case .orders(let listed) = try reply(to: list, .listOrders, from: Self.server) { orders = listed }
      }
      guard orders.sorted() == items.sorted() else {
        let miscounted = Set(items + orders).filter { item in
          items.count { $0 == item } != orders.count { $0 == item }
        }
        throw Violation(
          .processedOnce, seen: "The customer ordered \(items), but after a restart n1 lists \(orders).",
          subjects: miscounted.sorted().prefix(4).map { Subject(.order, $0) }, nodes: [Self.server - 1])
      }
      var unclaimed = Dictionary(uniqueKeysWithValues: zip(1..., orders))
      for (request, reply) in zip(requests.map(\.request), replies) {
        switch (request, reply) {
        case (.echo(let text), .echoed(let echo)) where text == echo: break
        case (.order(let item), .confirmed(let number)) where unclaimed[number] == item:
          unclaimed[number] = nil
        default:
          throw Violation(
            .matchingReply, seen: "n2 was asked \"\(request.text)\", and replied \"\(reply.text)\".",
            subjects: request.subjects, nodes: [Self.client - 1, Self.server - 1])
        }
      }
    }
  }

  private func reply(to number: Int, _ request: CafeRequest, from node: Int) throws -> CafeReply {
    _ = try trial.advance(
      until: { trial.replies[number] != nil }, withinMilliseconds: 1_000 * Self.progressSeconds)
    guard let body = trial.replies[number]?.body else {
      throw Violation(
        node == Self.server ? .ordersListed : .everyRequestAnswered,
        seen:
          "n\(node) has not replied to \"\(request.text)\" after \(Self.progressSeconds) s without faults.",
        subjects: request.subjects, nodes: [node - 1])
    }
    return try CafeReply(wireBytes: body)
  }
}
