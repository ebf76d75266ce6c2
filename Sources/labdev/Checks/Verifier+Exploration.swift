import Builds
import Checkers
import Curriculum
import Languages
import ModelChecker
import Platform
import Runner
import Shrinking
import StudentCommands
import TerminalOutput
import Verification

/// The checks of `lab explore`'s plans.
extension Verifier {
  /// What the two methods make of a mutant that breaks a safety rule.
  private struct Comparison: Sendable {
    let testEvents: Int
    let rule: String
    let results: [PlanResult]

    var found: PlanResult.Counterexample? { results.last?.counterexample }
  }

  /// Every plan must be complete on the solution, and none violated on a variant. For mutants, this reports how many are found.
  package func verifyExploration(_ suite: Suite, _ base: UInt64, onMutants: Bool) throws {
    guard try !exploredStages(of: suite, for: nil).isEmpty else {
      throw UsageError("none of these stages has plans")
    }
    if onMutants { try compareOnMutants(suite, base) }
    guard variants || !onMutants else { return }
    let programs =
      try variants ? variants(of: suite) : designs(of: suite).prefix(1).map { CourseProgram(design: $0) }
    var hasFailed = false
    try PatchBench.forEach(programs.filter { try !exploredStages(of: suite, for: $0).isEmpty }, of: suite) {
      program, course in
      try explore(program, of: suite, WeekBuild(suite, in: course).runner(seed: 1))
    } tell: { program, results in
      let passes = results.allSatisfy { variants ? $0.outcome != .violated : $0.outcome == .complete }
      hasFailed = hasFailed || !passes
      Screen.say(verbatim: (passes ? "✔ " : "✘ ") + program.name)
      for result in results where !variants || result.outcome != .complete {
        Screen.say(verbatim: "    " + Self.line(of: result))
      }
    }
    if hasFailed { throw VerificationFailure() }
  }

  private static func line(of result: PlanResult) -> String {
    let detail = (result.counterexample?.run.message ?? result.reason).map { ". " + $0.english } ?? ""
    return
      "\(result.plan.name): \(result.outcome), \(result.states) states in \(Screen.seconds(result.milliseconds))"
      + detail
  }

  private func exploredStages(of suite: Suite, for program: CourseProgram?) throws -> [Stage] {
    let ids = Set(try scenarios(for: program?.patch, suite).map(\.id))
    return suite.stages.filter { $0.exploration != nil && $0.scenarios.contains { ids.contains($0.id) } }
  }

  /// The plans' results, up to the first violation.
  private func explore(_ program: CourseProgram, of suite: Suite, _ runner: SuiteRunner) throws
    -> [PlanResult]
  {
    var results: [PlanResult] = []
    for explorer in try exploredStages(of: suite, for: program).compactMap({
      StageExplorer($0, in: suite, runner: runner)
    }) {
      for plan in explorer.exploration.plans where results.last?.outcome != .violated {
        results.append(try explorer.explore(plan))
      }
    }
    return results
  }

  /// A safety mutant is one whose first failure in the explored stages' scenarios is a safety violation.
  private func compareOnMutants(_ suite: Suite, _ base: UInt64) throws {
    var all: [Comparison] = []
    try PatchBench.forEach(
      mutants(of: suite).filter { try !exploredStages(of: suite, for: $0).isEmpty }, of: suite
    ) { mutant, course -> Comparison? in
      let runner = try WeekBuild(suite, in: course).runner(seed: base)
      let ids = try exploredStages(of: suite, for: mutant).flatMap(\.scenarios).map(\.id)
      let scenarios = try mutant.patch.map { try ordered(self.scenarios(for: $0, suite), for: $0) } ?? []
      guard let caught = try firstCatch(scenarios.filter { ids.contains($0.id) }, of: suite, runner)?.result,
        let violation = caught.violation, violation.kind == .safety, let seed = caught.failingSeed
      else { return nil }
      let shrunk = Shrinker(runner, caught.scenario, seed: seed, effort: .standard).shrink()
      return Comparison(
        testEvents: shrunk?.after.events ?? 0, rule: violation.requirement.id,
        results: try explore(mutant, of: suite, runner))
    } tell: { mutant, comparison in
      guard let comparison else { return }
      all.append(comparison)
      let found = comparison.found.map {
        "\($0.steps) steps, \($0.run.eventsSeen) events, in \(comparison.results.last?.plan.name ?? "")"
      }
      Screen.say(
        "\(mutant.name): \(found ?? "not found"); lab test \(comparison.testEvents) events, \(comparison.rule)"
      )
      for result in comparison.results where result.outcome == .stopped {
        Screen.say(verbatim: "    " + Self.line(of: result))
      }
    }
    let found = all.filter { $0.found != nil }
    func median(_ value: (Comparison) -> Int?) -> Int {
      found.compactMap(value).sorted().dropFirst(found.count / 2).first ?? 0
    }
    Screen.say(
      """
      \nfound \(found.count) of \(all.count) safety mutants, in a median of \(median(\.found?.steps)) steps or \
      \(median(\.found?.run.eventsSeen)) events; lab test shrinks the same mutants to \(median(\.testEvents)) events
      """)
  }
}
