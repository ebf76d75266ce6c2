import Checkers
import LabKit
import Runner
import WeekSupport

/// A customer's requests to the client, and the checks on the replies and on the server's orders.
final class CafeRun {
  static let server: Int = 1
  static let client: Int = 2
  private static let progressSeconds: Int = 15

  private static let progress: String = "No progress: a request gets no reply"
  private static let matching: String = "The reply matches the request"
  private static let once: String = "Each order is processed once"
  static let rules: [String: String] = [
    progress:
      "Once the link works and the server is up, the client replies to every request, with the reply that belongs to it.",
    matching:
      "An echo returns the same text. A confirmation has the position of its own order in the list of the server.",
    once:
      "The server processes each order exactly once, however often it is sent, and remembers it after a crash.",
  ]

  let trial: Trial
  private var requests: [(number: Int, request: CafeRequest)] = []
  private var items: [String] = []
  private var crashes: [Int] = []

  init(_ trial: Trial) throws {
    self.trial = trial
    try trial.start()
    trial.observe = { [unowned self] _, record in
      guard case .status(Self.server, let fields) = record, fields[0] > items.count else { return }
      throw violation(
        Self.once, "n1 has processed \(fields[0]) orders, but the customer has placed only \(items.count).")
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
        throw violation(Self.once, "The customer ordered \(items), but after a restart n1 lists \(orders).")
      }
      var unclaimed = Dictionary(uniqueKeysWithValues: zip(1..., orders))
      for (request, reply) in zip(requests.map(\.request), replies) {
        switch (request, reply) {
        case (.echo(let text), .echoed(let echo)) where text == echo: break
        case (.order(let item), .confirmed(let number)) where unclaimed[number] == item:
          unclaimed[number] = nil
        default:
          throw violation(Self.matching, "n2 was asked \"\(request.text)\", and replied \"\(reply.text)\".")
        }
      }
    }
  }

  private func reply(to number: Int, _ request: CafeRequest, from node: Int) throws -> CafeReply {
    _ = try trial.advance(
      until: { trial.replies[number] != nil }, withinMilliseconds: 1_000 * Self.progressSeconds)
    guard let body = trial.replies[number]?.body else {
      throw violation(
        Self.progress,
        "n\(node) has not replied to \"\(request.text)\" after \(Self.progressSeconds) s without faults.")
    }
    return try CafeReply(wireBytes: body)
  }

  private func violation(_ property: String, _ evidence: String) -> Violation {
    Violation(property: property, section: "contract", evidence: evidence)
  }
}
