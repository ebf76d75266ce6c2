import ArgumentParser
import Foundation
import Reports
import Runner

extension VerifyCommand {
  /// Runs the solution, or one other design after another, through very many seeds. Each scenario is told as it ends: a soak
  /// takes hours, and what it has found is not lost with an interrupt.
  func verifySoak(_ suite: Suite, _ base: UInt64) throws {
    var failures = 0
    var designs: [URL?] = [nil]
    if variants { designs = try patches("Variants", suite) }
    for patch in designs {
      let chosen = try scenarios(for: patch, suite).filter { variants || only.map($0.id.contains) ?? true }
      guard !chosen.isEmpty else {
        throw ValidationError("no scenario of \(suite.week) has \"\(only ?? "")\" in its name")
      }
      Screen.say(patch?.deletingPathExtension().lastPathComponent ?? "the solution")
      let program = try SwiftBuild(suite, in: SolutionCourse.make(suite, patch: patch), .release).build()
      var runner = SuiteRunner(program: program, baseSeed: base)
      runner.isApart = apart
      for scenario in chosen {
        let result = runner.run(scenario, seeds: scenario.seeds(whereOthersRun: seeds ?? 10_000))
        Screen.say(TestScreen().line(for: result))
        guard result.outcome != .passed else { continue }
        failures += 1
        Screen.say("    " + Self.failure(result))
      }
    }
    if failures > 0 { throw ExitCode(1) }
  }
}
