import Checkers
import LabKit
import Runner
import WeekSupport
import Workloads

/// Users who place orders and cancel some of them, while the judge watches what becomes of each: at those who do the steps, and
/// in the log.
final class ChoreographyClients {
  /// How orders fare.
  struct Trouble {
    /// Of a hundred orders, so many are refused by somebody.
    var refusedPercent = 0
    /// Of a hundred orders, so many meet somebody who is slow.
    var slowPercent = 0
    /// Of a hundred orders, so many are cancelled by their users.
    var cancelledPercent = 0
    /// How often a step is put off that is to be undone.
    var mostTimesPutOff = 0
    /// Of a hundred orders, so many come with an event that the log has told before.
    var repeatsPercent = 10
    var restMilliseconds = 0...80
  }

  private enum End {
    case completed, cancelled
  }

  private struct Order {
    let id: String
    /// What was arranged with those who do the steps.
    var refused: SagaStep?
    var slow: (step: SagaStep, milliseconds: Int)?
    /// When its user cancels it, or has.
    var cancelledAtMilliseconds: Int?
    var isCancellationTold = false
    /// By the word of the services, in the log.
    var end: End?

    /// Whether it has to be completed, where nothing fails.
    var isWithoutTrouble: Bool {
      let isInTime =
        slow.map { $0.step == .shipping || $0.milliseconds <= ChoreographyBounds.patienceMilliseconds }
      return refused == nil && !isCancellationTold && isInTime ?? true
    }
  }

  /// Those who have a service of their own, in their order.
  private static let steps: [SagaStep] = [.payment, .inventory, .shipping]
  static let services = 5...7
  /// Longer than any run.
  private static let neverMilliseconds = 3_600_000

  let trial: Trial
  let run: ServiceRun
  var trouble = Trouble()
  private let feed: LogFeed
  private var rules: SagaRules
  private let isCalm: Bool
  private var orders: [Order] = []
  /// The events that the services have appended to the log.
  private var published: [StepEvent] = []
  private var nextAtMilliseconds = 0

  /// - Parameter isCalm: whether there are no faults.
  init(_ trial: Trial, isCalm: Bool) {
    self.trial = trial
    self.isCalm = isCalm
    feed = LogFeed(trial)
    // Whoever hears of a cancellation first blocks what nobody has asked for yet.
    rules = SagaRules(steps: Self.steps.map(\.description), pivot: Self.steps.count - 1, isCalm: false)
    run = ServiceRun(
      trial, service: Self.services.lowerBound, client: 2,
      answerMilliseconds: SagaBounds.answerMilliseconds, answered: .serviceAnswersInTime)
    trial.observe = { [unowned self] time, record in try observe(record, at: time / 1_000) }
    trial.register(self)
    if isCalm { trial.cancelHandOver() }
  }

  // MARK: Watching

  private func observe(_ record: TraceRecord, at milliseconds: Int) throws {
    switch record {
    case .delivered(let node, let sender, _, _) where Self.services.contains(sender):
      // The participant of n5 is n2, and so on.
      guard node != ServiceRun.log, node != sender - Self.steps.count else { return }
      throw Violation(
        .eachServicePerformsOnlyItsOwnStep,
        seen: """
          n\(sender) sent a message to n\(node). It may only talk to the log and to its own participant, \
          n\(sender - Self.steps.count).
          """,
        nodes: [NodeID(sender), NodeID(node)])
    case .output(_, let body):
      if let effect = try? SagaEffect(wireBytes: body) {
        try note(effect, at: milliseconds)
      } else if case .appended(let record, _)? = try? LogNews(wireBytes: body),
        let event = StepEvent(record)
      {
        try note(event)
      }
    case .started, .delivered, .timerFired, .requested, .sent, .timerSet, .timerCancelled, .persisted,
      .replied, .status, .log, .crashed, .paused, .resumed, .lost, .faultChanged, .continued, .weighed,
      .diskWeighed, .source:
      return
    }
  }

  private func note(_ effect: SagaEffect, at milliseconds: Int) throws {
    let action = effect.action
    do {
      try rules.note(
        SagaRules.Effect(effect.kind), step: Self.steps.firstIndex(of: action.step) ?? 0, saga: action.saga,
        order: action.order)
    } catch {
      throw blaming(action.step, error)
    }
    guard isCalm, action.step == .shipping, effect.kind == .begun,
      let cancelledAt = feed.appendedAtMilliseconds[StepEvent.cancelled(.order, order: action.order).value]
    else { return }
    let passed = milliseconds - cancelledAt
    guard passed > ChoreographyBounds.cancelMilliseconds else { return }
    throw blaming(
      .shipping,
      Violation(
        .orderCancelledInTimeIsNotShipped,
        seen: "The shipping step of \(action.order) started \(passed) ms after the user cancelled the order.",
        subjects: [Subject(.order, action.order)])
    )
  }

