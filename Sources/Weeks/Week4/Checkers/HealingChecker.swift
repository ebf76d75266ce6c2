import Checkers
import LabKit
import Runner
import Workloads

/// A client's request for an order number.
struct NumberOrder {
  let client: String
  let sinceMicroseconds: Int
}

/// Checks the primaries, the numbers that they issue and the upgrades, and records what the supervisor suspects.
final class HealingChecker: ReplyChecker {
  /// Whether there are no faults, so that an instance must finish every request that it has received.
  var isPlanned: Bool = false
  /// The version that the operator asked for last.
  var version: Int = 1
  /// The operator's request in flight.
  var upgradeRequest: SentRequest?
  private(set) var suspicions: SuspicionHistory = SuspicionHistory()
  private let pool: ClientPool<NumberOrder>
  private var versions: InstanceVersions = InstanceVersions()
  private var epochs: PrimaryEpochs = PrimaryEpochs()
  private var numbers: GivenNumbers = GivenNumbers()
  /// Reported when the upgrade ends, because a lost request explains more.
  private var overlappingUpgrades: Violation?
  /// The requests that have reached their node.
  private var receivedRequests: Set<Int> = []
  /// The instances that are down for an upgrade.
  private var upgrading: Set<Int> = []

  init(_ pool: ClientPool<NumberOrder>) { self.pool = pool }

  var trial: Trial { pool.trial }

  /// The instances that claim to be the primary, the latest one last.
  var leaders: [Int] {
    HealingClients.instances.filter { trial.isUp[$0] && status(of: $0).epoch > 0 }
      .sorted { status(of: $0).epoch < status(of: $1).epoch }
  }

  /// A violation by the supervisor, about an instance if there is one.
  func violation(_ requirement: Requirement, _ seen: Text, instance: Int?) -> Violation {
    let instances = instance.map { [$0] } ?? []
    return violation(
      requirement, seen, about: instances.map { Subject(.member, NodeID($0)) },
      at: [HealingClients.supervisor] + instances)
  }

  /// Checks an event, and returns the operations whose attempt will get no reply because of it.
  func see(_ event: TraceEvent) throws -> [ClientOperation<NumberOrder>] {
    let node = event.node
    let time = event.microseconds
    switch event.kind {
    case .started where node == HealingClients.supervisor: suspicions.restarted(at: time)
    case .started: suspicions.rose(node, at: time)
    case .crashed:
      suspicions.fell(node, at: time)
      upgrading.remove(node)
      return pool.openOperations.filter { $0.awaitedAttempts.last?.node == node }
    case .status(let fields) where HealingClients.instances.contains(node):
      return try see(InstanceStatus(fields: fields), of: node, at: time)
    case .output(let body) where node == HealingClients.supervisor:
      switch try Suspicion(wireBytes: body) {
      case .suspected(let node): suspicions.suspected(node.number, at: time)
      case .trusted(let node): suspicions.trusted(node.number, at: time)
      }
    case .requested(let request): receivedRequests.insert(request)
    case .replied(let request, _) where request == upgradeRequest?.number:
      try versions.requireAll(toRun: version)
    default: break
    }
    return []
  }

  func check(_ reply: NumberReply, to attempt: Attempt<NumberOrder>) throws {
    guard case .number(let number) = reply else { return }
    let epoch = status(of: attempt.node).epoch
    do {
      try numbers.give(
        number, to: attempt.details.client, by: attempt.node, epoch: epoch, at: attempt.replyMicroseconds)
    } catch { throw blamingSupervisor(error) }
  }

  /// A client asks another instance instead. `requireNoWait` limits its whole wait.
  func check(overdue attempt: Attempt<NumberOrder>) {}

  /// No client may have waited for longer than a limit, counted from `start` at the earliest.
  func requireNoWait(ofMilliseconds limit: Int, since start: Int) throws {
    guard let order = pool.openOperations.first?.details,
      trial.nowMicroseconds - max(order.sinceMicroseconds, start) > limit * 1_000
    else { return }
    let primary = leaders.last
    let reason: Text =
      primary.map { "n\($0) is the primary, but does not reply" } ?? "No instance is the primary"
    try trial.always {
      throw violation(
        isPlanned ? .upgradeKeepsPrimary : .clientGetsNumber,
        """
        \(order.client) has been waiting for a number for \((trial.nowMicroseconds - order.sinceMicroseconds) / 1_000) \
        ms. \(reason).
        """, instance: primary)
    }
  }

  /// An upgrade must have finished, one instance at a time.
  func requireUpgrade(isDone: Bool) throws {
    guard isDone else {
      let old = HealingClients.instances.filter { status(of: $0).version < version }
      throw violation(
        .upgradeFinishes,
        "The upgrade to version \(version) must finish within \(HealingBounds.upgradeSeconds) s. "
          + (old.isEmpty
            ? "All instances run that version, but the supervisor has not replied to the operator."
            : "n\(old[0]) does not run that version yet."),
        instance: old.first)
    }
    if let overlappingUpgrades { throw overlappingUpgrades }
  }

  private func status(of instance: Int) -> InstanceStatus { InstanceStatus(fields: trial.statuses[instance]) }

  private func see(_ status: InstanceStatus, of node: Int, at time: Int) throws -> [ClientOperation<
    NumberOrder
  >] {
    if isPlanned, status.epoch == 0, status.open > 0 { trial.reachSituation() }
    versions.record(status.version, of: node)
    if status.epoch > 0 { epochs.add(node, in: status.epoch, at: time) }
    // A shared epoch is wrong even if no number has been issued twice yet.
    if let violation = epochs.violation { throw blamingSupervisor(violation) }
    guard status.version == 0 else {
      if upgrading.remove(node) != nil { suspicions.rose(node, at: time) }
      return []
    }
    guard upgrading.insert(node).inserted else { return [] }
    suspicions.fell(node, at: time)
    // An instance that is being upgraded still replies to the requests that reach it later.
    let dropped = pool.openOperations.filter { operation in
      operation.awaitedAttempts.contains { $0.node == node && receivedRequests.contains($0.number) }
    }
    guard isPlanned else { return dropped }
    if let order = dropped.first?.details {
      throw violation(
        .upgradeDropsNoRequests,
        """
        The supervisor upgraded n\(node) while a request from \(order.client) was in flight there, so \
        that client will never get a reply.
        """, instance: node)
    }
    if upgrading.count > 1 {
      overlappingUpgrades = overlappingUpgrades ?? overlap(of: upgrading.sorted(), at: time)
    }
    return []
  }

  /// The violation for instances that are down for an upgrade together.
  private func overlap(of nodes: [Int], at time: Int) -> Violation {
    violation(
      .oneUpgradeAtATime,
      """
      At \(time / 1_000) ms, \(list(verbatim: nodes.map { "n\($0)" })) were down for an upgrade at the same \
      time. Wait until an instance reports the new version before you upgrade the next one.
      """, about: nodes.map { Subject(.member, NodeID($0)) }, at: [HealingClients.supervisor] + nodes,
      witnesses: nodes.map { .event(node: NodeID($0), microseconds: time) })
  }

  private func blamingSupervisor(_ found: Violation) -> Violation {
    var violation = found
    violation.nodes.insert(NodeID(HealingClients.supervisor), at: 0)
    return violation
  }
}
