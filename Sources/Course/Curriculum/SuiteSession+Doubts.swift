import LabKit
import Localization
import Runner

/// What a session asks about a scenario's result before it is told.
extension SuiteSession {
  /// A check runs its seeds apart, which takes about twelve times as long as together; with fewer seeds than this it
  /// would cost more than the scenario itself. Whoever asks for a single seed is another matter: he looks into it.
  private static var fewestSeedsForCheck: Int { 20 }
  private static var freshBootChecksPerStage: Int { 3 }
  private var hasSeedsForCheck: Bool { seeds.map { $0 == 1 || $0 >= Self.fewestSeedsForCheck } ?? true }
  /// A whole week has several stages, so one check per stage is enough there.
  private var checkedScenariosPerStage: Int { only.isEmpty ? 1 : 2 }

  /// The scenarios of a stage whose first seed is run in other ways as well: others with every base seed.
  func checked(_ scenarios: [Scenario]) -> Set<String> {
    guard checksIsolation, !isQuick else { return [] }
    var stream = RandomStream(seed: Mixing.combine(runner.baseSeed, stableHash(scenarios.first?.id ?? "")))
    let eligible = scenarios.filter { hasSeedsForCheck && $0.seeds >= Self.fewestSeedsForCheck }
    return Set(stream.shuffled(eligible).prefix(checkedScenariosPerStage).map(\.id))
  }

  /// Repeats one seed with a restart as the grader runs it, in the first few scenarios of a stage that have one.
  func checkingFreshBoots(of result: ScenarioResult, after earlier: [ScenarioResult]) -> ScenarioResult {
    let isAmongFirst = earlier.count { $0.restartSample != nil } < Self.freshBootChecksPerStage
    guard !isQuick, hasSeedsForCheck, isAmongFirst, result.outcome == .passed,
      let sample = result.restartSample
    else { return result }
    var result = result
    result.add(
      IsolationCheck(runner).findingOfFreshBoots(
        in: result.scenario, seed: sample.seed, digest: sample.digest),
      seed: sample.seed)
    return result
  }

  /// The result with what a second look at it says: whether its seeds can be repeated, and where a program ended.
  func doubted(_ result: ScenarioResult, checksIsolation: Bool) -> ScenarioResult {
    var result = result
    let check = IsolationCheck(runner)
    switch result.outcome {
    case .passed:
      guard checksIsolation, let sample = result.sample else { return result }
      result.add(
        check.finding(for: result.scenario, seed: sample.seed, digest: sample.digest), seed: sample.seed)
    case .failed:
      // What a scattered scenario finds is never the same twice.
      guard let seed = result.failingSeed, !result.scenario.isScattered else { return result }
      // A storm takes seconds to repeat, and usually fails many scenarios.
      guard result.violation?.isMessageStorm != true else { return result }
      switch check.findingOfRepetition(of: result.scenario, seed: seed, digest: result.failingDigest) {
      case .nonDeterministic(let message, let parting):
        result.outcome = .nonDeterministic
        result.violation = nil
        let failure: Text = "The first run's failure: \(result.message ?? "")"
        result.parting = parting
        result.parting?.advice = failure
        result.message = [message, failure].joined(by: "\n")
      case .hashOrder(let message): result.remark = message
      case nil: break
      }
    case let outcome where outcome.isEndOfProgram:
      guard let seed = result.failingSeed,
        let end = runner.lastHandler(of: result.scenario, seed: seed, outcome: outcome)
      else { return result }
      // A scattered run may end in another handler each time.
      if result.scenario.isScattered { result.message = end.run.message }
      result.message = (result.message ?? "") + end.words
    default: break
    }
    return result
  }
}

extension ScenarioResult {
  /// Adds what an isolation check found in a seed that had passed.
  fileprivate mutating func add(_ finding: IsolationCheck.Finding?, seed: UInt64) {
    switch finding {
    case .nonDeterministic(let message, let parting):
      outcome = .nonDeterministic
      self.message = message
      self.parting = parting
      failingSeed = seed
      nodeCount = SuiteRunner.configuration(scenario, seed: seed).nodes
      seedsFailed = 1
    case .hashOrder(let message): remark = message
    case nil: break
    }
  }
}
