import Checkers
import Runner

extension ScenarioResult {
  /// How directly a failure points at its mistake, the most direct first.
  enum Directness: Comparable {
    /// Nothing else can be trusted.
    case unreliable
    /// A trap or a broken safety rule, which happens at or near the mistake.
    case wrongStep
    /// No progress or a message storm, which many mistakes end in.
    case symptom
    case budget
    /// There is no single failing run.
    case noRun
  }

  var directness: Directness {
    if outcome == .labError || outcome == .nonDeterministic { return .unreliable }
    if outcome.isEndOfProgram { return .wrongStep }
    guard outcome == .failed, failingSeed != nil, let kind = violation?.kind else { return .noRun }
    return kind == .safety ? .wrongStep : kind == .budget ? .budget : .symptom
  }
}

extension [ScenarioResult] {
  /// Of equally direct failures, one in a script comes before one under random faults, and then the shorter one.
  package func sortedByDirectness() -> [ScenarioResult] {
    sorted {
      ($0.directness, $0.hasRandomFaults ? 1 : 0, $0.failingEvents) < (
        $1.directness, $1.hasRandomFaults ? 1 : 0, $1.failingEvents
      )
    }
  }
}
