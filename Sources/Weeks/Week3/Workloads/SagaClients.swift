import LabKit
import Runner
import Workloads

/// Clients that start orders and ask how they ended. They also arrange how the participants treat each order.
final class SagaClients: ClientWorkload {
  /// How the participants treat orders.
  struct Mix {
    /// The percentage of orders that a participant refuses.
    var refusedPercent: Int = 0
    /// The percentage of orders with a slow step.
    var slowPercent: Int = 0
    /// How often a compensation or a confirmation may be answered with "not now".
    var maxPostponements: Int = 0
    /// The percentage of orders that are started again later.
    var repeatsPercent: Int = 10
    var restMilliseconds: ClosedRange<Int> = 0...80
  }

  static let service: Int = 5
  /// Step durations that, with the round trip, end just before a timeout of exactly the required wait.
  private static let nearLimit: ClosedRange<Int> =
    SagaBounds.patienceMilliseconds - 80...SagaBounds.patienceMilliseconds - 30

  let pool: ClientPool<SagaRequest>
  let checker: SagaChecker
  let roundMilliseconds: ClosedRange<Int> = 50...800
  var mix = Mix()
  /// How soon after the faults every order must have ended.
  var settleMilliseconds: Int = SagaBounds.settleMilliseconds
  /// Whether the audit ends with a restart during a saga.
  var auditsResumption: Bool = false
  /// The requests to send once the service is running again.
  private var retries: [SagaRequest] = []
  private var nextOrderMilliseconds: Int = 0

  init(_ trial: Trial, isFaultFree: Bool) {
    pool = ClientPool(trial, clients: 0, timeoutMilliseconds: SagaBounds.answerMilliseconds)
    checker = SagaChecker(trial, isFaultFree: isFaultFree)
    if isFaultFree { trial.cancelHandOver() }
  }

  var invariants: [Invariant] { [repliesInTraceOrder, Invariant(.outcomes, checker.checkEffect)] }

  // MARK: Clients

  func step(until end: Int) throws {
    if trial.nowMilliseconds >= nextOrderMilliseconds { startRandomOrder() }
    try pass(until: end, wake: nextOrderMilliseconds)
  }

  /// Waits for replies, and starts no order.
  func wait(milliseconds: Int, untilCrashOf nodes: [Int] = []) throws {
    try trial.driveClients(
      milliseconds: milliseconds, while: { nodes.allSatisfy { trial.isUp[$0] } },
      step: { end in try pass(until: end, wake: end) })
  }

  private func startRandomOrder() {
    nextOrderMilliseconds = trial.nowMilliseconds + trial.choices.next(in: mix.restMilliseconds)
    let choice = trial.choices.next(in: 0...99)
    let index = trial.choices.next(in: 0...999_999)
    let isRefused = trial.choices.next(in: 0...99) < mix.refusedPercent
    let refusing = trial.choices.element(of: SagaStep.allCases.dropLast())
    let isSlow = trial.choices.next(in: 0...99) < mix.slowPercent
    let durations = drawDurations()
    let postponements = trial.choices.next(in: 0...mix.maxPostponements)
    guard trial.takes(.request) else { return }
    if choice < mix.repeatsPercent, !checker.orders.isEmpty {
      // A repeated start must not change the outcome.
      let id = checker.orders[index % checker.orders.count].id
      for request in [SagaRequest.outcome(order: id), .start(order: id), .outcome(order: id)] {
        send(request)
      }
      return
    }
    let id = startOrder(
      refusedBy: isRefused ? refusing : nil, slow: isSlow ? durations : [:], postponements: postponements)
    if choice >= 100 - mix.repeatsPercent { send(.start(order: id)) }
  }

  /// The slow steps of an order, in milliseconds.
  private func drawDurations() -> [SagaStep: Int] {
    let swarm = Swarm(trial)
    let step = trial.choices.element(
      of: SagaStep.allCases.dropLast(swarm.shapeHas("slow-confirmation") ? 0 : 1))
    // A step is within the required wait or far beyond it. One that cannot be undone must be waited for in any case.
    let long = step.isCompensable ? 1_500...20_000 : 1_500...3_000
    let short =
      swarm.shapeHas("steps-at-the-limit") ? Self.nearLimit : 50...SagaBounds.patienceMilliseconds - 200
    let milliseconds = trial.choices.next(in: trial.choices.chance(partsPerMillion: 600_000) ? long : short)
    guard trial.choices.chance(partsPerMillion: 300_000) else { return [step: milliseconds] }
    // Each of these is within the required wait, but their sum is not.
    return [.payment: 400 + milliseconds % 400, .inventory: 700, .shipping: 600]
  }

  /// Arranges how the participants treat a new order, starts it, and returns its id.
  @discardableResult
  func startOrder(refusedBy refused: SagaStep? = nil, slow: [SagaStep: Int] = [:], postponements: Int = 0)
    -> String
  {
    let id = checker.addOrder(isRefused: refused != nil, slow: slow)
    if refused != nil {
      trial.note(operation: "refused-order")
    } else {
      trial.note(operation: slow.isEmpty ? "order" : "slow-order")
    }
    for step in SagaStep.allCases {
      var manner = Arrangement.Manner(refuses: refused == step, milliseconds: slow[step] ?? 0)
      if step.isCompensable || step == .confirmation { manner.timesPutOff = postponements }
      guard manner != Arrangement.Manner() else { continue }
      trial.arrange(Arrangement(order: id, step: step, manner), at: step.participant.number)
    }
    send(.start(order: id))
    return id
  }

