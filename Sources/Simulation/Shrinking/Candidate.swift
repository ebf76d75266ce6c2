import Runner

/// A failing run in the search for a smaller one.
struct Candidate {
  let alterations: Alterations
  let result: SuiteRunner.SeedResult
  /// Its events, without those that an early stop would skip.
  let events: Int
  /// How much there is to understand in it. Events after the first fault count twice.
  let cost: Int

  /// `result` must have its trace.
  init(_ alterations: Alterations, _ result: SuiteRunner.SeedResult) {
    self.alterations = alterations
    self.result = result
    let skipped = EarlyStop(for: result)?.skippedEvents ?? 0
    events = result.eventsSeen - skipped
    var cost = events + max(0, result.eventsSinceFault - skipped)
    if alterations.extraordinary?.isEmpty != true { cost += 2 * ExtraordinaryMessages.of(result.trace).count }
    for (number, step) in result.steps.enumerated() where !alterations.leftOut.contains(number) {
      switch step {
      case .fault: cost += 8
      case .request: cost += 3
      case .boot, .wait: cost += 1
      case .fixed: break
      }
    }
    self.cost = cost
  }

  /// Abandons a try that has `percent` of this run's events and a few more. Most tries pass, and would run much longer.
  func limit(percent: Int) -> EventLimit {
    let allowed = events * percent / 100 + 20
    guard let wait = result.expiredWait else { return EventLimit(allowed) }
    return EventLimit(
      allowed + 2 * (result.eventsSeen - events), beforeWait: allowed, ofMilliseconds: wait.lengthMilliseconds
    )
  }
}
