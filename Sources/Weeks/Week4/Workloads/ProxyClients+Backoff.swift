import LabKit
import Localization
import Runner
import Workloads

extension ProxyClients {
  /// Of so many waits, all miss the lowest or the highest 30 % of their range about once in 10^10 times.
  private static let sampleSize: Int = 64

  /// Drawn settings under which the backoff of many calls can be measured.
  static func backoffSettings(_ trial: Trial) -> ProxySettings {
    let swarm = Swarm(trial)
    let backoff = swarm.shape("backoff", 500, in: 400...700)
    return ProxySettings(
      backoffMilliseconds: backoff,
      longestBackoffMilliseconds: swarm.shape(
        "max-backoff", 32 * backoff, or: 11 * backoff + 1, 3 * backoff, 390),
      retryReserve: 400, permits: sampleSize)
  }

  /// Fails many calls in the same way several times, and checks their backoff.
  func failRepeatedly() throws {
    let swarm = Swarm(trial)
    let backoff = settings.backoffMilliseconds
    let failure = swarm.shape("failure", Manner.Outcome.fails, or: .isBusy, .isSilent)
    let limits = (0..<5).map { min(settings.longestBackoffMilliseconds, backoff << $0) }
    let manners = (limits.map { _ in failure } + [.answers]).map { ($0, milliseconds: 0) }
    for _ in 0..<Self.sampleSize {
      ask(
        0, through: testedRoute, within: 60_000, failure == .isBusy ? repetition() : .freely,
        manners: manners)
    }
    try settle(milliseconds: limits.reduce(3_000, +))
    try checker.requireFullJitter(
      ofCalls: Self.sampleSize, limits: limits, after: failure, at: directRoute[0])
  }
}
