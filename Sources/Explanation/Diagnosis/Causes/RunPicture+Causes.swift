import Checkers
import LabKit

/// What led to a violation.
extension RunPicture {
  /// A diagram shows at first so many of the ranked events, with the senders of their messages.
  private static let maxKeyEvents: Int = 20
  private static let minKeyScore: Int = 20
  /// Data that is removed more often comes and goes routinely.
  private static let maxRemovals: Int = 3
  private static let stateColumns: Int = 300

  /// Finds the violation's past, the nodes' state and a stopped timer, and ranks the events.
  ///
  /// - Parameter ignored: The clues to do without, to measure what they are worth.
  package mutating func findCauses(testingWith experiments: Experiments, without ignored: Set<Clue> = []) {
    guard !events.isEmpty else { return }
    violation.past = past()
    noise = FieldNoise(events, subjects: subjects)
    let end = RunEnd(self)
    if violation.wrongStep == nil,
      let stopped = end.stoppedTimer(testingWith: experiments) ?? end.postponedTimer()
    {
      violation.findings = [stopped.text]
      violation.timerStop = stopped.event
    }
    violation.removal = firstRemovalOfSubject()
    violation.ignored = lastIgnoredMessage()
    let state = end.state(columns: Self.stateColumns)
    violation.state = state.isEmpty ? nil : state
    let ranked = EventRanking(self, Evidence(end), without: ignored).events
    let key =
      requiredEvents + ranked.prefix(Self.maxKeyEvents).filter { $0.score >= Self.minKeyScore }.map(\.id)
    let crashes = events[...lastRelevantEvent].filter { $0.kind == .crash || $0.boot ?? 1 > 1 }
    let sendersOfFaults = injectedFaults.filter(\.isShownBySender).map(\.event)
    ranking = ranked.map(\.id)
    violation.decisive = Set(
      key + key.compactMap(sender) + violation.lastEvents + (violation.named ?? [])
        + crashes.suffix(Self.maxKeyEvents).map(\.id) + sendersOfFaults
    ).filter { events[$0].boot != 1 || $0 == violation.event }.sorted()
  }

  /// The events that the verdict and the broken step rule cite, the most important first.
  package var requiredEvents: [Int] {
    let witness = violation.brokenStep?.witness.map { $0 - eventsLeftOut }
    let marked = [violation.wrongStep, violation.timerStop, violation.failingEvent, witness].compactMap(
      \.self)
    let suspects = [violation.removal, violation.ignored].compactMap(\.self)
    let all = marked.filter(events.indices.contains) + (violation.cited ?? []).sorted(by: >) + suspects
    return all.grouped(by: \.self).map { $0[0] }
  }

  private func firstRemovalOfSubject() -> Int? {
    // Nodes remove a key or a member from their bookkeeping all the time, but an order or a value exists only once.
    let items = subjects.filter { [.order, .value].contains($0.kind) }
    guard violation.wrongStep == nil, !items.isEmpty else { return nil }
    func hasItem(_ value: InspectedValue?) -> Bool {
      items.contains { $0.occurs(in: value ?? .empty, named: "") }
    }
    let writes = events[...lastRelevantEvent].filter { $0.kind != .start && isHandledByStudent($0) }
      .map { (event: $0, changes: subjectChanges(of: $0)) }.filter { !$0.changes.isEmpty }
    let removals = writes.filter { write in
      write.changes.contains { hasItem($0.before) } && !write.changes.contains { hasItem($0.after) }
    }
    // Among replicas, one that drops its copy may have handed it over.
    let hasOneHolder = Set(writes.map(\.event.node)).count == 1
    return hasOneHolder && removals.count <= Self.maxRemovals ? removals.first?.event.id : nil
  }

  private func lastIgnoredMessage() -> Int? {
    guard facts.kind == .progress, violation.wrongStep == nil, violation.timerStop == nil,
      let stuck = facts.blamedNodes?.first,
      let last = events.last(where: { $0.node == stuck && $0.kind == .receive })
    else { return nil }
    return last.isInspected == true && last.effects.isEmpty && last.fieldChanges.isEmpty ? last.id : nil
  }

  /// What happened before the violation in the order of causes.
  private func past() -> [Int] {
    var earlier = [Int?](repeating: nil, count: events.count)
    var latest: [Int: Int] = [:]
    for event in events where event.kind != .lost {
      earlier[event.id] = latest[event.node]
      latest[event.node] = event.id
    }
    var (past, open) = (Set(violation.lastEvents), violation.lastEvents)
    while let event = open.popLast() {
      for case let cause? in [earlier[event], sender(of: event)] where past.insert(cause).inserted {
        open.append(cause)
      }
    }
    return past.sorted()
  }
}
