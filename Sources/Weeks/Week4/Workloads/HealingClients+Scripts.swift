import Checkers
import LabKit
import Runner
import Workloads

extension HealingClients {
  /// Waits for a primary, and a while longer, so that the supervisor learns the heartbeat intervals.
  func awaitPrimary() throws {
    try trial.always {
      let hasPrimary = try trial.advance(
        until: { !leaders.isEmpty }, withinMilliseconds: HealingBounds.failoverMilliseconds)
      if !hasPrimary { throw checker.noPrimary() }
      try trial.advance(milliseconds: trial.choices.next(in: 2_000...4_000))
    }
    try work(milliseconds: 200)
  }

  /// Crashes an instance, and requires that it is suspected in time.
  func crash(_ node: Int, suspectedWithinMilliseconds limit: Int) throws {
    trial.crash(node)
    try trial.advance(milliseconds: 1)
    // A smaller run may have left out the crash.
    guard !trial.isUp[node] else { return }
    try trial.always {
      _ = try trial.advance(until: { checker.suspicions.isSuspected(node) }, withinMilliseconds: limit + 10)
      try checker.requireSuspicion(of: node, withinMilliseconds: limit)
    }
  }

  /// Lets clients come until another instance is the primary, and a supervisor that has crashed restart.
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

  /// Pauses the instance that the supervisor appoints next. In some runs, the supervisor crashes right then.
  func hinderAppointment(after primary: Int) {
    let crashesSupervisor = trial.choices.chance(partsPerMillion: 500_000)
    var isDone = false
    for instance in Self.instances where instance != primary {
      let watch = Watch(.sent, on: Self.supervisor, peer: instance, maximumHits: trial.isComposed ? 200 : 1)
      trial.watch(watch) { [unowned trial] hit, effect in
        // A supervisor that pings sends other messages first.
        guard !isDone, case .send(_, let kind) = hit.effects[effect ?? 0],
          !trial.isComposed || TraceMessage.kind(in: kind) == "lead"
        else { return }
        isDone = true
        if crashesSupervisor {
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
