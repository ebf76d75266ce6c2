import LabKit
import Localization
import Runner

/// `CafeRules` for `lab explore`.
private struct CafeMonitor: SafetyMonitor {
  /// Higher than the number of any request to the client.
  private static let listOperation: Int = 101

  private var rules: CafeRules = CafeRules()
  private var replies: [Int: CafeReply] = [:]
  private var isListDue: Bool = false

  var isAnswered: Bool { !replies.isEmpty && replies.count == rules.requests.count }
  private var orderedReplies: [CafeReply] { replies.sorted { $0.key < $1.key }.map(\.value) }

  /// The customer's next request and, once all are answered and the server has restarted, one for its list.
  func requests(from menu: [CafeRequest]) -> [PlannedRequest] {
    let next = PlannedRequest(
      menu[rules.requests.count % menu.count], to: CafeRun.client, operation: rules.requests.count + 1)
    guard isAnswered, isListDue else { return [next] }
    return [
      next,
      PlannedRequest(CafeRequest.listOrders, to: CafeRun.server, operation: Self.listOperation, bound: nil),
    ]
  }

  mutating func note(request body: [UInt8], token: Token) throws {
    if token.operation == Self.listOperation {
      isListDue = false
    } else {
      rules.requests.append(try CafeRequest(wireBytes: body))
    }
  }

  mutating func observe(_ event: TraceEvent) throws {
    try rules.check(event)
    if case .crashed = event.kind { isListDue = true }
    guard case .replied(let operation, let body) = event.kind else { return }
    let reply = try CafeReply(wireBytes: body)
    if operation != Self.listOperation {
      replies[operation] = reply
      if isAnswered, rules.items.isEmpty { try rules.check(orderedReplies, orders: []) }
    } else if isAnswered, case .orders(let orders) = reply {
      try rules.check(orderedReplies, orders: orders)
    }
  }
}

extension Exploration {
  static let echo: Exploration = cafe(
    "echo", "echo requests", [.echo("hello"), .echo("world")], [.requests: 2])
  static let retry: Exploration = cafe(
    "retry", "echo requests with retries", [.echo("hello"), .echo("world")],
    [.requests: 2, .timeouts: 2, .duplicates: 1])
  static let exactlyOnce: Exploration = cafe(
    "orders", "orders with retries, while the server may crash",
    [.order("tea"), .order("tea"), .order("cake")],
    [.requests: 2, .timeouts: 2, .crashes: 1, .duplicates: 1])

  private static func cafe(_ name: String, _ title: Text, _ menu: [CafeRequest], _ bounds: [SearchBound: Int])
    -> Exploration
  {
    var search = SearchPhase(
      bounds, reaching: "a reply to every request", where: \CafeMonitor.isAnswered,
      requests: { $0.requests(from: menu) })
    search.crashableNodes = [CafeRun.server]
    return Exploration(program: "cafe", spareNodes: 1, plans: [SearchPlan(name, title, members: 1, search)]) {
      _, _ in CafeMonitor()
    }
  }
}
