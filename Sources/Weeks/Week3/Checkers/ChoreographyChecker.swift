import Checkers
import LabKit
import Runner
import Workloads

/// Compares the events that three services publish with what their participants have done.
final class ChoreographyChecker: RunChecker {
  enum Outcome {
    case completed, cancelled
  }

  struct Order {
    let id: String
    /// The step that its participant refuses.
    var refused: SagaStep?
    /// How many milliseconds its slow step takes.
    var slow: [SagaStep: Int] = [:]
    var isCancelledByUser: Bool = false
    /// Whether the shipping service has `recoveryMilliseconds` without a fault between the cancellation and the payment.
    var isCancelledEarly: Bool = false
    /// What the services have published.
    var outcome: Outcome?

    /// Whether it must complete if there are no faults.
    var mustComplete: Bool {
      let isTooSlow = slow.contains {
        $0.key != .shipping && $0.value > ChoreographyBounds.patienceMilliseconds
      }
      return refused == nil && !isCancelledByUser && !isTooSlow
    }
  }

  /// Long enough for a restarted service to get its partitions back, also under a new member name, and to read them.
  static let recoveryMilliseconds: Int = 6_000
  private static let steps: [SagaStep] = ChoreographyClients.steps

  let trial: Trial
  let isFaultFree: Bool
  var orders: [Order] = []
  /// The events that were appended to the log.
  private(set) var published: [StepEvent] = []
  /// By order, the other topic that its last event went to.
  private var wrongTopics: [String: (event: StepEvent, topic: String)] = [:]
  private let feed: LogFeed
  private var rules: SagaRules

  init(_ trial: Trial, feed: LogFeed, isFaultFree: Bool) {
    self.trial = trial
    self.feed = feed
    self.isFaultFree = isFaultFree
    // Even without faults, a service that sees a cancellation first blocks a step that was not requested yet.
    rules = SagaRules(steps: Self.steps.map(\.description), pivot: Self.steps.count - 1, isCalm: false)
  }

  func check(_ event: TraceEvent) throws {
    switch event.kind {
    case .received(let message) where ChoreographyClients.services.contains(message.from):
      let participant = message.from - Self.steps.count
      try require(
        message.to == NodeID.log.number || message.to == participant, .eachServicePerformsOnlyItsOwnStep,
        """
        n\(message.from) sent a message to n\(message.to). It may only talk to the log and to its own participant, \
        n\(participant).
        """, at: [message.from, message.to])
    case .output(let body):
      if let effect = try? SagaEffect(wireBytes: body) {
        try blaming(nodes(of: effect.action.step)) { try check(effect, at: event.milliseconds) }
      } else if case .appended(let record, let topic)? = try? LogNews(wireBytes: body),
        let appended = StepEvent(record)
      {
        try blaming(nodes(of: appended.step)) { try check(published: appended, in: topic) }
      }
    default: break
    }
  }

  private func check(_ effect: SagaEffect, at milliseconds: Int) throws {
    let action = effect.action
    try rules.note(
      SagaRules.Effect(effect.kind), step: Self.steps.firstIndex(of: action.step) ?? 0, saga: action.saga,
      order: action.order)
    guard action.step == .shipping, effect.kind == .begun,
      isFaultFree || orders.contains(where: { $0.id == action.order && $0.isCancelledEarly }),
      let cancelledAt = feed.appendedAtMilliseconds[StepEvent.cancelled(.order, order: action.order).value]
    else { return }
    let elapsed = milliseconds - cancelledAt
    try require(
      elapsed <= ChoreographyBounds.cancelMilliseconds, .orderCancelledInTimeIsNotShipped,
      "The shipping step of \(action.order) started \(elapsed) ms after the user cancelled the order.",
      about: [Subject(.order, action.order)])
  }

  /// An order ends when its last step is done, or its first one is cancelled.
  private func check(published event: StepEvent, in topic: String) throws {
    published.append(event)
    let outcome: Outcome
    switch event {
    case .done(.shipping, _): outcome = .completed
    case .cancelled(.payment, _): outcome = .cancelled
    default: return
    }
    try rules.checkTold(completed: outcome == .completed, order: event.order).citing(
      .publishedOutcomesMatchTheSteps
    ).get()
    guard topic == event.step.topic else {
      wrongTopics[event.order] = (event, topic)
      return
    }
    for index in orders.indices where orders[index].id == event.order { orders[index].outcome = outcome }
  }

  /// Requires each order's steps to be all done or all undone, and a reason for each cancellation from an index on.
  func checkOutcomes(faultFreeFrom first: Int) throws {
    for order in orders { try require(rules.checkEnd(of: order.id), at: Array(ChoreographyClients.services)) }
    for order in orders[first...] where order.outcome == .cancelled && order.mustComplete {
      let firstCancellation = published.first { $0 == .cancelled($0.step, order: order.id) }
      throw violation(
        .noSagaIsCancelledWithoutAReason,
        """
        Order \(order.id) was cancelled, although its user did not cancel it and no participant refused \
        it. Wait at least \(ChoreographyBounds.patienceMilliseconds) ms for each step.
        """ + ServiceWords.durations(order.slow), about: [Subject(.order, order.id)],
        at: nodes(of: firstCancellation?.step ?? .payment))
    }
  }

  func unfinished(_ order: Order, withinMilliseconds limit: Int) -> Violation {
    let stuck = StuckStep(of: order.id, steps: Self.steps, published: published)
    let missed: Text =
      isFaultFree
      ? "Order \(order.id) was neither completed nor cancelled within \(limit) ms of the last event."
      : "Order \(order.id) was neither completed nor cancelled within \(limit) ms of the last fault."
    let state: Text = """
       The log must show that its shipping is done or that its payment is cancelled. State of its \
      steps: \(rules.words(of: order.id)).
      """
    if let (event, topic) = wrongTopics[order.id] {
      return violation(
        .everySagaEnds,
        missed
          + " The event \"\(event.value)\" must be in the topic \(event.step.topic), but it is only in \(topic).",
        about: [Subject(.order, order.id)], at: nodes(of: event.step))
    }
    return violation(
      .everySagaEnds, missed + state + ServiceWords.durations(order.slow), expected: stuck.expected,
      about: [Subject(.order, order.id)], at: nodes(of: stuck.step))
  }

  /// The student's service for a step, then its participant.
  private func nodes(of step: SagaStep) -> [Int] {
    [step.participant.number + Self.steps.count, step.participant.number]
  }
}
