import Checkers
import LabKit
import Platform

/// What is kept of a run.
public enum Recording: Sendable {
  case nothing
  /// The whole trace.
  case trace
  /// The whole trace and, where the nodes run together, the line of code behind each effect. Such a trace has another
  /// digest.
  case traceWithSources
}

/// One run of one scenario: the world, the judge's picture of it, and the judge's own choices.
///
/// Nodes are counted from 1. Times are virtual. Used by one thread.
public final class Trial {
  public let seed: UInt64
  public let nodeCount: Int
  /// How many nodes are members at first: those with the lowest numbers.
  public let firstMembers: Int
  /// The scenario's own choices, apart from the world's.
  public var choices: RandomStream
  public private(set) var nowMicroseconds = 0
  public private(set) var calls = 0
  public private(set) var digest = TraceDigest()
  public private(set) var statuses: [SIMD8<Int64>]
  public private(set) var isUp: [Bool]
  /// How often each node has started.
  public private(set) var boots: [Int]
  /// Messages sent, by kind.
  public var messagesSent: [String: Int] {
    Dictionary(uniqueKeysWithValues: sentCounts.map { ($0.kind, $0.count) })
  }
  /// Bytes of the messages sent to each node, encoded, counted since `weighMessages`.
  public private(set) var bytesSent: [Int]
  /// Bytes of the values on each node's disk, encoded, when they were last weighed.
  public private(set) var bytesOnDisk: [Int]
  /// Values persisted by all nodes.
  public private(set) var persistCount = 0
  public private(set) var replies: [Int: (timeMicroseconds: Int, body: [UInt8])] = [:]
  /// Sees every record, or only news, in order, before anything else happens.
  public var observe: ((_ timeMicroseconds: Int, _ record: TraceRecord) throws -> Void)?
  /// Whether `observe` is spared three quarters of all records: the messages, timers and values to persist that nodes ask for,
  /// and the messages, timers and requests that they handle, but for the first of these after an output or a start.
  public var observesOnlyNews = false
  /// What the scenario measured against its bounds.
  public internal(set) var measurements: [BoundedQuantity] = []
  /// What the run adds to the sum over all seeds.
  public var tally = Tally()
  /// The whole trace, if it is kept.
  public private(set) var recording: [UInt8]?
  /// The steps so far that may be left out, in order.
  public private(set) var steps: [Step] = []
  /// What the requests so far were about, in order of first use, if the alterations ask for that.
  public private(set) var subjects: [String] = []
  /// When the checkers themselves changed the network.
  public private(set) var probeMicroseconds: [Int] = []
  /// Whether what broke had to hold whatever the scenario did or left out before.
  public private(set) var isUnconditional = false
  /// How many records of the trace the judge has seen. After a violation the trace may hold more.
  public private(set) var recordsSeen = 0
  /// How many of them are something that happened to a node.
  public private(set) var eventsSeen = 0
  /// How many of these came after the first fault, the fault itself among them.
  public private(set) var eventsSinceFault = 0
  /// What the clients asked for, by the number of the request, as long as the whole trace is kept.
  public internal(set) var requestBodies: [Int: [UInt8]] = [:]
  /// What the clients of a key-value service did, in the order of their calls, as the scenario notes it.
  public var clientOperations: [Operation<KeyValueInput, KeyValueOutput>] = []
  /// Called for each operation that a client notes.
  public var operationNoted: ((String) -> Void)?
  /// The faults to inject instead of random ones; empty in the course's own scenarios.
  public internal(set) var faultScript: [ScenarioVariation.Step] = []
  /// Whether a nemesis has taken a step of that script.
  public var hasFollowedFaultScript = false
  /// Whether this is one of the scenario's extended seeds.
  public internal(set) var isExtended: Bool = false
  /// Whether this is one of the scenario's composed seeds.
  public internal(set) var isComposed: Bool = false
  /// Nil until the script has handed over to the driver.
  public internal(set) var handOver: HandOver?
  /// Whether the trace has shown the scenario's situation.
  public internal(set) var hasReachedSituation: Bool = false
  /// The nodes that never restart.
  public private(set) var lostNodes: [Int] = []
  /// Nil unless the run's coverage is wanted.
  var coverageRecorder: CoverageRecorder?
  /// Whether the program trapped in a feature that it need not have.
  var hasEndedProgram = false
  var driver: (any StageDriver)?
  /// Whether a scenario is running, which lets go of the driver at its end.
  var isPerforming: Bool = false
  /// Nil unless the script is still going to hand over.
  var handOverPlan: HandOverPlan?
  var involvedNodes: [Int] = []
  /// How many calls of `withoutHandOver` are in progress.
  var uninterruptibleDepth: Int = 0
  /// Whether `observe` has ended the run.
  private(set) var isFoundInTrace: Bool = false
  /// How often the world was asked to advance.
  private(set) var advances: Int = 0
  /// What unusually expensive requests have cost, in ordinary events. Shrinking is charged for it.
  public var extraWork: Int = 0
  var longWaits: [LongWait] = []
  /// Whether a long wait began after more events than the run's limit allows.
  var hasWaitedTooLate: Bool = false
  /// The kinds of fault among the steps that were taken.
  private(set) var faultKinds: Set<FaultKind> = []
  /// Whether a nemesis has drawn faults at random.
  public var hasRandomFaults: Bool = false

