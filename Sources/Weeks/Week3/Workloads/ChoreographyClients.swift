import LabKit
import Runner
import Workloads

/// Users who place orders and cancel some of them. They also arrange how the participants treat each order.
final class ChoreographyClients: Workload {
  /// What happens to orders.
  struct Mix {
    /// The percentage of orders that a participant refuses.
    var refusedPercent: Int = 0
    /// The percentage of orders with a slow step.
    var slowPercent: Int = 0
    /// The percentage of orders that their users cancel.
    var cancelledPercent: Int = 0
    /// How often a compensation may be answered with "not now".
    var maxPostponements: Int = 0
    /// The percentage of orders that come with a duplicate of an earlier event.
    var repeatsPercent: Int = 10
    var restMilliseconds: ClosedRange<Int> = 0...80
  }

  private typealias Order = ChoreographyChecker.Order

  /// The steps that have a service of their own, in order.
  static let steps: [SagaStep] = [.payment, .inventory, .shipping]
  static let services: ClosedRange<Int> = 5...7
  /// Longer than any run.
  static let neverMilliseconds: Int = 3_600_000

  let trial: Trial
  let roundMilliseconds: ClosedRange<Int> = 50...800
  var mix = Mix()
  /// How soon after the faults every order must have ended.
  var settleMilliseconds: Int = ChoreographyBounds.settleMilliseconds
  private let checker: ChoreographyChecker
  private let feed: LogFeed
  /// By index of order, the millisecond at which its user is going to cancel it.
  private var cancellations: [Int: Int] = [:]
  private var nextOrderMilliseconds: Int = 0

  init(_ trial: Trial, isFaultFree: Bool) {
    self.trial = trial
    feed = LogFeed(trial)
    checker = ChoreographyChecker(trial, feed: feed, isFaultFree: isFaultFree)
    if isFaultFree { trial.cancelHandOver() }
  }

  var invariants: [Invariant] { [Invariant(.everything, checker.check)] }

  // MARK: Users

  func step(until end: Int) throws {
    if trial.nowMilliseconds >= nextOrderMilliseconds { placeRandomOrder() }
    try feed.step(milliseconds: trial.moment(before: end), also: cancelDueOrders)
  }

  private func placeRandomOrder() {
    nextOrderMilliseconds = trial.nowMilliseconds + trial.choices.next(in: mix.restMilliseconds)
    var order = newOrder()
    let refusing = trial.choices.element(of: Self.steps)
    let slow = trial.choices.element(of: Self.steps)
    if trial.choices.next(in: 0...99) < mix.refusedPercent { order.refused = refusing }
    // A step ends well within the required wait, or never. Shipping must be waited for in any case.
    let short = trial.choices.next(in: 50...ChoreographyBounds.patienceMilliseconds - 200)
    let long = slow == .shipping ? short + ChoreographyBounds.patienceMilliseconds : Self.neverMilliseconds
    let isLong = trial.choices.chance(partsPerMillion: 400_000)
    if trial.choices.next(in: 0...99) < mix.slowPercent { order.slow = [slow: isLong ? long : short] }
    let delay = trial.choices.next(in: 0...Swarm(trial).shape("cancellation-delay", 2_000, or: 0, 400))
    let isCancelled = trial.choices.next(in: 0...99) < mix.cancelledPercent
    let postponements = trial.choices.next(in: 0...mix.maxPostponements)
    let choice = trial.choices.next(in: 0...99)
    let index = trial.choices.next(in: 0...999_999)
    guard trial.takes(.request) else { return }
    if choice < mix.repeatsPercent, !feed.appended.isEmpty {
      feed.add(feed.appended[index % feed.appended.count])
    }
    if Swarm(trial).shapeHas("repeated-step-events"), choice < 2 * mix.repeatsPercent,
      !checker.published.isEmpty
    {
      add(checker.published[index % checker.published.count])
    }
    if isCancelled { cancellations[checker.orders.count] = trial.nowMilliseconds + delay }
    place(order, postponements: postponements)
  }

  private func newOrder() -> Order { Order(id: "o\(checker.orders.count + 1)") }

  private func place(_ order: Order, postponements: Int = 0) {
    checker.orders.append(order)
    trial.note(operation: order.refused == nil ? "order" : "refused-order")
    for step in Self.steps {
      var manner = Arrangement.Manner(refuses: order.refused == step, milliseconds: order.slow[step] ?? 0)
      if step.isCompensable { manner.timesPutOff = postponements }
      guard manner != Arrangement.Manner() else { continue }
      trial.arrange(Arrangement(order: order.id, step: step, manner), at: step.participant.number)
    }
    add(.done(.order, order: order.id))
  }

  private func cancelDueOrders() {
    for index in cancellations.filter({ $0.value <= trial.nowMilliseconds }).keys.sorted() {
      cancellations[index] = nil
      checker.orders[index].isCancelledByUser = true
      trial.note(operation: "cancel")
      add(.cancelled(.order, order: checker.orders[index].id))
    }
  }

