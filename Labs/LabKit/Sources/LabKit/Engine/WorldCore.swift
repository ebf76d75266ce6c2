/// The engine of a world, which knows of messages only where they lie: compiled once, with all its types known.
///
/// Its properties are private or of this module, and no method holds one while another method changes it: the checks of
/// that at run time, a tenth of a world's time, are left out.
@usableFromInline final class WorldCore {
  /// Handlers on all nodes that a client's request may well cause.
  static var callsOfRequest: Int { 20 }
  /// Effects of one handler that no correct node reaches. Ten times as many messages and timers are never under way.
  static var effectLimit: Int { 100_000 }

  struct Timer {
    let name: Int32
    /// The reading of the monotonic clock at which it runs out.
    var deadline: Int
    /// The number and the time of its event in the queue.
    var generation: Int32 = 0
    var queuedTime = Int.max
    /// The event that takes the place of that one when it comes, if the timer was put off meanwhile.
    var later: PendingEvent?
  }

  struct Process {
    var isUp = false
    var isPaused = false
    var boot = 0
    /// When the monotonic clock took up its present drift, and what it read then.
    var clockTime = 0
    var clockReading = 0
    var events = 0
    var disk = Disk()
    /// More than minus a million: a clock that stands still is no clock.
    var driftPartsPerMillion = 0
    var wallOffsetMicroseconds = 0
    /// The timers that run.
    var timers: [Timer] = []
    var held: [PendingEvent] = []
    var armedHandler = 0
    var armedFraction = 0
    var openRequests: Set<Int> = []
    /// What the node claimed after its latest handler.
    var status = SIMD8<Int64>.zero

    /// What the monotonic clock reads. It never goes back, whenever its drift changes.
    func uptime(at now: Int) -> Int {
      let elapsed = now - clockTime
      return clockReading + elapsed + elapsed * driftPartsPerMillion / 1_000_000
    }
  }

  let configuration: WorldConfiguration
  @exclusivity(unchecked) private(set) var now = 0
  /// How many handlers have run.
  @exclusivity(unchecked) private(set) var calls = 0
  let boxes: [NodeBox]
  let messages: MessageSlots
  let names: NameTable
  @exclusivity(unchecked) var processes: [Process]
  @exclusivity(unchecked) var links: [LinkProfile]
  @exclusivity(unchecked) private var cuts: [Bool]
  @exclusivity(unchecked) private var linkCounts: [Int32]
  @exclusivity(unchecked) var queue = EventQueue()
  /// The number of the timer event that was put in last, by which one that counts no more is told.
  @exclusivity(unchecked) private var lastGeneration: Int32 = 0
  private var requests: [(body: [UInt8], token: Token)?] = []
  private var freeRequests: [Int32] = []
  @exclusivity(unchecked) private var trace: TraceWriter
  /// What the latest handler has asked for. It is handed on in place, `inout`: what is borrowed is copied each time.
  @exclusivity(unchecked) private var result = HandlerResult()
  @exclusivity(unchecked) private var hasReplied = false
  /// Whether a node has started, fallen, claimed, put out or replied something since `lab` last heard of it.
  @exclusivity(unchecked) private var hasNews = false
  /// Whether the last handler put something out. Judges look at that when the next event comes, which is news to them.
  @exclusivity(unchecked) private var hasOutput = false
  /// When the second ends within which handlers are counted, and how many had run before it.
  @exclusivity(unchecked) private var secondEnd = 0
  @exclusivity(unchecked) private var callsBeforeSecond = 0
  /// How many handlers within this second are too many.
  @exclusivity(unchecked) private var stormLimit = AdvanceEnd.handlersOfStorm
  /// The node whose handler the trace is in.
  @exclusivity(unchecked) private var nodeInTrace = 0
  @exclusivity(unchecked) private var weighsMessages = false
  @exclusivity(unchecked) private(set) var notesSources = false
  /// The messages that are treated as their links say, in order; nil for all of them.
  @exclusivity(unchecked) var extraordinary: [LinkMessage]?
  /// What a branch lets happen out of turn, in order, and after which handler the first of it is due.
  @exclusivity(unchecked) private var turns: [(handler: Int, turn: Turn)] = []
  @exclusivity(unchecked) private var nextTurn = Int.max
  @exclusivity(unchecked) private(set) var intervention: Intervention?
  @exclusivity(unchecked) var controlledLinks: ControlledLinks?
  @exclusivity(unchecked) var watches: [ArmedWatch] = []
  /// Handlers that have returned and whose effects wait for the judge, the latest last.
  @exclusivity(unchecked) var stopped: [StoppedHandler] = []
  /// Told before each handler: node, and how many handlers have run.
  var willCall: ((Int, Int) -> Void)?
  /// Reports each handler of a replay.
  @exclusivity(unchecked) var inspector: Inspector?
  /// Whether queued events no longer run: in manual mode, and after a failed invariant, whose cause a later trap would hide.
  @exclusivity(unchecked) var isHalted: Bool = false
  /// In manual mode, the event that is next or running.
  @exclusivity(unchecked) var scripted: ScriptedEvent?
  /// Runs a project's own checks.
  @exclusivity(unchecked) var monitor: ProjectMonitor?
  /// Handed the trace so far whenever it has grown long, so that a long advance needs no long memory.
  var flush: (([UInt8]) throws -> Void)?
  private static var batchBytes: Int { 1 << 17 }

