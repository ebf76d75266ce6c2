/// What led to a violation.
extension RunPicture {
  /// A diagram shows at first so many of the ranked events, with the senders of their messages.
  private static let maxKeyEvents: Int = 20
  private static let minKeyScore: Int = 20

  /// Finds the violation's past, the notes and the first wrong step, and ranks the events.
  ///
  /// - Parameter ignored: The clues to do without, to measure what they are worth.
  package mutating func findCauses(testingWith experiments: Experiments, without ignored: Set<Clue> = []) {
    guard !events.isEmpty else { return }
    violation.past = past()
    noise = FieldNoise(events, subjects: subjects)
    reusedIdentifiers = sendsWithReusedIdentifier.reduce(into: [:]) { $0[$1.event] = $1.description }
    let end = RunEnd(self)
    let notes = Note.best(of: end, testingWith: experiments, without: ignored)
    let state = end.state
    self.notes = notes
    (violation.findings, violation.state) = (
      notes.isEmpty ? nil : notes.map(\.text), state.isEmpty ? nil : state
    )
    violation.wrongStep = wrongStep()
    let ranked = EventRanking(self, Evidence(end), without: ignored).events
    let key =
      requiredEvents + ranked.prefix(Self.maxKeyEvents).filter { $0.score >= Self.minKeyScore }.map(\.id)
    let crashes = events[...lastRelevantEvent].filter { $0.kind == .crash || $0.boot ?? 1 > 1 }
    ranking = ranked.map(\.id)
    violation.decisive = Set(
      key + key.compactMap(sender) + violation.lastEvents + (violation.named ?? [])
        + crashes.suffix(Self.maxKeyEvents).map(\.id)
    ).filter { events[$0].boot != 1 || $0 == violation.event }.sorted()
  }

  /// The events that every screen shows, the most important first.
  package var requiredEvents: [Int] {
    let marked = [violation.failingEvent, violation.wrongStep].compactMap(\.self)
    let reused = (reusedIdentifiers ?? [:]).keys.sorted(by: >).prefix(2)
    let all = marked + (notes ?? []).flatMap(\.events) + reused + (violation.cited ?? []).sorted(by: >)
    return all.grouped(by: \.self).map { $0[0] }
  }

  /// The steps that the week or a tested note shows to be wrong.
  package var diagnosedWrongSteps: [Int] {
    events.filter { $0.meaning?.isWrong == true }.map(\.id) + (notes ?? []).compactMap(\.wrongStep)
  }

  /// The earliest step that is known to be wrong, if the check failed later.
  private func wrongStep() -> Int? {
    var steps = diagnosedWrongSteps
    // A provided node only reveals what it was sent. A retry, or a handler after a restart, rarely decides that itself.
    if let failing = violation.failingEvent, facts.isGiven(events[failing].node),
      let sender = sender(of: failing),
      isHandledByStudent(events[sender]), events[sender].kind != .timer,
      !subjectChanges(of: events[sender]).isEmpty,
      !faults.contains(where: { $0.kind == .crashed })
    {
      steps.append(sender)
    }
    return steps.filter { $0 < violation.failingEvent ?? .max }.min()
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
