import Checkers
@_spi(Checker) import LabKit
import Workloads

extension ExperimentProblem {
  /// The requirement that an experiment with this problem breaks.
  @_spi(Checker) public var requirement: Requirement {
    switch self {
    case .unknownSystem, .unknownMetric, .unknownNode: .validExperiments
    case .noSteadyState, .noHypothesis, .noFault: .experimentParts
    case .simultaneousFaults, .adjacentFaults: .blastRadius
    case .outOfRange, .negativeDuration, .tooEarly, .tooLate: .experimentTiming
    }
  }

  /// The translatable version of `description`.
  @_spi(Checker) public var message: Text {
    func name(_ fault: Fault) -> Text { "The \(fault.kind) fault on \"\(fault.node)\"" }
    return switch self {
    case .unknownSystem(let system, let choices):
      "There is no system \"\(system)\". Choose one of \(choices)."
    case .noSteadyState:
      "It has no steady state. Add one, so that you can tell whether the fault caused a change."
    case .noHypothesis: "It has no hypothesis. Add a condition that you expect to hold despite the fault."
    case .noFault: "It has no fault. Add at least one."
    case .simultaneousFaults(let second, let nodes):
      """
      In second \(second), faults hit \(nodes) at the same time. Limit the blast radius to one node, \
      because the systems guarantee nothing beyond that.
      """
    case .adjacentFaults(let second, let node, let previous):
      """
      In second \(second), a fault hits \"\(node)\" just as a fault on \"\(previous)\" ends. Leave at \
      least 1 s between faults on different nodes.
      """
    case .unknownMetric(let system, let metric, let choices):
      "\"\(system)\" has no metric \"\(metric)\"; it has \(choices)."
    case .unknownNode(let system, let node, let choices):
      "\"\(system)\" has no node \"\(node)\"; it has \(choices)."
    case .outOfRange(let condition):
      """
      The condition \"\(condition.message)\" starts outside the experiment, which runs from second 0 to \
      \(ExperimentBounds.lengthSeconds).
      """
    case .negativeDuration(let fault):
      "\(name(fault)) lasts \(fault.forSeconds) s, but a duration must not be negative."
    case .tooEarly(let fault):
      """
      \(name(fault)) begins in second \(fault.atSecond). Start it in second \
      \(ExperimentBounds.firstFaultSecond) or later, because the steady state is measured until then.
      """
    case .tooLate(let fault):
      "\(name(fault)) outlasts the experiment, which ends in second \(ExperimentBounds.lengthSeconds)."
    }
  }
}
