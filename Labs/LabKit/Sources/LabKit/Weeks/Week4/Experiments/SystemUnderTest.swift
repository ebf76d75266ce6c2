/// A system that experiments can be made on: nodes in a world of their own, and whoever uses them.
public struct SystemUnderTest: Sendable {
  public let page: SystemPage
  fileprivate let begin: @Sendable (_ seed: UInt64) -> any RunningSystem

  /// - Parameters:
  ///   - nodes: those of the page, in its order, and after them one that stands for the world outside and that no fault
  ///     hits.
  ///   - values: what there is of each metric, in the page's order; of one that is told for each second, the sum so far.
  public init<Message: NodeMessage>(
    _ page: SystemPage, nodes: [GivenNode<Message>], values: @escaping @Sendable (World<Message>) -> [Int]
  ) {
    self.page = page
    begin = { WorldOfNodes(world: World(nodes: nodes, seed: $0), read: values) }
  }

  /// Carries out an experiment. The same seed gives the same report.
  ///
  /// Throws an `ExperimentError` if it cannot be carried out on this system.
  public func carryOut(_ experiment: Experiment, seed: UInt64) throws -> ExperimentReport {
    if let problem = experiment.problem(among: [page]) {
      throw ExperimentError(experiment: experiment.name, problem: problem)
    }
    var run = ExperimentRun(experiment, on: page, begin(seed), seed: seed)
    return try run.run()
  }
}

/// Why an experiment cannot be carried out.
public struct ExperimentError: Error, Hashable, Sendable, CustomStringConvertible {
  public let experiment: String
  public let problem: String

  public var description: String { "\"\(experiment)\" cannot be run. \(problem)" }
}

/// A system in the midst of a run, whatever its nodes say to each other.
private protocol RunningSystem {
  func perform(_ command: WorldCommand) throws
  func advance(toSecond second: Int) throws
  func values() -> [Int]
}

private struct WorldOfNodes<Message: NodeMessage>: RunningSystem {
  let world: World<Message>
  let read: @Sendable (World<Message>) -> [Int]

  func perform(_ command: WorldCommand) throws { try world.perform(command) }
  func values() -> [Int] { read(world) }

  func advance(toSecond second: Int) throws {
    let end = try world.advance(until: second * 1_000_000)
    precondition(end == .time, "a system under test is stuck in an endless exchange of messages")
    // Nobody reads it.
    _ = world.takeTrace()
  }
}

/// One experiment, second by second.
private struct ExperimentRun {
  private let experiment: Experiment
  private let page: SystemPage
  private let system: any RunningSystem
  /// Somebody else's trouble: those outside reach nobody, from the beginning to the end.
  private let isUnwell: Bool
  private let firstFaultSecond: Int
  private var state: FaultState
  private var sums: [Int]
  /// What the metrics were, second by second.
  private var seconds: [[Int]] = []

  init(_ experiment: Experiment, on page: SystemPage, _ system: any RunningSystem, seed: UInt64) {
    self.experiment = experiment
    self.page = page
    self.system = system
    var chance = RandomStream(seed: Mixing.combine(seed, stableHash(experiment.name)))
    isUnwell = chance.next(in: 1...ExperimentBounds.unwellOneIn) == 1
    firstFaultSecond = experiment.faults.map(\.atSecond).min() ?? ExperimentBounds.lengthSeconds
    state = FaultState(nodes: page.nodes.count)
    sums = Array(repeating: 0, count: page.metrics.count)
  }

  mutating func run() throws -> ExperimentReport {
    let nodes = page.nodes.count
    for node in 1...(nodes + 1) { try system.perform(.boot(node: node)) }
    var refutation: ExperimentReport.Finding?
    for second in 0..<ExperimentBounds.lengthSeconds {
      let next = FaultState(experiment.faults, on: page, inSecond: second, cutsOutside: isUnwell)
      for command in next.commands(after: state) { try system.perform(command) }
      state = next
      try system.advance(toSecond: second + 1)
      read()
      if second < firstFaultSecond {
        guard second >= ExperimentBounds.warmUpSeconds else { continue }
        if let finding = broken(experiment.steadyState, inSecond: second) {
          return report(.notSteady(finding))
        }
        continue
      }
      if value(of: experiment.abort.metric).map(experiment.abort.holds) == true,
        second >= experiment.abort.fromSecond ?? 0
      {
        return report(.aborted(finding(experiment.abort, inSecond: second)))
      }
      if failedSinceFault > ExperimentBounds.harm { return report(.wentTooFar(inSecond: second)) }
      refutation = refutation ?? broken(experiment.hypothesis, inSecond: second)
    }
    return report(refutation.map { .refuted($0) } ?? .held)
  }

