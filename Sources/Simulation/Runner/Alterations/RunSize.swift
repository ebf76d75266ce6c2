import LabKit
import Localization

/// How much there is to look at in a run.
public struct RunSize: Hashable, Sendable {
  public var nodes = 0
  /// What happened to nodes: starts, messages, timers, requests, crashes.
  public var events = 0
  public var faults = 0
  public var requests = 0
  public var virtualMilliseconds = 0

  /// "12 events on 3 nodes, 4 requests". The faults are left out, because a screen lists them in other units.
  public var words: Text {
    let events: Text = events == 1 ? "1 event" : "\(events) events"
    let nodes: Text = nodes == 1 ? "1 node" : "\(nodes) nodes"
    let requests: Text = requests == 1 ? "1 request" : "\(requests) requests"
    return "\(events) on \(nodes), \(requests)"
  }

  /// The size of a run in which nothing has happened.
  public init() {}

  /// - Parameter result: with its trace.
  public init(_ result: SuiteRunner.SeedResult, _ alterations: Alterations, nodes: Int) {
    self.nodes = nodes
    virtualMilliseconds = result.virtualMilliseconds
    var reader = TraceReader()
    var records = 0
    var crashes = 0
    var hasLinkFault = false
    var hasPartition = false
    var pauses = 0
    var links = TraceLinks()
    // A trace ends where a program did; what was read until then counts. What came after the property broke does not.
    try? reader.read(result.trace) { _, record in
      records += 1
      guard result.violation == nil || records <= result.recordsSeen else { return }
      links.see(record)
      if case .crashed = record { crashes += 1 }
      if case .paused = record { pauses += 1 }
      hasPartition = hasPartition || links.hasCut
      switch record {
      case .sent(let to, _, let fate) where fate != SendFate.ordinary.rawValue && !links.isCut(to: to):
        hasLinkFault = true
      case .requested: requests += 1
      case .started, .delivered, .timerFired, .sent, .timerSet, .timerCancelled, .persisted, .replied,
        .output, .status, .log, .crashed, .paused, .resumed, .lost, .faultChanged, .continued, .weighed,
        .diskWeighed, .source:
        break
      }
      if record.isEvent { events += 1 }
    }
    faults = result.steps.indices.count {
      result.steps[$0] == .fault && !alterations.leftOut.contains($0)
    }
    // A fault that belongs to the scenario's script is not a separate step. A lossy link is one fault, whatever it loses.
    faults = max(faults, crashes + pauses + [hasLinkFault, hasPartition].count { $0 })
  }
}

extension WorldCommand {
  /// Whether something is worse from now on.
  var isFault: Bool {
    switch self {
    case .cut(_, _, let isCut): isCut
    case .setClock(_, let drift, let offset): drift != 0 || offset != 0
    case .control(.hold(_, _, let isHeld)): isHeld
    case .control(.drop), .control(.duplicate): true
    case .boot, .crash, .crashBetweenEffects, .pause, .resume, .setLink, .request, .watch, .unwatch,
      .applyFirst, .weighMessages, .weighDisks, .keepOrdinary, .noteSources, .turn, .intervene, .control:
      false
    }
  }
}

extension TraceRecord {
  /// A message's kind without what it says: "records" of "records (placed o7)".
  public static func label(ofMessage words: String) -> String {
    words.firstRange(of: " (").map { String(words[..<$0.lowerBound]) } ?? words
  }

  /// Whether something is worse from here on, or was: a message lost or doubled.
  var isFault: Bool {
    switch self {
    case .crashed, .paused: true
    case .sent(_, _, let fate): fate != SendFate.ordinary.rawValue
    case .faultChanged(let command): (try? WorldCommand(wireBytes: command))?.isFault == true
    case .started, .delivered, .timerFired, .requested, .timerSet, .timerCancelled, .persisted, .replied,
      .output, .status, .log, .resumed, .lost, .continued, .weighed, .diskWeighed, .source:
      false
    }
  }

  /// Whether this is something that happened to a node.
  public var isEvent: Bool {
    switch self {
    case .started, .delivered, .timerFired, .requested, .crashed, .paused, .resumed, .lost: true
    case .sent, .timerSet, .timerCancelled, .persisted, .replied, .output, .status, .log, .faultChanged,
      .continued, .weighed, .diskWeighed, .source:
      false
    }
  }
}

/// Follows a trace to tell who sends, and to whom the way is cut.
struct TraceLinks {
  private struct Link: Hashable {
    let from: Int
    let to: Int
  }

  /// The node whose handler runs.
  private(set) var sender = 0
  private var cut: Set<Link> = []

  var hasCut: Bool { !cut.isEmpty }

  mutating func see(_ record: TraceRecord) {
    switch record {
    case .started(let node, _), .timerFired(let node, _), .requested(let node, _, _), .continued(let node),
      .delivered(let node, _, _, _):
      sender = node
    case .faultChanged(let command):
      guard case .cut(let from, let to, let isCut)? = try? WorldCommand(wireBytes: command) else { return }
      if isCut { cut.insert(Link(from: from, to: to)) } else { cut.remove(Link(from: from, to: to)) }
    case .sent, .timerSet, .timerCancelled, .persisted, .replied, .output, .status, .log, .crashed, .paused,
      .resumed, .lost, .weighed, .diskWeighed, .source:
      break
    }
  }

  /// Whether what the sender sends there is lost because the link is cut, and not by chance.
  func isCut(to node: Int) -> Bool { !cut.isEmpty && cut.contains(Link(from: sender, to: node)) }
}

/// The messages of a run that did not fare as on an ordinary link. What a cut link loses is the cut's doing.
package enum ExtraordinaryMessages {
  /// Those of a trace, in order.
  package static func of(_ trace: [UInt8]) -> [LinkMessage] {
    var found: Set<LinkMessage> = []
    var sent: [LinkMessage: Int] = [:]
    var counts: [LinkMessage: Int] = [:]
    var links = TraceLinks()
    var reader = TraceReader()
    var longest = LinkProfile().delayMicroseconds.upperBound
    try? reader.read(trace) { time, record in
      links.see(record)
      switch record {
      case .delivered(let node, let from, _, let number):
        let message = LinkMessage(from: from, to: node, number: number)
        if time - (sent[message] ?? time) > longest { found.insert(message) }
      case .sent(let to, _, let fate):
        let link = LinkMessage(from: links.sender, to: to, number: 0)
        counts[link, default: 0] += 1
        let message = LinkMessage(from: links.sender, to: to, number: counts[link] ?? 0)
        sent[message] = time
        if fate != SendFate.ordinary.rawValue, !links.isCut(to: to) { found.insert(message) }
      case .faultChanged(let bytes):
        guard case .control(.setNetwork(let network))? = try? WorldCommand(wireBytes: bytes) else { return }
        longest = network.maxDelayMicroseconds
      case .started, .timerFired, .requested, .timerSet, .timerCancelled, .persisted, .replied, .output,
        .status, .log, .crashed, .paused, .resumed, .lost, .continued, .weighed, .diskWeighed, .source:
        break
      }
    }
    return found.sorted()
  }
}
