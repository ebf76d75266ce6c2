@_spi(Checker) import LabKit

/// What `lab explore` needs to know about a stage.
public struct Exploration: Sendable {
  /// Which of the program's nodes run.
  public let program: String
  /// How many of them are not members.
  public let spareNodes: Int
  /// In the order in which they run.
  public let plans: [SearchPlan]
  /// Creates the monitor of a run, before any node starts. The number is the most requests that the run can have.
  public let makeMonitor: @Sendable (Trial, _ requests: Int) throws -> any SafetyMonitor
  /// Whether the program has invariants of its own, as a project's does.
  public var isSelfChecked: Bool = false

  /// Creates a stage's exploration.
  public init(
    program: String, spareNodes: Int = 0, plans: [SearchPlan],
    makeMonitor: @escaping @Sendable (Trial, _ requests: Int) throws -> any SafetyMonitor
  ) {
    self.program = program
    self.spareNodes = spareNodes
    self.plans = plans
    self.makeMonitor = makeMonitor
  }

  /// The bounds that a user may change. Others, such as crashes before persistence is taught, would blame correct code.
  public var adjustableBounds: Set<SearchBound> {
    Set(plans.flatMap { $0.approach + [$0.search] }.flatMap(\.bounds.keys)).union([.duplicates])
  }

  /// Runs the trial's script in the engine, under the monitor that the search had.
  package func replay(_ trial: Trial) throws {
    guard let script = trial.alterations.script else { return }
    var monitor = try makeMonitor(trial, script.requests)
    trial.observe(.everything) { try monitor.observe($0) }
    var clocks: [Int: (uptime: Int, time: Int)] = [:]
    for event in script.events {
      // A diagram should not show a timer that fires before its delay has passed.
      if case .timer = event.kind, let last = clocks[event.node] {
        try trial.pass(
          milliseconds: max(0, last.time + event.clock.uptime - last.uptime - trial.nowMicroseconds) / 1_000)
      }
      clocks[event.node] = (event.clock.uptime, trial.nowMicroseconds)
      if case .request(let body, let token) = event.kind {
        trial.requestBodies[token.operation] = body
        try monitor.note(request: body, token: token)
      }
      let _: Bool = try trial.ask(explorer: .script, event)
      try trial.pass(milliseconds: 1)
      try monitor.endEvent()
    }
  }
}

/// A counterexample of `lab explore`.
public struct EventScript: Hashable, Codable, Sendable {
  /// All events of the run.
  public let events: [ScriptedEvent]
  /// The search's bound on requests, from which a project's requests are made again.
  public let requests: Int

  /// Creates a script.
  public init(events: [ScriptedEvent], requests: Int) {
    self.events = events
    self.requests = requests
  }
}
