import LabKit
import Localization

/// A kind of step of which a run may have only so many. The raw value is the option that sets it.
public enum SearchBound: String, CaseIterable, Sendable {
  case elections, heartbeats, timeouts, requests, lies, crashes, duplicates
}

/// A request that a search may deliver.
public struct PlannedRequest: Hashable, Sendable {
  /// The receiver, counted from 1.
  public let node: Int
  /// The encoded request.
  public let body: [UInt8]
  /// Requests with different bodies need different operations.
  public let token: Token
  /// What it counts against; nil if the monitor limits it. A lie is a command to a faulty node, whose message arrives at once.
  public let bound: SearchBound?

  /// Creates a request.
  public init(
    _ request: some WireValue, to node: Int, client: Int = 1, operation: Int, bound: SearchBound? = .requests
  ) {
    self.node = node
    self.bound = bound
    body = request.wireBytes
    token = Token(client: client, operation: operation)
  }
}

/// One breadth-first search: its bounds, what may happen, and what it should reach.
public struct SearchPhase: Sendable {
  /// What is possible in a state, as far as its monitor decides that.
  public struct Options: Sendable {
    /// What clients may send.
    public let requests: [PlannedRequest]
    /// Per node, what a firing of its timers counts against; nil if they do not fire.
    public let timers: [SearchBound?]
    /// Whether the state is one that the phase should reach.
    public let isGoal: Bool
  }

  /// The most steps of each kind; 0 for a kind that is not listed.
  public var bounds: [SearchBound: Int]
  /// What should be reachable: "a leader".
  public let goal: Text
  /// The nodes that take steps; nil for all.
  public var activeNodes: [Int]?
  /// The nodes that may crash; nil for all.
  public var crashableNodes: [Int]?
  /// Whether the messages that are in flight at its start are lost.
  public var dropsMessages: Bool = false
  /// Takes the monitor and the number of nodes.
  public let options: @Sendable (any SafetyMonitor, Int) -> Options

  /// Creates a phase for a type of monitor.
  public init<Monitor: SafetyMonitor>(
    _ bounds: [SearchBound: Int], reaching goal: Text, where isGoal: @escaping @Sendable (Monitor) -> Bool,
    requests: @escaping @Sendable (Monitor) -> [PlannedRequest],
    timers: @escaping @Sendable (Monitor, _ node: Int) -> SearchBound? = { (_: Monitor, _) in .timeouts }
  ) {
    self.bounds = bounds
    self.goal = goal
    options = { monitor, nodes in
      guard let monitor = monitor as? Monitor else { preconditionFailure() }
      return Options(
        requests: requests(monitor), timers: (1...nodes).map { timers(monitor, $0) }, isGoal: isGoal(monitor))
    }
  }
}

/// An exhaustive search, and the way to the state where it starts.
public struct SearchPlan: Sendable {
  /// For `--plan`.
  public let name: String
  /// What it searches, with any restriction besides its bounds.
  public let title: Text
  /// How many of the student's nodes are members.
  public var members: Int
  /// Requests that are delivered before the first step.
  public var setup: [PlannedRequest] = []
  /// Searches that end at their goal, where the next one starts.
  public let approach: [SearchPhase]
  /// The search that visits every state.
  public var search: SearchPhase

  /// Creates a plan.
  public init(
    _ name: String, _ title: Text, members: Int, after approach: [SearchPhase] = [], _ search: SearchPhase
  ) {
    self.name = name
    self.title = title
    self.members = members
    self.approach = approach
    self.search = search
  }
}
