import Checkers
import LabKit
import Runner

extension RunPicture {
  /// Of a longer run, only so many events before its end are shown and numbered.
  public static let maxEvents: Int = 12_000
  /// A message that takes longer than this is shown as delayed: an ordinary link is faster.
  static let ordinaryDelayMicroseconds = LinkProfile().delayMicroseconds.upperBound

  /// The picture of a recorded run.
  ///
  /// - Parameters:
  ///   - mostEvents: of a longer run, so many events before its end are shown.
  ///   - experiments: Test whether a stopped timer is the cause.
  /// - Throws: A `WireError` if the trace is damaged.
  public init(
    trace: [UInt8], about facts: RunFacts, inspection: Inspection? = nil, mostEvents: Int = maxEvents,
    experiments: Experiments = .none
  )
    throws
  {
    let limit = facts.recordCount ?? .max
    var count = 0
    try Self.read(trace, limit: limit, each: { if $0.record.isPictured { count += 1 } })
    var artist = Artist(facts, skipping: max(0, count - max(1, mostEvents)))
    let names = Language.codeNames
    var (records, trigger) = (0, Int?.none)
    var cited = CitedRecords(of: facts)
    try Self.read(trace, limit: limit, transform: { facts.relabelled($0, with: names) }) { event in
      let record = event.record
      let earlier = records + 1 == limit ? artist.lastHandler : nil
      artist.draw(event)
      records += 1
      cited.see(record, number: records, in: artist.lastHandler)
      guard records == limit, facts.isFoundInTrace else { return }
      if case .replied(_, _, let operation, _, _) = record { artist.cite(operation) }
      // A checker that acts when an event begins is looking at what came before, such as the previous handler's output.
      guard !record.endsHandler || facts.witnesses.isEmpty else { return }
      let hasOutput = earlier?.effects.contains { $0.kind == .output } == true
      trigger = (record.endsHandler && hasOutput ? earlier : artist.lastHandler)?.id
    }
    self = artist.finished()
    if facts.kind == .budget {
      traffic = try Traffic.totals(of: trace, limit: limit) { facts.relabelled($0, with: names) }
    }
    if let inspection { attach(inspection) }
    findViolation(trigger: trigger, cited)
    findSubjects()
    facts.explainer.annotate(&self, logs: artist.logs)
    try markBrokenStep(in: trace)
    markBlamedHandler(cited)
    findCauses(testingWith: experiments)
  }

  /// Reads so many records and those that tell what the last handler did: a property breaks with what a node shows, which
  /// stands before the handler's effects.
  static func read(
    _ trace: [UInt8], limit: Int, transform: (TraceRecord) -> TraceRecord = { $0 },
    each body: (TraceEvent) -> Void
  ) throws {
    var records = 0
    var hasEnded = false
    try EventReader.read(trace, transform: transform) { event, _ in
      records += 1
      hasEnded = hasEnded || records > limit && event.record.endsHandler
      if !hasEnded { body(event) }
    }
  }

  /// An empty picture of a run.
  init(_ facts: RunFacts) { self.facts = facts }
}

extension TraceRecord {
  /// Whether a picture has an event for this: it happened to a node, or a handler that was held up goes on.
  var isPictured: Bool {
    if case .continued = self { true } else { isEvent }
  }

  /// Whether what follows is not of the handler before any more.
  fileprivate var endsHandler: Bool {
    if case .faultChanged = self { true } else { isPictured }
  }
}

/// Draws a picture, record by record.
private struct Artist {
  private typealias Event = RunPicture.Event
  private typealias Effect = RunPicture.Effect

  /// A message that is under way, and how many of its copies have ended.
  private struct Flight {
    var message: RunPicture.Message
    var copies: Int
    /// Its place in the picture, if it is there yet.
    var place: Int?
  }

  private struct Node {
    var status = SIMD8<Int64>.zero
    var terms = RunPicture.LogEdit(first: 1, terms: [])
    var handlersLeftOut = 0
    var hasStatus = false
    var isUp = false
    var hasStarted: Bool = false
    /// The latest event that ran a handler.
    var handler: Int?
    /// The event at which that handler's effects go on, if it was held up.
    var continued: Int?
    var role: Int?
  }

  /// For the week to describe.
  private(set) var logs: [LogReport] = []
  private var picture: RunPicture
  private var skip: Int
  private var nodes: [Node]
  /// Whose handler the effects that come are of.
  private var current = 0
  private var flights: [LinkMessage: Flight] = [:]
  private var faults = FaultLedger()
  private var operations = OperationLedger()
  private var now = 0
  /// Where the code asked for the effect that comes next.
  private var source: String?
  private var maxOrdinaryDelayMicroseconds: Int = RunPicture.ordinaryDelayMicroseconds
  /// Whether the next lost message is one that a script drops.
  private var isDropping: Bool = false