  @usableFromInline init(
    _ configuration: WorldConfiguration, messages: MessageSlots, names: NameTable,
    makeBox: (NodeID, [NodeID]) -> NodeBox
  ) {
    self.configuration = configuration
    self.messages = messages
    self.names = names
    trace = TraceWriter(names)
    let members = configuration.members
    boxes = (1...configuration.nodes).map { makeBox(NodeID($0), members) }
    processes = Array(repeating: Process(), count: configuration.nodes)
    links = Array(repeating: LinkProfile(), count: configuration.nodes * configuration.nodes)
    cuts = Array(repeating: false, count: links.count)
    linkCounts = Array(repeating: 0, count: links.count)
  }

  /// A node that is up.
  func runningNode(_ node: Int) -> AnyObject? {
    (1...boxes.count).contains(node) && processes[node - 1].isUp ? boxes[node - 1].owner : nil
  }

  /// The trace since the last call.
  func takeTrace() -> [UInt8] { trace.take() }

  /// The records that were neither previewed nor taken before. They stay in the trace.
  func previewTrace() -> [UInt8] { trace.wire.preview() }

  // MARK: Commands

  func perform(_ command: WorldCommand) throws {
    if let node = command.node, !(1...boxes.count).contains(node) {
      throw WireError.malformed(what: "node \(node) of a world with \(boxes.count)", offset: 0)
    }
    if let latest = stopped.indices.last, !stopped[latest].isTold {
      stopped[latest].postponed.append(command)
      return
    }
    switch command {
    case .boot(let node): try boot(node - 1)
    case .crash(let node): crash(node - 1)
    case .crashBetweenEffects(let node, let handler, let fraction):
      processes[node - 1].armedHandler = handler
      processes[node - 1].armedFraction = fraction
    case .pause(let node):
      processes[node - 1].isPaused = true
      record(.paused, node)
    case .resume(let node):
      processes[node - 1].isPaused = false
      record(.resumed, node)
      for var event in processes[node - 1].held {
        event.time = now
        queue.push(event)
      }
      processes[node - 1].held = []
    case .setLink(let from, let to, let profile):
      links[try link(from, to)] = profile
      recordFault(command)
    case .cut(let from, let to, let isCut):
      cuts[try link(from, to)] = isCut
      recordFault(command)
    case .setClock(let node, let drift, let offset):
      processes[node - 1].clockReading = processes[node - 1].uptime(at: now)
      processes[node - 1].clockTime = now
      processes[node - 1].driftPartsPerMillion = max(-999_999, drift)
      for position in processes[node - 1].timers.indices {
        processes[node - 1].timers[position] = schedule(processes[node - 1].timers[position], node - 1)
      }
      processes[node - 1].wallOffsetMicroseconds = offset
      recordFault(command)
    case .request(let node, let client, let operation, let time, let body):
      let slot = store(body, Token(client: client, operation: operation))
      queue.push(
        PendingEvent(
          time: max(now, time), tie: key(3, client, operation), kind: .request, node: UInt8(node), from: 0,
          slot: slot, number: 0))
    case .watch(let number, let watch):
      watches.removeAll { $0.number == number }
      watches.append(ArmedWatch(number: number, watch: watch))
    case .unwatch(let number): watches.removeAll { $0.number == number }
    case .applyFirst(let count):
      if let last = stopped.indices.last(where: { stopped[$0].isTold }) {
        try applyEffects(of: last, upTo: count)
      }
    case .weighMessages(let weighs): weighsMessages = weighs
    case .weighDisks: try weighDisks()
    case .noteSources(let notes): notesSources = notes
    case .keepOrdinary(let exceptions): extraordinary = exceptions.sorted()
    case .turn(let handler, let turn):
      turns.append((handler, turn))
      turns.sort { $0.handler < $1.handler }
      nextTurn = min(nextTurn, turns[0].handler)
    case .intervene(let intervention): (self.intervention, nextTurn) = (intervention, 0)
    case .control(let control): try perform(control)
    }
  }

