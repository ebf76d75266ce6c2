import LabKit

/// Collects a trace's records into steps.
struct StepReader {
  private struct NodeState {
    var step: Int?
    var timers: Set<String> = []
    var hasSlowClock: Bool = false
    var isLate: Bool = false
    /// By receiver, the messages that it has sent, in order.
    var sent: [Int: [HandlerStep.Input]] = [:]
  }

  private(set) var steps: [HandlerStep] = []
  // `TraceReader` accepts no node above 64.
  private var nodes = Array(repeating: NodeState(), count: 65)
  private var current: Int?
  private var eventCount: Int = 0
  private var milliseconds: Int = 0

  /// Reads `recordCount` records, and the rest of the handler that they end in.
  init(trace: [UInt8], recordCount: Int) throws {
    var reader = TraceReader()
    var wire = WireReader(trace)
    var count = 0
    while let tag = try reader.nextTag(&wire) {
      let record = try reader.record(tag, &wire)
      count += 1
      let isEvent = record.isEvent || tag == .continued
      if isEvent, count > recordCount { break }
      milliseconds = reader.timeMicroseconds / 1_000
      add(record, messageBody: reader.messageBody)
      if isEvent { eventCount += 1 }
    }
    if let current { steps[current].isComplete = false }
  }

  private mutating func add(_ record: TraceRecord, messageBody: ArraySlice<UInt8>?) {
    switch record {
    case .started(let node, _):
      nodes[node].timers = []
      begin(.start, on: node)
    case .delivered(let node, let sender, _, let number):
      let sent = nodes[sender].sent[node] ?? []
      current = nil
      if sent.indices.contains(number &- 1) { begin(sent[number - 1], on: node) }
    case .timerFired(let node, let timer):
      nodes[node].timers.remove(timer)
      begin(.timer, on: node)
    case .requested(let node, _, let request): begin(.request(request), on: node)
    case .continued(let node): current = nodes[node].step
    case .crashed(let node, isCutShort: true), .paused(let node):
      if let step = nodes[node].step { steps[step].isComplete = false }
    case .sent, .timerSet, .timerCancelled, .persisted, .replied, .output, .status, .log:
      if let current { add(record, to: current, messageBody: messageBody) }
    case .resumed(let node): nodes[node].isLate = true
    case .faultChanged(let bytes):
      guard case .setClock(let node, let drift, _) = try? WorldCommand(wireBytes: bytes),
        nodes.indices.contains(node)
      else { return }
      nodes[node].hasSlowClock = drift < 0
      nodes[node].isLate = true
    case .crashed, .lost, .weighed, .diskWeighed, .source: break
    }
  }

  private mutating func add(_ record: TraceRecord, to step: Int, messageBody: ArraySlice<UInt8>?) {
    let node = steps[step].node
    switch record {
    case .sent(let receiver, _, _):
      nodes[node].sent[receiver, default: []].append(.message(step: step, effect: steps[step].effects.count))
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

  private mutating func begin(_ input: HandlerStep.Input, on node: Int) {
    let status = nodes[node].step.map { steps[$0].status } ?? .zero
    current = steps.count
    nodes[node].step = current
    var step = HandlerStep(
      index: steps.count, event: eventCount, node: node, input: input, status: status,
      hasTimer: !nodes[node].timers.isEmpty)
    step.milliseconds = milliseconds
    step.isOnTime = !nodes[node].isLate
    nodes[node].isLate = nodes[node].hasSlowClock
    steps.append(step)
  }
}