  init(_ facts: RunFacts, skipping skip: Int) {
    picture = RunPicture(facts)
    picture.eventsLeftOut = skip
    self.skip = skip
    // A trace names nodes by a byte that its reader has checked to be at most 64.
    nodes = Array(repeating: Node(), count: 65)
  }

  private var isKept: Bool { skip == 0 }

  /// Notes that the checker has rejected the reply to a request.
  mutating func cite(_ operation: Int) { operations.cite(operation) }

  /// The handler whose records are being drawn.
  var lastHandler: RunPicture.Event? { nodes[current].handler.map { picture.events[$0] } }

  // MARK: Records

  mutating func draw(_ event: TraceEvent) {
    now = event.microseconds
    switch event.record {
    case .started(let node, let boot):
      (nodes[node].isUp, nodes[node].hasStarted) = (true, true)
      faults.end(.crashed, node: node, at: place)
      begin(.start, node, runsHandler: true) {
        $0.boot = boot
        $0.words = boot == 1 ? "n\(node) starts" : "n\(node) restarts, boot \(boot)"
      }
      // A status that is as it was before is not told again.
      followRole(node, nodes[node].status, nodes[node].status)
    case .delivered(let node, let from, let kind, let number):
      let message = event.message.flatMap { arrive($0.id, isReceived: true) }
      begin(.receive, node, runsHandler: true) {
        $0.label = TraceMessage.kind(in: kind)
        $0.from = from
        $0.linkNumber = number
        $0.message = message
        $0.content = kind
        $0.briefWords = "n\(node) receives \(TraceMessage.kind(in: kind)) from n\(from)"
        $0.words = "n\(node) receives \(kind) from n\(from)"
      }
    case .lost(let node, let from, let kind, let number):
      let message = event.message.flatMap { arrive($0.id, isReceived: false) }
      let why = reasonForLoss(at: node)
      isDropping = false
      begin(.lost, node) {
        $0.label = TraceMessage.kind(in: kind)
        $0.from = from
        $0.linkNumber = number
        $0.message = message
        $0.briefWords =
          "\(TraceMessage.kind(in: kind)) from n\(from) is lost on its way to n\(node): \(why)"
        $0.words = "\(kind) from n\(from) is lost on its way to n\(node): \(why)"
      }
    case .timerFired(let node, let timer):
      begin(.timer, node, runsHandler: true) {
        $0.label = timer
        $0.words = "n\(node): timer \(timer) fires"
      }
    case .requested(let node, let client, let operation):
      if let command = picture.facts.request(operation), command.isByAdversary {
        return obey(command, at: node)
      }
      let asked = operations.ask(
        picture.facts, client, operation, event: isKept ? picture.events.count : nil, at: now)
      begin(.request, node, runsHandler: true) {
        ($0.label, $0.request) = (asked.english, asked)
        $0.client = client
        $0.operation = operation
        $0.words = "client \(client) asks n\(node): \(asked)"
      }
    case .crashed(let node, let isCutShort):
      crash(node, isCutShort: isCutShort)
    case .paused(let node):
      faults.begin(.paused, node: node, words: "n\(node) is paused", at: place)
      begin(.pause, node) { $0.words = "n\(node) is paused" }
    case .resumed(let node):
      faults.end(.paused, node: node, at: place)
      begin(.resume, node) { $0.words = "n\(node) resumes" }
    case .continued(let node):
      let handler = nodes[node].handler
      begin(.continued, node) {
        $0.continues = handler
        $0.words = "n\(node) applies the rest of its handler's effects"
      }
      nodes[node].continued = isKept && handler != nil ? picture.events.count - 1 : nil
      current = node
    case .faultChanged(let bytes):
      guard let command = try? WorldCommand(wireBytes: bytes) else { return }
      faults.apply(command, at: place)
      if case .control(let control) = command { apply(control) }
    case .status(let node, let fields): show(node, fields)
    case .log(let node, let first, let marks):
      logs.append(LogReport(node: node, event: nodes[node].handler, first: first, marks: marks))
      let edit = RunPicture.LogEdit(first: first, terms: marks.map(\.term))
      nodes[node].terms.apply(edit)
      change(nodes[node].handler) { $0.logEdit = edit }
    case .sent: if case .sent(let message, let fate) = event.kind { send(message, fate) }
    case .timerSet(let timer, let delay):
      add(
        Effect(
          kind: .setTimer, words: "set timer \(timer): \(Milliseconds.words(delay, isShort: true))",
          label: timer,
          delayMicroseconds: delay))
    case .timerCancelled(let timer):
      add(Effect(kind: .cancelTimer, words: "cancel timer \(timer)", label: timer))
    case .persisted(let key):
      add(Effect(kind: .persist, words: "persist \(key)", label: key))
    case .replied(_, _, let operation, let isAccepted, let body): reply(operation, body, isAccepted)
    case .output(_, let body):
      guard descriptions.isShown(output: body) else { return source = nil }
      let words = descriptions.output(body) ?? "something"
      add(Effect(kind: .output, words: "output \(words)", body: body))
    case .source(let file, let line): source = "\(file):\(line)"
    case .weighed, .diskWeighed: break
    }
  }

