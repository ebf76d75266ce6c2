import LabKit
import Localization
import Platform
import Runner

/// Searches the phases of one plan with a running program.
struct PlanSearch {
  private(set) var result: PlanResult
  /// The path to a violation, and how the program ended if that was the violation.
  private(set) var found: (script: EventScript, steps: Int, trouble: Text?)?

  private let explorer: StageExplorer
  private var memoryCheck: ContinuousClock.Instant = .now

  init(_ plan: SearchPlan, by explorer: StageExplorer) {
    result = PlanResult(plan: plan)
    self.explorer = explorer
  }

  mutating func run(_ trial: Trial) throws {
    let table = TransitionTable(trial, isSelfChecked: explorer.exploration.isSelfChecked)
    defer { result.handlerCalls = table.oracle.handlerCalls }
    do { try searchPhases(trial, table) } catch let stopped as SearchStopped {
      result.reason = stopped.reason
    }
  }

  private mutating func searchPhases(_ trial: Trial, _ table: TransitionTable) throws {
    let (plan, exploration) = (result.plan, explorer.exploration)
    let requests = plan.search.bounds[.requests] ?? 0
    let monitors = MonitorTable(try exploration.makeMonitor(trial, requests), table: table)
    if exploration.isSelfChecked {
      result.requests = plan.search.options(monitors[0], trial.nodeCount).requests.compactMap { request in
        explorer.scenario.descriptions.request(request.body, in: exploration.program).map {
          "client \(request.token.client) asks n\(request.node): \($0.words)"
        }
      }
    }
    let phases = plan.approach + [plan.search]
    let spaces = phases.map {
      ClusterSpace($0, table: table, monitors: monitors)
    }
    var (state, transitions) = try spaces[0].boot(setup: plan.setup)
    var steps = 0
    for (phase, space) in zip(phases, spaces) where !space.isViolated(state[...]) {
      guard let path = try search(space, from: state, for: phase.goal, endsAtGoal: space !== spaces.last)
      else { return }
      let moves = zip(path, path.dropFirst()).compactMap(space.move)
      transitions += moves.flatMap { [$0.lie, $0.transition].compactMap(\.self) }
      (state, steps) = (path.last ?? state, steps + moves.count)
    }
    var writer = ScriptWriter()
    for transition in transitions { writer.append(try table.step(of: transition)) }
    found = (EventScript(events: writer.events, requests: requests), steps, table.oracle.trouble?.message)
  }

  /// The path to a violation or to the goal. Nil if there is none, which decides the outcome.
  private mutating func search(_ space: ClusterSpace, from state: [Int32], for goal: Text, endsAtGoal: Bool)
    throws -> [[Int32]]?
  {
    let search = BreadthFirstSearch(space)
    defer { (result.states, result.depth) = (search.count, search.depth) }
    var hasReachedGoal = false
    let end = try search.run(from: space.entering(state), maxStates: explorer.maxStates) { state in
      guard !space.isViolated(state) else { return true }
      if space.isGoal(state) { hasReachedGoal = true }
      return endsAtGoal && hasReachedGoal
    } checkpoint: {
      Interrupt.stopHereIfPending()
      try checkMemory(states: search.count, depth: search.depth)
    }
    switch end {
    case .found(let path): return path
    case .limitReached:
      throw SearchStopped(
        reason: "It reached the limit on states. Raise that with --max-states, or lower the bounds.")
    case .exhausted where search.count == 1:
      (result.outcome, result.reason) = (.notExercised, "No step is possible within the bounds.")
    case .exhausted where hasReachedGoal: result.outcome = .complete
    case .exhausted:
      result.outcome = .notExercised
      result.reason =
        endsAtGoal
        ? "The search could not start, because your nodes never reached this: \(goal). Run lab test to see whether they work."
        : "No run within the bounds reached this: \(goal). If lab test passes, your design needs higher bounds."
    }
    return nil
  }

  private mutating func checkMemory(states: Int, depth: Int) throws {
    guard .now >= memoryCheck else { return }
    memoryCheck = .now + .milliseconds(100)
    explorer.progress(states, depth)
    result.residentBytes = max(result.residentBytes, ProcessTree.residentBytes(under: CurrentProcess.id))
    guard result.residentBytes >> 20 >= explorer.maxMebibytes else { return }
    throw SearchStopped(
      reason:
        "It reached the limit of \(explorer.maxMebibytes) MiB of memory. Raise that with --max-memory, or lower the bounds."
    )
  }
}
