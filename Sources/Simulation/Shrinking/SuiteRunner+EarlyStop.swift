import Runner

extension SuiteRunner {
  /// If the earliest stop gives another violation, it may have interrupted a checker's question. These delays are tried.
  private static let stopDelaysMilliseconds: [Int] = [0, 30, 130, 530, 2_030]

  /// A failing run whose last wait ends once the failure is certain; nil if no such run has the same violation.
  /// It keeps the handouts' diagrams short. A student's run keeps its full wait.
  ///
  /// - Parameter full: The run with the full wait, and its trace.
  public func stoppedEarly(
    _ full: SeedResult, of scenario: Scenario, seed: UInt64, _ alterations: Alterations
  )
    -> (alterations: Alterations, result: SeedResult)?
  {
    guard let violation = full.violation, !scenario.isScattered, let earliest = EarlyStop(for: full) else {
      return nil
    }
    let pool = makePool()
    for delay in Self.stopDelaysMilliseconds {
      var stopped = alterations
      stopped.earlyStop = earliest
      stopped.earlyStop?.stopMilliseconds += delay
      let result = runSeed(scenario, seed, pool, recording: .traceWithSources, alterations: stopped)
      guard result.eventsSeen < full.eventsSeen, let same = result.violation,
        same.requirement == violation.requirement, same.nodes.first == violation.nodes.first,
        same.subjects.map(\.kind) == violation.subjects.map(\.kind)
      else { continue }
      stopped.earlyStop?.skippedEvents = full.eventsSeen - result.eventsSeen
      return (stopped, result)
    }
    return nil
  }
}
