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
    var records = 0
    var crashes = 0
    var hasLinkFault = false
    var hasPartition = false
    var pauses = 0
    var cuts = CutLinks()
    // A trace ends where a program did; what was read until then counts. What came after the property broke does not.
    try? EventReader.read(result.trace) { event, _ in
      records += 1
      guard result.violation == nil || records <= result.recordsSeen else { return }
      cuts.see(event)
      if case .crashed = event.record { crashes += 1 }
      if case .paused = event.record { pauses += 1 }
      if case .requested = event.record { requests += 1 }
      hasPartition = hasPartition || !cuts.isEmpty
      hasLinkFault = hasLinkFault || cuts.isAlteredByChance(event)
      if event.record.isEvent { events += 1 }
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
