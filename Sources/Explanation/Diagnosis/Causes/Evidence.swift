import Checkers

/// What links events to a failure.
struct Evidence {
  private static let chainLength: Int = 6
  /// After so many events without a change, a run is only waiting.
  private static let idleEvents: Int = 50

  private let picture: RunPicture
  private let past: Set<Int>
  /// Extra points for events that are found by following something through the run.
  private var bonus: [Int: Int] = [:]
  private var subjectWrites: [Int] = []
  /// The last event that changed anything. What follows only waits for a deadline.
  private let lastChange: Int

  init(_ picture: RunPicture, findings: [Finding]) {
    self.picture = picture
    past = Set(picture.violation.past)
    let relevant = picture.events.prefix(picture.lastRelevantEvent + 1)
    lastChange =
      relevant.last { !$0.changes.isEmpty || $0.disk != nil || $0.kind == .start }?.id ?? relevant.count
    followViolation()
    followSubjects(in: relevant)
    followValue()
    followMessages()
    followTimers()
    for finding in findings {
      for event in finding.events { bonus[event, default: 0] += finding.weight - 20 }
    }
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
    let hasChanged =
      !picture.substantialChanges(of: event).isEmpty || !event.changes.isEmpty || event.disk != nil
    var score = event.boot == 1 ? 16 : hasChanged ? 44 : event.effects.isEmpty ? 28 : 38
    if picture.facts.concernedNodes.contains(event.node) { score += 8 }
    if past.contains(event.id) { score += 4 }
    if event.boot ?? 1 > 1 { score += event.notes.isEmpty ? 10 : 34 }
    if !event.notes.isEmpty || event.effects.contains(where: { $0.note != nil }) { score += 35 }
    return score + rarity + recency + extra + (event.meaning?.points ?? 0)
  }

  /// The violation, the operations that the evidence refers to, and the messages and timers that led to each.
  private mutating func followViolation() {
    let operations = picture.operations.filter(\.isConcerned).flatMap {
      $0.requests.suffix(1) + $0.replies.suffix(1)
    }
    let witnesses = picture.facts.witnesses.isEmpty ? [] : picture.violation.lastEvents
    for event in Set(operations + witnesses) { bonus[event] = 55 }
    // An earlier reply about a subject may be what the violation contradicts.
    for operation in picture.operations where operation.words.values.contains(where: picture.mentionsSubject)
    {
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

  /// Follows the subject backwards from the wrong node: to its last write there, to the sender of that message, and so on.
  private mutating func followValue() {
    guard let violation = picture.violation.event, picture.facts.kind == .safety else { return }
    var (node, end) = (picture.facts.blamedNodes?.first ?? picture.events[violation].node, violation)
    for depth in 0..<Self.chainLength / 2 {
      guard let write = subjectWrites.last(where: { $0 < end && picture.events[$0].node == node }) else {
        return
      }
      bonus[write, default: 0] += 40 - 10 * depth
      end = write
      guard let send = picture.sender(of: write), picture.isHandledByStudent(picture.events[send]) else {
        continue
      }
      bonus[send, default: 0] += 25 - 8 * depth
      (node, end) = (picture.events[send].node, send + 1)
    }
  }

  /// The handlers that wrote a subject or heard of it. A message that changes a subject twice is the likeliest cause.
  private mutating func followSubjects(in events: ArraySlice<RunPicture.Event>) {
    guard picture.violation.subjects != nil else { return }
    var writes: [String: Int] = [:]
    var mentions: Set<String> = []
    for event in events {
      let input = picture.input(of: event)
      if !picture.subjectChanges(of: event).isEmpty {
        subjectWrites.append(event.id)
        bonus[event.id, default: 0] += event.disk == nil ? 30 : 42
        guard event.kind == .receive, let first = writes.updateValue(event.id, forKey: input) else {
          continue
        }
        for repeated in [first, event.id] { bonus[repeated, default: 0] += 45 }
      } else if picture.mentionsSubject(([input] + event.effects.map(picture.output)).joined(separator: " "))
      {
        let hasOutput = event.effects.contains { $0.kind == .output }
        bonus[event.id, default: 0] += mentions.insert(input).inserted ? (hasOutput ? 40 : 24) : 10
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
