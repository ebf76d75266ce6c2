/// What led to a violation.
extension RunPicture {
  /// A diagram shows at first so many of the ranked events, with the senders of their messages.
  private static let maxKeyEvents: Int = 20
  private static let minKeyScore: Int = 20
  private static let stateColumns: Int = 300

  /// Finds the violation's past, the nodes' state and a stopped timer, and ranks the events.
  ///
  /// - Parameter ignored: The clues to do without, to measure what they are worth.
  package mutating func findCauses(testingWith experiments: Experiments, without ignored: Set<Clue> = []) {
    guard !events.isEmpty else { return }
    violation.past = past()
    noise = FieldNoise(events, subjects: subjects)
    let end = RunEnd(self)
    if violation.wrongStep == nil, let stopped = end.stoppedTimer(testingWith: experiments) {
      violation.findings = [stopped.text]
      violation.timerStop = stopped.event
    }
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
    let all = marked.filter(events.indices.contains) + (violation.cited ?? []).sorted(by: >)
    return all.grouped(by: \.self).map { $0[0] }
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
