import Curriculum
import LabKit
import Runner
import Testing
import Weeks

/// Writes down a run step by step, for the step rules of a program.
struct StepScript {
  let program: String
  var steps: [HandlerStep] = []
  var milliseconds = 0
  var nodeCount = 3
  private var requests: [Int: [UInt8]] = [:]

  init(_ program: String) { self.program = program }

  /// The message that the latest step sent last.
  var lastMessage: HandlerStep.Input {
    .message(step: steps.count - 1, effect: max(0, (steps.last?.effects.count ?? 0) - 1))
  }

  mutating func step(
    _ node: Int, _ input: HandlerStep.Input = .timer, _ effects: [HandlerStep.Effect] = [],
    hasTimer: Bool = true
  ) {
    var step = HandlerStep(
      index: steps.count, event: steps.count, node: node, input: input,
      status: steps.last { $0.node == node }?.status ?? .zero, hasTimer: hasTimer)
    step.effects = effects
    step.milliseconds = milliseconds
    steps.append(step)
  }

  mutating func ask(
    _ node: Int, _ request: some WireValue, _ effects: [HandlerStep.Effect] = [],
    reply: (any WireValue)? = nil, hasTimer: Bool = true
  ) {
    let number = requests.count
    requests[number] = request.wireBytes
    let replies: [HandlerStep.Effect] = reply.map { [.reply(request: number, body: $0.wireBytes)] } ?? []
    step(node, .request(number), effects + replies, hasTimer: hasTimer)
  }

  mutating func send(
    _ message: some Encodable, from node: Int, to receiver: Int = 1, on input: HandlerStep.Input = .timer
  ) throws {
    step(node, input, [.send(to: receiver, body: try WireCodec.encode(message)[...])])
  }

  /// Expects that one step breaks the rule with these words and nothing else is broken, or else that nothing is.
  func expect(
    _ rule: String, at step: Int, if isWrong: Bool, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let broken = try brokenSteps()
    let rules = broken.map(\.rule.english)
    #expect(
      broken.map(\.event) == (isWrong ? [step] : []) && rules.allSatisfy { $0.contains(rule) }, "\(rules)",
      sourceLocation: sourceLocation)
  }

  func brokenSteps() throws -> [BrokenStep] {
    let scenario = try #require(
      Suites.all.flatMap(\.stages).flatMap(\.scenarios).first { $0.program == program })
    return scenario.descriptions.brokenSteps(
      in: RunSteps(steps, program: program, nodeCount: nodeCount, requestBodies: requests))
  }
}
