import Checkers
import Runner

/// The parts of a scenario, and the one runner that takes a seed through them:
///
/// 1. The workload's invariants begin to watch, and it starts the nodes.
/// 2. The script runs. In a full seed it hands over at some point, and the workload continues it under random faults.
/// 3. Rounds of random faults follow.
/// 4. The faults end, and the goals must be reached.
/// 5. The epilogue runs.
/// 6. The workload audits the nodes.
package struct ScenarioPhases<Load: Workload>: Sendable {
  /// A part of a run that is particular to one scenario.
  package typealias Script = @Sendable (Trial, Load) throws -> Void

  let script: Script
  let faultRounds: Int
  let recovers: Bool
  let epilogue: Script

  /// Creates the phases. `Scenario.init` describes the parameters.
  package init(
    faultRounds: Int = 0, recovers: Bool = true,
    script: @escaping Script = { _, _ in }, epilogue: @escaping Script = { _, _ in }
  ) {
    precondition(faultRounds >= 0)
    self.script = script
    self.faultRounds = faultRounds
    self.recovers = recovers
    self.epilogue = epilogue
  }

  /// Runs the seed that a workload was made for, and throws what broke.
  package func run(_ load: Load) throws {
    let trial = load.trial
    precondition(trial.handOver == nil)
    try load.begin()
    let hasHandedOver = try trial.allowingHandOver {
      try script(trial, load)
      if faultRounds > 0 { try load.injectFaults(rounds: faultRounds) }
      if recovers { try load.recover() }
      try epilogue(trial, load)
    }
    if hasHandedOver {
      try load.continueScript()
      try load.recover()
    }
    try trial.auditing(load.audit)
  }
}

extension Scenario {
  /// Creates a scenario from its parts, which `ScenarioPhases` runs. The other parameters are the properties of their names.
  ///
  /// - `fullSeeds`: Nil if every seed is scripted.
  /// - `faultRounds`: How many rounds of random faults follow the script.
  /// - `recovers`: False if the script has checks of its own in place of the workload's goals.
  /// - `workload`: Makes the workload, and prepares what must be there before the nodes start.
  /// - `script`: Brings about the scenario's situation. Shrinking may remove its faults, requests and waits.
  /// - `epilogue`: Checks that need the whole script, and that a run therefore skips if it has handed over.
  package init<Load: Workload>(
    _ id: String, _ title: Text, points: Int, bound: Text? = nil, seeds: Int = 64, program: String,
    clusterSizes: [Int], spareNodes: Int = 0, isScattered: Bool = false, isShrunk: Bool = true,
    pool: Pool? = nil, fullSeeds: FullSeeds? = FullSeeds(), faultRounds: Int = 0, recovers: Bool = true,
    workload: @escaping @Sendable (Trial) throws -> Load,
    script: @escaping ScenarioPhases<Load>.Script = { _, _ in },
    epilogue: @escaping ScenarioPhases<Load>.Script = { _, _ in }
  ) {
    let phases = ScenarioPhases(
      faultRounds: faultRounds, recovers: recovers, script: script, epilogue: epilogue)
    self.init(
      id, title, points: points, bound: bound, seeds: seeds, program: program, clusterSizes: clusterSizes,
      spareNodes: spareNodes, isScattered: isScattered, isShrunk: isShrunk, pool: pool, fullSeeds: fullSeeds
    ) { try phases.run(workload($0)) }
  }
}

extension Workload {
  /// Lets the invariants watch, and starts the nodes.
  fileprivate func begin() throws {
    for invariant in invariants { trial.observe(invariant.detail, invariant.check) }
    try start()
  }
}

extension SuiteRunner {
  /// Starts a workload for a chart, which `look` drives and measures. The invariants hold, but there are no goals and no audit.
  package func observe<Load: Workload, Value: Sendable>(
    _ name: String, program: String, nodes: Int = 1, workload: @escaping @Sendable (Trial) throws -> Load,
    _ look: @escaping @Sendable (Trial, Load) throws -> Value
  ) -> Observation<Value> {
    observe(name, program: program, nodes: nodes) { trial in
      let load = try workload(trial)
      try load.begin()
      return try look(trial, load)
    }
  }
}
