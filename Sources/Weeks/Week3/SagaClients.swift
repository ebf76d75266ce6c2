import Checkers
import LabKit
import Runner
import WeekSupport
import Workloads

/// Clients who start orders and ask how they ended, while the judge watches what those who take part do.
final class SagaClients {
  /// How those who take part deal with orders.
  struct Trouble {
    /// Of a hundred orders, so many are refused by somebody.
    var refusedPercent = 0
    /// Of a hundred orders, so many meet somebody who is slow.
    var slowPercent = 0
    /// How often a step is put off that is to be undone, or to confirm.
    var mostTimesPutOff = 0
    /// Of a hundred orders, so many are started again later.
    var repeatsPercent = 10
    var restMilliseconds = 0...80
  }

  private struct Order {
    let id: String
    /// Who refuses it, and which step takes how long: what was arranged.
    let refused: SagaStep?
    let slow: [SagaStep: Int]
    var isAccepted = false
    var outcome: SagaReply?

    /// Whether its end is known. Whoever was not told that it has started asks again, so it does.
    var hasEnded: Bool { outcome == .completed || outcome == .cancelled }
  }

  static let service = 5
  /// An order that nobody starts.
  private static let unknown = "nothing"
  /// Step durations that, with the round trip, end just before a timeout of exactly the required wait.
  private static let nearLimit: ClosedRange<Int> =
    SagaBounds.patienceMilliseconds - 80...SagaBounds.patienceMilliseconds - 30

  let trial: Trial
  let run: ServiceRun
  var trouble = Trouble()
  private var rules: SagaRules
  let isCalm: Bool
  private var orders: [Order] = []
  private let questions: OldClientPool<SagaRequest>
  /// What is to be asked again: the service fell before it answered.
  private var unanswered: [SagaRequest] = []
  private var nextAtMilliseconds = 0

  /// - Parameter isCalm: whether there are no faults.
  init(_ trial: Trial, isCalm: Bool) {
    self.trial = trial
    self.isCalm = isCalm
    rules = SagaRules(isCalm: isCalm)
    questions = OldClientPool(trial, clients: 0, timeoutMilliseconds: SagaBounds.answerMilliseconds)
    run = ServiceRun(
      trial, service: Self.service, client: 2, answerMilliseconds: SagaBounds.answerMilliseconds,
      answered: .serviceAnswersInTime)
    trial.observe(.outcomes) { [unowned self] in try observe($0) }
    trial.register(self)
    if isCalm { trial.cancelHandOver() }
  }

  // MARK: Watching

  private func observe(_ event: TraceEvent) throws {
    if case .replied(let request, let body) = event.kind { return try hear(body, to: request) }
    try rules.observe(event)
  }

  // MARK: Clients

  func work(milliseconds: Int, untilServiceFalls: Bool = false) throws {
    try trial.driveClients(
      milliseconds: milliseconds, while: { !untilServiceFalls || trial.isUp[Self.service] }
    ) { end in
      if trial.nowMilliseconds >= nextAtMilliseconds { begin() }
      try step(milliseconds: trial.moment(before: end, wake: untilServiceFalls ? 0 : nextAtMilliseconds))
    }
  }

  /// Waits for answers, and starts nothing.
  func wait(milliseconds: Int, untilServiceFalls: Bool = false) throws {
    try trial.driveClients(
      milliseconds: milliseconds, while: { !untilServiceFalls || trial.isUp[Self.service] }
    ) { end in
      try step(milliseconds: trial.moment(before: end, wake: untilServiceFalls ? 0 : end))
    }
  }