  /// An order ends with its last step, or when its first one is cancelled. Who tells of that must be right.
  private func note(_ event: StepEvent) throws {
    published.append(event)
    let end: End
    switch event {
    case .done(.shipping, _): end = .completed
    case .cancelled(.payment, _): end = .cancelled
    default: return
    }
    if case .violated(let violation) = rules.checkTold(completed: end == .completed, order: event.order) {
      throw blaming(event.step, violation.citing(.publishedOutcomesMatchTheSteps))
    }
    for place in orders.indices where orders[place].id == event.order { orders[place].end = end }
  }

  private func blaming(_ step: SagaStep, _ violation: Violation) -> Violation {
    var violation = violation
    violation.nodes = nodes(of: step)
    return violation
  }

  /// The student's service for a step, then its participant.
  private func nodes(of step: SagaStep) -> [NodeID] {
    [NodeID(step.participant.number + Self.steps.count), step.participant]
  }

  // MARK: Users

  func work(milliseconds: Int, untilServiceFalls: Bool = false) throws {
    try trial.driveClients(
      milliseconds: milliseconds,
      while: { !untilServiceFalls || Self.services.allSatisfy({ trial.isUp[$0] }) }
    ) { end in
      if trial.nowMilliseconds >= nextAtMilliseconds { begin() }
      try feed.step(milliseconds: trial.moment(before: end), also: cancelWhatIsDue)
    }
  }

  private func begin() {
    nextAtMilliseconds = trial.nowMilliseconds + trial.choices.next(in: trouble.restMilliseconds)
    var order = Order(id: "o\(orders.count + 1)")
    let (refusing, slow) = (
      trial.choices.element(of: Self.steps), trial.choices.element(of: Self.steps)
    )
    if trial.choices.next(in: 0...99) < trouble.refusedPercent { order.refused = refusing }
    // Well within what is waited for, or for ever; a parcel that leaves late must be waited for in any case.
    let short = trial.choices.next(in: 50...ChoreographyBounds.patienceMilliseconds - 200)
    let long = slow == .shipping ? short + ChoreographyBounds.patienceMilliseconds : Self.neverMilliseconds
    let isLong = trial.choices.chance(partsPerMillion: 400_000)
    if trial.choices.next(in: 0...99) < trouble.slowPercent { order.slow = (slow, isLong ? long : short) }
    let delay = trial.choices.next(in: 0...Swarm(trial).shape("cancellation-delay", 2_000, or: 0, 400))
    if trial.choices.next(in: 0...99) < trouble.cancelledPercent {
      order.cancelledAtMilliseconds = trial.nowMilliseconds + delay
    }
    let timesPutOff = trial.choices.next(in: 0...trouble.mostTimesPutOff)
    let (choice, place) = (trial.choices.next(in: 0...99), trial.choices.next(in: 0...999_999))
    guard trial.takes(.request) else { return }
    if choice < trouble.repeatsPercent, !feed.told.isEmpty { feed.add(feed.told[place % feed.told.count]) }
    if trial.isComposed, choice < 2 * trouble.repeatsPercent, !published.isEmpty {
      tell(published[place % published.count])
    }
    self.place(order, timesPutOff: timesPutOff)
  }

  private func place(_ order: Order, timesPutOff: Int = 0) {
    orders.append(order)
    trial.note(operation: order.refused == nil ? "order" : "refused-order")
    for step in Self.steps {
      var manner = Arrangement.Manner(refuses: order.refused == step)
      if let slow = order.slow, slow.step == step { manner.milliseconds = slow.milliseconds }
      if step.isCompensable { manner.timesPutOff = timesPutOff }
      guard manner != Arrangement.Manner() else { continue }
      trial.arrange(Arrangement(order: order.id, step: step, manner), at: step.participant.number)
    }
    tell(.done(.order, order: order.id))
  }

  private func cancelWhatIsDue() {
    for (place, order) in orders.enumerated() where !order.isCancellationTold {
      guard let time = order.cancelledAtMilliseconds, time <= trial.nowMilliseconds else { continue }
      orders[place].isCancellationTold = true
      trial.note(operation: "cancel")
      tell(.cancelled(.order, order: order.id))
    }
  }

  private func tell(_ event: StepEvent) {
    feed.add(.init(topic: event.step.topic, key: event.order, value: event.value))
  }