  /// Where the picture has come to.
  private var place: FaultLedger.Place { FaultLedger.Place(time: now, event: picture.events.count) }

  private mutating func begin(
    _ kind: Event.Kind, _ node: Int, runsHandler: Bool = false, _ describe: (inout Event) -> Void
  ) {
    if runsHandler {
      current = node
      nodes[node].continued = nil
    }
    guard isKept else {
      skip -= 1
      if runsHandler { nodes[node].handlersLeftOut += 1 }
      nodes[node].handler = nil
      return
    }
    if picture.events.isEmpty {
      picture.startMicroseconds = now
      if picture.eventsLeftOut > 0 { picture.nodesAtStart = states }
    }
    var event = Event(
      id: picture.events.count, timeMicroseconds: now, node: node, kind: kind, words: "")
    describe(&event)
    if runsHandler { nodes[node].handler = event.id }
    picture.events.append(event)
  }

  private var states: [RunPicture.NodeState] {
    (1...max(1, picture.facts.nodeCount)).map { node in
      let names = nodes[node].hasStatus ? fieldNames(of: node) : []
      let fields = names.enumerated().map { position, name in
        (name, value(position, nodes[node].status[position]))
      }
      return RunPicture.NodeState(
        node: node, isUp: nodes[node].isUp, status: Dictionary(uniqueKeysWithValues: fields),
        log: nodes[node].terms.terms.isEmpty ? nil : nodes[node].terms,
        handlersLeftOut: nodes[node].handlersLeftOut)
    }
  }

  private mutating func change(_ event: Int?, _ body: (inout Event) -> Void) {
    guard let event, picture.events.indices.contains(event) else { return }
    body(&picture.events[event])
  }

  /// The effects after a record "continued" belong to that event, others to the handler's own.
  private mutating func add(_ effect: Effect) {
    var effect = effect
    effect.source = source
    source = nil
    guard let handler = nodes[current].handler else { return }
    change(nodes[current].continued ?? handler) { $0.effects.append(effect) }
  }

  private mutating func obey(_ command: RequestDescription, at node: Int) {
    if picture.facts.faultyNodes?.contains(node) != true {
      picture.facts.faultyNodes = (picture.facts.faultyNodes ?? []) + [node]
      faults.begin(.byzantine, node: node, words: "n\(node) is faulty and may lie", at: place)
    }
    begin(.request, node, runsHandler: true) {
      ($0.label, $0.request) = (command.words.english, command.words)
      $0.words = "n\(node), faulty: \(command.words)"
    }
  }

  private mutating func crash(_ node: Int, isCutShort: Bool) {
    nodes[node].isUp = false
    if isCutShort {
      let effects = nodes[node].handler.map { picture.events[$0].effects } ?? []
      let done = effects.compactMap(\.brief)
      let note: Text =
        done.isEmpty
        ? "A crash interrupted this handler before its first effect"
        : "A crash interrupted this handler after: \(done.joined(by: ", "))"
      change(nodes[node].handler) {
        $0.notes.append(note)
        $0.isInterrupted = true
      }
    }
    nodes[node].handler = nil
    endRole(node)
    faults.end(.paused, node: node, at: place)
    faults.begin(.crashed, node: node, words: "n\(node) is down", at: place)
    begin(.crash, node) {
      $0.words =
        isCutShort ? "n\(node) crashes before its handler's effects are complete" : "n\(node) crashes"
    }
  }

  // MARK: Messages

  private mutating func send(_ message: TraceMessage, _ fate: SendFate) {
    let copies = fate == .lost ? 0 : fate == .duplicated ? 2 : 1
    var flight = Flight(
      message: RunPicture.Message(
        id: picture.messages.count, from: message.from, to: message.to, label: message.kind,
        number: message.id.number, sentEvent: nodes[message.from].handler,
        sentMicroseconds: now,
        fate: fate == .lost ? .lost : fate == .duplicated ? .duplicated : .ordinary, inFlight: copies),
      copies: copies)
    let words: Text = "send \(message.description) to n\(message.to)"
    if flight.message.sentEvent != nil {
      flight.place = picture.messages.count
      picture.messages.append(flight.message)
      let end: Text = fate == .lost ? ", lost" : fate == .duplicated ? ", duplicated" : ""
      add(
        Effect(
          kind: .send, words: words + end, label: message.kind, message: flight.place,
          content: message.description))
    }
    if copies > 0 { flights[message.id] = flight }
  }

