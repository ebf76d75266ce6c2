import LabKit

/// A stage's safety checkers as a value, so that they can be part of each state of a search.
///
/// A rule such as "one vote per term" depends on the past, so two states are the same only if their monitors are equal.
public protocol SafetyMonitor: Hashable, Sendable {
  /// Sees a request just before its node does.
  mutating func note(request body: [UInt8], token: Token) throws
  /// Sees starts, crashes, statuses, logs, outputs and replies, and throws a `Violation`.
  mutating func observe(_ event: TraceEvent) throws
  /// Called after each event's records.
  mutating func endEvent() throws
  /// Clears what only a violation's message needs, so that more states are equal. A replay keeps it.
  mutating func forgetWitnesses()
}

extension SafetyMonitor {
  /// Does nothing.
  public mutating func endEvent() {}
  /// Does nothing.
  public mutating func forgetWitnesses() {}
}