  private func weighDisks() throws {
    for index in processes.indices {
      let bytes = try processes[index].disk.values.reduce(0) { $0 + (try $1.bytes().count) }
      trace.append(.diskWeighed, node: index + 1)
      trace.wire.integer(bytes)
    }
  }

  /// Brings forward what a branch lets happen now.
  private func takeTurns() {
    while let first = turns.first, first.handler <= calls {
      turns.removeFirst()
      bringForward(first.turn)
    }
    keepTimer()
    nextTurn = intervention == nil ? turns.first?.handler ?? .max : 0
  }

  private func bringForward(_ turn: Turn) {
    switch turn {
    case .deliver(let message):
      let copy = queue.remove(.message) {
        Int($0.from) == message.from && Int($0.node) == message.to
          && Int($0.number) == message.number
      }
      guard var copy else { return }
      (copy.time, copy.tie) = (now, 0)
      queue.push(copy)
    case .ring(let node, let timer):
      guard processes.indices.contains(node - 1),
        let position = processes[node - 1].timers.firstIndex(where: { names.text($0.name) == timer })
      else { return }
      let generation = processes[node - 1].timers[position].generation
      guard var event = queue.remove(.timer, where: { $0.number == generation }) else { return }
      processes[node - 1].timers[position].later = nil
      (event.time, event.tie) = (now, 0)
      queue.push(event)
    }
  }

  func link(_ from: Int, _ to: Int) throws -> Int {
    guard (1...boxes.count).contains(from), (1...boxes.count).contains(to) else {
      throw WireError.malformed(what: "link \(from) to \(to) of a world with \(boxes.count) nodes", offset: 0)
    }
    return (from - 1) * boxes.count + to - 1
  }

  private func record(_ tag: TraceTag, _ node: Int) {
    trace.begin(tag, at: now)
    trace.wire.byte(UInt8(node))
  }

  func recordFault(_ command: WorldCommand) {
    trace.begin(.faultChanged, at: now)
    trace.wire.raw(command.wireBytes)
  }

  // MARK: Choices

  private func key(_ purpose: Int, _ first: Int, _ second: Int) -> UInt64 {
    Mixing.combine(
      Mixing.combine(configuration.seed, UInt64(purpose)),
      UInt64(truncatingIfNeeded: first) << 40 ^ UInt64(truncatingIfNeeded: second))
  }

  // MARK: Running

  /// Runs events in the order of their times, up to and including `time`, until a watch hits, or until a reply if
  /// `stopsOnReply`. Effects that a watch held back take place first.
  func advance(until time: Int, stopsOnReply: Bool) throws -> AdvanceEnd {
    defer { hasReplied = false }
    if try tellNextHit() { return .watch }
    if stopsOnReply && hasReplied { return .reply }
    if isHalted, let scripted { try runScripted(scripted) }
    while !isHalted {
      if calls >= nextTurn { takeTurns() }
      guard let event = queue.popFirst(until: time) else { break }
      // Time never decreases.
      precondition(event.time >= now)
      if event.time > now {
        now = event.time
        if now >= secondEnd { beginSecond() }
      }
      try run(event)
      if calls - callsBeforeSecond > stormLimit || queue.count > 10 * Self.effectLimit {
        return .messageStorm
      }
      if try tellNextHit() { return .watch }
      if stopsOnReply && hasReplied { return .reply }
      if trace.wire.count > Self.batchBytes, let flush { try flush(trace.take()) }
    }
    now = max(now, time)
    return .time
  }

