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
    onNextAppointment(after: primary) { [unowned trial] instance, effect in
      if crashesSupervisor {
        trial.applyFirst(effect + 1)
        trial.crash(Self.supervisor)
      }
      trial.command(.pause(node: instance))
    }
  }

  /// Acts once, when the supervisor appoints another instance. `effect` is the index of that message in its handler.
  ///
  /// - Returns: The watches, for a script that must end them.
  @discardableResult
  func onNextAppointment(after primary: Int, _ action: @escaping (_ instance: Int, _ effect: Int) -> Void)
    -> [Int]
  {
    var isDone = false
    return Self.instances.filter { $0 != primary }.map { instance in
      trial.watch(Watch(.sent, on: Self.supervisor, peer: instance, maximumHits: 200)) { hit, effect in
        // A supervisor that pings sends other messages first.
        guard !isDone, case .send(_, let kind) = hit.effects[effect ?? 0],
          TraceMessage.kind(in: kind) == "lead"
        else { return }
        isDone = true
        action(instance, effect ?? 0)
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
