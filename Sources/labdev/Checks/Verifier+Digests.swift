import Builds
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import TerminalOutput
import Verification

extension Verifier {
  /// Prints the outcome and the trace digest of each scenario's first seeds, for comparing compilers and processors.
  ///
  /// - Parameter program: A build of the solution that was made elsewhere. If nil, the solution is built here.
  package func printDigests(_ suite: Suite, _ base: UInt64, program: String?) throws {
    if let program, !FileManager.default.isExecutableFile(atPath: program) {
      throw UsageError("--program: \(program) is not an executable file")
    }
    // Scattered scenarios use random hashing on purpose, so their traces may differ.
    let scenarios = try scenarios(for: nil, suite).filter { !$0.isScattered }
    let program =
      try program.map { URL(fileURLWithPath: $0).path }
      ?? WeekBuild(suite, in: SolutionCourse.make(suite), .release).build()
    let runner = SuiteRunner(program: program, baseSeed: base, mode: .verification(isApart: apart))
    let pool = runner.makePool()
    for scenario in scenarios {
      for number in 0..<min(seeds ?? 20, scenario.seeds) {
        let seed = scenario.seed(number, base: base)
        let result = runner.runSeed(scenario, seed, pool)
        Screen.say(
          "\(scenario.id) \(Screen.seed(seed)) \(result.outcome.rawValue) \(String(result.digest, radix: 16))"
        )
        guard ![.passed, .notExercised].contains(result.outcome) else { continue }
        Screen.complain("\(scenario.id): \(result.message ?? result.outcome.words)")
        throw VerificationFailure()
      }
    }
  }
}