  let world: any SimulatedWorld
  private var reader = TraceReader()
  // Kinds are few: looking through them is faster than hashing.
  private var sentCounts: [(kind: String, count: Int)] = []
  private var commands: [WorldCommand] = []
  private var nextOperation = 1
  private var reactions: [(WatchHit, Int?) throws -> Void] = []
  private var hitCounts: [Int] = []
  private var isReacting = false
  /// Whether all has happened that was due by now: without a command, the world has nothing to tell of this instant.
  private var isAtRest = false
  let alterations: Alterations
  private var hasSeenFault = false
  private var isKeepingEverything = false
  private var answers: Int = 0
  private var nextJudgedAnswer: Int = 0
  private var hasSkippedFinalWork = false
  /// The latest step that the alterations have changed.
  private var lastChangedStep: Int = -1
  private var knownSubjects: Set<String> = []
  /// Whether a node started or output something, and no message, timer or request was handled since.
  private var showsNextCall = false
  private var wholeness: Wholeness
  private var storm = MessageStorm()

  public init(
    world: any SimulatedWorld, configuration: WorldConfiguration, recording: Recording = .nothing,
    alterations: Alterations = .none
  ) {
    self.world = world
    self.alterations = alterations
    seed = configuration.seed
    nodeCount = configuration.nodes
    firstMembers = configuration.firstMembers
    wholeness = Wholeness(nodes: 1...configuration.nodes)
    choices = RandomStream(seed: Mixing.combine(configuration.seed, 0x6A75_6467))
    statuses = Array(repeating: .zero, count: configuration.nodes + 1)
    isUp = Array(repeating: false, count: configuration.nodes + 1)
    boots = Array(repeating: 0, count: configuration.nodes + 1)
    bytesSent = Array(repeating: 0, count: configuration.nodes + 1)
    bytesOnDisk = Array(repeating: 0, count: configuration.nodes + 1)
    self.recording = recording == .nothing ? nil : []
    if let messages = alterations.extraordinary { command(.keepOrdinary(except: messages)) }
    for branch in alterations.branches ?? [] {
      command(.turn(afterHandler: branch.afterHandler, branch.turn))
    }
    if let intervention = alterations.intervention { command(.intervene(intervention)) }
    if recording == .traceWithSources { command(.noteSources(true)) }
  }

  public var nodes: ClosedRange<Int> { 1...nodeCount }
  /// More than half of the first members.
  public var majority: Int { firstMembers / 2 + 1 }
  public var nowMilliseconds: Int { nowMicroseconds / 1_000 }

  // MARK: Time

  /// A run with a limit of events looks at it at least this often.
  private static let limitCheckMicroseconds: Int = 200_000

  public func advance(milliseconds: Int) throws {
    try offerHandOver(beforeWaiting: milliseconds)
    try run(until: nowMicroseconds + timeLimit(waiting(milliseconds)) * 1_000)
  }

  /// Lets time pass in steps until `condition` holds; false if it does not within the time.
  ///
  /// The condition is asked at the end of each step in which a node has told something new: it may rest on what nodes claim,
  /// put out and reply, and on who is up, but neither on the time nor on the messages sent.
  public func advance(
    until condition: () throws -> Bool, withinMilliseconds limit: Int, stepMilliseconds: Int = 10
  ) throws -> Bool {
    let end = nowMicroseconds + timeLimit(limit) * 1_000
    try run(until: nowMicroseconds)
    while try !condition() {
      guard nowMicroseconds < end else { return false }
      try run(until: end, stepMicroseconds: stepMilliseconds * 1_000)
    }
    return true
  }

