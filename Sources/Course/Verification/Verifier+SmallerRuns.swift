import Builds
import Curriculum
import LabKit
import Languages
import Platform
import Runner
import TerminalOutput

extension Verifier {
  /// Runs the solution through scenarios of which steps are left out, as the shrinker leaves them out. What is said to hold
  /// whatever was left out must hold: else a student is shown a smallest run that correct code fails as well.
  package func verifySmallerRuns(_ suite: Suite, _ base: UInt64) throws {
    let scenarios = try scenarios(for: nil, suite).filter(\.isShrunk)
    guard !scenarios.isEmpty else {
      throw UsageError(
        "there is nothing to check: runs of \(scenarioNames.joined(separator: " ")) are never shrunk")
    }
    let runner = try WeekBuild(suite, in: SolutionCourse.make(suite), .release).runner(seed: base)
    let pool = runner.makePool()
    var (count, failures) = (0, 0)
    for scenario in scenarios {
      var told: Set<String?> = []
      for number in 0..<scenario.seeds(whereOthersRun: seeds ?? 40) {
        let seed = scenario.seed(number, base: base)
        let result = runner.runSeed(scenario, seed, pool, alterations: Alterations(drawnFrom: seed))
        count += 1
        guard result.outcome.isEndOfProgram || result.outcome == .failed && result.isUnconditional else {
          continue
        }
        failures += 1
        guard told.insert(result.property).inserted else { continue }
        Screen.say("✘ \(scenario.id), seed \(Screen.seed(seed)): \(result.message ?? "")")
      }
    }
    Screen.say("\(failures) of \(count) shrunk runs fail on the solution")
    if failures > 0 { throw VerificationFailure() }
  }
}

extension Alterations {
  /// Few, many or nearly all steps are left out, and some waits are short.
  fileprivate init(drawnFrom seed: UInt64) {
    self.init()
    var stream = RandomStream(seed: seed)
    let partsPerMillion = stream.element(of: [50_000, 200_000, 500_000, 900_000])
    // Without the first steps, in which nodes boot, little happens.
    for step in stream.element(of: [0, 8])..<1_000 {
      if stream.chance(partsPerMillion: partsPerMillion) {
        leftOut.insert(step)
      } else if stream.chance(partsPerMillion: partsPerMillion) {
        shortened[step] = stream.element(of: [2, 16, 256])
      }
    }
    if stream.chance(partsPerMillion: 500_000) { extraordinary = [] }
    judgesEarly = stream.chance(partsPerMillion: 200_000)
    skipsFinalWork = stream.chance(partsPerMillion: 500_000)
    leftOutFaults = Set(FaultKind.allCases.filter { _ in stream.chance(partsPerMillion: 200_000) })
    waitDivisor = stream.element(of: [1, 1, 2, 8])
  }
}
