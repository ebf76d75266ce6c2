import LabKit
import Localization
import Runner
import Workloads

extension ProxyClients {
  /// Of so many waits, all miss the lowest or the highest 30 % of their range about once in 10^10 times.
  private static let sampleSize: Int = 64

  /// Fails many calls in the same way several times. The waits before each retry must reach both ends of their range.
  static func requireFullJitter(_ trial: Trial) throws {
    let swarm = Swarm(trial)
    let backoff = swarm.shape("backoff", 500, in: 400...700)
    let settings = ProxySettings(
      backoffMilliseconds: backoff,
      longestBackoffMilliseconds: swarm.shape(
        "max-backoff", 32 * backoff, or: 11 * backoff + 1, 3 * backoff, 390),
      retryReserve: 400, permits: sampleSize)
    let clients = ProxyClients(trial, settings)
    try clients.start(testing: swarm.shape("tested-proxy", front, or: back))
    trial.cancelHandOver()
    let failure = swarm.shape("failure", Manner.Outcome.fails, or: .isBusy, .isSilent)
    let limits = (0..<5).map { min(settings.longestBackoffMilliseconds, backoff << $0) }
    let manners = (limits.map { _ in failure } + [.answers]).map { ($0, milliseconds: 0) }
    for _ in 0..<sampleSize {
      clients.ask(
        0, through: clients.testedRoute, within: 60_000, failure == .isBusy ? clients.repetition() : .freely,
        manners: manners)
    }
    try clients.settle(milliseconds: limits.reduce(3_000, +))
    for (index, limit) in limits.enumerated() {
      let timeout = failure == .isSilent ? settings.attemptMilliseconds : 0
      let waits = clients.rules.waits(beforeRetry: index + 1).map { max(0, $0 / 1_000 - timeout) }
      guard waits.count == sampleSize, let shortest = waits.min(), let longest = waits.max() else { continue }
      let isTooShort = longest < limit * 7 / 10 - 10
      guard isTooShort || shortest > limit * 3 / 10 + 40 else { continue }
      throw clients.broken(
        isTooShort ? .exponentialBackoff : .fullJitter,
        """
        The backoff before retry \(index + 1) must be drawn from 0 to \(limit) ms, but all \(waits.count) calls \
        waited between \(shortest) and \(longest) ms. \(failure.outageDescription).
        """, clients.directRoute[0])
    }
  }
}

extension Manner.Outcome {
  /// What a service did during an outage of this kind.
  var outageDescription: Text {
    switch self {
    case .isSilent: "The service ignored every attempt"
    case .isBusy: "The service replied busy to every attempt"
    default: "The service failed every attempt"
    }
  }
}
