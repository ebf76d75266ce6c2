import Checkers
import LabKit
import Runner
import Workloads

/// A customer's requests to the client, and the checks on the replies and on the server's orders.
final class CafeRun {
  static let server: Int = 1
  static let client: Int = 2
  private static let progressSeconds: Int = 15

  let trial: Trial
  private var requests: [(number: Int, request: CafeRequest)] = []
  private var rules: CafeRules = CafeRules()
  private var crashes: [Int] = []

  init(_ trial: Trial) throws {
    self.trial = trial
    try trial.start()
    trial.observe(.outcomes) { [unowned self] in try rules.check($0) }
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
    rules.requests.append(request)
    trial.note(operation: "request")
    _ = try trial.advance(until: { trial.replies[number] != nil }, withinMilliseconds: milliseconds)
  }

  /// Ends the faults, and checks every reply against what the server has on its disk.
  func finish() throws {
    try trial.always {
      try trial.endFaults(restart: restartServer)
      let replies = try requests.map { try reply(to: $0.number, $0.request, from: Self.client) }
      var orders: [String] = []
      if !rules.items.isEmpty {
        trial.crash(Self.server)
        try restartServer()
        let list = trial.request(CafeRequest.listOrders, to: Self.server, isStep: false)
        if case .orders(let listed) = try reply(to: list, .listOrders, from: Self.server) { orders = listed }
      }
      try rules.check(replies, orders: orders)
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
        subjects: request.subjects, nodes: [NodeID(node)])
    }
    return try CafeReply(wireBytes: body)
  }
}
