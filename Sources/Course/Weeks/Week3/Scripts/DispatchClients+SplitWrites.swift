import LabKit
import Runner

extension DispatchClients {
  /// Sends poison parcels, and restarts the service between the writes with which it handles a reply from the carrier.
  /// Giving up on a parcel is too rare for random crashes to hit.
  func crashBetweenWritesOfRejections() throws {
    let usual = (refusedPercent, restMilliseconds)
    (refusedPercent, restMilliseconds) = (30, 100...300)
    let watch = trial.watch(Watch(.received, on: Self.service, peer: Self.carrier, maximumHits: 200)) {
      [unowned trial] hit, _ in
      let writes = hit.effects.indices.filter { if case .persist = hit.effects[$0] { true } else { false } }
      guard writes.count > 1, trial.takes(.fault) else { return }
      trial.applyFirst(trial.choices.element(of: Array(writes.dropFirst())))
      trial.commandAlways(.crash(node: hit.node))
      trial.commandAlways(.boot(node: hit.node))
    }
    try work(milliseconds: 3_000)
    trial.unwatch(watch)
    (refusedPercent, restMilliseconds) = usual
  }
}
