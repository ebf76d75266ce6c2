import LabKit

/// Turns a trace's records into events. It is the only code that works out a message's sender and number.
///
/// Both are right only if it is given every handler and every send since the start of the run.
public struct EventReader {
  /// `TraceReader` accepts no higher node.
  private static let maxNode: Int = 64

  /// The node whose effects come next.
  private var currentNode: Int = 0
  private var handlerCount: Int = 0
  /// By node, its latest handler.
  private var handlers: [Int] = Array(repeating: 0, count: maxNode + 1)
  /// By sender and receiver. A row is empty until its node sends.
  private var sendCounts: [[Int]] = Array(repeating: [], count: maxNode + 1)
  private var lastSent: TraceMessage?

  /// Creates a reader for the start of a run.
  public init() {}

  /// Passes each event of a whole trace to `body`, with the encoded message that was sent last if the trace has that.
  ///
  /// - Parameter transform: Changes each record first.
  public static func read(
    _ trace: [UInt8], transform: (TraceRecord) -> TraceRecord = { $0 },
    _ body: (TraceEvent, _ messageBody: ArraySlice<UInt8>?) throws -> Void
  ) throws {
    var records = TraceReader()
    var events = EventReader()
    var wire = WireReader(trace)
    while let tag = try records.nextTag(&wire) {
      let record = transform(try records.record(tag, &wire))
      try body(events.event(for: record, at: records.timeMicroseconds), records.messageBody)
    }
  }

  /// The event for the next record.
  @inline(__always) public mutating func event(for record: TraceRecord, at microseconds: Int) -> TraceEvent {
    var node = currentNode
    var message: TraceMessage?
    switch record {
    case .started(let handling, _), .timerFired(let handling, _), .requested(let handling, _, _):
      node = beginHandler(on: handling)
    case .delivered(let receiver, let sender, let description, let number):
      node = beginHandler(on: receiver)
      message = TraceMessage(
        id: LinkMessage(from: sender, to: receiver, number: number), description: description)
    case .lost(let receiver, let sender, let description, let number):
      node = receiver
      message = TraceMessage(
        id: LinkMessage(from: sender, to: receiver, number: number), description: description)
    case .continued(let handling):
      currentNode = handling
      node = handling
    case .sent(let receiver, let description, _):
      lastSent = TraceMessage(id: nextMessage(to: receiver), description: description)
      message = lastSent
    case .weighed: message = lastSent
    case .replied(let named, _, _, _, _), .output(let named, _), .status(let named, _), .log(let named, _, _),
      .crashed(let named, _), .paused(let named), .resumed(let named), .diskWeighed(let named, _):
      node = named
    case .timerSet, .timerCancelled, .persisted, .faultChanged, .source: break
    }
    return TraceEvent(
      microseconds: microseconds, node: node, handler: handlers[node], record: record, message: message)
  }

  private mutating func beginHandler(on node: Int) -> Int {
    handlerCount += 1
    handlers[node] = handlerCount
    currentNode = node
    return node
  }

  private mutating func nextMessage(to receiver: Int) -> LinkMessage {
    if sendCounts[currentNode].isEmpty {
      sendCounts[currentNode] = Array(repeating: 0, count: Self.maxNode + 1)
    }
    sendCounts[currentNode][receiver] += 1
    return LinkMessage(from: currentNode, to: receiver, number: sendCounts[currentNode][receiver])
  }
}