  /// Lets time pass until some client gets a reply, or until there is something to do for who acts at `wake`. That is looked at
  /// every ten milliseconds, so that those who wake at about the same time do so at once.
  ///
  /// It takes no longer than a tenth of a second: who waits for an answer looks at the clock, and at who is up, as well.
  public func idle(untilMilliseconds wake: Int = .max, withinMilliseconds limit: Int = .max) throws {
    try pass(milliseconds: milliseconds(until: wake, inStepsOf: 10, atMost: limit), stopsOnReply: true)
  }

  /// Lets time pass in the same way, until one of some clients may go on: it has rested, and has its answer. An answer to a
  /// client that still rests does not stop the world, and is found in `replies` with its time.
  public func idle(
    for clients: some Sequence<(restsUntilMilliseconds: Int, awaitsAnswer: Bool)>,
    withinMilliseconds limit: Int
  ) throws {
    var (wake, stopsOnReply) = (Int.max, false)
    for client in clients {
      if client.awaitsAnswer, client.restsUntilMilliseconds <= nowMilliseconds {
        stopsOnReply = true
      } else {
        wake = min(wake, client.restsUntilMilliseconds)
      }
    }
    try pass(
      milliseconds: milliseconds(until: wake, inStepsOf: 10, atMost: limit), stopsOnReply: stopsOnReply)
  }

  /// Lets time pass that is no step of the scenario: a smaller run waits as long. True if a reply has ended it.
  @discardableResult
  public func pass(milliseconds: Int, stopsOnReply: Bool = false) throws -> Bool {
    try run(until: nowMicroseconds + milliseconds * 1_000, stopsOnReply: stopsOnReply) == .reply
  }

  /// How many milliseconds clients let pass at a time who work until `end` and have nothing to do before `wake`: enough not
  /// to ask the world for every few of them, and at least one.
  public func moment(before end: Int, wake: Int = 0) -> Int {
    milliseconds(until: wake, inStepsOf: 25, atMost: end - nowMilliseconds)
  }

  private func milliseconds(until wake: Int, inStepsOf step: Int, atMost limit: Int) -> Int {
    let steps = (min(wake, nowMilliseconds + 100) - nowMilliseconds + step - 1) / step
    return min(max(1, limit), max(1, steps) * step)
  }

  /// With a step, it ends with the first one in which a node has told something new.
  @discardableResult
  private func run(until end: Int, stopsOnReply: Bool = false, stepMicroseconds: Int = 0) throws -> AdvanceEnd
  {
    guard !isReacting else {
      throw LabError("a reaction to a watch lets time pass; it may only give commands")
    }
    if isAtRest, commands.isEmpty, end == nowMicroseconds { return .time }
    isAtRest = false
    let start = nowMicroseconds
    var (time, step) = (end, stepMicroseconds)
    while true {
      try checkEventLimit()
      advances += 1
      let handed = commands
      commands = []
      let isSplit = alterations.eventLimit != nil && step == 0
      let result = try world.run(
        handed, until: isSplit ? min(time, nowMicroseconds + Self.limitCheckMicroseconds) : time,
        stopsOnReply: stopsOnReply, stepMicroseconds: step
      ) { try consume($0) }
      nowMicroseconds = result.nowMicroseconds
      calls = result.calls
      switch result.reason {
      case .time:
        if isSplit, nowMicroseconds < time { continue }
        isAtRest = true
        return .time
      case .reply: return .reply
      case .watch:
        if let hit = result.hit { try react(to: hit) }
        guard step > 0 else { continue }
        // Only the step that the watch interrupted remains.
        let begun = max(1, (nowMicroseconds - start + step - 1) / step)
        (time, step) = (min(end, start + begun * step), 0)
      case .messageStorm:
        isUnconditional = true
        if let place = storm.place {
          (recordsSeen, eventsSeen, eventsSinceFault) = (place.records, place.events, place.eventsSinceFault)
          recording = recording.map { Array($0.prefix(place.recordedBytes)) }
        }
        throw MessageStorm.violation(sent: sentCounts)
      }
    }
  }

  // MARK: Watches