  private func add(_ event: StepEvent) {
    feed.add(.init(topic: event.step.topic, key: event.order, value: event.value))
  }

  /// Crashes one of the services soon, often while it sends to its participant.
  func planCrashOfService() {
    let service = trial.choices.next(in: Self.services)
    if trial.choices.chance(partsPerMillion: 500_000) {
      trial.planCrash(
        of: service, at: .sent, peer: service - Self.steps.count, occurrence: trial.choices.next(in: 1...4))
    } else {
      trial.planCrash(of: service, withinNext: 12, of: [.persisted, .sent])
    }
  }

  /// Lets users cancel about half of the orders in progress.
  func cancelSomeOrders() {
    for (index, order) in checker.orders.enumerated() where order.outcome == nil && !order.isCancelledByUser {
      if trial.choices.chance(partsPerMillion: 500_000), trial.takes(.request) {
        cancellations[index] = trial.nowMilliseconds
      }
    }
  }

  /// A script that crashes the shipping service while and after it reads cancellations. The payment service is down until
  /// long afterwards, so none of the orders can be ready for shipping before that.
  func crashAfterCancellations() throws {
    trial.cancelHandOver()
    let (payment, shipping) = (Self.services.lowerBound, Self.services.upperBound)
    try trial.always {
      try feed.step(milliseconds: 500)
      trial.crash(payment)
      for round in 0..<4 {
        var order = newOrder()
        (order.isCancelledByUser, order.isCancelledEarly) = (true, true)
        place(order)
        try feed.step(milliseconds: 300)
        if round.isMultiple(of: 2) {
          trial.planCrashBeforeLastWrite(of: shipping)
        } else {
          trial.planCrash(of: shipping)
        }
        add(.cancelled(.order, order: order.id))
        try feed.step(milliseconds: 400)
        trial.cancelPlannedCrashes()
        trial.crash(shipping)
        trial.boot(shipping)
      }
      try feed.step(milliseconds: ChoreographyChecker.recoveryMilliseconds)
    }
  }

  // MARK: Phases

  func makeNemesis() -> Nemesis {
    let services = Array(Self.services)
    let provided = Array(NodeID.log.number...SagaStep.shipping.participant.number)
    let nemesis = Nemesis(
      Swarm(trial),
      FaultTargets(crashable: services, crashableBetweenHandlers: provided, connected: Array(trial.nodes)))
    nemesis.preferredVictim = { [unowned self] in trial.choices.element(of: services) }
    // Six polling consumers make idle time expensive.
    nemesis.lasting.maxOutageSeconds = 60
    return nemesis
  }

  /// Every order must end in time, and new ones must complete. Neither late messages nor a restart may change an outcome.
  func requireGoals() throws {
    try settle(withinMilliseconds: settleMilliseconds)
    let firstNew = try placeTwoOrders(withinMilliseconds: settleMilliseconds)
    try trial.advance(milliseconds: 500)
    for service in Self.services { trial.crash(service) }
    try trial.endCrashes()
    try trial.advance(milliseconds: 1_000)
    try checker.checkOutcomes(faultFreeFrom: checker.isFaultFree ? 0 : firstNew)
  }

  /// Repeats events of old orders, which must change nothing, and places new orders, which must complete.
  func audit() throws {
    try trial.restartForAudit(trial.nodes)
    let old =
      trial.sample(checker.orders, each: 1) + checker.orders.filter { $0.outcome == .cancelled }.suffix(2)
    for order in old {
      add(.done(.order, order: order.id))
      // A cancellation that is repeated first would restore a lost tombstone.
      for step in Self.steps where checker.published.contains(.done(step, order: order.id)) {
        add(.done(step, order: order.id))
      }
      if mix.cancelledPercent > 0, order.outcome == .completed { add(.cancelled(.order, order: order.id)) }
    }
    try checker.checkOutcomes(
      faultFreeFrom: placeTwoOrders(withinMilliseconds: ChoreographyBounds.settleMilliseconds))
  }

  /// Places two orders and waits for their end. Returns the index of the first.
  private func placeTwoOrders(withinMilliseconds limit: Int) throws -> Int {
    let first = checker.orders.count
    for _ in 0..<2 { place(newOrder()) }
    try settle(withinMilliseconds: limit)
    return first
  }

  /// Waits until the log has an outcome of each order.
  private func settle(withinMilliseconds limit: Int) throws {
    try feed.finish(withinMilliseconds: limit, also: cancelDueOrders)
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    while let open = checker.orders.first(where: { $0.outcome == nil }) {
      guard trial.nowMilliseconds < end else { throw checker.unfinished(open, withinMilliseconds: limit) }
      try feed.step(milliseconds: 100, also: cancelDueOrders)
    }
  }
}