  private func reasonForLoss(at node: Int) -> Text {
    if isDropping { return "the scenario drops it" }
    if nodes[node].isUp { return "the link is cut" }
    return nodes[node].hasStarted ? "n\(node) is down" : "n\(node) has not started"
  }

  private mutating func apply(_ control: LinkControl) {
    switch control {
    case .setNetwork(let network): maxOrdinaryDelayMicroseconds = network.maxDelayMicroseconds
    case .drop(let message):
      isDropping = true
      guard let index = flights[message]?.place, picture.messages[index].fate == .ordinary else {
        return
      }
      picture.messages[index].fate = .lost
    case .duplicate(let message):
      flights[message]?.copies += 1
      guard let index = flights[message]?.place else { return }
      picture.messages[index].fate = .duplicated
      picture.messages[index].inFlight += 1
    case .showMessages, .hold, .deliver: break
    }
  }

  /// Notes the end of one copy. Returns the message's place in the picture.
  private mutating func arrive(_ key: LinkMessage, isReceived: Bool) -> Int? {
    guard var flight = flights[key] else { return nil }
    flight.copies -= 1
    flights[key] = flight.copies > 0 ? flight : nil
    guard isKept, let place = flight.place else { return nil }
    let event = picture.events.count
    if isReceived {
      picture.messages[place].arrivals.append(event)
    } else {
      picture.messages[place].losses.append(event)
    }
    picture.messages[place].inFlight -= 1
    if now - flight.message.sentMicroseconds > maxOrdinaryDelayMicroseconds {
      picture.messages[place].isDelayed = true
    }
    return place
  }

  private mutating func reply(_ operation: Int, _ body: [UInt8], _ isAccepted: Bool) {
    let answer = operations.answer(
      picture.facts, operation, body, isAccepted: isAccepted, event: nodes[current].handler)
    let end: Text = isAccepted ? "" : ", which no client is waiting for"
    add(
      Effect(
        kind: .reply, words: "reply to request \(operation): \(answer)" + end,
        operation: operation, answer: answer + end, briefWords: "replies: \(answer)"))
  }

  // MARK: What nodes show

  private mutating func show(_ node: Int, _ fields: SIMD8<Int64>) {
    let before = nodes[node].status
    nodes[node].status = fields
    nodes[node].hasStatus = true
    let names = fieldNames(of: node)
    var changes: [RunPicture.Change] = []
    for (position, name) in names.enumerated() where before[position] != fields[position] {
      changes.append(
        RunPicture.Change(
          field: name, before: value(position, before[position]),
          after: value(position, fields[position])))
    }
    change(nodes[node].handler) { $0.changes += changes }
    followRole(node, before, fields)
  }

  private var descriptions: any TraceDescriptions { picture.facts.descriptions }

  private func fieldNames(of node: Int) -> [String] {
    picture.facts.fieldNames(of: node)
  }

  private func value(_ position: Int, _ value: Int64) -> String {
    descriptions.fieldValue(value, at: position)
  }

  private mutating func followRole(_ node: Int, _ before: SIMD8<Int64>, _ fields: SIMD8<Int64>) {
    guard isKept || nodes[node].isUp else { return }
    let isSame = nodes[node].role != nil && descriptions.role(in: before) == descriptions.role(in: fields)
    guard !isSame, let role = descriptions.role(in: fields) else { return }
    endRole(node)
    nodes[node].role = picture.roles.count
    picture.roles.append(
      RunPicture.RoleSpan(
        node: node, role: role.kind, term: role.term, startEvent: nodes[node].handler ?? 0))
  }

  private mutating func endRole(_ node: Int) {
    guard let role = nodes[node].role else { return }
    picture.roles[role].endEvent = nodes[node].handler ?? picture.events.count
    nodes[node].role = nil
  }

  // MARK: The end

  func finished() -> RunPicture {
    var picture = picture
    picture.endMicroseconds = max(now, picture.startMicroseconds, picture.facts.endMicroseconds)
    picture.faults = faults.spans(upTo: picture.events.count)
    picture.roles.removeAll { $0.endEvent == $0.startEvent && $0.endEvent != nil }
    picture.operations = operations.operations
    for (index, fault) in picture.faults.enumerated() where fault.kind == .cut {
      if picture.facts.probeMicroseconds.contains(fault.startMicroseconds) {
        picture.faults[index].isProbe = true
      }
    }
    return picture
  }
}

extension RunPicture.Effect {
  /// The effect in two words; nil for timers, which a crash takes away anyway.
  fileprivate var brief: Text? {
    switch kind {
    case .persist: "persist \(label ?? "")"
    case .send: "send \(label ?? "")"
    case .reply: "reply"
    case .output: "output"
    case .setTimer, .cancelTimer: nil
    }
  }
}
