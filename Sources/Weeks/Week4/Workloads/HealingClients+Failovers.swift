import LabKit
import Runner
import WeekSupport
import Workloads

/// Failovers with a second fault. None delays a heartbeat, so a detector has no reason to slow down.
extension HealingClients {
  /// What else happens when the primary crashes.
  enum SecondFault: CaseIterable {
    case primaryRestarts, standbyCrashes, supervisorRestarts, commandsAreLost, successorRestarts,
      successorIsDeaf
  }

  /// Starts the cluster. One instance may start only after the first client has its number.
  func startUnevenly() throws {
    let late = Swarm(trial).shapeHas("late-instance") ? trial.choices.element(of: Self.instances) : nil
    try trial.always {
      trial.boot(trial.nodes.filter { $0 != late })
      try requireNumber(withinMilliseconds: HealingBounds.failoverMilliseconds)
    }
  }

  /// Crashes the primary together with a second fault, and requires a number in time.
  func failOver(with fault: SecondFault) throws {
    try trial.always {
      try trial.endCrashes()
      try trial.advance(milliseconds: trial.choices.next(in: 2_500...4_000))
    }
    guard let primary = leaders.last else { return }
    let standby = trial.choices.element(of: Self.instances.filter { $0 != primary })
    try trial.withoutHandOver {
      if trial.chance(percent: 30) { trial.jumpWallClock(of: Self.supervisor) }
      trial.crash(primary)
      var watches: [Int] = []
      switch fault {
      case .primaryRestarts:
        // It is back before any detector can suspect it, but is no longer the primary.
        try trial.advance(milliseconds: trial.choices.next(in: 1...250))
        trial.boot(primary)
      case .standbyCrashes: trial.crash(standby)
      case .supervisorRestarts:
        trial.crash(Self.supervisor)
        try trial.advance(milliseconds: trial.choices.next(in: 1...1_500))
        // No program can appoint a primary while its node is down, so shrinking must keep this restart.
        try trial.always { trial.boot(Self.supervisor) }
      case .commandsAreLost:
        for instance in Self.instances { trial.command(.cut(from: Self.supervisor, to: instance, true)) }
        try trial.advance(milliseconds: trial.choices.next(in: 500...3_000))
        trial.heal()
      case .successorRestarts:
        // The successor restarts at once, and so forgets its appointment.
        _ = try trial.advance(until: { leaders.contains { $0 != primary } }, withinMilliseconds: 6_000)
        if let successor = leaders.last {
          trial.crash(successor)
          trial.boot(successor)
        }
      case .successorIsDeaf:
        // Its heartbeats still arrive, so only the missing confirmation shows that it cannot take over.
        watches = onNextAppointment(after: primary) { [unowned trial] successor, _ in
          trial.command(.cut(from: Self.supervisor, to: successor, true))
        }
      }
      try requireNumber(withinMilliseconds: HealingBounds.failoverMilliseconds)
      for watch in watches { trial.unwatch(watch) }
      try trial.always { trial.heal() }
    }
    try work(milliseconds: 200)
  }

  /// Crashes the primary after a completed upgrade, and its successor during the next one.
  func failOverAroundUpgrade() throws {
    // Long enough for a detector to learn the heartbeats of a restarted instance.
    let learningMilliseconds = 4_000
    checker.isPlanned = false
    newcomers = 1
    try trial.always {
      trial.setAllLinks(LinkProfile())
      try trial.advance(milliseconds: learningMilliseconds)
      try crashPrimaryUntilReplaced()
      try trial.advance(milliseconds: learningMilliseconds)
      startUpgrade(to: checker.version + 1)
      try trial.advance(milliseconds: trial.choices.next(in: 50...400))
      try crashPrimaryUntilReplaced()
      try finishUpgrade(since: trial.nowMicroseconds)
    }
  }

  private func crashPrimaryUntilReplaced() throws {
    if let primary = leaders.last { trial.crash(primary) }
    try requireNumber(withinMilliseconds: HealingBounds.failoverMilliseconds)
    try trial.endCrashes()
  }
}