  /// Calls `reaction` whenever the watch hits: the handler has returned, `statuses` and `observe` have seen its claims,
  /// and none of its effects has taken place. The reaction answers with commands: `applyFirst` and `crash` strike between
  /// two effects; what remains takes place afterwards. It must not let time pass.
  @discardableResult
  public func watch(_ watch: Watch, _ reaction: @escaping (_ hit: WatchHit, _ effect: Int?) throws -> Void)
    -> Int
  {
    reactions.append(reaction)
    hitCounts.append(0)
    command(.watch(reactions.count - 1, watch))
    return reactions.count - 1
  }

  /// Ends a watch. Its count of hits stays.
  public func unwatch(_ watch: Int) { command(.unwatch(watch)) }

  /// How often a watch has hit.
  public func hits(of watch: Int) -> Int { hitCounts[watch] }

  /// In a reaction: lets the first `count` of the effects that remain take place.
  public func applyFirst(_ count: Int) { command(.applyFirst(count: count)) }

  /// Ends the script's watches, and the faults that no nemesis repairs: pauses and wrong clocks.
  public func endScript() throws {
    isUnconditional = false
    for watch in reactions.indices { unwatch(watch) }
    try pass(milliseconds: 0)
    for node in nodes {
      if isUp[node], !wholeness.isRunning(node) { command(.resume(node: node)) }
      if wholeness.hasWrongClock(node) {
        command(.setClock(node: node, driftPartsPerMillion: 0, wallOffsetMicroseconds: 0))
      }
    }
  }

  private func react(to hit: WatchHit) throws {
    isReacting = true
    defer { isReacting = false }
    for match in hit.matches where reactions.indices.contains(match.watch) {
      hitCounts[match.watch] += 1
      try reactions[match.watch](hit, match.effect)
    }
  }

  private func consume(_ batch: [UInt8]) throws {
    guard !batch.isEmpty else { return }
    digest.add(batch)
    recording?.append(contentsOf: batch)
    // Held for the whole batch, not taken up anew for every record.
    let observe = observe
    let seesOnlyNews = observe == nil || observesOnlyNews
    var wire = WireReader(batch)
    while let tag = try reader.nextTag(&wire) {
      if seesOnlyNews, let effect = try reader.passEffect(tag, &wire) {
        recordsSeen += 1
        hasSeenFault = hasSeenFault || effect.fate != SendFate.ordinary.rawValue
        if tag == .sent { countSent(effect.name) }
        if tag == .persisted { persistCount += 1 }
        continue
      }
      if seesOnlyNews, !showsNextCall, try reader.passCall(tag, &wire) {
        recordsSeen += 1
        noteEvent(at: reader.timeMicroseconds)
        continue
      }
      let record = try reader.record(tag, &wire)
      let time = reader.timeMicroseconds
      recordsSeen += 1
      hasSeenFault = hasSeenFault || record.isFault
      if record.isEvent { noteEvent(at: time) }
      switch record {
      case .started, .crashed, .paused, .resumed, .faultChanged:
        wholeness.see(record, at: time)
        coverageRecorder?.see(record, at: time)
      case .delivered, .timerFired, .requested, .sent, .timerSet, .timerCancelled, .persisted, .replied,
        .output, .status, .log, .lost, .continued, .weighed, .diskWeighed, .source:
        break
      }
      switch record {
      case .started(let node, _) where isUp.indices.contains(node):
        isUp[node] = true
        boots[node] += 1
        showsNextCall = true
      case .crashed(let node, _) where isUp.indices.contains(node): isUp[node] = false
      case .status(let node, let fields) where statuses.indices.contains(node): statuses[node] = fields
      case .sent(_, let kind, _): countSent(kind)
      case .weighed(let node, let bytes) where bytesSent.indices.contains(node): bytesSent[node] += bytes
      case .diskWeighed(let node, let bytes) where bytesOnDisk.indices.contains(node):
        bytesOnDisk[node] = bytes
      case .persisted: persistCount += 1
      case .output: showsNextCall = true
      case .delivered, .timerFired, .requested: showsNextCall = false
      case .replied(_, _, let operation, true, let body): replies[operation] = (time, body)
      case .started, .timerSet, .timerCancelled, .replied, .status, .log, .crashed, .paused, .resumed, .lost,
        .faultChanged, .continued, .weighed, .diskWeighed, .source:
        break
      }
      do { try observe?(time, record) } catch {
        (isUnconditional, isFoundInTrace) = (true, true)
        throw error
      }
    }
  }

