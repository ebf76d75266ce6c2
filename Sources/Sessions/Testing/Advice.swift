import Records
import Reports
import Runner

/// What to do next, in one line.
enum Advice {
  /// - Parameter next: the first stage that is not done.
  static func next(after report: RunReport, next: Stage?) -> String {
    guard let failure = report.failures.first?.result else {
      return next?.invitation ?? "Next: every stage is done. lab test --for 10m searches for rare bugs."
    }
    let failing = report.stages.first { $0.result.outcome != .passed }?.result.stage
    let stage = failing?.id ?? failure.scenario.id
    return switch failure.outcome {
    case .notImplemented: "Next: write it, then type: lab test"
    case .incomplete:
      "Next: make that handler faster. lab test \(failure.scenario.id) --seeds \(failure.scenario.seeds) runs without the limit."
    case .labError: "This is an error in lab, not in your code. Type: lab doctor"
    case .notExercised where failure.scenario.pool != nil && failure.seedsRun > 0:
      "Next: lab test \(failure.scenario.id), with all its seeds."
    case .notExercised where failure.idleSeed != nil:
      "Next: lab replay --step shows a run in which the situation never arose; lab hint \(stage) "
        + "gives a hint."
    case .notExercised, .undecided:
      "Next: lab test, because another scenario may show why the situation never arose; lab hint "
        + "\(stage) gives a hint."
    case .failed where failure.failingSeed == nil:
      failing?.chart == nil
        ? "Next: lab hint \(stage) gives a hint."
        : "Next: lab chart \(stage) draws one of the runs; lab hint \(stage) gives a hint."
    default: "Next: lab replay shows the failing run; lab hint \(stage) gives a hint."
    }
  }
}
