import Checkers
import LabKit
import Runner
import Workloads

/// Compares the outcomes that an orchestrator reports with what the participants have done.
final class SagaChecker: ReplyChecker, ServiceChecker {
  struct Order {
    let id: String
    let isRefused: Bool
    /// How many milliseconds its slow steps take.
    let slow: [SagaStep: Int]
    /// Whether its start was acknowledged.
    var isAccepted: Bool = false
    /// What the orchestrator has reported last.
    var outcome: SagaReply?

    var hasEnded: Bool { outcome?.isFinal == true }
  }

  /// An order that no client starts.
  static let unknownOrder: String = "nothing"

  let trial: Trial
  let defaultNodes: [Int] = [SagaClients.service]
  let isFaultFree: Bool
  private(set) var orders: [Order] = []
  private var rules: SagaRules

  init(_ trial: Trial, isFaultFree: Bool) {
    self.trial = trial
    self.isFaultFree = isFaultFree
    rules = SagaRules(isCalm: isFaultFree)
  }

  /// Returns the new order's id.
  func addOrder(isRefused: Bool, slow: [SagaStep: Int]) -> String {
    let id = "o\(orders.count + 1)"
    orders.append(Order(id: id, isRefused: isRefused, slow: slow))
    return id
  }

  func checkEffect(_ event: TraceEvent) throws { try rules.observe(event) }

  func check(_ reply: SagaReply, to attempt: Attempt<SagaRequest>) throws {
    let request = attempt.details
    switch (request, reply) {
    case (.start(let id), .started):
      if let index = orders.firstIndex(where: { $0.id == id }) { orders[index].isAccepted = true }
    case (.outcome(Self.unknownOrder), .noSuchOrder): break
    case (.outcome(let id), _) where id != Self.unknownOrder && reply != .started:
      guard let index = orders.firstIndex(where: { $0.id == id }) else { return }
      try require(
        rules.check(reply, about: id, isAccepted: orders[index].isAccepted, earlier: orders[index].outcome))
      orders[index].outcome = reply
    default:
      throw invalidReply(
        ServiceWords.quoted(reply), to: ServiceWords.words(request), at: attempt.node,
        about: request.subjects,
        expected: request == .outcome(order: Self.unknownOrder)
          ? "the reply `.noSuchOrder`, because that order was never started" : nil)
    }
  }

  func check(overdue attempt: Attempt<SagaRequest>) throws {
    throw violation(
      .serviceAnswersInTime,
      """
      n\(attempt.node) did not answer the request \"\(ServiceWords.words(attempt.details))\" within \
      \(SagaBounds.answerMilliseconds) ms, although it did not crash.
      """, about: attempt.details.subjects, in: attempt.request)
  }

  /// Requires every order's steps to be all done, or all undone.
  func requireAllOrNothing() throws {
    for order in Set(orders.map(\.id)).union(rules.orders).sorted() { try require(rules.checkEnd(of: order)) }
  }

  /// Without faults, an order may be cancelled only if a step was refused or too slow. Checks the orders from an index on.
  func requireReasonsForCancellations(from first: Int = 0) throws {
    for order in orders[first...] where order.outcome == .cancelled {
      let isTooSlow = order.slow.contains {
        $0.key != .shipping && $0.value > SagaBounds.patienceMilliseconds
      }
      try require(
        order.isRefused || isTooSlow, .noSagaIsCancelledWithoutAReason,
        """
        Order \(order.id) was cancelled, although no participant refused it. Wait at least \
        \(SagaBounds.patienceMilliseconds) ms for each step.
        """ + ServiceWords.durations(order.slow), about: [Subject(.order, order.id)])
    }
  }

  /// Lets time pass until the participants have finished with the latest orders.
  func requireLatestOrdersToSettle(_ count: Int) throws {
    let limit = SagaBounds.settleMilliseconds
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    while let order = orders.suffix(count).first(where: { !rules.isSettled($0.id) }) {
      guard trial.nowMilliseconds < end else { throw unfinished(order, withinMilliseconds: limit) }
      try trial.pass(milliseconds: 100)
    }
  }

  func unfinished(_ order: Order, withinMilliseconds limit: Int) -> Violation {
    let missed: Text =
      isFaultFree
      ? "Order \(order.id) was neither completed nor cancelled within \(limit) ms of the start of the last order."
      : "Order \(order.id) was neither completed nor cancelled within \(limit) ms of the last fault."
    return violation(
      .everySagaEnds,
      missed + " State of its steps: \(rules.words(of: order.id))." + ServiceWords.durations(order.slow),
      about: [Subject(.order, order.id)])
  }
}
