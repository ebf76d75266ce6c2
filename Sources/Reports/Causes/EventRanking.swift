/// Orders a run's events by how much they tell about its failure.
///
/// It follows the data: the handlers that wrote the blamed entry, key, order or account come first, with the chain of
/// messages that ends in the violation and the handlers that met a fault. Among the rest, rare behaviour ranks above
/// routine, as in spectrum-based fault localisation (Jones and Harrold, ASE 2005). Each repetition of one behaviour ranks lower.
struct EventRanking {
  /// The events, the most telling first.
  let order: [Int]
  /// Those that a diagram shows at first.
  let keyEvents: [Int]

  private static let repetitionPenalty: Int = 22
  private static let sameInputPenalty: Int = 6
  private static let maxKeyEvents: Int = 20
  private static let minKeyScore: Int = 70

  init(_ picture: RunPicture) {
    let events = picture.events.prefix(picture.lastRelevantEvent + 1)
    let evidence = Evidence(picture)
    let scored = Dictionary(grouping: events, by: Self.behaviour).values.flatMap { alike in
      let rarity = 24 / alike.count
      let scores = alike.map { (id: $0.id, score: evidence.score(of: $0, rarity: rarity)) }
      return scores.sorted { ($0.score, $0.id) > ($1.score, $1.id) }.enumerated().map { rank, event in
        (id: event.id, score: event.score - rank * Self.repetitionPenalty)
      }
    }
    // One kind of input may take many paths, and must not fill the screen either.
    var seen: [String: Int] = [:]
    let varied = scored.sorted { ($0.score, $0.id) > ($1.score, $1.id) }.map { event in
      let input = Self.input(of: picture.events[event.id])
      defer { seen[input, default: 0] += 1 }
      return (id: event.id, score: event.score - min(4, seen[input, default: 0]) * Self.sameInputPenalty)
    }
    let ranked = varied.filter { $0.score > 0 }.sorted { ($0.score, $0.id) > ($1.score, $1.id) }
    order = ranked.map(\.id)
    keyEvents = ranked.prefix(Self.maxKeyEvents).filter {
      $0.score >= Self.minKeyScore && picture.events[$0.id].boot != 1
    }.map(\.id)
  }

  /// The kind of message, timer or request, without the numbers in its name.
  private static func input(of event: RunPicture.Event) -> String {
    "\(event.kind) \((event.label ?? "").prefix { !$0.isNumber && $0 != " " }) \(event.boot == 1)"
  }

  /// Equal for handlers that took the same path through the code, as far as effects and changes show it.
  private static func behaviour(of event: RunPicture.Event) -> Set<String> {
    let effects = event.effects.map { "\($0.kind) \($0.origin ?? $0.source ?? "")" }
    let changes = event.fieldChanges.map { String($0.path.prefix { $0 != "[" && $0 != "{" }) }
    return Set([input(of: event)] + effects + changes + event.changes.map(\.field))
  }
}

/// What links events to a failure.
private struct Evidence {
  private static let chainLength: Int = 6
  /// After so many events without a change, a run is only waiting.
  private static let idleEvents: Int = 50

  private let picture: RunPicture
  private let past: Set<Int>
  /// Extra points for events that are found by following something through the run.
  private var bonus: [Int: Int] = [:]
  /// The last event that changed anything. What follows only waits for a deadline.
  private let lastChange: Int

  init(_ picture: RunPicture) {
    self.picture = picture
    past = Set(picture.violation.past)
    let relevant = picture.events.prefix(picture.lastRelevantEvent + 1)
    lastChange =
      relevant.last { !$0.changes.isEmpty || $0.disk != nil || $0.kind == .start }?.id ?? relevant.count
    followViolation()
    followEntry()
    followSubjects(in: relevant)
    followMessages()
    followTimers()
    for silent in SilentNode.all(in: picture) { bonus[silent.lastTimerEvent, default: 0] += 50 }
  }

  func score(of event: RunPicture.Event, rarity: Int) -> Int {
    let recency =
      event.id > lastChange + Self.idleEvents ? -20 : 12 * min(event.id, lastChange) / max(1, lastChange)
    let extra = bonus[event.id, default: 0]
    switch event.kind {
    // The story lists faults anyway.
    case .crash, .pause, .resume: return 0
    case .lost: return extra > 0 ? 25 + rarity + extra + recency : 0
    case .start, .receive, .timer, .request, .continued: break
    }
    guard picture.isHandledByStudent(event) else { return extra > 0 ? 20 + rarity / 2 + extra + recency : 0 }
    // Every node starts, so a first start tells something only if the failure leads back to it.
    guard event.boot != 1 || extra > 0 else { return 0 }
    let hasChanged = !event.fieldChanges.isEmpty || !event.changes.isEmpty || event.disk != nil
    var score = event.boot == 1 ? 16 : hasChanged ? 44 : event.effects.isEmpty ? 28 : 38
    if picture.facts.concernedNodes.contains(event.node) { score += 8 }
    if past.contains(event.id) { score += 4 }
    if event.boot ?? 1 > 1 { score += 34 }
    if !event.notes.isEmpty || event.effects.contains(where: { $0.note != nil }) { score += 35 }
    return score + rarity + recency + extra + Self.leadership(in: event)
  }

