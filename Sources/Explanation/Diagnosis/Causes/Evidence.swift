import Checkers

/// The clues in a run's events.
struct Evidence {
  /// By event, how strongly each clue applies, in percent.
  private(set) var clues: [Int: [Clue: Int]] = [:]

  private static let chainLength: Int = 6

  private let picture: RunPicture
  private let events: ArraySlice<RunPicture.Event>

  init(_ end: RunEnd) {
    picture = end.picture
    events = picture.events.prefix(picture.lastRelevantEvent + 1)
    followViolation()
    followSubjects()
    followLastRound()
    followPeerReplies()
    describeHandlers()
    followUnansweredMessage()
    followLastRestart(end)
    guard picture.violation.failingEvent == nil, let node = end.suspects.first else { return }
    if let write = end.lastWrite(of: end.subjectParts(on: node), on: node), write.boot != 1 {
      add(.subjectDecision, to: write.id)
    }
  }

  private mutating func add(_ clue: Clue, to event: Int, percent: Int = 100) {
    clues[event, default: [:]][clue] = max(percent, clues[event]?[clue] ?? 0)
  }

  /// What the student's handlers show by themselves.
  private mutating func describeHandlers() {
    for event in events where event.runsHandler && picture.isHandledByStudent(event) {
      for clue in event.meaning?.clues ?? [] { add(clue, to: event.id) }
      // Most handlers that a crash interrupts have nothing to do with the subject.
      let isUnrelated =
        event.isInterrupted == true && !picture.subjects.isEmpty && clues[event.id]?[.subjectWrite] == nil
      if !event.notes.isEmpty && !isUnrelated {
        add(.annotation, to: event.id)
      }
      if picture.facts.kind == .endless, event.kind == .start, !event.notes.isEmpty {
        add(.subjectDecision, to: event.id)
      }
      // Every node starts, so a first start tells something only if the failure leads back to it.
      if event.boot != 1 { add(.rarity, to: event.id) }
    }
  }

  /// The messages and timers that led to the violation.
  private mutating func followViolation() {
    // A check that fails at no event is about the last change of the wrong node.
    let lastChange = events.last { $0.node == picture.facts.blamedNodes?.first && !$0.changes.isEmpty }
    guard let violation = picture.violation.failingEvent ?? lastChange?.id else { return }
    add(.causalChain, to: violation)
    for restart in events where restart.kind == .start && (restart.id == violation || !restart.notes.isEmpty)
    { followLosses(of: restart) }
    // A wrong reply comes from the node's state, which its previous handler left.
    let node = picture.events[violation].node
    if let previous = picture.events[..<violation].last(where: { $0.node == node && !$0.fieldChanges.isEmpty }
    ) {
      add(.previousChange, to: previous.id)
    }
    for (depth, event) in picture.causes(of: violation).prefix(Self.chainLength).enumerated() {
      add(.causalChain, to: event, percent: 100 - 100 * depth / Self.chainLength)
    }
  }

  private mutating func followUnansweredMessage() {
    guard picture.facts.kind == .progress, picture.facts.givenNodes == nil else { return }
    let receipts = events.filter { $0.kind == .receive && picture.isHandledByStudent($0) }
    // A reply that only sometimes leads to a further message does not count.
    let requests = receipts.grouped(by: \.label).filter { alike in
      let isOftenAnswered = 3 * alike.count { !$0.sends.isEmpty } >= alike.count
      let wasAnsweredAtFirst = !alike[0].sends.isEmpty && alike[0].node == picture.facts.blamedNodes?.first
      return isOftenAnswered || wasAnsweredAtFirst
    }
    let unanswered = requests.joined().filter { event in
      event.sends.isEmpty && event.from != event.node && picture.facts.concernedNodes.contains(event.node)
        && (picture.subjects.isEmpty
          ? event.node == picture.facts.blamedNodes?.first : picture.mentionsSubject(event))
    }
    if let last = unanswered.map(\.id).max() { add(.unansweredMessage, to: last) }
  }

