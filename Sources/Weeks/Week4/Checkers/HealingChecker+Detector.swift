import Checkers
import LabKit
import Runner
import Workloads

/// Checks of the failure detector.
extension HealingChecker {
  /// The violation for a cluster that starts without a primary.
  func noPrimary() -> Violation {
    violation(
      .clientGetsNumber.headed("No progress: no primary"),
      "All instances have been running for \(HealingBounds.failoverMilliseconds) ms, but none is the primary.",
      instance: nil)

  }

  /// A crashed instance must have been suspected in time.
  func requireSuspicion(of node: Int, withinMilliseconds limit: Int) throws {
    guard suspicions.isSuspected(node) else {
      throw violation(
        .detectorCompleteness,
        "n\(node) crashed \(limit) ms ago, but the supervisor does not suspect it yet.", instance: node)
    }
    let quantity: Text =
      limit >= 10_000
      ? "ms to suspect an instance with infrequent heartbeats"
      : "ms to suspect an instance with frequent heartbeats"
    try trial.measure(
      quantity,
      (suspicions.detectionTime(of: node) ?? 0) / 1_000, .atMost(limit),
      requirement: .detectionTime, subjects: [Subject(.member, NodeID(node))],
      nodes: [NodeID(HealingClients.supervisor), NodeID(node)])
  }

  /// An instance that restarted long ago must be trusted.
  func requireTrust(in node: Int) throws {
    guard trial.isUp[node], suspicions.isSuspected(node) else { return }
    try trial.always {
      throw violation(
        .recoveredInstanceTrusted,
        """
        n\(node) restarted \(HealingBounds.detectionMilliseconds) ms ago, but the supervisor still \
        suspects it.
        """, instance: node)
    }
  }

  /// The violation for an instance that sends heartbeats and is suspected all the time.
  func neverTrusted(_ node: Int, seconds: Int) -> Violation {
    violation(
      .recoveredInstanceTrusted,
      "n\(node) has been sending heartbeats for \(seconds) s, but the supervisor suspected it the whole time.",
      instance: node)
  }

  /// Since the learning period ended at `start`, hardly any running instance may have been suspected.
  func requireFewFalseSuspicions(since start: Int, slow: [Int]) throws {
    let suspected = suspicions.falselySuspected(since: start)
    // A suspicion that never ends counts only once.
    if let node = suspected.first(where: {
      suspicions.suspectedSince($0) ?? .max < start + 20_000_000
    }) {
      throw neverTrusted(node, seconds: 40)
    }
    if suspected.count > HealingBounds.falseSuspicions {
      let worst = Set(suspected).max { (times(suspected, $0), $1) < (times(suspected, $1), $0) } ?? 0
      let habit: Text =
        slow.contains(worst)
        ? seconds(HealingBounds.turnMilliseconds) : "\(HealingBounds.beatMilliseconds) ms"
      throw violation(
        .detectorAccuracy,
        """
        In a minute without crashes, the supervisor suspected n\(worst) \(times(suspected, worst)) times. \
        That instance sends a heartbeat every \(habit), and the supervisor had \
        \(HealingBounds.learningSeconds) s to learn this.
        """, instance: worst)
    }
    try trial.measure(
      "false suspicions per minute", suspected.count, .atMost(HealingBounds.falseSuspicions),
      requirement: .detectorAccuracy)
  }

  private func seconds(_ range: ClosedRange<Int>) -> Text {
    "\(range.lowerBound / 1_000) to \(range.upperBound / 1_000) s"
  }

  private func times(_ suspected: [Int], _ node: Int) -> Int { suspected.count { $0 == node } }

  /// A minute long after an interruption of `node` must have few false suspicions.
  func requireAccuracy(after node: Int, since start: Int) throws {
    if suspicions.suspectedSince(node) ?? .max < start {
      throw neverTrusted(node, seconds: 60)
    }
    try trial.measure(
      "false suspicions per minute", suspicions.falselySuspected(since: start).count,
      .atMost(HealingBounds.falseSuspicions), requirement: .detectorAccuracy,
      nodes: [NodeID(HealingClients.supervisor)])
  }
}
