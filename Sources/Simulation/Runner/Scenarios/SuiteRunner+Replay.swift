import Localization

/// Running a failure again, to see more of it.
extension SuiteRunner {
  /// Runs a recorded failure again: what it comes to now, and the whole trace of it.
  ///
  /// - Parameter wasStorm: Whether it was a message storm, which is then run faster. The result is the same.
  public func replay(
    _ scenario: Scenario, seed: UInt64, recorded: Outcome, wasStorm: Bool = false,
    alterations: Alterations = .none
  ) -> SeedResult {
    if wasStorm, let storm = replayStorm(scenario, seed, alterations) { return storm }
    // The traces of a run that is not deterministic are compared.
    var result = run(
      scenario, seed, recording: recorded == .nonDeterministic ? .trace : .traceWithSources, alterations,
      scrutiny: recorded == .hung ? .none : .recording)
    if result.outcome.isEndOfProgram {
      if let end = lastHandler(
        of: scenario, seed: seed, outcome: result.outcome, alterations, isDetailed: true)
      {
        // The message and the trace must be of one run.
        result = end.run
        result.message = (result.message ?? "") + end.words
      }
    } else if recorded == .nonDeterministic,
      case .nonDeterministic(let message, let parting)? = IsolationCheck(self).finding(
        for: scenario, seed: seed, digest: result.digest)
        ?? IsolationCheck(self).findingOfFreshBoots(in: scenario, seed: seed, digest: result.digest)
    {
      result.outcome = .nonDeterministic
      result.message = message
      result.parting = parting
    }
    return result
  }

  /// Takes the verdict from a run without details, and the trace from one that ends early. Nil if there is no storm now.
  private func replayStorm(_ scenario: Scenario, _ seed: UInt64, _ alterations: Alterations) -> SeedResult? {
    guard !scenario.isScattered else { return nil }
    var storm = runSeed(scenario, seed, makePool(), recording: .trace, alterations: alterations)
    guard storm.violation?.isMessageStorm == true else { return nil }
    let shown = run(
      scenario, seed, recording: .traceWithSources, alterations.limited(toShownPartOf: storm),
      scrutiny: .recording)
    guard shown.violation?.isMessageStorm == true, shown.eventsSeen == storm.eventsSeen else { return nil }
    storm.trace = shown.trace
    storm.recordsSeen = shown.recordsSeen
    return storm
  }

  /// Programs for the tries that shrink a run with this outcome.
  package func makePool(worker: Int, shrinking outcome: Outcome) -> ProcessPool {
    let pool = makePool(worker: worker)
    pool.previewsTrace = outcome.isEndOfProgram
    return pool
  }

  /// How often a scattered scenario is run, at most, until it fails: no two of its runs are alike.
  public static var triesOfScattered: Int { 20 }

  private func run(
    _ scenario: Scenario, _ seed: UInt64, recording: Recording, _ alterations: Alterations,
    scrutiny: HostedProcess.Scrutiny
  ) -> SeedResult {
    func run(attempt: Int) -> SeedResult {
      let pool = forAttempt(attempt).makePool()
      pool.scrutiny = scrutiny
      return runSeed(scenario, seed, pool, recording: recording, alterations: alterations)
    }
    var result = run(attempt: 1)
    guard scenario.isScattered else { return result }
    for attempt in 2...Self.triesOfScattered where result.outcome == .passed {
      result = run(attempt: attempt)
    }
    return result
  }

  /// What a node was handling when a program ended, in a line of its own, and a run whose trace ends with that event.
  ///
  /// The seed runs again as it did before, together or apart, because a mistake may show elsewhere in the other mode. Nil if
  /// it does not come to the same end.
  ///
  /// - Parameter isDetailed: Whether to record message details and source lines.
  package func lastHandler(
    of scenario: Scenario, seed: UInt64, outcome: Outcome, _ alterations: Alterations = .none,
    isDetailed: Bool = false
  ) -> (words: Text, run: SeedResult)? {
    let pool = makePool()
    pool.previewsTrace = true
    if isDetailed, outcome != .hung { pool.scrutiny = .recording }
    let again = runSeed(
      scenario, seed, pool, recording: isDetailed ? .traceWithSources : .trace, alterations: alterations)
    guard again.outcome == outcome, let records = try? TraceText.records(again.trace, of: scenario),
      let last = records.last(where: \.isEvent)
    else { return nil }
    let handler: Text =
      again.endedInHandler
      ? "\nThe handler: \(last.text), at \(last.time) of virtual time"
      : "\nThe last event before that: \(last.text), at \(last.time) of virtual time"
    return (handler, again)
  }
}