  private func beginSecond() {
    (secondEnd, callsBeforeSecond) = (now + 1_000_000, calls)
    // Nodes that keep many values may tell some others of each of them.
    stormLimit = AdvanceEnd.handlersOfStorm + 4 * processes.reduce(0) { $0 + $1.disk.values.count }
  }

  /// Advances like `advance(until:stopsOnReply:)`, and stops at the end of the first step in which a node has told something
  /// new: messages and timers alone are no news.
  func advance(until time: Int, stopsOnReply: Bool, step: Int) throws -> AdvanceEnd {
    defer {
      hasNews = false
      assertInvariants()
    }
    repeat {
      let end = try advance(until: step > 0 ? min(time, now + step) : time, stopsOnReply: stopsOnReply)
      if end != .time || hasNews { return end }
    } while now < time
    return .time
  }

  private func boot(_ index: Int) throws {
    guard !processes[index].isUp else { return }
    hasNews = true
    processes[index].isUp = true
    processes[index].isPaused = false
    processes[index].boot += 1
    processes[index].clockTime = now
    processes[index].clockReading = 0
    record(.started, index + 1)
    trace.wire.unsigned(UInt64(processes[index].boot))
    try call(index, .start(processes[index].disk))
  }

  private func crash(_ index: Int, isCutShort: Bool = false) {
    guard processes[index].isUp, !skipsCrashes else { return }
    hasNews = true
    let isCutShort = dropEffects(of: index) || isCutShort
    processes[index].isUp = false
    processes[index].isPaused = false
    processes[index].timers = []
    processes[index].openRequests = []
    processes[index].armedHandler = 0
    record(.crashed, index + 1)
    trace.wire.byte(isCutShort ? 1 : 0)
    for event in processes[index].held {
      if event.kind == .message { recordArrival(of: event, isLost: true) }
      release(event)
    }
    processes[index].held = []
  }

  func run(_ event: PendingEvent) throws {
    let index = Int(event.node) - 1
    switch event.kind {
    case .timer:
      guard processes[index].isUp,
        let position = processes[index].timers.firstIndex(where: { $0.generation == event.number })
      else { return }
      if let later = processes[index].timers[position].later.take() {
        processes[index].timers[position].queuedTime = later.time
        return queue.push(later)
      }
      // Its event has left the queue, whether it is held or not.
      processes[index].timers[position].queuedTime = .max
      if holdIfPaused(event, index) { return }
      let name = processes[index].timers.remove(at: position).name
      let number = trace.number(of: name)
      record(.timerFired, index + 1)
      trace.wire.unsigned(UInt64(number))
      try call(index, .timer(name))
    case .message:
      let link = (Int(event.from) - 1) * boxes.count + index
      if controlledLinks?.holdBack(event, on: link) == true { return }
      if holdIfPaused(event, index) { return }
      let isLost = !processes[index].isUp || cuts[link]
      if isLost, rescue(event) { return }
      recordArrival(of: event, isLost: isLost)
      guard !isLost else {
        messages.release(event.slot)
        return
      }
      let isLast = messages.consume(event.slot)
      try call(index, .message(slot: event.slot, isLast: isLast, from: Int(event.from)))
    case .request:
      if holdIfPaused(event, index) { return }
      guard let (body, token) = takeRequest(event.slot), processes[index].isUp else { return }
      record(.requested, index + 1)
      trace.wire.integer(token.client)
      trace.wire.integer(token.operation)
      processes[index].openRequests.insert(token.operation)
      callsBeforeSecond += Self.callsOfRequest
      try call(index, .request(requestBody(in: body), token))
    }
  }

  @inline(__always) func recordArrival(of event: PendingEvent, isLost: Bool) {
    let kind = trace.number(of: messages.kind(event.slot))
    record(isLost ? .lost : .delivered, Int(event.node))
    trace.wire.byte(event.from)
    trace.wire.unsigned(UInt64(kind))
    trace.wire.integer(Int(event.number))
  }

