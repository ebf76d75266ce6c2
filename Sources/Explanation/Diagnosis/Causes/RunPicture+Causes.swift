import Checkers
import LabKit

/// Where a property broke, and what led there.
extension RunPicture {
  /// Finds the event with which the property broke: the last one that the evidence speaks of, or else of the nodes concerned.
  mutating func findViolation() {
    let told = events.filter { event in facts.witnesses.contains { $0.isSeen(in: event) } }.map(\.id)
    let named = facts.witnesses.isEmpty ? mentions() : told
    if !named.isEmpty { violation.named = named }
    let witnesses = told + operations.filter(\.isConcerned).compactMap(\.replies.last)
    if !witnesses.isEmpty {
      // They contradict each other, wherever they happened.
      facts.concernedNodes = Array(Set(witnesses.map { events[$0].node })).sorted()
      violation.lastEvents = witnesses.sorted()
      violation.event = violation.lastEvents.last
      return
    }
    if facts.kind == .endless, let last = events.last(where: { $0.kind != .lost }) {
      // It goes on wherever one looks.
      violation.lastEvents = [last.id]
      violation.event = last.id
      return
    }
    var latest: [Int: Int] = [:]
    for event in events where event.kind != .lost { latest[event.node] = event.id }
    let concerned = facts.concernedNodes.compactMap { latest[$0] }
    violation.lastEvents = (concerned.isEmpty ? Array(latest.values) : concerned).sorted()
    violation.event = violation.lastEvents.last
  }

  /// Finds what happened before the violation in the order of causes, and what of that was decisive.
  package mutating func findCauses() {
    var earlier = [Int?](repeating: nil, count: events.count)
    var latest: [Int: Int] = [:]
    for event in events where event.kind != .lost {
      earlier[event.id] = latest[event.node]
      latest[event.node] = event.id
    }
    var isPast = [Bool](repeating: false, count: events.count)
    var open = violation.lastEvents
    for event in open { isPast[event] = true }
    while let event = open.popLast() {
      for cause in [earlier[event], sender(of: event)] {
        if let cause, !isPast[cause] {
          isPast[cause] = true
          open.append(cause)
        }
      }
    }
    violation.past = isPast.indices.filter { isPast[$0] }
    findDecisive(isPast)
    noise = FieldNoise(events, subjects: subjects)
    let findings = Finding.all(in: self).prefix(Self.maxFindings)
    violation.findings = findings.isEmpty ? nil : findings.map(\.text)
    let ranked = EventRanking(self, findings: Array(findings))
    ranking = ranked.order
    violation.decisive = Set(violation.decisive + ranked.keyEvents).sorted()
  }

  private static let maxFindings: Int = 5

  /// The event whose handler sent the message that this event received.
  package func sender(of event: Int) -> Int? {
    guard events[event].kind == .receive, let message = events[event].message else { return nil }
    return messages[message].sentEvent
  }

  /// How many events that only add to a log, or only lack something, are decisive: the latest. And how many of any kind.
  private static let mostRoutineEvents = 24
  private static let mostGrowthEvents = 8
  private static let mostDecisiveEvents = 150
  /// How many messages show that one causes the next without end.
  private static let messagesOfRound = 8

  private mutating func findDecisive(_ isPast: [Bool]) {
    var isDecisive = [Bool](repeating: false, count: events.count)
    func choose(_ event: Int) {
      isDecisive[event] = true
      if let cause = sender(of: event) { isDecisive[cause] = true }
    }
    var (count, routine, growth) = (0, 0, 0)
    for event in events.reversed() where count < Self.mostDecisiveEvents {
      switch weight(of: event, isPast: isPast[event.id]) {
      case .none: continue
      case .routine where routine < Self.mostRoutineEvents: routine += 1
      case .growth where growth < Self.mostGrowthEvents: growth += 1
      case .routine, .growth: continue
      case .turn: break
      }
      count += 1
      choose(event.id)
    }
    for event in violation.lastEvents + (violation.named ?? []) { choose(event) }
    if facts.kind == .endless {
      var next = violation.event
      for _ in 0..<Self.messagesOfRound {
        guard let event = next else { break }
        choose(event)
        next = sender(of: event)
      }
    }
    for operation in operations where operation.isConcerned {
      for event in operation.requests.suffix(1) + operation.replies.suffix(1) { choose(event) }
    }
    violation.decisive = isDecisive.indices.filter { isDecisive[$0] }
  }

  private enum Weight {
    case none
    /// A service or its log keeps more than before.
    case growth
    /// Something was added to a log or counted as committed, or a note was made of what is missing.
    case routine
    /// A node took another role, term or vote, lost something, or fell out.
    case turn
  }

  private func weight(of event: Event, isPast: Bool) -> Weight {
    let isConcerned = facts.concernedNodes.contains(event.node)
    // What a node has lost may be missed elsewhere, although it is the cause of nothing.
    if event.meaning?.weight == .loss, event.id <= violation.event ?? 0 { return .turn }
    if event.kind == .crash || event.kind == .start && event.boot ?? 1 > 1 {
      return event.id <= violation.event ?? 0 ? .turn : .none
    }
    guard isPast, event.kind != .start else { return .none }
    if event.meaning?.weight == .turningPoint { return .turn }
    let isNoted = !event.notes.isEmpty || event.effects.contains { $0.note != nil }
    if isNoted || event.meaning?.weight == .routine { return .routine }
    let isGrowth = event.meaning == nil && !event.changes.isEmpty
    return isGrowth && isConcerned ? .growth : .none
  }
}

extension Violation.Witness {
  /// Whether it is this event.
  fileprivate func isSeen(in event: RunPicture.Event) -> Bool {
    guard case .event(let node, let time) = self else { return false }
    return event.node == node.number && event.timeMicroseconds == time && event.kind != .lost
  }
}