  private func begin() {
    nextAtMilliseconds = trial.nowMilliseconds + trial.choices.next(in: trouble.restMilliseconds)
    let (choice, place) = (trial.choices.next(in: 0...99), trial.choices.next(in: 0...999_999))
    let isRefused = trial.choices.next(in: 0...99) < trouble.refusedPercent
    let refusing = trial.choices.element(of: SagaStep.allCases.dropLast())
    let isSlow = trial.choices.next(in: 0...99) < trouble.slowPercent
    let swarm = Swarm(trial)
    let slow = trial.choices.element(
      of: SagaStep.allCases.dropLast(swarm.shapeHas("slow-confirmation") ? 0 : 1))
    // Well within what is waited for, or far beyond; a parcel that leaves late must be waited for in any case.
    let isLong = trial.choices.chance(partsPerMillion: 600_000)
    let milliseconds =
      isLong
      ? trial.choices.next(in: slow.isCompensable ? 1_500...20_000 : 1_500...3_000)
      : trial.choices.next(
        in: swarm.shapeHas("steps-at-the-limit") ? Self.nearLimit : 50...SagaBounds.patienceMilliseconds - 200
      )
    // Each of them is within what is waited for, all together are not.
    let areAllSlow = trial.choices.chance(partsPerMillion: 300_000)
    let putOff = trial.choices.next(in: 0...trouble.mostTimesPutOff)
    guard trial.takes(.request) else { return }
    if choice < trouble.repeatsPercent, !orders.isEmpty {
      // Whatever is told of its end before is told after it.
      let id = orders[place % orders.count].id
      return [.outcome(order: id), .start(order: id), .outcome(order: id)].forEach { ask($0) }
    }
    let slowSteps: [SagaStep: Int] =
      if !isSlow { [:] } else if areAllSlow {
        [.payment: 400 + milliseconds % 400, .inventory: 700, .shipping: 600]
      } else { [slow: milliseconds] }
    start(refusedBy: isRefused ? refusing : nil, slow: slowSteps, timesPutOff: putOff)
    if choice >= 100 - trouble.repeatsPercent, let order = orders.last { ask(.start(order: order.id)) }
  }

  /// Starts an order, and arranges how it is dealt with.
  func start(refusedBy refused: SagaStep? = nil, slow: [SagaStep: Int] = [:], timesPutOff: Int = 0) {
    let order = Order(id: "o\(orders.count + 1)", refused: refused, slow: slow)
    orders.append(order)
    trial.note(operation: refused != nil ? "refused-order" : slow.isEmpty ? "order" : "slow-order")
    for step in SagaStep.allCases {
      var manner = Arrangement.Manner(refuses: refused == step, milliseconds: slow[step] ?? 0)
      if step.isCompensable || step == .confirmation { manner.timesPutOff = timesPutOff }
      guard manner != Arrangement.Manner() else { continue }
      trial.arrange(Arrangement(order: order.id, step: step, manner), at: step.participant.number)
    }
    ask(.start(order: order.id))
  }

  /// Asks how an order ended that nobody has started.
  func askForUnknown() { ask(.outcome(order: Self.unknown)) }

  private func ask(_ body: SagaRequest) {
    guard trial.isUp[Self.service] else { return unanswered.append(body) }
    questions.send(body, to: Self.service, by: nil, body)
  }

  private func step(milliseconds: Int) throws {
    try lookAfterQuestions()
    let again = unanswered
    unanswered = []
    for body in again { ask(body) }
    try trial.pass(milliseconds: milliseconds)
    try lookAfterQuestions()
  }

  /// An answer is judged where it stands in the trace, by what has been done until then.
  private func hear(_ reply: [UInt8], to request: Int) throws {
    if let question = questions.remove(request) {
      try take(SagaReply(wireBytes: reply), to: question.details)
    }
  }

  private func lookAfterQuestions() throws {
    for (question, event) in questions.takeEvents() {
      if case .lost = event { unanswered.append(question.details) }
      guard case .overdue = event else { continue }
      throw Violation(
        .serviceAnswersInTime,
        seen: """
          n\(Self.service) did not answer the request \"\(ServiceWords.words(question.details))\" within \
          \(SagaBounds.answerMilliseconds) ms, although it did not crash.
          """,
        subjects: question.subjects, nodes: [NodeID(Self.service)], witnesses: [question.witness])
    }
  }

  private func take(_ reply: SagaReply, to body: SagaRequest) throws {
    switch (body, reply) {
    case (.start(let id), .started):
      for place in orders.indices where orders[place].id == id { orders[place].isAccepted = true }
    case (.outcome(Self.unknown), .noSuchOrder): return
    case (.outcome(let id), .running), (.outcome(let id), .completed), (.outcome(let id), .cancelled),
      (.outcome(let id), .noSuchOrder):
      if id == Self.unknown { fallthrough }
      for place in orders.indices where orders[place].id == id {
        try run.demand(
          rules.check(reply, about: id, isAccepted: orders[place].isAccepted, earlier: orders[place].outcome))
        orders[place].outcome = reply
      }
    default:
      throw Violation(
        .answerFitsTheRequest,
        expected: body == .outcome(order: Self.unknown)
          ? "the reply `.noSuchOrder`, because that order was never started" : nil,
        seen: """
          n\(Self.service) answered the request \"\(ServiceWords.words(body))\" with \(ServiceWords.quoted(reply)), which \
          is not a valid reply to it.
          """,
        subjects: body.subjects, nodes: [NodeID(Self.service)])
    }
  }

  // MARK: Judging

