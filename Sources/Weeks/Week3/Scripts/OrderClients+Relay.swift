import LabKit
import Runner
import Workloads

/// Watches the relay once it has published everything.
extension OrderClients {
  /// Requires the relay to become idle, and to stay so after a restart.
  func requireIdleRelay() throws {
    // A duplicate may be in flight, or due at the relay's next tick, when the last event reaches the log.
    try trial.advance(milliseconds: 1_000)
    let before = try checker.publishedEvents()
    try trial.advance(milliseconds: 3_000)
    let events = try checker.publishedEvents()
    try checker.requireIdleRelay(before: before, after: events)
    trial.crash(Self.service)
    try trial.endCrashes()
    // A relay may take as long to start over as to publish an event after a fault.
    let waitsLong = Swarm(trial).samples("late-restart-of-relay", oneIn: 4)
    try trial.advance(milliseconds: waitsLong ? OrderBounds.publishMilliseconds : 3_000)
    try checker.requireFewRepublished(of: events)
  }
}
