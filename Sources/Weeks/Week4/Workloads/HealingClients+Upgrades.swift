import Checkers
import LabKit
import Runner
import Workloads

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
    checker.version = version
    sendUpgrade()
  }

  /// The operator asks again when the supervisor has restarted without replying.
  func retryUpgrade() {
    guard let request = checker.upgradeRequest, !request.isAnswered, trial.isUp[Self.supervisor],
      request.isInterrupted
    else { return }
    sendUpgrade()
  }

  /// Lets clients come until the operator has a reply.
  func finishUpgrade(since start: Int) throws {
    guard checker.upgradeRequest != nil else { return }
    let isDone = try work(
      until: { checker.upgradeRequest?.isAnswered == true },
      withinMilliseconds: HealingBounds.upgradeSeconds * 1_000 - (trial.nowMicroseconds - start) / 1_000)
    checker.upgradeRequest = nil
    try checker.requireUpgrade(isDone: isDone)
  }

  /// A request to a supervisor that is down is lost, and is repeated after its restart.
  private func sendUpgrade() {
    checker.upgradeRequest = trial.send(UpgradeRequest(to: checker.version), to: Self.supervisor, client: 99)
  }
}