  /// Keeps an event until its node goes on, if that is paused; true if it is.
  private func holdIfPaused(_ event: PendingEvent, _ index: Int) -> Bool {
    guard processes[index].isUp && processes[index].isPaused else { return false }
    processes[index].held.append(event)
    return true
  }

  private func call(_ index: Int, _ event: NodeEvent) throws {
    precondition(processes[index].isUp)
    calls += 1
    hasNews = hasNews || hasOutput
    hasOutput = false
    processes[index].events += 1
    willCall?(index + 1, calls)
    var environment = HandlerEnvironment(
      uptimeMicroseconds: processes[index].uptime(at: now),
      wallMicroseconds: 1_700_000_000_000_000 + now + processes[index].wallOffsetMicroseconds,
      randomSeed: key(4, index, processes[index].events), notesSources: notesSources)
    if isHalted, let scripted {
      environment = scripted.clock.environment(of: index + 1, notesSources: notesSources)
    }
    let statusBefore = processes[index].status
    result.removeAll()
    inspector?.willCall(index + 1, event)
    try boxes[index].perform(event, environment, &result)
    inspector?.didCall(
      index + 1, boxes[index].owner, isStart: event.startDisk != nil, disk: processes[index].disk, result)
    processes[index].status = result.status
    if result.effects.count > Self.effectLimit { callsBeforeSecond = calls - .max / 2 }
    let applied = effectCount(index)
    let isCutShort = processes[index].armedHandler == -1
    if !result.claims.bytes.isEmpty {
      hasNews = true
      trace.wire.append(result.claims.bytes)
    }
    nodeInTrace = index
    if !watches.isEmpty {
      let hit = matches(event, result, count: applied, index, statusBefore: statusBefore)
      if !hit.isEmpty {
        stopped.append(
          StoppedHandler(node: index, result: result, end: applied, isCutShort: isCutShort, matches: hit))
        return
      }
    }
    for position in 0..<applied { try handOver(position, of: &result, index) }
    while let slot = result.slots.popLast() { messages.releaseIfUnused(slot) }
    if isCutShort { crash(index, isCutShort: true) }
    if monitor != nil { try checkInvariants(after: index) }
  }

  /// Waits until no effect is pending, so that invariants never see a state that a crash then keeps from being persisted.
  private func checkInvariants(after index: Int) throws {
    guard stopped.isEmpty, let failure = try monitor?.checkInvariants(in: self) else { return }
    trace.append(.output, node: index + 1)
    trace.wire.raw(failure)
    isHalted = true
  }

  /// Lets the next effects of a stopped handler take place.
  func applyEffects(of position: Int, upTo count: Int) throws {
    let handler = stopped[position]
    let end = min(handler.end, handler.next + max(0, count))
    guard handler.next < end else { return }
    if nodeInTrace != handler.node {
      trace.append(.continued, node: handler.node + 1)
      nodeInTrace = handler.node
    }
    stopped[position].next = end
    var result = handler.result
    for position in handler.next..<end { try handOver(position, of: &result, handler.node) }
  }

  /// Lets what remains of the handlers that the judge has heard of take place. True if it has yet to hear of one.
  private func tellNextHit() throws -> Bool {
    while let latest = stopped.indices.last {
      guard stopped[latest].isTold else {
        stopped[latest].isTold = true
        return true
      }
      try applyEffects(of: latest, upTo: stopped[latest].end)
      let handler = stopped.removeLast()
      for slot in handler.result.slots { messages.releaseIfUnused(slot) }
      if handler.isCutShort { crash(handler.node, isCutShort: true) }
      try checkInvariants(after: handler.node)
      for command in handler.postponed { try perform(command) }
    }
    return false
  }

  /// How many effects take place: all of them, unless a crash between two of them is armed and due.
  private func effectCount(_ index: Int) -> Int {
    if isHalted, let count = scripted?.effectsBeforeCrash {
      processes[index].armedHandler = -1
      return min(max(0, count), result.effects.count)
    }
    guard processes[index].armedHandler > 0,
      result.effects.contains(where: { if case .persist = $0 { true } else { false } })
    else { return result.effects.count }
    processes[index].armedHandler -= 1
    guard processes[index].armedHandler == 0, !skipsCrashes else { return result.effects.count }
    processes[index].armedHandler = -1
    return result.effects.count * processes[index].armedFraction / 1_000_000
  }

