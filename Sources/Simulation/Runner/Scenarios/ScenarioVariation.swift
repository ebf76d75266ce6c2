import Platform

/// An instructor's variation of a scenario: its workload and checkers, with a script in place of its random faults.
public struct ScenarioVariation: Sendable {
  /// What a step of the script does. The raw values are what instructors write.
  public enum Action: String, Sendable, CaseIterable {
    case crash, restart, isolate, partition, delay, repair
    case crashInHandler = "crash-in-handler"
    case cutOneWay = "cut-one-way"
    case lossy
  }

  /// The node that a step acts on.
  public enum Victim: Sendable, Equatable {
    /// The node that the scenario's faults usually aim at, such as the leader.
    case preferred
    case random
    /// The node of the step before.
    case same
    case node(Int)
  }

  /// A fault or a repair, and the time until the next.
  public struct Step: Sendable {
    /// What happens.
    public let action: Action
    /// Where it happens.
    public let victim: Victim
    /// The range of milliseconds until the next step; nil for the scenario's own.
    public let milliseconds: ClosedRange<Int>?

    /// Creates a step.
    public init(_ action: Action, at victim: Victim, milliseconds: ClosedRange<Int>?) {
      self.action = action
      self.victim = victim
      self.milliseconds = milliseconds
    }
  }

  /// The id of the scenario that is varied.
  public let base: String
  /// The sizes of cluster that a seed chooses from.
  public let clusterSizes: [Int]
  /// The script, which repeats until the scenario's faults end. It is not empty.
  public let steps: [Step]

  /// Creates a variation.
  public init(of base: String, clusterSizes: [Int], steps: [Step]) {
    self.base = base
    self.clusterSizes = clusterSizes
    self.steps = steps
  }

  /// Equal for variations that run alike.
  public var fingerprint: String {
    "\(base) \(clusterSizes) "
      + steps.map { "\($0.action),\($0.victim),\($0.milliseconds ?? 0...0)" }.joined(separator: " ")
  }
}

extension Scenario {
  /// A private scenario that runs this one with a variation.
  public func varied(_ variation: ScenarioVariation, id: String, title: String, points: Int) -> Scenario {
    var scenario = Scenario(
      id, Text(verbatim: title), points: points, bound: bound, seeds: seeds, program: program,
      clusterSizes: variation.clusterSizes,
      spareNodes: spareNodes, isScattered: isScattered, isShrunk: isShrunk
    ) { trial in
      trial.faultScript = variation.steps
      try body(trial)
      guard trial.hasFollowedFaultScript else {
        throw LabError("\(variation.base) has no random faults that a script could replace")
      }
    }
    scenario.variation = variation
    scenario.isPrivate = true
    return scenario
  }
}