  /// Points for what matters in a leader-based protocol.
  private static func leadership(in event: RunPicture.Event) -> Int {
    if event.logChange?.contains("drops") == true { return 34 }
    guard event.kind != .start else { return 0 }
    let points = event.changes.map { change in
      change.field == "role" && change.after == "leader"
        ? 24 : ["vote": 14, "members": 14, "commit": 6][change.field] ?? 0
    }
    return points.max() ?? 0
  }

  /// The violation, the operations that the evidence refers to, and the messages and timers that led to each.
  private mutating func followViolation() {
    let operations = picture.operations.filter(\.isConcerned).flatMap {
      $0.requests.suffix(1) + $0.replies.suffix(1)
    }
    let witnesses = picture.facts.witnesses.isEmpty ? [] : picture.violation.lastEvents
    for event in Set(operations + witnesses) { bonus[event] = 55 }
    // An earlier reply about a subject may be what the violation contradicts.
    for operation in picture.operations where picture.mentionsSubject(operation.words) {
      for reply in operation.replies { bonus[reply, default: 0] += 12 }
    }
    guard picture.facts.kind != .progress, picture.facts.kind != .budget,
      let violation = picture.violation.event
    else { return }
    // A wrong reply comes from the node's state, which its previous handler left.
    let node = picture.events[violation].node
    if let previous = picture.events[..<violation].last(where: { $0.node == node && !$0.fieldChanges.isEmpty }
    ) {
      bonus[previous.id, default: 0] += 20
    }
    var next = cause(of: violation)
    for depth in 0..<Self.chainLength {
      guard let event = next else { break }
      bonus[event, default: 0] += 40 - 6 * depth
      next = cause(of: event)
    }
  }

  private func cause(of id: Int) -> Int? {
    let event = picture.events[id]
    guard event.kind == .timer else { return event.continues ?? picture.sender(of: id) }
    return picture.events[..<id].last { earlier in
      earlier.node == event.node
        && earlier.effects.contains { $0.kind == .setTimer && $0.label == event.label }
    }?.id
  }

  /// The handlers that wrote the blamed log entry, and the first that committed it.
  private mutating func followEntry() {
    guard let index = picture.violation.index else { return }
    let commits = picture.events.filter { event in
      event.changes.contains {
        $0.field == "commit" && (Int($0.before) ?? 0) < index && (Int($0.after) ?? 0) >= index
      }
    }
    if let first = commits.first { bonus[first.id, default: 0] += 70 }
    if let own = commits.last(where: { picture.facts.concernedNodes.contains($0.node) }) {
      bonus[own.id, default: 0] += 25
    }
    for event in picture.events {
      guard let edit = event.logEdit, edit.first <= index, index &- edit.first < edit.terms.count else {
        continue
      }
      bonus[event.id, default: 0] += 22
    }
  }

  /// The handlers that wrote a subject or heard of it. A message that changes a subject twice is the likeliest cause.
  private mutating func followSubjects(in events: ArraySlice<RunPicture.Event>) {
    guard picture.violation.subjects != nil else { return }
    var writes: [String: Int] = [:]
    var mentions: Set<String> = []
    for event in events {
      let input = event.words + (event.message.flatMap { picture.messages[$0].contents } ?? "")
      if !picture.subjectChanges(of: event).isEmpty {
        bonus[event.id, default: 0] += event.disk == nil ? 30 : 42
        guard event.kind == .receive, let first = writes.updateValue(event.id, forKey: input) else {
          continue
        }
        for repeated in [first, event.id] { bonus[repeated, default: 0] += 45 }
      } else if picture.mentionsSubject(([input] + event.effects.map(\.words)).joined(separator: " ")) {
        let hasOutput = event.effects.contains { $0.kind == .output }
        bonus[event.id, default: 0] += mentions.insert(event.words).inserted ? (hasOutput ? 40 : 24) : 10
      }
    }
  }

  /// Without progress, the last firing of each timer shows what a node tries, or fails to try, again.
  private mutating func followTimers() {
    guard picture.facts.kind == .progress else { return }
    var last: [String: Int] = [:]
    for event in picture.events
    where event.kind == .timer && picture.facts.concernedNodes.contains(event.node) {
      last[event.label ?? ""] = event.id
    }
    for event in last.values.sorted().suffix(3) { bonus[event, default: 0] += 45 }
  }

  /// The handlers that met a duplicate or a late message, and kinds of message that were lost and never sent again.
  private mutating func followMessages() {
    var undelivered: [String: Int] = [:]
    for message in picture.messages {
      if picture.isAffected(message), let event = message.arrivals.last ?? message.sentEvent {
        bonus[event, default: 0] += 22
      }
      let loss = message.fate == .lost ? message.sentEvent : message.losses.last
      undelivered["\(message.to) \(message.label)"] =
        message.arrivals.isEmpty ? loss ?? undelivered["\(message.to) \(message.label)"] : nil
    }
    guard picture.facts.kind == .progress else { return }
    for event in undelivered.values {
      bonus[event, default: 0] += 40
      if picture.events[event].kind == .lost,
        let sender = picture.events[event].message.flatMap({ picture.messages[$0].sentEvent })
      {
        bonus[sender, default: 0] += 30
      }
    }
  }
}
