import Checkers
import Curriculum
@_spi(Checker) import LabKit
import Projects
import Runner
import Workloads

/// Shows one run to an exercise's checks, and turns their findings into violations.
final class RunChecks: ClientCode {
  static let contract = Requirement(
    ExerciseFolder.contractRequirementID, stage: nil, title: "Values fit the contract",
    sentence:
      "Replies, outputs and declared messages have the contract's types. Each has at most 64 KiB, and those of one run at most 32 MiB."
  )
  private static let maxValueBytes: Int = 64 << 10
  private static let maxRunBytes: Int = 32 << 20
  /// Roughly what the checks need to keep even an empty value.
  private static let bytesPerValue: Int = 200

  /// A question takes as long as so many events, which limits shrinking.
  private static let eventsPerQuestion: Int = 10

  private unowned let trial: Trial
  private let process: CheckProcess
  private let manifest: ExerciseManifest
  private let observed: ExerciseManifest.Observed?
  private var shownBytes: Int = 0
  /// Empty unless the checks see messages.
  let messages = MessageLog()

  init(
    _ trial: Trial, process: CheckProcess, manifest: ExerciseManifest, observed: ExerciseManifest.Observed?
  ) {
    self.observed = observed
    self.trial = trial
    self.process = process
    self.manifest = manifest
  }

  func state(at time: Int? = nil) -> RunState {
    RunState(
      nowMicroseconds: time ?? trial.nowMicroseconds,
      upMask: trial.nodes.filter { trial.isUp[$0] }.reduce(0) { $0 | 1 << UInt64($1 - 1) },
      messageCount: trial.messagesSent.values.reduce(0, +), recordCount: trial.recordsSeen)
  }

  /// Throws a `Violation` if that is the answer.
  @discardableResult
  func ask(_ question: CheckQuestion) throws -> CheckAnswer {
    trial.extraWork += Self.eventsPerQuestion
    switch try process.ask(question) {
    case .quantity(let name, let usual, let low, let high):
      return try ask(.drawn(Swarm(trial).shape(name, usual, in: low...high)))
    case .violation(let finding): throw violation(finding)
    case .malformed(let node, let found, let expected):
      let value = found.map(Text.init(fromProgram:)) ?? "a value of another type"
      throw Violation(
        Self.contract, seen: "n\(node) sent \(value), but the contract allows only \(expected) here.",
        nodes: [NodeID(node)])
    case .overloaded(let events):
      throw Violation(
        MessageStorm.requirement,
        seen:
          "Your nodes produced \(events) messages, replies and outputs, which is more than the checks can examine."
      )
    case let answer: return answer
    }
  }

  /// Reports the run's events to the checks. It reads every record only if they see messages.
  var invariant: Invariant { Invariant(observed?.messageTags == nil ? .outcomes : .everything, observe) }

  /// Has the checks run the provided nodes, and the trace show the messages that they declare.
  func connect() {
    trial.provideNodes(handle)
    if let tags = observed?.messageTags { trial.commandAlways(.control(.showMessages(tags: tags))) }
  }

  private func observe(_ event: TraceEvent) throws {
    let time = event.microseconds
    if observed?.messageTags != nil, let change = messages.see(event) { try observe(change, at: time) }
    switch event.kind {
    case .replied(let request, let body): try observe(body, from: event.node, operation: request, at: time)
    case .output(let body): try observe(body, from: event.node, operation: 0, at: time)
    case .started(boot: 2...) where observed?.seesRestarts == true:
      try ask(.restarted(state(at: time), node: event.node))
    default: break
    }
  }

  private func observe(_ event: MessageLog.Event, at time: Int) throws {
    switch event {
    case .sent(let message, let size, let followsPersist):
      let body = Array(trial.lastMessageBody ?? [])
      try count(body, at: message.from)
      try ask(
        .sent(
          state(at: time), from: message.from, to: message.to, size: size, followsPersist: followsPersist,
          body: body))
    case .received(let index):
      if observed?.seesReceipts == true { try ask(.received(state(at: time), message: index)) }
    }
  }

  private func observe(_ body: [UInt8], from node: Int, operation: Int, at time: Int) throws {
    try count(body, at: node)
    try ask(.observe(state(at: time), node: node, operation: operation, body: body))
  }

  /// Runs a handler of a provided node.
  private func handle(at node: Int, _ event: [UInt8]) throws -> [UInt8] {
    try count(event, at: node)
    guard case .result(let frame) = try ask(.event(node: node, frame: event)) else { return [] }
    return frame
  }

  func request(in turn: ProjectTurn) throws -> (node: Int, body: [UInt8])? {
    guard case .action(.send(_, let node, let body)) = try ask(.turn(state(), turn)) else { return nil }
    return (node, body)
  }

  func history() throws -> [ProjectHistoryEntry?] {
    guard case .history(let entries) = try ask(.history) else { return [] }
    return entries
  }

  private func count(_ body: [UInt8], at node: Int) throws {
    shownBytes += body.count + Self.bytesPerValue
    guard body.count > Self.maxValueBytes || shownBytes > Self.maxRunBytes else { return }
    throw Violation(
      Self.contract,
      seen: "A value at n\(node) has \(body.count) bytes, and the run's values have \(shownBytes) so far.",
      nodes: [NodeID(node)])
  }

  private func violation(_ finding: CheckFinding) -> Violation {
    let witnesses = finding.events.map { event -> Violation.Witness in
      switch event {
      case .operation(let client, let call, let reply):
        .operation(client: client, callMicroseconds: call, returnMicroseconds: reply)
      case .output(let node, let time): .event(node: NodeID(node), microseconds: time)
      case .record(let number): .record(number)
      }
    }
    // An author may have formatted a student's text into the template.
    let template = Text(fromProgram: finding.template).english
    var violation = Violation(
      manifest.requirement(ofCheck: finding.check),
      seen: template.isEmpty
        ? "The check was false."
        : Text(template: template, arguments: finding.arguments.map(Text.init(fromProgram:))),
      subjects: finding.subject.map { [Subject(Int($0) == nil ? .key : .value, Text(fromProgram: $0))] }
        ?? [],
      nodes: finding.nodes.map { NodeID($0) }, witnesses: witnesses)
    violation.blamedRecord = finding.blamedRecord
    return violation
  }
}
