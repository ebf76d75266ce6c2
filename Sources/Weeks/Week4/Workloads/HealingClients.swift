import LabKit
import Runner
import Workloads

/// Clients that each want one order number from the primary, and an operator that asks for upgrades.
final class HealingClients: ClientWorkload {
  static let store = 1
  static let supervisor = HealingBounds.instances.count + 2
  static let instances = HealingBounds.instances.map(\.number)
  static let restartable: [Int] = instances + [supervisor]
  /// A client that has no reply for so long asks another instance.
  private static let timeoutMicroseconds = 1_000_000
  private static let stepMilliseconds = 50

  let pool: ClientPool<NumberOrder>
  private(set) var checker: HealingChecker
  /// How many clients arrive in a step.
  var newcomers: Int = 1
  /// No client waits for longer.
  var patienceMilliseconds: Int = HealingBounds.failoverMilliseconds
  /// How soon after its faults the scenario requires numbers again.
  var recoveryMilliseconds: Int = HealingBounds.failoverMilliseconds
  /// A client's wait counts from this time at the earliest.
  var lastFaultMicroseconds: Int = 0
  /// Whether the audit requires a primary. The scenarios of the failure detector come before that.
  var testsFailover: Bool = true
  /// Whether the random phases ask for upgrades, which come last in the stage.
  var testsUpgrades: Bool = false
  /// Whether the audit counts false suspicions of instances that share a host.
  var testsSharedHosts: Bool = false
  private let startsUnevenly: Bool
  private var clientCount: Int = 0

  init(_ trial: Trial, startsUnevenly: Bool = false) {
    self.startsUnevenly = startsUnevenly
    pool = ClientPool(trial, clients: 0)
    checker = HealingChecker(pool)
  }

  var invariants: [Invariant] {
    let instances = Invariant(.everything) { [self] event in
      for operation in try checker.see(event) { operation.abandonAttempts() }
    }
    return [instances, repliesInTraceOrder]
  }

  /// The instances that claim to be the primary, the latest one last.
  var leaders: [Int] { checker.leaders }

  func start() throws { try startsUnevenly ? startUnevenly() : trial.start() }

  /// Checks the rest of the run as if it were a new one.
  func forgetHistory() { checker = HealingChecker(pool) }

  func step(until end: Int) throws {
    for _ in 0..<newcomers where trial.takes(.request) { addClient() }
    try serve()
  }

  func receive(_ reply: NumberReply, to attempt: Attempt<NumberOrder>) -> AfterReply {
    guard case .elsewhere = reply else { return .close }
    attempt.operation.abandonAttempts()
    return .keepWaiting
  }

  @discardableResult
  func addClient() -> ClientOperation<NumberOrder> {
    clientCount += 1
    return pool.open(
      NumberOrder(client: "c\(clientCount)", sinceMicroseconds: trial.nowMicroseconds), by: nil)
  }

  /// Lets some new clients ask one instance, and wait there.
  func ask(_ node: Int, clients count: Int) {
    for _ in 0..<count where trial.takes(.request) { ask(node, for: addClient()) }
  }

  /// Lets all waiting clients get their numbers. No new client arrives.
  func settle() throws {
    try trial.always { while !pool.openOperations.isEmpty { try serve() } }
  }

  private func serve() throws {
    retryUpgrade()
    let leaders = leaders
    for operation in pool.openOperations where !leaders.isEmpty {
      let waited = operation.awaitedAttempts.last.map { trial.nowMicroseconds - $0.callMicroseconds }
      if waited ?? .max > Self.timeoutMicroseconds { ask(trial.choices.element(of: leaders), for: operation) }
    }
    try trial.advance(milliseconds: Self.stepMilliseconds)
    try checker.requireNoWait(ofMilliseconds: patienceMilliseconds, since: lastFaultMicroseconds)
  }

  private func ask(_ node: Int, for operation: ClientOperation<NumberOrder>) {
    trial.note(operation: "get-number")
    operation.abandonAttempts()
    // At any moment until the next step.
    pool.send(
      NumberRequest(), to: node, for: operation,
      afterMicroseconds: trial.choices.next(in: 1...Self.stepMilliseconds * 1_000))
  }
}
