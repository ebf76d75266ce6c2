import Builds
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import TerminalOutput
import TestReports

extension Verifier {
  /// Runs the solution, or one other design after another, through very many seeds. Each scenario is told as it ends: a soak
  /// takes hours, and after an interrupt `--scenarios` runs what is left.
  package func verifySoak(_ suite: Suite, _ base: UInt64) throws {
    let programs = try variants ? variants(of: suite) : [CourseProgram(design: designs(of: suite)[0])]
    var results: [ScenarioResult] = []
    for soaked in programs {
      let chosen = try scenarios(for: soaked.patch, suite)
      guard !chosen.isEmpty else { continue }
      Screen.say(verbatim: soaked.name == Design.referenceName ? "the solution" : soaked.name)
      let runner = try WeekBuild(suite, in: soaked.course(of: suite), configuration).runner(
        seed: base, mode: .verification(isApart: apart, hasFreshBoots: apart))
      results += try SuiteSession(suite: suite, runner: runner, seeds: seeds ?? 10_000, runsAll: true) {
        event in
        guard case .scenarioEnded(_, let result) = event else { return }
        Screen.say(TestScreen().line(for: result))
        if result.outcome != .passed { Screen.say("    " + Self.failure(result)) }
      }.run(chosen)
    }
    guard !results.isEmpty else {
      throw UsageError(
        "none of these variants covers \(scenarioNames.joined(separator: " ")): each patch lists the "
          + "stages that it applies to")
    }
    let passed = results.count { $0.outcome == .passed }
    Screen.say("\n\(passed) of \(results.count) passed, in \(results.reduce(0) { $0 + $1.seedsRun }) runs")
    if passed < results.count { throw VerificationFailure() }
  }
}
