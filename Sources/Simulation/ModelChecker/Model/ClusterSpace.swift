import Runner

/// The states of a cluster in one phase of a plan.
///
/// A state lists the monitor, the invariants' memory, what is left of each bound, the nodes, and the messages in flight in order of
/// their ids. Loss needs no step, because a message need never arrive.
final class ClusterSpace: StateSpace {
  /// The transitions of one step. Only a lie has two: the faulty node sends, and its victim receives.
  typealias Move = (lie: Int?, transition: Int)

  /// A `SearchPhase.Options` with ids, and with the bounds as indices in a state.
  private struct Options {
    let requests: [(input: Int32, bound: Int?)]
    let timers: [Int?]
    let isGoal: Bool
  }

  /// Thrown when a step is not known and may not be learned.
  private struct Unknown: Error {}

  private static let monitor: Int = 0
  private static let memory: Int = 1
  private static let firstBound: Int = 2
  private let firstNode: Int = firstBound + SearchBound.allCases.count
  private let firstMessage: Int
  private let crashes: Int = index(of: .crashes)
  private let duplicates: Int = index(of: .duplicates)
  private let lies: Int = index(of: .lies)

  private let phase: SearchPhase
  private let table: TransitionTable
  private let monitors: MonitorTable
  /// A bit per node.
  private let active: UInt64
  private let crashable: UInt64
  /// By monitor.
  private var options: [Options?] = []

  init(_ phase: SearchPhase, table: TransitionTable, monitors: MonitorTable) {
    self.phase = phase
    self.table = table
    self.monitors = monitors
    firstMessage = firstNode + table.nodeCount
    active = phase.activeNodes?.reduce(0) { $0 | 1 << ($1 - 1) } ?? .max
    crashable = phase.crashableNodes?.reduce(0) { $0 | 1 << ($1 - 1) } ?? .max
  }

  private static func index(of bound: SearchBound) -> Int {
    firstBound + (SearchBound.allCases.firstIndex(of: bound) ?? 0)
  }

  /// Starts the nodes and delivers a plan's setup. Returns the state, and the transitions that led to it.
  func boot(setup: [PlannedRequest]) throws -> (state: [Int32], transitions: [Int]) {
    var state = Array(repeating: 0, count: firstNode) + (0..<Int32(table.nodeCount))
    var taken: [Int] = []
    let inputs =
      (0..<table.nodeCount).map { ($0, TransitionTable.restart) }
      + setup.map { ($0.node - 1, table.id(of: .request($0), at: $0.node)) }
    for (node, input) in inputs where !isViolated(state[...]) {
      for transition in try table.transitions(
        from: state[firstNode + node], on: input, crashes: false, mayLearn: true) ?? 0..<0
      {
        try apply(transition, at: node, to: &state, mayLearn: true)
        taken.append(transition)
      }
    }
    return (state, taken)
  }

  /// The first state of this phase, after the last one of the phase before.
  func entering(_ earlier: [Int32]) -> [Int32] {
    var state = phase.dropsMessages ? Array(earlier[..<firstMessage]) : earlier
    for bound in SearchBound.allCases { state[Self.index(of: bound)] = Int32(phase.bounds[bound] ?? 0) }
    return state
  }

  func isViolated(_ state: ArraySlice<Int32>) -> Bool {
    state.prefix(Self.firstBound).contains(MonitorTable.violated)
  }

  /// Must be called for each state before it is expanded, and from one thread.
  func isGoal(_ state: ArraySlice<Int32>) -> Bool {
    let id = Int(state[state.startIndex + Self.monitor])
    while options.count <= id { options.append(nil) }
    if let known = options[id]?.isGoal { return known }
    let found = phase.options(monitors[Int32(id)], table.nodeCount)
    options[id] = Options(
      requests: found.requests.map { (table.id(of: .request($0), at: $0.node), $0.bound.map(Self.index)) },
      timers: found.timers.map { $0.map(Self.index) }, isGoal: found.isGoal)
    return found.isGoal
  }

