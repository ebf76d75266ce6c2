import Checkers
import LabKit
import Localization
import Runner
import Workloads

/// `SagaRules` for `lab explore`, with one order.
private struct SagaMonitor: SafetyMonitor, Checker {
  private static let order: String = "o1"
  private static let start: PlannedRequest = PlannedRequest(
    SagaRequest.start(order: order), to: SagaClients.service, operation: 1)
  private static let question: PlannedRequest = PlannedRequest(
    SagaRequest.outcome(order: order), to: SagaClients.service, operation: 2, bound: nil)

  private var rules: SagaRules = SagaRules(isCalm: false)
  private var isAccepted: Bool = false
  private var isAsking: Bool = false
  private(set) var outcome: SagaReply?

  var requests: [PlannedRequest] { isAccepted && !isAsking ? [Self.start, Self.question] : [Self.start] }

  static func arranging(_ step: SagaStep, _ manner: Arrangement.Manner) -> PlannedRequest {
    PlannedRequest(
      Arrangement(order: order, step: step, manner), to: step.participant.number, client: 2,
      operation: 3 + step.rawValue)
  }

  mutating func note(request body: [UInt8], token: Token) {
    if token == Self.question.token { isAsking = true }
  }

  mutating func observe(_ event: TraceEvent) throws {
    try rules.observe(event)
    if case .crashed = event.kind { isAsking = false }
    if event.node == SagaClients.service, case .replied(let operation, let body) = event.kind {
      let reply = try SagaReply(wireBytes: body)
      guard operation == Self.question.token.operation else {
        isAccepted = isAccepted || reply == .started
        return
      }
      try blaming([SagaClients.service]) {
        try rules.check(reply, about: Self.order, isAccepted: isAccepted, earlier: outcome).get()
      }
      (isAsking, outcome) = (false, reply.isFinal ? reply : nil)
    }
  }

  /// A late message must not change an order whose end was reported.
  func endEvent() throws {
    if outcome != nil { try blaming([SagaClients.service], rules.checkEnd(of: Self.order).get) }
  }
}

extension Exploration {
  static let saga: Exploration = Exploration(
    program: "saga",
    plans: [
      sagaPlan("order", "one order, whose steps may time out", ending: .completed, [:]),
      sagaPlan(
        "refusal", "one order, which the inventory refuses", ending: .cancelled,
        [.inventory: .init(refuses: true)]),
      sagaPlan(
        "late-refusal", "shipping refuses the order, and the refund needs a retry", ending: .cancelled,
        [.shipping: .init(refuses: true), .payment: .init(timesPutOff: 1)]),
      sagaPlan(
        "confirmation", "one order, whose confirmation needs a retry", ending: .completed,
        [.confirmation: .init(timesPutOff: 1)]),
    ]
  ) { _, _ in SagaMonitor() }

  private static func sagaPlan(
    _ name: String, _ title: Text, ending: SagaReply, _ manners: KeyValuePairs<SagaStep, Arrangement.Manner>
  ) -> SearchPlan {
    var search = SearchPhase(
      [.requests: 2, .timeouts: 2, .crashes: 1],
      reaching: ending == .completed ? "a completed order" : "a cancelled order",
      where: { (saga: SagaMonitor) in saga.outcome == ending }, requests: \.requests)
    search.crashableNodes = [SagaClients.service]
    var plan = SearchPlan(name, title, members: 1, search)
    plan.setup = manners.map(SagaMonitor.arranging)
    return plan
  }
}
