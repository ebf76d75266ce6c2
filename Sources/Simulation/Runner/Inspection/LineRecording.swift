import LabKit

/// Of which handlers an inspection records the executed lines, in a language that can do so.
public enum LineRecording: Sendable {
  /// The last ones, for a page.
  case latest
  /// All that are inspected.
  case all
  /// One of the student's handlers, counted from 1.
  case handler(Int)

  private static let latestCount: Int = 500

  /// The handlers' numbers among the student's handlers of a trace.
  func handlers(in trace: [UInt8], providedNodes: Int, atMost limit: Int) -> ClosedRange<Int> {
    if case .handler(let number) = self { return number...number }
    var total = 0
    var reader = TraceReader()
    // A trace ends where a program did.
    try? reader.read(trace) { _, record in
      if record.handlingNode ?? 0 > providedNodes { total += 1 }
    }
    let count = if case .latest = self { Self.latestCount } else { limit }
    return max(1, total - count + 1)...max(1, total)
  }
}

extension TraceRecord {
  /// The node whose handler this record calls; nil if it calls none.
  package var handlingNode: Int? {
    switch self {
    case .started(let node, _), .delivered(let node, _, _, _), .timerFired(let node, _),
      .requested(let node, _, _):
      node
    case .sent, .timerSet, .timerCancelled, .persisted, .replied, .output, .status, .log, .crashed, .paused,
      .resumed, .lost, .faultChanged, .continued, .weighed, .diskWeighed, .source:
      nil
    }
  }
}
