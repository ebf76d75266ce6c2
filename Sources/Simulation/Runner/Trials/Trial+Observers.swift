import LabKit

/// How much of a trace an observer needs. Reading all of it takes about four times as long.
public enum TraceDetail: Sendable {
  /// Starts, crashes, statuses, logs, replies and outputs, and the first handler after a start or an output.
  case outcomes
  /// Also every handler, message, timer and write.
  case everything
}

/// The code that sees a run's events as they happen.
struct TraceObservers {
  var all: [(detail: TraceDetail, see: (TraceEvent) throws -> Void)] = []
  var reader = EventReader()

  var needEverything: Bool { all.contains { $0.detail == .everything } }
}

extension Trial {
  /// Shows each event from now on to `see`, after the earlier observers. An error from it ends the run at that event.
  ///
  /// It may get more detail than it asks for. Messages have their right numbers only if it begins before the first send.
  public func observe(_ detail: TraceDetail, _ see: @escaping (TraceEvent) throws -> Void) {
    observers.all.append((detail, see))
  }

  /// Shows events to `see` only while `body` runs.
  package func observe(
    _ detail: TraceDetail, _ see: @escaping (TraceEvent) throws -> Void, during body: () throws -> Void
  ) rethrows {
    let index = observers.all.count
    observe(detail, see)
    defer { observers.all.remove(at: index) }
    try body()
  }
}
