import LabKit

/// Blocks calls to a failing service. Stage 4A.
///
/// Only `Caller` uses this type, so you can change its fields and functions freely.
struct CircuitBreaker: Hashable {
  enum State: Hashable {
    case closed, open, halfOpen
  }

  let settings: BreakerSettings
  var state = State.closed
  /// When the breaker last opened.
  var openSince = Duration.zero
  /// How many calls have failed since the last success.
  var failures = 0

  init(_ settings: BreakerSettings) { self.settings = settings }

  /// Whether a call may go through now.
  mutating func admit(at now: Duration) -> Bool {
    notImplemented()
  }

  /// Records the outcome of a call that was let through.
  mutating func note(isFailure: Bool, at now: Duration) {
    notImplemented()
  }
}