  private func handOver(_ position: Int, of result: inout HandlerResult, _ index: Int) throws {
    if notesSources, position < result.sources.count { recordSource(result.sources[position]) }
    switch result.effects[position] {
    case .send(let message, let receiver):
      try send(result.slots[Int(message)], from: index, to: Int(receiver))
    case .setTimer(let name, let delay): setTimer(name, delay, index)
    case .cancelTimer(let name):
      processes[index].timers.removeAll { $0.name == name }
      trace.append(.timerCancelled, name: name)
    case .persist(let key, let value):
      processes[index].disk.set(result.values[Int(value)], under: names.text(key))
      trace.append(.persisted, name: key)
    case .reply(let position):
      let (body, token) = result.replies[Int(position)]
      let isAccepted = processes[index].openRequests.remove(token.operation) != nil
      hasReplied = hasReplied || isAccepted
      hasNews = true
      trace.append(.replied, node: index + 1)
      trace.wire.integer(token.client)
      trace.wire.integer(token.operation)
      trace.wire.byte(isAccepted ? 1 : 0)
      let operation = isAccepted ? token.operation : nil
      trace.wire.raw(try monitor?.record(reply: body, to: operation, isDescribed: notesSources) ?? body)
    case .output(let position):
      hasOutput = true
      trace.append(.output, node: index + 1)
      trace.wire.raw(result.outputs[Int(position)])
    }
  }

  private func recordSource(_ source: EffectSource) {
    trace.append(.source, name: names.number(of: source.foreignStack.first?.file ?? "\(source.file)"))
    trace.wire.integer(source.foreignStack.first?.line ?? source.line)
  }

  /// Sees to it that a timer runs out at its deadline, as its node's clock runs now, and at no time that it was set to before.
  ///
  /// - Returns: The timer, which knows its event in the queue now.
  private func schedule(_ timer: Timer, _ index: Int) -> Timer {
    var timer = timer
    // A clock that runs fast reaches the same reading sooner.
    let rest = timer.deadline - processes[index].uptime(at: now)
    let pace = 1_000_000 + processes[index].driftPartsPerMillion
    // Rounded up: a node that looks at its clock finds that the time has passed.
    let real = pace == 1_000_000 ? rest : (rest * 1_000_000 + pace - 1) / pace
    var event = PendingEvent(
      time: now + max(0, real), tie: key(2, index, processes[index].events), kind: .timer,
      node: UInt8(index + 1), from: 0, slot: 0, number: timer.generation)
    if timer.queuedTime < event.time {
      // A timeout is put off by every message, and hardly ever runs out: one event in the queue does for all of that.
      timer.later = event
    } else {
      lastGeneration &+= 1
      event.number = lastGeneration
      (timer.generation, timer.queuedTime, timer.later) = (lastGeneration, event.time, nil)
      queue.push(event)
    }
    return timer
  }

  func setTimer(_ name: Int32, _ delay: Int, _ index: Int) {
    // No timer is longer than eleven days.
    let deadline = processes[index].uptime(at: now) + min(delay, 1_000_000_000_000)
    if let position = processes[index].timers.firstIndex(where: { $0.name == name }) {
      var timer = processes[index].timers[position]
      timer.deadline = deadline
      processes[index].timers[position] = schedule(timer, index)
    } else {
      let timer = schedule(Timer(name: name, deadline: deadline), index)
      processes[index].timers.append(timer)
    }
    trace.append(.timerSet, name: name)
    trace.wire.integer(delay)
  }