  /// The last restart of a blamed node, if it has lost something of a subject, or the node is stuck on one since.
  private mutating func followLastRestart(_ end: RunEnd) {
    let suspects = end.suspects
    guard !picture.facts.explainer.rebuildsStateFromPeers, !picture.subjects.isEmpty else { return }
    let restart = events.last { event in
      let isStuck = picture.facts.kind == .progress && event.node == suspects.first
      return event.boot ?? 1 > 1 && suspects.contains(event.node)
        && (isStuck || clues[event.id]?[.subjectWrite] != nil)
    }
    guard let restart,
      end.lastWrite(of: end.subjectParts(on: restart.node), on: restart.node)?.id ?? 0 <= restart.id
    else { return }
    add(.subjectDecision, to: restart.id)
    add(.annotation, to: restart.id)
  }

  /// The first answer of each peer that a node asked for a cited request about a key.
  private mutating func followPeerReplies() {
    guard picture.subjects.contains(where: { $0.kind == .key }) else { return }
    func receipts(_ event: Int) -> [Int] {
      picture.events[event].sends.compactMap(\.message).compactMap { picture.messages[$0].arrivals.first }
    }
    let replies = picture.operations.filter(\.isConcerned).compactMap(\.requests.last).map { request in
      receipts(request).flatMap(receipts).filter { picture.events[$0].node == picture.events[request].node }
    }
    for reply in replies.last(where: { !$0.isEmpty }) ?? [] { add(.peerReply, to: reply) }
  }

  /// The handlers that set what a restart has lost.
  private mutating func followLosses(of restart: RunPicture.Event) {
    for lost in restart.changes {
      let write = events[..<restart.id].last { event in
        event.node == restart.node && event.changes.contains { $0.field == lost.field }
      }
      if let write, write.boot != 1 { add(.subjectDecision, to: write.id) }
    }
  }

  /// The handler that wrote what a restart has lost of a subject.
  private mutating func followLostSubject(of restart: RunPicture.Event) {
    let lost = Set(picture.subjectChanges(of: restart).map(\.path))
    let write = events[..<restart.id].last {
      $0.node == restart.node && $0.fieldChanges.contains { lost.contains($0.path) }
    }
    if let write { add(.subjectDecision, to: write.id) }
  }

  /// The handlers that wrote a subject or heard of it.
  private mutating func followSubjects() {
    guard picture.violation.subjects != nil else { return }
    var (mentions, writes) = (Set<String>(), [[String]: Int]())
    for event in events {
      let input = event.words.values + [event.message.flatMap { picture.messages[$0].contents } ?? ""]
      if !picture.subjectChanges(of: event).isEmpty {
        add(.subjectWrite, to: event.id)
        if event.kind == .start {
          add(.annotation, to: event.id)
          followLostSubject(of: event)
        }
        guard event.kind == .receive, let first = writes.updateValue(event.id, forKey: input) else {
          continue
        }
        for repeated in [first, event.id] { add(.repeatedWrite, to: repeated) }
      } else if picture.mentionsSubject(event) {
        add(
          .subjectMention, to: event.id,
          percent: mentions.insert("\(event.node) \(input)").inserted ? 100 : 40)
      }
    }
  }

  /// Without a failing event, the last handler of each kind on or about a blamed node shows what it tries, or ignores.
  private mutating func followLastRound() {
    guard picture.violation.failingEvent == nil, picture.facts.kind != .safety || picture.subjects.isEmpty
    else { return }
    let blamed = picture.facts.concernedNodes
    let involved = events.filter { event in
      event.runsHandler && event.kind != .start && picture.isHandledByStudent(event)
        && (blamed.isEmpty || blamed.contains(event.node) || blamed.contains(event.from ?? 0))
        // Idle ticks, and the routine answers of provided nodes.
        && (!event.sends.isEmpty || event.kind != .timer && !picture.facts.isGiven(event.from ?? .max))
    }
    let kinds = involved.reversed().grouped { "\($0.inputKind) \($0.sends.isEmpty)" }
    for (age, alike) in kinds.prefix(Self.chainLength).enumerated() {
      add(.lastOfKind, to: alike[0].id, percent: 100 - 5 * age)
    }
  }
}
