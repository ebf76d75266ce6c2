import LabKit
import Runner

/// A rule that must hold after every event.
package struct Invariant {
  let detail: TraceDetail
  let check: (TraceEvent) throws -> Void

  /// Creates an invariant that sees so much of the trace, and throws a `Violation`.
  package init(_ detail: TraceDetail, _ check: @escaping (TraceEvent) throws -> Void) {
    self.detail = detail
    self.check = check
  }
}

/// What the scenarios of a stage have in common: clients, fault targets, invariants, goals and an audit.
///
/// `ScenarioPhases` calls these in order. Everything but `trial` has a default.
package protocol Workload: AnyObject, SendableMetatype {
  /// The run.
  var trial: Trial { get }
  /// What must hold during the whole run. By default nothing.
  var invariants: [Invariant] { get }
  /// How long the clients work between two random faults. By default 50 to 600 ms.
  var roundMilliseconds: ClosedRange<Int> { get }

  /// Boots the nodes. By default all of them.
  func start() throws
  /// Sends the requests that are due, and lets some time pass, at most until the millisecond `end`.
  func step(until end: Int) throws
  /// The faults that the stage must tolerate. By default any fault at any node.
  func makeNemesis() -> Nemesis
  /// Alternates between random faults and work. The last faults stay in effect.
  func injectFaults(rounds: Int) throws
  /// Continues a script that has handed over, by default with six rounds of faults. The script's network faults and
  /// crashes are still in effect, and requests may be in flight.
  func continueScript() throws
  /// Repairs everything that can be repaired. By default it heals the network, and restarts the nodes.
  func endFaults() throws
  /// Requires what the nodes must achieve once the faults have ended. By default nothing.
  func requireGoals() throws
  /// Ends every run that has passed so far. With durable state, it restarts all nodes and reads back what was
  /// acknowledged. By default it does nothing.
  func audit() throws
}

extension Workload {
  package var invariants: [Invariant] { [] }

  package var roundMilliseconds: ClosedRange<Int> { 50...600 }

  package func start() throws { try trial.start() }

  package func step(until end: Int) throws { try trial.pass(milliseconds: end - trial.nowMilliseconds) }

  package func makeNemesis() -> Nemesis { Nemesis(Swarm(trial), FaultTargets(allOf: trial)) }

  package func injectFaults(rounds: Int) throws {
    try makeNemesis().run(rounds: rounds, milliseconds: roundMilliseconds) { try work(milliseconds: $0) }
  }

  package func continueScript() throws { try injectFaults(rounds: 6) }

  package func endFaults() throws { try trial.endFaults() }

  package func requireGoals() {}

  package func audit() {}

  /// Lets the clients work for a time, which shrinking may shorten, or until one of some nodes is down.
  package func work(milliseconds: Int, untilCrashOf nodes: [Int] = []) throws {
    try trial.driveClients(
      milliseconds: milliseconds, while: { nodes.allSatisfy { trial.isUp[$0] } }, step: step)
  }

  /// Lets the clients work until a condition holds, and returns false if it does not within the time.
  package func work(until condition: () throws -> Bool, withinMilliseconds limit: Int) throws -> Bool {
    try trial.driveClients(until: condition, withinMilliseconds: limit, step: step)
  }

  /// Ends the faults, and requires the goals. The runner does this after the script, which may also do it earlier.
  ///
  /// A script hands over before this at the latest, and shrinking removes nothing from it.
  package func recover() throws {
    try trial.handOverIfPlanned()
    try trial.always {
      try endFaults()
      try requireGoals()
    }
  }
}
