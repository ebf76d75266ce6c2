import LabKit
import Runner
import Workloads

extension CallerClients {
  /// Runs short phases with drawn settings and loads. Calls are in flight whenever the settings change or the caller restarts.
  func continueScript() throws {
    let swarm = Swarm(trial)
    if swarm.shapeHas("unreliable-links") || trial.hasLastingFaults {
      checker.areLinksOrdinary = false
      trial.setAllLinks(swarm.link())
    }
    if swarm.shapeHas("crowd", oneIn: 8) {
      load.burst = 300...300
      try work(rounds: 2)
    }
    for phase in 1...6 {
      load = Load(Swarm(trial, phase: phase), for: settings)
      try work(rounds: trial.choices.element(of: [1, 3, 15, 40])) {
        if trial.chance(percent: 10) { trial.jumpWallClock(of: Self.caller) }
      }
      if trial.chance(percent: 50) { try beginFailures() }
      if trial.chance(percent: 30) { try restartCaller() }
      try use(trial.chance(percent: 35) ? settings : BreakerSettings(Swarm(trial, phase: phase)))
      if Swarm(trial, phase: phase).shapeHas("approach-limit", oneIn: 8) { try approachLimit() }
    }
    if trial.hasLastingFaults { try endureLastingFaults(swarm) }
    try work(rounds: 15)
  }
}

extension BreakerSettings {
  /// The size of a failure rate's window; nil for the usual one.
  static func drawWindow(_ swarm: Swarm) -> Int? {
    swarm.shape("window", nil, or: swarm.shape("small-window", 2, in: 1...20), 3, 7, 12, 33, 101, 300)
  }

  /// Drawn settings. A failure rate is just below or above one that the window can hold, where rounding shows.
  init(_ swarm: Swarm, isShare: Bool? = nil) {
    let window = Self.drawWindow(swarm) ?? 10
    let least = swarm.shape("least", window, in: 1...window)
    let outcomes = swarm.shape("outcomes", window, or: least)
    let rate = swarm.trial.choices.next(in: 1...outcomes) * 100 / outcomes
    let percent = min(100, max(1, rate + swarm.shape("above", 0, or: 1, 1)))
    let slow = swarm.shape("slow", 200, in: 100...400)
    self.init(
      limit: isShare ?? swarm.shapeHas("share")
        ? .share(percent: percent, window: window, least: least)
        : .inARow(swarm.shape("in-a-row", 5, in: 1...70)),
      openMilliseconds: swarm.shape("open", 1_537, or: 45, 260, 999, 12_345, 150_001),
      probes: swarm.shape("probes", 1, in: 1...12),
      timeoutMilliseconds: swarm.shape("timeout", slow, or: slow - 30, 2 * slow + 37, 9 * slow),
      slowMilliseconds: slow)
  }
}

extension CallerClients.Load {
  /// A drawn load, whose failure rates lie on both sides of the limit.
  init(_ swarm: Swarm, for settings: BreakerSettings) {
    self.init(
      failsPercent: (sick: swarm.shape("sick", 80, or: 100), well: swarm.shape("well", 15, or: 0)),
      refusedPercent: swarm.shape("refusals", 10, or: 60),
      lateFailurePercent: swarm.shape("timeouts", 20, or: 0, 90),
      slowPercent: swarm.shape("slow-calls", 0, or: 0, 10, 40), burst: swarm.shape("burst", 1...5, or: 1...1),
      longRestPercent: swarm.shape("long-rests", 10, or: 50),
      quickMilliseconds: swarm.shape("quick", 0...60, or: nil),
      repeatsQuestions: swarm.shapeHas("repeated-questions"))
    guard case .share(let percent, let window, _) = settings.limit else { return }
    failsPercent = (sick: min(100, percent + 25), well: max(0, percent - 25))
    if window > 20 { burst = 1...12 }
  }
}
