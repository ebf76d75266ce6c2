/// Tells a search when to drop all its guesses, because a wrong one can force a long chain of implausible moves.
///
/// The intervals grow while the search makes no progress, so it can still finish a long proof that there is no solution.
struct RestartSchedule {
  private static let minInterval: Int = 10

  private var interval: Int = minInterval
  private var retractions: Int = 0
  private var maxProgress: Int = 0

  mutating func countRetraction() { retractions += 1 }

  /// Whether to restart now. If so, the next interval begins.
  mutating func restarts(atProgress progress: Int) -> Bool {
    guard retractions > interval else { return false }
    retractions = 0
    interval = progress > maxProgress ? Self.minInterval : interval + interval / 4
    maxProgress = max(maxProgress, progress)
    return true
  }
}
