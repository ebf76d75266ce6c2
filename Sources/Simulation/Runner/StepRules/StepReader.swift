import LabKit

/// Collects a trace's records into steps.
struct StepReader {
  private struct NodeState {
    var step: Int?
    var timers: Set<String> = []
    var hasSlowClock: Bool = false
    var isLate: Bool = false
  }

  private(set) var steps: [HandlerStep] = []
  // `TraceReader` accepts no node above 64.
  private var nodes = Array(repeating: NodeState(), count: 65)
  /// By message, the effect that sent it.
  private var sends: [LinkMessage: HandlerStep.Input] = [:]
  private var eventCount: Int = 0

  /// Reads `recordCount` records, and the rest of the handler that they end in.
  init(trace: [UInt8], recordCount: Int) throws {
    var count = 0
    var hasEnded = false
    var lastStep: Int?
    try EventReader.read(trace) { event, messageBody in
      count += 1
      let isContinued = event.record == .continued(node: event.node)
      let isEvent = event.record.isEvent || isContinued
      hasEnded = hasEnded || isEvent && count > recordCount
      guard !hasEnded else { return }
      let stepCount = steps.count
      add(event, messageBody: messageBody)
      if isContinued || steps.count > stepCount { lastStep = nodes[event.node].step }
      if isEvent { eventCount += 1 }
    }
    if let lastStep { steps[lastStep].isComplete = false }
  }

  private mutating func add(_ event: TraceEvent, messageBody: ArraySlice<UInt8>?) {
    let node = event.node
    switch event.record {
    case .started:
      nodes[node].timers = []
      begin(.start, at: event)
    case .delivered:
      // A student's process may have written a trace in which a message arrives that was never sent.
      guard let input = event.message.flatMap({ sends[$0.id] }) else {
        nodes[node].step = nil
        return
      }
      begin(input, at: event)
    case .timerFired(_, let timer):
      nodes[node].timers.remove(timer)
      begin(.timer, at: event)
    case .requested(_, _, let request): begin(.request(request), at: event)
    case .crashed(_, isCutShort: true), .paused:
      if let step = nodes[node].step { steps[step].isComplete = false }
    case .sent, .timerSet, .timerCancelled, .persisted, .replied, .output, .status, .log:
      if let step = nodes[node].step { add(event, to: step, messageBody: messageBody) }
    case .resumed: nodes[node].isLate = true
    case .faultChanged:
      guard case .setClock(let node, let drift, _) = event.faultCommand, nodes.indices.contains(node) else {
        return
      }
      nodes[node].hasSlowClock = drift < 0
      nodes[node].isLate = true
    case .continued, .crashed, .lost, .weighed, .diskWeighed, .source: break
    }
  }

  private mutating func add(_ event: TraceEvent, to step: Int, messageBody: ArraySlice<UInt8>?) {
    let node = event.node
    switch event.record {
    case .sent(let receiver, _, _):
      if let message = event.message {
        sends[message.id] = .message(step: step, effect: steps[step].effects.count)
      }
      steps[step].effects.append(.send(to: receiver, body: messageBody))
    case .timerSet(let timer, _):
      nodes[node].timers.insert(timer)
      steps[step].effects.append(.timer)
    case .timerCancelled(let timer):
      nodes[node].timers.remove(timer)
      steps[step].effects.append(.timer)
    case .persisted: steps[step].effects.append(.persist)
    case .replied(_, _, let request, _, let body):
      steps[step].effects.append(.reply(request: request, body: body))
    case .output: steps[step].effects.append(.output)
    case .status(_, let fields): steps[step].status = fields
    case .log(_, let first, let marks): steps[step].logEdit = (first, marks)
    case .started, .delivered, .timerFired, .requested, .continued, .crashed, .paused, .resumed, .lost,
      .faultChanged, .weighed, .diskWeighed, .source:
      break
    }
    steps[step].hasTimer = !nodes[node].timers.isEmpty
  }

  private mutating func begin(_ input: HandlerStep.Input, at event: TraceEvent) {
    let node = event.node
    let status = nodes[node].step.map { steps[$0].status } ?? .zero
    nodes[node].step = steps.count
    var step = HandlerStep(
      index: steps.count, event: eventCount, node: node, input: input, status: status,
      hasTimer: !nodes[node].timers.isEmpty)
    step.milliseconds = event.milliseconds
    step.isOnTime = !nodes[node].isLate
    nodes[node].isLate = nodes[node].hasSlowClock
    steps.append(step)
  }
}
