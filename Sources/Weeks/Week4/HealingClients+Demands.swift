import Checkers
import LabKit
import Runner

extension HealingClients {
  /// Waits until somebody is the primary, and a while longer, so that a supervisor knows who beats how.
  func begin() throws {
    try trial.always {
      let hasPrimary = try trial.advance(
        until: { !leaders.isEmpty }, withinMilliseconds: HealingBounds.failoverMilliseconds)
      guard hasPrimary else {
        throw broken(
          .clientGetsNumber.headed("No progress: no primary"),
          "All instances have been running for \(HealingBounds.failoverMilliseconds) ms, but none is the primary."
        )
      }
      try trial.advance(milliseconds: trial.choices.next(in: 2_000...4_000))
    }
    try work(milliseconds: 200)
  }

  /// Lets an instance fall, and demands that it is suspected in time.
  func letFall(_ node: Int, suspectedWithinMilliseconds limit: Int) throws {
    trial.crash(node)
    try trial.advance(milliseconds: 1)
    // A smaller run may have left out the fall.
    guard !trial.isUp[node] else { return }
    try trial.always {
      guard try trial.advance(until: { suspicions.isSuspected(node) }, withinMilliseconds: limit + 10) else {
        throw broken(
          .detectorCompleteness,
          "n\(node) crashed \(limit) ms ago, but the supervisor does not suspect it yet.", node)
      }
      let quantity: Text =
        limit >= 10_000
        ? "ms to suspect an instance with infrequent heartbeats"
        : "ms to suspect an instance with frequent heartbeats"
      try trial.measure(
        quantity,
        (suspicions.detectionTime(of: node) ?? 0) / 1_000, .atMost(limit),
        requirement: .detectionTime, subjects: [Subject(.member, NodeID(node))],
        nodes: [NodeID(Self.supervisor), NodeID(node)])
    }
  }

  /// Demands that an instance is trusted which has long been back.
  func requireTrust(in node: Int) throws {
    guard trial.isUp[node], suspicions.isSuspected(node) else { return }
    try trial.always {
      throw broken(
        .recoveredInstanceTrusted,
        """
        n\(node) restarted \(HealingBounds.detectionMilliseconds) ms ago, but the supervisor still \
        suspects it.
        """, node)
    }
  }

  /// The violation for an instance that sends heartbeats and is suspected all the time.
  func neverTrusted(_ node: Int, seconds: Int) -> Violation {
    broken(
      .recoveredInstanceTrusted,
      "n\(node) has been sending heartbeats for \(seconds) s, but the supervisor suspected it the whole time.",
      node)
  }

  /// Lets clients come until another instance is the primary, and a supervisor that has fallen come back.
  func workUntilAnotherLeads(than primary: Int) throws {
    func isOver() -> Bool { leaders.last.map { $0 != primary } ?? false }
    while !isOver() {
      _ = try work(
        until: { isOver() || !trial.isUp[Self.supervisor] },
        withinMilliseconds: HealingBounds.failoverMilliseconds)
      guard !trial.isUp[Self.supervisor] else { return }
      try work(milliseconds: 100)
      trial.boot(Self.supervisor)
    }
  }

  /// Lets the instance stand still to which the supervisor turns next, and the supervisor fall now and then as soon as it has.
  func hinderAppointment(after primary: Int) {
    let falls = trial.choices.chance(partsPerMillion: 500_000)
    var isDone = false
    for instance in Self.instances where instance != primary {
      let watch = Watch(.sent, on: Self.supervisor, peer: instance, maximumHits: trial.isComposed ? 200 : 1)
      trial.watch(watch) { [unowned trial] hit, effect in
        // A supervisor that pings sends other messages first.
        guard !isDone, case .send(_, let kind) = hit.effects[effect ?? 0],
          !trial.isComposed || TraceMessage.kind(in: kind) == "lead"
        else { return }
        isDone = true
        if falls {
          trial.applyFirst((effect ?? 0) + 1)
          trial.crash(Self.supervisor)
        }
        trial.command(.pause(node: instance))
      }
    }
  }

  func restartSupervisor() throws {
    try work(milliseconds: trial.choices.next(in: 50...1_500))
    trial.crash(Self.supervisor)
    try work(milliseconds: 100)
    trial.boot(Self.supervisor)
  }
}

extension Trial {
  /// Lets nothing through between two nodes.
  func separate(_ first: Int, _ second: Int) {
    command(.cut(from: first, to: second, true))
    command(.cut(from: second, to: first, true))
  }
}
