import LabKit
import Localization

/// A trace in words, a line a record.
public enum TraceText {
  /// One record in words.
  public struct Line: Sendable, Hashable {
    public let timeMicroseconds: Int
    /// Whether this is something that happened to a node, and not what its handler did then.
    public let isEvent: Bool
    public let text: Text
    /// Where the code asked for it, such as "Raft/Raft+Election.swift:31"; nil where that was not recorded.
    public var source: String?

    /// When it happened: "1203.417 ms".
    public var time: String { TraceText.milliseconds(timeMicroseconds) }
  }

  /// The records of a trace as translated lines for a screen, what a handler did set in below what happened to it.
  ///
  /// - Throws: A `WireError` if the trace is damaged.
  public static func lines(_ trace: [UInt8], of scenario: Scenario) throws -> [String] {
    try self.records(trace, of: scenario).map { line in
      let time = line.isEvent ? line.time : ""
      let text =
        time + String(repeating: " ", count: max(1, (line.isEvent ? 14 : 16) - time.count))
        + line.text.localized
      guard let source = line.source else { return text }
      return text + String(repeating: " ", count: max(2, 48 - text.count)) + source
    }
  }

  /// The records of a trace in words; changes of faults are left out.
  ///
  /// - Throws: A `WireError` if the trace is damaged.
  public static func records(
    _ trace: [UInt8], of scenario: Scenario? = nil
  ) throws -> [Line] {
    var lines: [Line] = []
    var reader = TraceReader()
    var source: String?
    try reader.read(trace) { time, record in
      if case .source(let file, let line) = record { source = "\(file):\(line)" }
      if let (text, isEvent) = words(
        record, scenario?.descriptions ?? PlainDescriptions(), scenario?.program ?? "")
      {
        lines.append(Line(timeMicroseconds: time, isEvent: isEvent, text: text, source: source))
        source = nil
      }
    }
    return lines
  }

  static func milliseconds(_ microseconds: Int) -> String {
    "\(microseconds / 1_000).\(String(1_000 + microseconds % 1_000).dropFirst()) ms"
  }

  /// A record in words, and whether it is something that happened to a node.
  private static func words(
    _ record: TraceRecord, _ descriptions: any TraceDescriptions, _ program: String
  ) -> (text: Text, isEvent: Bool)? {
    switch record {
    case .started(let node, let boot): ("n\(node) starts, boot \(boot)", true)
    case .crashed(let node, let isCutShort):
      (isCutShort ? "n\(node) crashes, between two effects" : "n\(node) crashes", true)
    case .delivered(let node, let from, let kind, _): ("n\(node) ← \(kind) from n\(from)", true)
    case .lost(let node, let from, let kind, _): ("n\(node) × \(kind) from n\(from) is lost", true)
    case .timerFired(let node, let timer): ("n\(node) timer \(timer)", true)
    case .requested(let node, _, let operation): ("n\(node) ← request \(operation)", true)
    case .paused(let node): ("n\(node) is paused", true)
    case .resumed(let node): ("n\(node) resumes", true)
    case .continued(let node): ("n\(node) applies the rest of its effects", true)
    case .faultChanged, .weighed, .diskWeighed, .source: nil
    case .sent(let to, let kind, let fate):
      (fate == 1 ? "send \(kind) → n\(to) (lost)" : "send \(kind) → n\(to)", false)
    case .timerSet(let timer, let delay):
      ("timer \(timer) in \(delay % 1_000 == 0 ? String(delay / 1_000) + " ms" : milliseconds(delay))", false)
    case .timerCancelled(let timer): ("cancel \(timer)", false)
    case .persisted(let key): ("persist \(key)", false)
    case .replied(_, _, let operation, _, _): ("reply to \(operation)", false)
    case .output(let node, let body):
      (descriptions.outputValue(body).map { "n\(node) \($0)" } ?? "output", false)
    case .status(let node, let values):
      (
        Text(
          verbatim: "["
            + descriptions.fieldNames(of: node, in: program).enumerated().map {
              "\($0.element) \(values[$0.offset])"
            }.joined(separator: ", ")
            + "]"), false
      )
    case .log(_, let first, let marks):
      ("log from \(first): \(marks.map { "\($0.term):#\($0.digest)" }.joined(separator: " "))", false)
    }
  }
}
