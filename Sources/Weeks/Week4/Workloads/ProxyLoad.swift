import LabKit
import Runner
import Workloads

/// The drawn shape of one phase of calls, scaled to the proxy's settings. Times are in milliseconds.
struct ProxyLoad {
  /// No call has more time.
  static let maxTimeLeft: Int = 8_000

  let services: [Int]
  let failurePercent: Int
  let failures: [Manner.Outcome]
  let latency: ClosedRange<Int>
  let timeLeft: ClosedRange<Int>
  let maxBurst: Int
  /// The longest rest after a burst, per call in it.
  let maxRest: Int

  init(_ swarm: Swarm, _ settings: ProxySettings) {
    let timeout = settings.attemptMilliseconds
    let ample = Self.maxTimeLeft / 2...Self.maxTimeLeft
    services = swarm.shape("services", [0, 1], or: [0], [1])
    failurePercent = swarm.shape("failure-rate", 30, or: 0, 10, 50, 70, 100)
    failures = swarm.shape("failures", [.fails, .isSilent, .isBusy], or: [.fails], [.isSilent], [.isBusy])
    latency = swarm.shape(
      "latency", 0...0, or: 0...timeout / 4, timeout / 2...timeout * 3 / 4, 0...2 * timeout)
    timeLeft = swarm.shape("time-left", ample, or: ample, 0...timeout, 0...min(6 * timeout, Self.maxTimeLeft))
    maxBurst = swarm.shape("burst", 1, or: 3, settings.permits + settings.places + 3)
    maxRest = timeout * swarm.shape("rest", 4, or: 1, 2, 16) / (4 * settings.permits) + 2
  }

  /// How a service handles each attempt of a call. The last one applies to all further attempts.
  func manners(_ trial: Trial) -> [(Manner.Outcome, milliseconds: Int)] {
    var outcomes: [Manner.Outcome] = []
    while outcomes.count < 4, trial.chance(percent: failurePercent) {
      outcomes.append(trial.choices.element(of: failures))
    }
    if failurePercent < 100 { outcomes.append(trial.chance(percent: 20) ? .refuses : .answers) }
    return outcomes.map { ($0, milliseconds: trial.choices.next(in: latency)) }
  }
}

extension ProxySettings {
  /// Drawn settings. The maximum backoff is sometimes below the first one.
  init(_ swarm: Swarm) {
    let backoff = swarm.shape("backoff", 100, or: 3, 37, 250, 900)
    self.init(
      attemptMilliseconds: swarm.shape("attempt", 300, or: 45, 133, 1_250), backoffMilliseconds: backoff,
      longestBackoffMilliseconds: swarm.shape("max-backoff", 2_000, or: backoff / 3, 3 * backoff),
      retryReserve: swarm.shape("reserve", 10, or: 0, 1, 2, 5, 60),
      retryPercent: swarm.shape("percent", 20, or: 0, 7, 35, 50, 100),
      permits: swarm.shape("permits", 8, or: 1, 2, 3, 5), places: swarm.shape("places", 16, or: 0, 1, 2, 5))
    if swarm.shapeHas("large-bulkhead", oneIn: 8) { (permits, places) = (70, 130) }
  }
}
