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
    try restartRelay(after: events, forMilliseconds: 3_000)
  }

  /// Requires the relay's progress to survive a restart for as long as it may take to publish an event.
  func requireDurableProgress() throws {
    try trial.pass(milliseconds: 1_000)
    let events = try checker.publishedEvents()
    // A relay may persist its progress in batches, and a few events may be only one.
    guard Set(events).count >= 20 else { return }
    try restartRelay(after: events, forMilliseconds: OrderBounds.publishMilliseconds)
  }

  private func restartRelay(after events: [String], forMilliseconds wait: Int) throws {
    trial.crash(Self.service)
    try trial.endCrashes()
    try trial.advance(milliseconds: wait)
    try checker.requireFewRepublished(of: events)
  }
}
