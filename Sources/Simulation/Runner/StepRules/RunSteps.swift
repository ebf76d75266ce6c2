import LabKit

/// A recorded run, handler by handler, as step rules read it.
public struct RunSteps: Sendable {
  /// A reply of the student's node, with its request.
  public struct Exchange<Request, Reply> {
    /// What the client asked for.
    public let request: Request
    /// What the node replied.
    public let reply: Reply
    /// The first step that got this request or an equal one.
    public let firstAsked: HandlerStep
    /// The step that replied.
    public let step: HandlerStep
    /// The reply's position among that step's effects.
    public let effect: Int
  }

  /// A message of a type that the course defines.
  public struct Sent<Message> {
    /// What was sent.
    public let message: Message
    /// The step that sent it.
    public let step: HandlerStep
    /// Its position among that step's effects.
    public let effect: Int
    /// The receiver, counted from 1.
    public let receiver: Int
    /// The steps that received it.
    public fileprivate(set) var arrivals: [Int] = []
  }

  /// The steps of all nodes, in order.
  public let all: [HandlerStep]
  /// Which of the week's programs ran.
  public let program: String
  /// The size of the cluster, including provided nodes and those that never start.
  public let nodeCount: Int
  private let providedCount: Int
  private let requestBodies: [Int: [UInt8]]

  /// Reads a trace, up to a number of records if one is given.
  public init(
    trace: [UInt8], recordCount: Int? = nil, program: String, nodeCount: Int, requestBodies: [Int: [UInt8]]
  ) throws {
    self.init(
      try StepReader(trace: trace, recordCount: recordCount ?? .max).steps, program: program,
      nodeCount: nodeCount,
      requestBodies: requestBodies)
  }

  /// Creates a run from its steps.
  package init(_ steps: [HandlerStep], program: String, nodeCount: Int, requestBodies: [Int: [UInt8]]) {
    all = steps
    providedCount = GivenNodes.names(beside: program).count
    self.program = program
    self.nodeCount = nodeCount
    self.requestBodies = requestBodies
  }

  /// Whether the student's code ran in a step.
  public func isOwn(_ step: HandlerStep) -> Bool { step.node > providedCount }

  /// The requests of a type that the student's nodes got.
  public func requests<Request: WireValue>(_ type: Request.Type) -> [(request: Request, step: HandlerStep)] {
    all.compactMap { step in
      guard case .request(let number) = step.input, isOwn(step), let body = requestBodies[number] else {
        return nil
      }
      return (try? Request(wireBytes: body)).map { ($0, step) }
    }
  }

  /// The replies to those requests, in order.
  public func exchanges<Request: WireValue, Reply: WireValue>(_ type: Request.Type, _ replyType: Reply.Type)
    -> [Exchange<Request, Reply>]
  {
    let firstAsked = Dictionary(requests(type).map { ($0.request, $0.step) }) { first, _ in first }
    var exchanges: [Exchange<Request, Reply>] = []
    for step in all where isOwn(step) {
      for case (let effect, .reply(let number, let body)) in step.effects.enumerated() {
        guard let request = try? Request(wireBytes: requestBodies[number] ?? []),
          let reply = try? Reply(wireBytes: body), let first = firstAsked[request], first.index <= step.index
        else { continue }
        exchanges.append(
          Exchange(request: request, reply: reply, firstAsked: first, step: step, effect: effect))
      }
    }
    return exchanges
  }

  /// The messages of all nodes, in order. There are none unless the run has provided nodes.
  public func messages<Message: Decodable>(_ type: Message.Type) -> [Sent<Message>] {
    var messages: [Sent<Message>] = []
    var positions: [SIMD2<Int>: Int] = [:]
    for step in all {
      if case .message(let sender, let effect) = step.input, let position = positions[[sender, effect]] {
        messages[position].arrivals.append(step.index)
      }
      for case (let effect, .send(let receiver, let body?)) in step.effects.enumerated() {
        guard let message = try? WireCodec.decode(type, from: Array(body)) else { continue }
        positions[[step.index, effect]] = messages.count
        messages.append(Sent(message: message, step: step, effect: effect, receiver: receiver))
      }
    }
    return messages
  }

  /// Whether one of the student's nodes persisted anything from a step on, and before an effect of a later step.
  public func persists(from first: Int, before effect: Int, of last: HandlerStep) -> Bool {
    last.effects.prefix(effect).contains(.persist)
      || all[min(first, last.index)..<last.index].contains { isOwn($0) && $0.effects.contains(.persist) }
  }

  /// The next restart of a step's node.
  public func restart(after step: HandlerStep) -> HandlerStep? {
    all[(step.index + 1)...].first { $0.node == step.node && $0.input == .start }
  }
}
