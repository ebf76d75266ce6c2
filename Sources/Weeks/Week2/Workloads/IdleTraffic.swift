import LabKit
import Localization
import Runner

/// Detects digests that differ although the records are equal, which makes replicas exchange those records forever.
struct IdleTraffic {
  /// Long enough for three rounds of anti-entropy.
  private static let windowMilliseconds: Int = 6_000

  private let trial: Trial
  private let baseline: Int

  /// Measures what the nodes send without any requests. Nil for a store without the digests of 2E, which 2F does not require.
  init?(_ trial: Trial) throws {
    self.trial = trial
    // Sending all records in every round is slow to simulate, so the first round decides.
    guard try Self.percentSent(in: trial, milliseconds: 2_000) < 100 else { return nil }
    baseline = try Self.percentSent(in: trial, milliseconds: Self.windowMilliseconds)
    guard trial.bytesSent.contains(where: { $0 > 0 }) else { return nil }
  }

  /// Waits for the replicas to converge, and requires that they then send about as little as before.
  func requireUnchanged() throws {
    try trial.advance(milliseconds: StoreBounds.agreementMilliseconds)
    try trial.measure(
      "% of a full copy sent in \(Self.windowMilliseconds / 1_000) s by idle nodes after the membership changes",
      Self.percentSent(in: trial, milliseconds: Self.windowMilliseconds),
      .atMost(2 * baseline + StoreBounds.exchangedPercent), requirement: .idleTraffic)
  }

  private static func percentSent(in trial: Trial, milliseconds: Int) throws -> Int {
    let before = trial.bytesSent.reduce(0, +)
    trial.weighMessages()
    try trial.advance(milliseconds: milliseconds)
    trial.command(.weighMessages(false))
    return (trial.bytesSent.reduce(0, +) - before) * 100 / ManyKeys.fullCopyBytes
  }
}
