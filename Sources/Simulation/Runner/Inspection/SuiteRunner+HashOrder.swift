import Localization

extension SuiteRunner {
  /// Names the line behind the first effect that depends on hash order; nil if no such effect is found.
  func firstOrderDependence(in scenario: Scenario, seed: UInt64) -> Text? {
    // Call stacks are recorded only when the nodes share a process.
    let runner = unoptimised.running(apart: false)
    func effects(usesRandomHashing: Bool, attempt: Int = 1) -> [Inspection.Effect] {
      runner.forAttempt(attempt).inspect(scenario, seed: seed, usesRandomHashing: usesRandomHashing)
        .inspection?.handlers
        .flatMap(\.effects) ?? []
    }
    let fixed = effects(usesRandomHashing: false)
    // A set of two elements has the same order in half of all processes.
    for attempt in 1...6 {
      let differing = zip(fixed, effects(usesRandomHashing: true, attempt: attempt)).first { $0 != $1 }
      guard let callers = differing?.0.callers, !callers.isEmpty else { continue }
      let folder = runtime.sourceFolder
      let lines = callers.prefix(3).map { folder + $0 }.joined(separator: " ← ")
      return "The first effect that differs comes from \(lines)"
    }
    return nil
  }
}
