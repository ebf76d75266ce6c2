@_spi(Checker) import LabKit

/// All that the engine knows about one node.
struct NodeState: Hashable {
  let node: Int
  /// The program's id of the node's value; nil while it is down.
  var value: Int?
  var boots: Int = 0
  /// It stands still, and jumps to the deadline of each timer that fires.
  var uptime: Int = 0
  var disk: [String: Int] = [:]
  var deadlines: [String: Int] = [:]
  var openRequests: Set<Int> = []

  /// The timers that can fire next.
  var dueTimers: [String] {
    let earliest = deadlines.values.min()
    return deadlines.filter { $0.value == earliest }.keys.sorted()
  }
}

/// A message in flight.
struct Envelope: Hashable {
  let from: Int
  let to: Int
  let id: Int
}

/// What a monitor is shown.
enum MonitorInput: Hashable {
  case request([UInt8], Token)
  case record(TraceRecord)
  case endOfEvent
}

/// One step of a search at one node, while it is put together: a handler, a run of timer firings, or a crash with the restart.
struct NodeStep {
  /// One of its events. A crash between handlers has no call.
  struct Event {
    let call: HandlerCall?
    var effectsBeforeCrash: Int?
    var sent: [Envelope] = []
  }

  private(set) var state: NodeState
  private(set) var events: [Event] = []
  private(set) var observed: [MonitorInput] = []
  /// The messages that can arrive.
  var sent: [Envelope] = []
  /// The effects of the last handler.
  private(set) var actions: [HandlerReport.Action] = []
  private(set) var hasEndedProgram: Bool = false
  private let oracle: ProgramOracle
  private let nodeCount: Int

  init(from state: NodeState, oracle: ProgramOracle, nodeCount: Int) {
    self.state = state
    self.oracle = oracle
    self.nodeCount = nodeCount
  }

  /// Runs a handler. With `effectsBeforeCrash`, the node crashes after so many effects, and restarts.
  mutating func handle(_ event: HandlerCall.Event, effectsBeforeCrash: Int? = nil) throws {
    let (node, seen) = (state.node, observed.count)
    var operation = 0
    switch event {
    case .start:
      state.boots += 1
      observed.append(.record(.started(node: node, boot: state.boots)))
    case .timer(let name): state.uptime = state.deadlines.removeValue(forKey: name) ?? state.uptime
    case .request(let body, let token):
      operation = token.operation
      state.openRequests.insert(operation)
      observed.append(.request(body, token))
    case .message: break
    }
    let call = HandlerCall(
      node: node, state: state.value, event: event,
      clock: ScriptedClock(uptime: state.uptime, boot: state.boots, operation: operation))
    events.append(Event(call: call, effectsBeforeCrash: effectsBeforeCrash))
    guard let report = try oracle.report(for: call) else {
      (hasEndedProgram, actions) = (true, [])
      return
    }
    observeClaims(of: report.state)
    (state.value, actions) = (report.state, report.actions)
    for action in actions.prefix(effectsBeforeCrash ?? .max) { apply(action) }
    if effectsBeforeCrash != nil { return try restart(isCutShort: true) }
    if observed.count > seen { observed.append(.endOfEvent) }
  }

  /// A node that stays down is one that takes no steps, so a crash is always followed by the restart.
  mutating func restart(isCutShort: Bool = false) throws {
    if state.value != nil {
      if !isCutShort { events.append(Event(call: nil)) }
      observed += [.record(.crashed(node: state.node, isCutShort: isCutShort)), .endOfEvent]
    }
    state = NodeState(node: state.node, boots: state.boots, disk: state.disk)
    try handle(.start(disk: state.disk))
  }

  private mutating func observeClaims(of value: Int) {
    let (old, new) = (state.value.flatMap { oracle.claims[$0] }, oracle.claims[value])
    guard old?.log != new?.log || old?.status != new?.status else { return }
    var log = old?.log == new?.log ? nil : new?.log
    // The engine does not report a first log that is empty, and the monitor must see what it will see in the replay.
    if old == nil, state.boots == 1, case .log(_, _, []) = log { log = nil }
    observed += [log, new?.status].compactMap {
      $0.map(MonitorInput.record)
    }
  }

  private mutating func apply(_ action: HandlerReport.Action) {
    switch action {
    case .send(let id, let receiver):
      guard (1...nodeCount).contains(receiver) else { return }
      let envelope = Envelope(from: state.node, to: receiver, id: id)
      sent.append(envelope)
      events[events.count - 1].sent.append(envelope)
    case .setTimer(let name, let delay):
      state.deadlines[name] = state.uptime + min(max(0, delay), 1_000_000_000_000)
    case .cancelTimer(let name): state.deadlines[name] = nil
    case .persist(let key, let value): state.disk[key] = value
    case .output(let body): observed.append(.record(.output(node: state.node, body: body)))
    case .reply(let body, let token):
      guard state.openRequests.remove(token.operation) != nil else { return }
      observed.append(
        .record(
          .replied(
            node: state.node, client: token.client, operation: token.operation, isAccepted: true, body: body))
      )
    }
  }
}