  /// All have ended in time, each wholly or not at all.
  private func judgeTheEnd() throws {
    for order in Set(orders.map(\.id)).union(rules.orders).sorted() {
      try run.demand(rules.checkEnd(of: order))
    }
  }

  /// In a calm, whoever was not refused is completed, unless somebody was too slow.
  private func judgeOutcomes(from first: Int = 0) throws {
    for order in orders[first...] where order.outcome == .cancelled && order.refused == nil {
      guard order.slow.allSatisfy({ $0.key == .shipping || $0.value <= SagaBounds.patienceMilliseconds })
      else { continue }
      throw Violation(
        .noSagaIsCancelledWithoutAReason,
        seen: """
          Order \(order.id) was cancelled, although no participant refused it. Wait at least \
          \(SagaBounds.patienceMilliseconds) ms for each step.
          """ + words(order.slow),
        subjects: [Subject(.order, order.id)], nodes: [NodeID(Self.service)])
    }
  }

  /// Lets faults end, and all orders with them; judges all.
  func closeInCalm(withinMilliseconds limit: Int = SagaBounds.settleMilliseconds) throws {
    try trial.handOverIfPlanned()
    try trial.always {
      try run.endFaults()
      try awaitOutcomes(withinMilliseconds: limit)
      // What comes late changes nothing.
      try trial.advance(milliseconds: 500)
      try judgeTheEnd()
      if isCalm { try judgeOutcomes() }
      trial.crash(Self.service)
      try run.raiseTheFallen()
      for order in orders { ask(.outcome(order: order.id)) }
      try step(milliseconds: 500)
      try judgeTheEnd()
    }
  }

  /// Starts old orders again, which must change nothing, and new ones, which must complete.
  func requireOldAndNewOrders() throws {
    let old = trial.sample(orders, each: 2).map(\.id)
    let first = orders.count
    for id in old { ask(.start(order: id)) }
    askForUnknown()
    // A query must not create the saga.
    ask(.outcome(order: "o\(first + 1)"))
    try awaitReplies()
    start()
    start(slow: [.payment: 300])
    try awaitOutcomes(withinMilliseconds: SagaBounds.settleMilliseconds)
    for id in old { ask(.outcome(order: id)) }
    try awaitReplies()
    try judgeTheEnd()
    try judgeOutcomes(from: first)
  }

  /// Restarts the orchestrator during a saga, and watches only the participants, because a query could resume the saga.
  func requireRecoveryWithoutRequests() throws {
    start(slow: [.payment: 300])
    let order = orders[orders.count - 1]
    try awaitReplies()
    try trial.pass(milliseconds: 100)
    // The participants restart too, so that no late reply resumes it.
    try trial.restartForAudit(trial.nodes)
    let end = trial.nowMilliseconds + trial.timeLimit(SagaBounds.settleMilliseconds)
    while !rules.isSettled(order.id) {
      guard trial.nowMilliseconds < end else { throw endless(order, SagaBounds.settleMilliseconds) }
      try trial.pass(milliseconds: 100)
    }
  }

  func awaitReplies() throws {
    while !questions.inFlight.isEmpty { try step(milliseconds: 10) }
  }

  private func awaitOutcomes(withinMilliseconds limit: Int) throws {
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    while true {
      for order in orders where !order.hasEnded { ask(.outcome(order: order.id)) }
      try step(milliseconds: 100)
      guard let running = orders.first(where: { !$0.hasEnded }) else { return }
      guard trial.nowMilliseconds < end else { throw endless(running, limit) }
    }
  }

  private func words(_ slow: [SagaStep: Int]) -> Text {
    slow.sorted { $0.key < $1.key }.map { " In this run, the \($0.key) step takes \($0.value) ms." }.joined(
      by: "")
  }

  private func endless(_ order: Order, _ limit: Int) -> Violation {
    Violation(
      .everySagaEnds,
      seen: (isCalm
        ? "Order \(order.id) was neither completed nor cancelled within \(limit) ms of the start of the last order."
        : "Order \(order.id) was neither completed nor cancelled within \(limit) ms of the last fault.")
        + " State of its steps: \(rules.words(of: order.id))." + words(order.slow),
      subjects: [Subject(.order, order.id)], nodes: [NodeID(Self.service)])
  }
}

extension SagaRules.Effect {
  init(_ kind: SagaEffect.Kind) {
    switch kind {
    case .begun: self = .begun
    case .done: self = .done
    case .refused: self = .refused
    case .undone: self = .undone
    case .blocked: self = .blocked
    case .cannotBeUndone: self = .cannotBeUndone
    }
  }
}