  /// Runs many orders, up to a hundred at a time, and lets a year pass. A service that forgets ended sagas then shows it.
  func runManyOrders() throws {
    let count = Swarm(trial).shape("newer-orders", 0, in: 0...Swarm.maxNewerRequests)
    guard count > 0 else { return }
    try trial.always { try awaitOutcomes(withinMilliseconds: settleMilliseconds) }
    trial.skipYear(at: [Self.service])
    for first in stride(from: 0, to: count, by: 100) where trial.takes(.request) {
      for _ in first..<min(first + 100, count) { startOrder() }
      try trial.always { try awaitOutcomes(withinMilliseconds: SagaBounds.settleMilliseconds) }
    }
  }

  /// A script in which the service must resume hundreds of sagas.
  func restartDuringManySagas() throws {
    trial.cancelHandOver()
    try trial.always { try restartDuringSagas(count: Swarm(trial).shape("open-sagas", 300, in: 2...300)) }
  }

  /// Restarts the service while a parcel is being shipped, and cuts off an earlier participant. A service that has not
  /// persisted the pivot repeats that step, times out, and compensates it.
  func restartAtPivot() throws {
    if trial.takes(.request) { startOrder(slow: [.shipping: 2_000]) }
    try wait(milliseconds: 500)
    trial.crash(Self.service)
    trial.isolate([SagaStep.payment.participant.number])
    try trial.endCrashes()
    try wait(milliseconds: 3_000)
  }

  func askForUnknownOrder() { send(.outcome(order: SagaChecker.unknownOrder)) }

  private func send(_ request: SagaRequest) {
    guard trial.isUp[Self.service] else { return retries.append(request) }
    pool.begin(request, sending: request, to: Self.service, by: nil)
  }

  func retry(interrupted operation: ClientOperation<SagaRequest>) {
    pool.close(operation)
    retries.append(operation.details)
  }

  private func pass(until end: Int, wake: Int) throws {
    // Short steps let a script see a planned crash soon.
    try pass(milliseconds: trial.moment(before: end, wake: trial.plannedCrashes.isEmpty ? wake : 0))
  }

  private func pass(milliseconds: Int) throws {
    try handleEvents()
    let due = retries
    retries = []
    for request in due { send(request) }
    try trial.pass(milliseconds: milliseconds)
    try handleEvents()
  }

  private func awaitReplies() throws {
    while !pool.openOperations.isEmpty { try pass(milliseconds: 10) }
  }

  private func awaitOutcomes(withinMilliseconds limit: Int) throws {
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    while true {
      for order in checker.orders where !order.hasEnded { send(.outcome(order: order.id)) }
      try pass(milliseconds: 100)
      guard let running = checker.orders.first(where: { !$0.hasEnded }) else { return }
      guard trial.nowMilliseconds < end else { throw checker.unfinished(running, withinMilliseconds: limit) }
    }
  }

  // MARK: Phases

  func makeNemesis() -> Nemesis {
    let nemesis = Nemesis(
      Swarm(trial),
      FaultTargets(
        crashable: [Self.service], crashableBetweenHandlers: Array(1...4), connected: Array(trial.nodes)))
    nemesis.preferredVictim = { Self.service }
    return nemesis
  }

  func continueScript() throws {
    // A script that starts its own orders has set no refusals or slow steps.
    if mix.refusedPercent == 0 {
      mix = Mix(refusedPercent: 25, slowPercent: 25, maxPostponements: 3, restMilliseconds: 0...200)
    }
    try injectFaults(rounds: 6)
  }

  /// Every order must end in time. Neither late messages nor a restart may change its outcome.
  func requireGoals() throws {
    try awaitOutcomes(withinMilliseconds: settleMilliseconds)
    try trial.advance(milliseconds: 500)
    try checker.requireAllOrNothing()
    if checker.isFaultFree { try checker.requireReasonsForCancellations() }
    trial.crash(Self.service)
    try trial.endCrashes()
    for order in checker.orders { send(.outcome(order: order.id)) }
    try pass(milliseconds: 500)
    try checker.requireAllOrNothing()
  }

  /// Starts old orders again, which must change nothing, and new ones, which must complete.
  func audit() throws {
    try awaitReplies()
    try trial.restartForAudit(trial.nodes)
    let old = trial.sample(checker.orders, each: 2).map(\.id)
    let oldCount = checker.orders.count
    for id in old { send(.start(order: id)) }
    askForUnknownOrder()
    // A query must not create the saga.
    send(.outcome(order: "o\(oldCount + 1)"))
    try awaitReplies()
    startOrder()
    startOrder(slow: [.payment: 300])
    try awaitOutcomes(withinMilliseconds: SagaBounds.settleMilliseconds)
    for id in old { send(.outcome(order: id)) }
    try awaitReplies()
    try checker.requireAllOrNothing()
    try checker.requireReasonsForCancellations(from: oldCount)
    if auditsResumption { try restartDuringSagas(count: 1) }
  }

  /// Watches only the participants after the restart, because a query could resume a saga.
  private func restartDuringSagas(count: Int) throws {
    for _ in 0..<count { startOrder(slow: [.payment: 300]) }
    try awaitReplies()
    try trial.pass(milliseconds: 100)
    // The participants restart too, so that no late reply resumes it.
    try trial.restartForAudit(trial.nodes)
    try checker.requireLatestOrdersToSettle(count)
  }
}