  private func send(_ slot: Int32, from index: Int, to receiver: Int) throws {
    guard receiver >= 1, receiver <= boxes.count else { return }
    let link = index * boxes.count + receiver - 1
    linkCounts[link] += 1
    let number = linkCounts[link]
    let isOrdinary = isOrdinary(from: index + 1, to: receiver, Int(number))
    var profile = isOrdinary ? LinkProfile() : links[link]
    if let controlledLinks {
      profile = controlledLinks.profile(profile, isOrdinary: isOrdinary)
      hasNews = hasNews || isHeld(link)
    }
    let seed = key(1, link, Int(number))
    var stream = RandomStream(seed: seed)
    let fate: SendFate =
      if cuts[link] || stream.chance(partsPerMillion: profile.lossPartsPerMillion) {
        .lost
      } else if stream.chance(partsPerMillion: profile.duplicationPartsPerMillion) {
        .duplicated
      } else {
        .ordinary
      }
    try recordSend(slot, to: receiver, fate)
    if fate == .lost, intervention != nil {
      let event = PendingEvent(
        time: now, tie: seed, kind: .message, node: UInt8(receiver), from: UInt8(index + 1), slot: slot,
        number: number)
      if rescue(event) { messages.retain(slot) }
    }
    let copies = fate == .lost ? 0 : fate == .duplicated ? 2 : 1
    for copy in 0..<copies {
      let delay =
        stream.chance(partsPerMillion: profile.tailPartsPerMillion)
        ? stream.next(
          in: profile.delayMicroseconds
            .upperBound...max(
              profile.tailMicroseconds, profile.delayMicroseconds.upperBound))
        : stream.next(in: profile.delayMicroseconds)
      messages.retain(slot)
      var event = PendingEvent(
        time: now + max(0, delay), tie: Mixing.combine(seed, UInt64(copy)), kind: .message,
        node: UInt8(receiver), from: UInt8(index + 1), slot: slot, number: number)
      controlledLinks?.keepOrder(of: &event, on: link)
      queue.push(event)
    }
  }

  @inline(__always) private func recordSend(_ slot: Int32, to receiver: Int, _ fate: SendFate) throws {
    let kind = trace.number(of: messages.kind(slot))
    var size: Int?
    if let controlledLinks, controlledLinks.showsMessages {
      let bytes = try messages.bytes(slot)
      size = bytes.count
      trace.wire.byte(TraceTag.messageBody.rawValue)
      trace.wire.raw(controlledLinks.shownPart(of: bytes))
    } else if notesSources, configuration.givenNodes > 0 {
      trace.wire.byte(TraceTag.messageBody.rawValue)
      trace.wire.raw(try messages.bytes(slot))
    }
    trace.append(.sent, node: receiver)
    trace.wire.unsigned(UInt64(kind))
    trace.wire.byte(fate.rawValue)
    guard weighsMessages || size != nil else { return }
    trace.append(.weighed, node: receiver)
    trace.wire.integer(try size ?? messages.bytes(slot).count)
  }

  /// Whether a message is kept from what its link would do to it.
  private func isOrdinary(from sender: Int, to receiver: Int, _ number: Int) -> Bool {
    guard let extraordinary else { return false }
    let message = LinkMessage(from: sender, to: receiver, number: number)
    var (low, high) = (0, extraordinary.count)
    while low < high {
      let middle = (low + high) / 2
      if extraordinary[middle] < message { low = middle + 1 } else { high = middle }
    }
    return low == extraordinary.count || extraordinary[low] != message
  }

  // MARK: Requests

  /// A project's requests come with their descriptions.
  func requestBody(in sent: [UInt8]) throws -> [UInt8] {
    monitor == nil ? sent : try DescribedBody(wireBytes: sent).bytes
  }

  func store(_ body: [UInt8], _ token: Token) -> Int32 {
    if let slot = freeRequests.popLast() {
      requests[Int(slot)] = (body, token)
      return slot
    }
    requests.append((body, token))
    return Int32(requests.count - 1)
  }

  private func takeRequest(_ slot: Int32) -> (body: [UInt8], token: Token)? {
    // A request's slot is freed once.
    precondition(requests[Int(slot)] != nil)
    freeRequests.append(slot)
    return requests[Int(slot)].take()
  }

  private func release(_ event: PendingEvent) {
    switch event.kind {
    case .message: messages.release(event.slot)
    case .request: _ = takeRequest(event.slot)
    case .timer: break
    }
  }
}

extension WorldCommand {
  /// The node that a command is about, if it is about one.
  var node: Int? {
    switch self {
    case .boot(let node), .crash(let node), .pause(let node), .resume(let node): node
    case .crashBetweenEffects(let node, _, _), .setClock(let node, _, _), .request(let node, _, _, _, _): node
    case .watch(_, let watch): watch.node
    case .setLink, .cut, .unwatch, .applyFirst, .weighMessages, .weighDisks, .keepOrdinary, .noteSources,
      .turn, .intervene, .control:
      nil
    }
  }
}