  private func noteEvent(at time: Int) {
    eventsSeen += 1
    if hasSeenFault { eventsSinceFault += 1 }
    storm.see(
      MessageStorm.Place(
        records: recordsSeen, events: eventsSeen, eventsSinceFault: eventsSinceFault,
        recordedBytes: recording?.count ?? 0), at: time)
  }

  private func countSent(_ words: String) {
    // Where a run is drawn, its messages are told with what they say.
    let kind = recording == nil ? words : TraceRecord.label(ofMessage: words)
    for position in 0..<sentCounts.count where sentCounts[position].kind == kind {
      sentCounts[position].count += 1
      return
    }
    sentCounts.append((kind, 1))
  }

  // MARK: Leaving out

  /// Whether to judge the history after another answer, so that the run ends where it first contradicts itself.
  public func judgesAfterAnswer() -> Bool {
    guard alterations.judgesEarly else { return false }
    answers += 1
    guard alterations.judgesSparsely != true || answers >= nextJudgedAnswer else { return false }
    nextJudgedAnswer = answers + answers / 8
    return true
  }

  /// Runs `body`, which demands something that must hold whatever the scenario did before. None of its steps is left out,
  /// and what breaks in it breaks in a smaller run for the same reason.
  public func always<Result>(_ body: () throws -> Result) throws -> Result {
    let before = isKeepingEverything
    isKeepingEverything = true
    defer { isKeepingEverything = before }
    do { return try withoutHandOver(body) } catch {
      // Progress and budgets may be measured on the work that was skipped.
      isUnconditional = !hasSkippedFinalWork || (error as? Violation)?.kind == .safety
      throw error
    }
  }

  /// Runs `body`, which waits for what correct nodes bring about in that time if nothing is broken, whatever the scenario did
  /// before. If nothing was, and `body` throws, it throws in a smaller run for the same reason.
  public func awaitingProgress<Result>(_ body: () throws -> Result) throws -> Result {
    let (begin, firstStep) = (nowMicroseconds, steps.count)
    do { return try body() } catch {
      if wholeness.lasts(since: begin), lastChangedStep < firstStep { isUnconditional = true }
      throw error
    }
  }

  /// Whether the scenario's next step is taken; it asks for steps that are not faults, boots or requests of this trial.
  /// Steps within `always` are taken and not counted.
  public func takes(_ step: Step) -> Bool {
    if isKeepingEverything { return true }
    steps.append(step)
    guard alterations.leftOut.contains(steps.count - 1) else { return true }
    lastChangedStep = steps.count - 1
    return false
  }

  /// Whether the next fault is injected. Shrinking can remove all faults of one kind.
  public func takesFault(_ kind: FaultKind) -> Bool {
    if isKeepingEverything { return true }
    guard alterations.leftOutFaults?.contains(kind) != true else {
      lastChangedStep = steps.count
      steps.append(.fixed)
      return false
    }
    guard takes(.fault) else { return false }
    faultKinds.insert(kind)
    return true
  }

  /// Whether the next request is made. Shrinking can remove all requests about one subject, such as a client or a key.
  public func takesRequest(about names: @autoclosure () -> [String]) -> Bool {
    guard let leftOut = alterations.leftOutSubjects, !isKeepingEverything else { return takes(.request) }
    let names = names()
    guard leftOut.isDisjoint(with: names) else {
      steps.append(.fixed)
      return false
    }
    guard takes(.request) else { return false }
    subjects += names.filter { knownSubjects.insert($0).inserted }
    return true
  }

  /// How long clients do random work next. Unlike a wait, shrinking may skip it in the final phase too.
  public func working(_ milliseconds: Int) -> Int {
    guard isKeepingEverything, alterations.skipsFinalWork == true else { return waiting(milliseconds) }
    hasSkippedFinalWork = true
    return 0
  }

  /// How long the scenario's next step waits: a smaller run may wait a shorter time than the scenario wants.
  public func waiting(_ milliseconds: Int) -> Int {
    guard takes(.wait) else { return 0 }
    guard !isKeepingEverything else { return milliseconds }
    let divisor = (alterations.waitDivisor ?? 1) * (alterations.shortened[steps.count - 1] ?? 1)
    if divisor > 1 { lastChangedStep = steps.count - 1 }
    return milliseconds / max(1, divisor)
  }

  // MARK: Faults