  /// Lets one of the services fall between any two effects, soon; often while it speaks to its participant.
  func strikeSomeService() {
    let service = trial.choices.next(in: Self.services)
    if trial.choices.chance(partsPerMillion: 500_000) {
      run.strike(
        service, at: .sent, to: service - Self.steps.count, occurrence: trial.choices.next(in: 1...4))
    } else {
      run.strike(
        service, at: trial.choices.element(of: [.persisted, .sent]),
        occurrence: trial.choices.next(in: 1...12))
    }
  }

  /// The users of some orders that are under way have waited long enough.
  func losePatience() {
    for (place, order) in orders.enumerated() where order.end == nil && !order.isCancellationTold {
      if trial.choices.chance(partsPerMillion: 500_000), trial.takes(.request) {
        orders[place].cancelledAtMilliseconds = trial.nowMilliseconds
      }
    }
  }

  // MARK: The end

  /// Lets faults end, and all orders with them; judges all.
  func closeInCalm(withinMilliseconds limit: Int = ChoreographyBounds.settleMilliseconds) throws {
    try trial.handOverIfPlanned()
    try trial.always {
      try run.endFaults()
      try settle(withinMilliseconds: limit)
      // Whoever orders now meets no trouble, whatever was before.
      let last = try placeTwoOrders(withinMilliseconds: limit)
      // What comes late changes nothing, and neither does what is read again.
      try trial.advance(milliseconds: 500)
      for service in Self.services { trial.crash(service) }
      try run.raiseTheFallen()
      try trial.advance(milliseconds: 1_000)
      try judgeOutcomes(from: isCalm ? 0 : last)
    }
  }

  /// Repeats events of old orders, which must change nothing, and places new orders, which must complete.
  func requireOldAndNewOrders() throws {
    let old = trial.sample(orders, each: 1) + orders.filter { $0.end == .cancelled }.suffix(2)
    for order in old {
      tell(.done(.order, order: order.id))
      // A cancellation that is repeated first would restore a lost tombstone.
      for step in Self.steps where published.contains(.done(step, order: order.id)) {
        tell(.done(step, order: order.id))
      }
      if trouble.cancelledPercent > 0, order.end == .completed { tell(.cancelled(.order, order: order.id)) }
    }
    try judgeOutcomes(from: placeTwoOrders(withinMilliseconds: ChoreographyBounds.settleMilliseconds))
  }

  /// Places two orders and waits for their end. Returns the index of the first.
  private func placeTwoOrders(withinMilliseconds limit: Int) throws -> Int {
    let first = orders.count
    for number in 1...2 { place(Order(id: "o\(first + number)")) }
    try settle(withinMilliseconds: limit)
    return first
  }

  /// Waits until the log tells of an end of each order.
  private func settle(withinMilliseconds limit: Int) throws {
    try feed.finish(withinMilliseconds: limit, also: cancelWhatIsDue)
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    while let open = orders.first(where: { $0.end == nil }) {
      guard trial.nowMilliseconds < end else { throw endless(open, limit) }
      try feed.step(milliseconds: 100, also: cancelWhatIsDue)
    }
  }

  private func judgeOutcomes(from first: Int) throws {
    for order in orders { try run.demand(rules.checkEnd(of: order.id), nodes: Array(Self.services)) }
    for order in orders[first...] where order.end == .cancelled && order.isWithoutTrouble {
      let firstCancellation = published.first { $0 == .cancelled($0.step, order: order.id) }
      throw Violation(
        .noSagaIsCancelledWithoutAReason,
        seen: """
          Order \(order.id) was cancelled, although its user did not cancel it and no participant refused \
          it. Wait at least \(ChoreographyBounds.patienceMilliseconds) ms for each step.
          """ + words(order.slow),
        subjects: [Subject(.order, order.id)], nodes: nodes(of: firstCancellation?.step ?? .payment))
    }
  }

  private func words(_ slow: (step: SagaStep, milliseconds: Int)?) -> Text {
    slow.map {
      $0.milliseconds == Self.neverMilliseconds
        ? " In this run, the \($0.step) step never finishes."
        : " In this run, the \($0.step) step takes \($0.milliseconds) ms."
    } ?? ""
  }

  private func endless(_ order: Order, _ limit: Int) -> Violation {
    let stuck = StuckStep(of: order.id, steps: Self.steps, published: published)
    return Violation(
      .everySagaEnds,
      expected: stuck.expected,
      seen: (isCalm
        ? "Order \(order.id) was neither completed nor cancelled within \(limit) ms of the last event."
        : "Order \(order.id) was neither completed nor cancelled within \(limit) ms of the last fault.")
          + """
           The log must show that its shipping is done or that its payment is cancelled. State of its \
          steps: \(rules.words(of: order.id)).
          """ + words(order.slow),
      subjects: [Subject(.order, order.id)], nodes: nodes(of: stuck.step))
  }
}