  private mutating func read() {
    let values = system.values()
    seconds.append(
      page.metrics.indices.map { position in
        page.metrics[position].reading == .perSecond
          ? values[position] - sums[position] : values[position]
      })
    sums = values
  }

  private func value(of metric: String) -> Int? {
    page.position(of: metric).flatMap { seconds.last?[$0] }
  }

  private var failedSinceFault: Int {
    guard let position = page.position(of: SystemPage.failed.name), let now = seconds.last else { return 0 }
    return now[position] - seconds[firstFaultSecond - 1][position]
  }

  private func broken(_ conditions: [Condition], inSecond second: Int) -> ExperimentReport.Finding? {
    conditions.first { condition in
      second >= condition.fromSecond ?? 0 && value(of: condition.metric).map(condition.holds) == false
    }
    .map { finding($0, inSecond: second) }
  }

  private func finding(_ condition: Condition, inSecond second: Int) -> ExperimentReport.Finding {
    ExperimentReport.Finding(condition: condition, second: second, value: value(of: condition.metric) ?? 0)
  }

  private func report(_ outcome: ExperimentReport.Outcome) -> ExperimentReport {
    ExperimentReport(outcome: outcome, metrics: page.metrics.map(\.name), seconds: seconds)
  }
}

/// What is broken in a second.
private struct FaultState: Equatable {
  private struct Node: Equatable {
    var isDown = false
    var isPaused = false
    var isDelayed = false
    var isLossy = false
    var isCutOff = false

    func link(to other: Node) -> LinkProfile {
      var link = LinkProfile()
      if isDelayed || other.isDelayed {
        let delay = ExperimentBounds.delayMilliseconds
        link.delayMicroseconds = delay.lowerBound * 1_000...delay.upperBound * 1_000
      }
      if isLossy || other.isLossy { link.lossPartsPerMillion = ExperimentBounds.lossPercent * 10_000 }
      return link
    }
  }

  /// The last one stands for the world outside.
  private var nodes: [Node]

  /// Nothing is broken.
  init(nodes count: Int) { nodes = Array(repeating: Node(), count: count + 1) }

  init(_ faults: [Fault], on page: SystemPage, inSecond second: Int, cutsOutside: Bool) {
    self.init(nodes: page.nodes.count)
    for fault in faults where fault.isActive(inSecond: second) {
      guard let node = page.nodes.firstIndex(of: fault.node) else { continue }
      switch fault.kind {
      case .delay: nodes[node].isDelayed = true
      case .loss: nodes[node].isLossy = true
      case .pause: nodes[node].isPaused = true
      case .crash: nodes[node].isDown = true
      case .partition: nodes[node].isCutOff = true
      }
    }
    if cutsOutside { nodes[page.nodes.count].isCutOff = true }
  }

  /// What makes this of an earlier state.
  func commands(after earlier: FaultState) -> [WorldCommand] {
    guard self != earlier else { return [] }
    var commands: [WorldCommand] = []
    for (offset, (new, old)) in zip(nodes, earlier.nodes).enumerated() {
      let node = offset + 1
      if new.isDown != old.isDown { commands.append(new.isDown ? .crash(node: node) : .boot(node: node)) }
      // A process that is gone stands still no more.
      if new.isPaused != old.isPaused || new.isPaused && old.isDown && !new.isDown {
        commands.append(new.isPaused ? .pause(node: node) : .resume(node: node))
      }
    }
    for from in nodes.indices {
      for to in nodes.indices where from != to {
        let (new, old) = (nodes[from].link(to: nodes[to]), earlier.nodes[from].link(to: earlier.nodes[to]))
        if new != old { commands.append(.setLink(from: from + 1, to: to + 1, new)) }
        let isCut = nodes[from].isCutOff || nodes[to].isCutOff
        if isCut != (earlier.nodes[from].isCutOff || earlier.nodes[to].isCutOff) {
          commands.append(.cut(from: from + 1, to: to + 1, isCut))
        }
      }
    }
    return commands
  }
}
