@_spi(Checker) import LabKit
import Runner

/// Two ids as one key.
@inline(__always) func pairKey(_ first: Int32, _ second: Int32) -> Int { Int(first) << 32 | Int(second) }

/// What each input does in each state of a node, by ids. It is filled as the search needs it.
final class TransitionTable {
  /// What can happen to a node.
  enum Input: Hashable {
    case timers, restart
    case message(Envelope)
    case request(PlannedRequest)
  }

  struct Transition {
    /// The node's new state; negative if the program ended.
    let target: Int32
    /// The id of what the monitor sees; 0 for nothing.
    let observation: Int32
    /// Where its messages are in `sentInputs`.
    let sent: Range<Int>
  }

  static let timers: Int32 = 0
  static let restart: Int32 = 1

  let oracle: ProgramOracle
  let nodeCount: Int
  /// Whether the program has invariants of its own.
  let isSelfChecked: Bool
  private(set) var transitions: [Transition] = []
  private(set) var sentInputs: [Int32] = []
  /// By input, the node that gets it, counted from 0.
  private(set) var receivers: [Int] = [0, 0]
  /// By input, whether it is a message to another node, which the network may duplicate.
  private(set) var crossesNetwork: [Bool] = [false, false]
  private(set) var states: ValueInterner<NodeState> = ValueInterner()
  private(set) var observations: ValueInterner<[MonitorInput]> = ValueInterner()
  private var inputs: ValueInterner<Input> = ValueInterner()
  private var known: [Int: Range<Int>] = [:]
  /// How to make each transition's step again. Keeping the steps would take more memory than all states.
  private var origins: [(state: Int32, input: Int32, crashes: Bool, position: Int)] = []

  init(_ trial: Trial, isSelfChecked: Bool) {
    self.isSelfChecked = isSelfChecked
    (oracle, nodeCount) = (ProgramOracle(trial), trial.nodeCount)
    for input in [Input.timers, .restart] { _ = inputs.id(of: input) }
    _ = observations.id(of: [])
    // So a node's index is the id of its state before the first start.
    for node in trial.nodes { _ = states.id(of: NodeState(node: node)) }
  }

  func id(of input: Input, at node: Int) -> Int32 {
    let id = inputs.id(of: input)
    if id == receivers.count {
      let sender = if case .message(let envelope) = input { envelope.from } else { node }
      receivers.append(node - 1)
      crossesNetwork.append(sender != node)
    }
    return Int32(id)
  }

  /// The transitions for an input, either all with a crash in the handler or all without. Nil if they are not known yet.
  func transitions(from state: Int32, on input: Int32, crashes: Bool, mayLearn: Bool) throws -> Range<Int>? {
    let key = pairKey(state, 2 * input + (crashes ? 1 : 0))
    if let range = known[key] { return range }
    guard mayLearn else { return nil }
    let first = transitions.count
    for (position, step) in try steps(from: state, on: input, crashes: crashes).enumerated() {
      let target = step.hasEndedProgram ? -1 : Int32(states.id(of: step.state))
      // A message that has no effect can as well stay in flight.
      guard target != state || !step.sent.isEmpty || !step.observed.isEmpty else { continue }
      let sent = step.sent.map { id(of: .message($0), at: $0.to) }
      transitions.append(
        Transition(
          target: target, observation: Int32(observations.id(of: step.observed)),
          sent: sentInputs.count..<sentInputs.count + sent.count))
      sentInputs += sent
      origins.append((state, input, crashes, position))
    }
    known[key] = first..<transitions.count
    return first..<transitions.count
  }

  /// A transition with its events.
  func step(of transition: Int) throws -> NodeStep {
    let origin = origins[transition]
    return try steps(from: origin.state, on: origin.input, crashes: origin.crashes)[origin.position]
  }

  private func steps(from state: Int32, on input: Int32, crashes: Bool) throws -> [NodeStep] {
    var step = NodeStep(from: states.values[Int(state)], oracle: oracle, nodeCount: nodeCount)
    switch inputs.values[Int(input)] {
    case .timers: return try step.timerSteps(crashes: crashes, showsFields: isSelfChecked)
    case .message(let envelope):
      return try step.steps(handling: .message(id: envelope.id, from: envelope.from), crashes: crashes)
    case .request(let request):
      return try step.steps(handling: .request(body: request.body, token: request.token), crashes: crashes)
    case .restart:
      try step.restart()
      return [step]
    }
  }
}
