import LabKit
import Runner

/// Looks for the run that is nearest to a failing one and keeps the promise: the same choices less one fault.
///
/// What it leaves out is what the failure needs. Of several faults without which the promise holds, it takes the one
/// after which the two runs are the same for longest.
public struct NearestPass: Sendable {
  public let runner: SuiteRunner
  public let scenario: Scenario
  public let seed: UInt64
  /// Those of the failing run.
  public let alterations: Alterations
  /// How many faults are tried, the latest first.
  public let maxTries: Int

  public init(
    _ runner: SuiteRunner, _ scenario: Scenario, seed: UInt64, _ alterations: Alterations,
    maxTries: Int = 100
  ) {
    self.runner = runner
    self.scenario = scenario
    self.seed = seed
    self.alterations = alterations.withFullWait
    self.maxTries = maxTries
  }

  /// A run that keeps the promise.
  public struct Found: Sendable {
    public let alterations: Alterations
    /// What it came to, with its trace.
    public let result: SuiteRunner.SeedResult
    /// The message that fares as on an ordinary link in it, if that is the difference.
    public let message: LinkMessage?
  }

  /// - Parameter failing: what the failing run came to, with its trace.
  /// - Returns: nil if the promise is broken whatever fault is left out.
  public func find(_ failing: SuiteRunner.SeedResult) -> Found? {
    var nearest: (found: Found, common: Int)?
    for found in passes(failing) {
      let common = zip(failing.trace, found.result.trace).prefix { $0 == $1 }.count
      if common > nearest?.common ?? -1 { nearest = (found, common) }
    }
    return nearest?.found
  }

  /// Whether there is one, which is known as soon as any is found.
  public func exists(_ failing: SuiteRunner.SeedResult) -> Bool { passes(failing).contains { _ in true } }

  /// Whether a run has any fault that could be removed.
  public func hasFaults(_ failing: SuiteRunner.SeedResult) -> Bool { !candidates(failing).isEmpty }

  /// The runs that keep the promise, each carried out when it is asked for.
  private func passes(_ failing: SuiteRunner.SeedResult) -> some Sequence<Found> {
    let pool = runner.unoptimised.makePool()
    // A safety limit for very slow code.
    let seconds = 0.3 * Double(maxTries)
    return candidates(failing).prefix(maxTries).lazy.prefix { _ in pool.processorSeconds < seconds }
      .compactMap { candidate, message in
        let result = runner.runSeed(
          scenario, seed, pool, recording: .traceWithSources, alterations: candidate)
        return keepsPromise(result, failing)
          ? Found(alterations: candidate, result: result, message: message) : nil
      }
  }

  /// A shrunken run may end otherwise than its scenario wants, for most of that was left out: what counts is that nothing
  /// breaks that must always hold.
  private func keepsPromise(_ result: SuiteRunner.SeedResult, _ failing: SuiteRunner.SeedResult) -> Bool {
    switch result.outcome {
    case .passed: true
    case .failed, .notExercised:
      failing.isUnconditional && !result.isUnconditional && result.property != failing.property
    default: false
    }
  }

  private func candidates(_ failing: SuiteRunner.SeedResult) -> [(Alterations, LinkMessage?)] {
    let steps = failing.steps.indices.filter {
      failing.steps[$0] == .fault && !alterations.leftOut.contains($0)
    }
    let withoutStep = steps.map { step in
      var candidate = alterations
      candidate.leftOut.insert(step)
      return (candidate, LinkMessage?.none)
    }
    let messages = alterations.extraordinary ?? ExtraordinaryMessages.of(failing.trace)
    let withoutMessage = messages.suffix(maxTries).map { message in
      var candidate = alterations
      candidate.extraordinary = messages.filter { $0 != message }
      return (candidate, LinkMessage?.some(message))
    }
    return withoutStep.reversed() + withoutMessage.reversed()
  }
}