  func expand(_ state: [Int32], mayLearn: Bool, visit: ([Int32]) -> Void) throws -> Bool {
    do {
      try forEachMove(from: state, mayLearn: mayLearn) { successor, _ in visit(successor) }
    } catch is Unknown { return false }
    return true
  }

  /// The step between two states of a path that the search has found.
  func move(from state: [Int32], to next: [Int32]) -> Move? {
    var found: Move?
    try? forEachMove(from: state, mayLearn: false) { if found == nil, $0 == next { found = $1 } }
    return found
  }

  private func forEachMove(from state: [Int32], mayLearn: Bool, visit: ([Int32], Move) -> Void) throws {
    guard let options = options[Int(state[Self.monitor])] else { throw Unknown() }
    var next: [Int32] = []
    next.reserveCapacity(state.count + 16)

    func transitions(of node: Int, on input: Int32, crashes: Bool = false) throws -> Range<Int> {
      guard
        let found = try table.transitions(
          from: state[firstNode + node], on: input, crashes: crashes, mayLearn: mayLearn)
      else { throw Unknown() }
      return found
    }
    func mayCrash(_ node: Int) -> Bool { state[crashes] > 0 && crashable >> node & 1 == 1 }
    func offer(
      _ input: Int32, at node: Int, spending bound: Int?, removing message: Int? = nil, lie: Int? = nil
    ) throws {
      guard active >> node & 1 == 1, bound.map({ state[$0] > 0 }) ?? true else { return }
      for crashCount: Int32 in 0...(bound != crashes && mayCrash(node) ? 1 : 0) {
        for transition in try transitions(of: node, on: input, crashes: crashCount == 1) {
          next.removeAll(keepingCapacity: true)
          next += state
          next[crashes] -= crashCount
          if let bound { next[bound] -= 1 }
          if let message { next.remove(at: message) }
          try apply(transition, at: node, to: &next, mayLearn: mayLearn)
          visit(next, (lie, transition))
        }
      }
    }

    for index in firstMessage..<state.count where index == firstMessage || state[index] != state[index - 1] {
      let node = table.receivers[Int(state[index])]
      try offer(state[index], at: node, spending: nil, removing: index)
      if table.crossesNetwork[Int(state[index])] { try offer(state[index], at: node, spending: duplicates) }
    }
    for (input, bound) in options.requests {
      let node = table.receivers[Int(input)]
      if bound != lies {
        try offer(input, at: node, spending: bound)
      } else if state[lies] > 0, let lie = try transitions(of: node, on: input).first {
        for sent in table.sentInputs[table.transitions[lie].sent] {
          try offer(sent, at: table.receivers[Int(sent)], spending: lies, lie: lie)
        }
      }
    }
    for node in 0..<table.nodeCount {
      if let bound = options.timers[node] { try offer(TransitionTable.timers, at: node, spending: bound) }
      if mayCrash(node) { try offer(TransitionTable.restart, at: node, spending: crashes) }
    }
  }

  private func apply(_ id: Int, at node: Int, to state: inout [Int32], mayLearn: Bool) throws {
    let transition = table.transitions[id]
    guard transition.target >= 0 else {
      state[Self.monitor] = MonitorTable.violated
      return
    }
    state[firstNode + node] = transition.target
    for index in transition.sent {
      let message = table.sentInputs[index]
      state.insert(message, at: state[firstMessage...].firstIndex { $0 > message } ?? state.count)
    }
    guard
      let monitor = try monitors.monitor(
        state[Self.monitor], after: transition.observation, mayLearn: mayLearn)
    else { throw Unknown() }
    state[Self.monitor] = monitor
    guard table.isSelfChecked else { return }
    guard
      let memory = try monitors.memory(
        state[Self.memory], after: transition.observation, nodes: state[firstNode..<firstMessage],
        mayLearn: mayLearn)
    else { throw Unknown() }
    state[Self.memory] = memory
  }
}
