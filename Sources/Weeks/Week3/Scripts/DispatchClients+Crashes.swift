import LabKit
import Runner

extension DispatchClients {
  /// Sends poison parcels, and restarts the service whenever it hands parcels over, so that the carrier's replies reach the
  /// next incarnation.
  func restartAfterEachAttempt() throws {
    let usual = poisonPercent
    (poisonPercent, checker.countsReceivedRejections) = (40, true)
    var nextMilliseconds = 0
    let watch = trial.watch(Watch(.sent, on: Self.service, peer: Self.carrier, maximumHits: 1_000)) {
      [unowned trial] hit, _ in
      // The previous attempts are answered by then, so that they do not pile up.
      guard trial.nowMilliseconds >= nextMilliseconds, trial.takesFault(.crash) else { return }
      nextMilliseconds = trial.nowMilliseconds + 50
      trial.applyFirst(hit.effects.count)
      trial.commandAlways(.crash(node: hit.node))
      trial.commandAlways(.boot(node: hit.node))
    }
    try work(milliseconds: 2_000)
    trial.unwatch(watch)
    (poisonPercent, checker.countsReceivedRejections) = (usual, false)
  }

  /// Sends poison parcels, and restarts the service between the writes with which it handles a reply from the carrier.
  /// Giving up on a parcel is too rare for random crashes to hit.
  func crashBetweenWritesOfRejections() throws {
    let usual = (poisonPercent, restMilliseconds)
    (poisonPercent, restMilliseconds) = (30, 100...300)
    let watch = trial.watch(Watch(.received, on: Self.service, peer: Self.carrier, maximumHits: 200)) {
      [unowned trial] hit, _ in
      let writes = hit.effects.indices.filter { if case .persist = hit.effects[$0] { true } else { false } }
      guard writes.count > 1, trial.takesFault(.crash) else { return }
      trial.applyFirst(trial.choices.element(of: Array(writes.dropFirst())))
      trial.commandAlways(.crash(node: hit.node))
      trial.commandAlways(.boot(node: hit.node))
    }
    try work(milliseconds: 3_000)
    trial.unwatch(watch)
    (poisonPercent, restMilliseconds) = usual
  }
}
