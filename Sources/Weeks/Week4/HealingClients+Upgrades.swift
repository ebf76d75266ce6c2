import Checkers
import LabKit
import Runner

/// The operator, who asks for upgrades.
extension HealingClients {
  /// Asks for an upgrade, and lets clients come until it is done.
  func upgrade(to version: Int) throws {
    try trial.always {
      startUpgrade(to: version)
      try finishUpgrade(since: trial.nowMicroseconds)
    }
  }

  /// Does nothing if an instance is gone, because an upgrade needs all of them.
  func startUpgrade(to version: Int) {
    guard trial.lostNodes.isEmpty else { return }
    (self.version, upgradeRequest) = (version, sendUpgrade(to: version))
  }

  /// The operator asks again when the supervisor has restarted without replying.
  func retryUpgrade() {
    guard let (number, boot) = upgradeRequest, trial.replies[number] == nil, trial.isUp[Self.supervisor],
      trial.boots[Self.supervisor] != boot
    else { return }
    upgradeRequest = sendUpgrade(to: version)
  }

  /// Lets clients come until the operator has a reply.
  func finishUpgrade(since start: Int) throws {
    guard upgradeRequest != nil else { return }
    let isDone = try work(
      until: { upgradeRequest.flatMap { trial.replies[$0.number] } != nil },
      withinMilliseconds: HealingBounds.upgradeSeconds * 1_000 - (trial.nowMicroseconds - start) / 1_000)
    upgradeRequest = nil
    guard isDone else {
      let old = Self.instances.filter { status(of: $0).version < version }
      throw broken(
        .upgradeFinishes,
        "The upgrade to version \(version) must finish within \(HealingBounds.upgradeSeconds) s. "
          + (old.isEmpty
            ? "All instances run that version, but the supervisor has not replied to the operator."
            : "n\(old[0]) does not run that version yet."),
        old.first)
    }
    if let overlappingUpgrades { throw overlappingUpgrades }
  }

  /// The violation for instances that are down for an upgrade together.
  func overlap(of nodes: [Int], at time: Int) -> Violation {
    Violation(
      .oneUpgradeAtATime,
      seen: """
        At \(time / 1_000) ms, \(list(verbatim: nodes.map { "n\($0)" })) were down for an upgrade at the same \
        time. Wait until an instance reports the new version before you upgrade the next one.
        """, subjects: nodes.map { Subject(.member, NodeID($0)) },
      nodes: ([Self.supervisor] + nodes).map { NodeID($0) },
      witnesses: nodes.map { .event(node: NodeID($0), microseconds: time) })
  }

  private func sendUpgrade(to version: Int) -> (number: Int, boot: Int) {
    let number = trial.request(UpgradeRequest(to: version), to: Self.supervisor, client: 99, isStep: false)
    // A request to a supervisor that is down is lost, and a later boot repeats it.
    return (number, trial.boots[Self.supervisor])
  }
}
