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

  /// 0 without faults, 1 with scripted faults, and 2 with random ones.
  fileprivate var faultComplexity: Int {
    if hasRandomFaults { return 2 }
    return hasFaults ? 1 : 0
  }
}

extension [ScenarioResult] {
  /// Of equally direct failures, the one with the simpler faults comes first, and then the shorter one.
  package func sortedByDirectness() -> [ScenarioResult] {
    sorted {
      ($0.directness, $0.faultComplexity, $0.failingEvents) < (
        $1.directness, $1.faultComplexity, $1.failingEvents
      )
    }
  }
}
