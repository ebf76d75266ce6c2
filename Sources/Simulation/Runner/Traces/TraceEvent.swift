import LabKit

/// A message of a run.
public struct TraceMessage: Hashable, Sendable {
  /// Its sender, its receiver and its number on that link.
  public let id: LinkMessage
  /// Its kind and, in a recorded run, its contents: "records (placed o7)".
  public let description: String

  /// The sender.
  public var from: Int { id.from }

  /// The receiver.
  public var to: Int { id.to }

  /// Its kind without its contents.
  public var kind: String { Self.kind(in: description) }

  /// The kind in a message's description: "records" in "records (placed o7)".
  public static func kind(in description: String) -> String {
    description.firstRange(of: " (").map { String(description[..<$0.lowerBound]) } ?? description
  }
}

/// One record of a trace, with what only the records before it can say: whose handler it is in, and which message it is about.
public struct TraceEvent: Sendable {
  /// What happened, as far as a checker needs it.
  public enum Kind: Sendable {
    case started(boot: Int)
    case received(TraceMessage)
    case timerFired(String)
    case requested(number: Int)
    /// With `isCutShort`, the crash came between two effects of a handler.
    case crashed(isCutShort: Bool)
    /// A copy of the message has reached a cut link, or a receiver that is down.
    case lost(TraceMessage)
    case sent(TraceMessage, SendFate)
    /// The encoded size of the message that was just sent. It follows only while messages are weighed.
    case weighed(TraceMessage, bytes: Int)
    case timerSet(String)
    case persisted(key: String)
    /// The first reply to a request that the node has received since it started.
    case replied(request: Int, body: [UInt8])
    case output([UInt8])
    case status(SIMD8<Int64>)
    /// The node's log keeps its entries below `first`, and then holds exactly these.
    case log(first: Int, marks: [EntryMark])
    case other
  }

  /// When it happened.
  public let microseconds: Int
  /// The node that it happened to, or whose handler it is an effect of.
  public let node: Int
  /// That node's latest handler. The handlers of a run are counted from 1.
  public let handler: Int
  /// The record as the trace has it.
  public let record: TraceRecord
  /// The message that is sent, weighed, received or lost.
  public let message: TraceMessage?

  /// When it happened, rounded down.
  public var milliseconds: Int { microseconds / 1_000 }

  /// Whether something happened to the node, so that the previous handler has ended.
  public var endsHandler: Bool { record.isEvent }

  /// The command, if this is a change of a link or a clock.
  public var faultCommand: WorldCommand? {
    guard case .faultChanged(let bytes) = record else { return nil }
    return try? WorldCommand(wireBytes: bytes)
  }

  /// What happened. It is inlined, so that a test for one kind builds no other.
  @inlinable @inline(__always) public var kind: Kind {
    switch record {
    case .started(_, let boot): .started(boot: boot)
    case .delivered: message.map(Kind.received) ?? .other
    case .timerFired(_, let timer): .timerFired(timer)
    case .requested(_, _, let number): .requested(number: number)
    case .crashed(_, let isCutShort): .crashed(isCutShort: isCutShort)
    case .lost: message.map(Kind.lost) ?? .other
    case .sent(_, _, let fate): message.map { .sent($0, SendFate(rawValue: fate) ?? .ordinary) } ?? .other
    case .weighed(_, let bytes): message.map { .weighed($0, bytes: bytes) } ?? .other
    case .timerSet(let timer, _): .timerSet(timer)
    case .persisted(let key): .persisted(key: key)
    case .replied(_, _, let request, isAccepted: true, let body): .replied(request: request, body: body)
    case .output(_, let body): .output(body)
    case .status(_, let fields): .status(fields)
    case .log(_, let first, let marks): .log(first: first, marks: marks)
    case .replied, .timerCancelled, .paused, .resumed, .faultChanged, .continued, .diskWeighed, .source:
      .other
    }
  }
}
