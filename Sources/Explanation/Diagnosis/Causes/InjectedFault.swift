import Checkers

/// A fault that a run has before its violation, as one line of a story.
package struct InjectedFault {
  /// The first event after it began, or the crash itself.
  package let event: Int
  package let microseconds: Int
  /// What happened: "n2 crashes".
  package let text: Text
  /// When it ended, if it lasted and did end.
  package var endMicroseconds: Int?
  /// Whether it happened at the end of `event`, and not before it.
  package var followsEvent: Bool = false
  /// Whether `event` is the fault itself: a crash or a pause.
  package var isEvent: Bool = false
  /// Whether it is about messages whose sender's effects state it too.
  package var isShownBySender: Bool = false
}

extension RunPicture {
  /// More lost, duplicated or delayed messages than this are summarised in one line.
  private static let maxMessageFaults: Int = 5

  /// The last event that can have contributed to the failure.
  package var lastRelevantEvent: Int {
    violation.lastEvents.last.flatMap { violation.failingEvent == nil ? nil : $0 } ?? events.count - 1
  }

  /// All faults up to the violation, in order. Slow and lossy links appear as the messages that they affected.
  package var injectedFaults: [InjectedFault] {
    let spans = faults.filter {
      $0.isProbe != true && ![.slow, .lossy].contains($0.kind) && $0.startEvent <= lastRelevantEvent
    }
    let lasting = spans.map { span in
      let text: Text =
        span.kind == .crashed ? "n\(span.node ?? 0) crashes" : span.story(nodeCount: facts.nodeCount)
      let isEvent =
        [.crashed, .paused].contains(span.kind) && [.crash, .pause].contains(events[span.startEvent].kind)
      return InjectedFault(
        event: span.startEvent, microseconds: span.startMicroseconds, text: text,
        endMicroseconds: span.endMicroseconds, isEvent: isEvent)
    }
    return (lasting + messageFaults).sorted { ($0.microseconds, $0.event) < ($1.microseconds, $1.event) }
  }

  private var messageFaults: [InjectedFault] {
    let affected = messages.filter { $0.sentEvent ?? .max <= lastRelevantEvent && isAffected($0) }
    guard affected.count > Self.maxMessageFaults, let first = affected.first else {
      return affected.map(fault)
    }
    let (lost, duplicated) = (affected.count { $0.fate == .lost }, affected.count { $0.fate == .duplicated })
    let text: Text =
      "messages lost: \(lost), duplicated: \(duplicated), delayed: \(affected.count - lost - duplicated)"
    return [
      InjectedFault(
        event: first.sentEvent ?? 0, microseconds: first.sentMicroseconds, text: text,
        endMicroseconds: affected.last?.sentMicroseconds, followsEvent: true)
    ]
  }

  /// Whether a slow or lossy link lost, duplicated or delayed a message. What a partition loses is the partition's doing.
  private func isAffected(_ message: Message) -> Bool {
    switch message.fate {
    case .duplicated: true
    case .lost: !isSent(message, under: .cut)
    case .ordinary:
      (message.isDelayed
        || message.inFlight > 0
          && endMicroseconds - message.sentMicroseconds > Self.ordinaryDelayMicroseconds)
        && isSent(message, under: .slow)
    }
  }

  private func isSent(_ message: Message, under kind: FaultSpan.Kind) -> Bool {
    let link = FaultSpan.Link(from: message.from, to: message.to)
    return faults.contains { span in
      span.kind == kind && span.startMicroseconds <= message.sentMicroseconds
        && message.sentMicroseconds <= span.endMicroseconds ?? .max && span.links.contains(link)
    }
  }

  private func fault(of message: Message) -> InjectedFault {
    let (label, from, to) = (message.label, message.from, message.to)
    let text: Text =
      switch message.fate {
      case .lost: "\(label) from n\(from) to n\(to) is lost"
      case .duplicated: "\(label) from n\(from) to n\(to) is duplicated"
      case .ordinary: "\(label) from n\(from) to n\(to) is delayed"
      }
    let event = message.sentEvent ?? 0
    let arrival = message.fate == .ordinary ? (message.arrivals + message.losses).first : nil
    return InjectedFault(
      event: event, microseconds: message.sentMicroseconds, text: text,
      endMicroseconds: arrival.map { events[$0].timeMicroseconds },
      followsEvent: true, isShownBySender: message.fate != .ordinary)
  }
}