  public func boot(_ nodes: some Sequence<Int>) { for node in nodes { boot(node) } }
  public func boot(_ node: Int) { command(.boot(node: node)) }
  public func crash(_ node: Int) { command(.crash(node: node)) }

  /// Crashes a node, and ignores every later command to boot it.
  public func crashForever(_ node: Int) {
    guard takesFault(.crash) else { return }
    commands.append(.crash(node: node))
    lostNodes.append(node)
  }

  /// Lets links between the groups lose everything; links within a group work.
  public func partition(_ groups: [[Int]]) {
    involve(groups.filter { !$0.isEmpty }.reversed().min { $0.count < $1.count } ?? [])
    if takesFault(.partition) { connect(groups) }
  }

  private func connect(_ groups: [[Int]]) {
    for from in nodes {
      for to in nodes where from != to {
        let isTogether = groups.contains { $0.contains(from) && $0.contains(to) }
        commands.append(.cut(from: from, to: to, !isTogether))
      }
    }
  }

  /// Cuts some nodes off, each from everyone.
  public func isolate(_ cut: [Int]) {
    partition([nodes.filter { !cut.contains($0) }] + cut.map { [$0] })
  }

  /// Cuts a node off so that a checker can ask it alone. This is not a fault, so it is never removed or blamed.
  public func isolateToProbe(_ node: Int) {
    _ = takes(.fixed)
    probeMicroseconds.append(nowMicroseconds)
    connect([nodes.filter { $0 != node }, [node]])
  }

  public func heal() { connect([Array(nodes)]) }

  public func setAllLinks(_ profile: LinkProfile) {
    guard profile == LinkProfile() || takesFault(.link) else { return }
    for from in nodes {
      for to in nodes where from != to { commands.append(.setLink(from: from, to: to, profile)) }
    }
  }

  /// Counts the bytes of messages in `bytesSent` from now on.
  public func weighMessages() { command(.weighMessages(true)) }

  /// Counts what is on the disks in `bytesOnDisk`.
  public func weighDisks() throws {
    commandAlways(.weighDisks)
    try run(until: nowMicroseconds)
  }

  public func command(_ command: WorldCommand) {
    if let kind = command.faultKind {
      involve(command.faultyNodes)
      guard takesFault(kind) else { return }
    }
    if case .boot = command, !takes(.boot) { return }
    if case .request = command, !takes(.request) { return }
    commandAlways(command)
  }

  /// Gives a command that is part of a step which was taken already.
  public func commandAlways(_ command: WorldCommand) {
    if case .boot(let node) = command, lostNodes.contains(node) { return }
    commands.append(command)
  }

  /// Hands a request to a node, now or later; its reply appears in `replies` under the number returned. A smaller run may
  /// do without it if it is a step.
  public func request(
    _ request: some WireValue, to node: Int, client: Int = 1, afterMicroseconds delay: Int = 0,
    isStep: Bool = true
  ) -> Int {
    defer { nextOperation += 1 }
    guard !isStep || takes(.request) else { return nextOperation }
    let body = request.wireBytes
    if recording != nil { requestBodies[nextOperation] = body }
    commands.append(
      .request(
        node: node, client: client, operation: nextOperation, atMicroseconds: nowMicroseconds + delay,
        body: body))
    return nextOperation
  }
}

extension WorldCommand {
  /// The nodes that a crash, a pause or a fault of one link is about.
  fileprivate var faultyNodes: [Int] {
    switch self {
    case .crash(let node), .pause(let node): [node]
    case .cut(let from, let to, _), .setLink(let from, let to, _): [to, from]
    case .boot, .crashBetweenEffects, .setClock, .request, .resume, .watch, .unwatch, .applyFirst,
      .weighMessages, .weighDisks, .keepOrdinary, .noteSources, .turn, .intervene:
      []
    }
  }

  /// The fault that the command begins; nil for the end of a fault and for other commands.
  fileprivate var faultKind: FaultKind? {
    switch self {
    case .crash, .crashBetweenEffects: .crash
    case .pause: .pause
    case .cut(_, _, let isCut): isCut ? .partition : nil
    case .setLink(_, _, let profile): profile == LinkProfile() ? nil : .link
    case .setClock(_, let drift, let offset): drift == 0 && offset == 0 ? nil : .clock
    case .boot, .request, .resume, .watch, .unwatch, .applyFirst, .weighMessages, .weighDisks, .keepOrdinary,
      .noteSources, .turn, .intervene:
      nil
    }
  }
}
