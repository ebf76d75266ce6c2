import Builds
import Curriculum
import LabKit
import Platform
import Runner
import TerminalOutput
import Verification

extension Verifier {
  /// An estimate of where an optimised build pays off. Most of the time goes into reading the traces.
  private static let minScenariosToOptimise: Int = 12

  /// Checks that no step of a correct program breaks a step rule: of each design or, with `variants`, of each variant too.
  package func verifyStepRules(_ suite: Suite, _ base: UInt64) throws {
    let all = try variants ? variants(of: suite) : designs(of: suite).map { CourseProgram(design: $0) }
    let programs = try all.filter { try !scenariosWithRules(for: $0, suite).isEmpty }
    guard !programs.isEmpty else {
      throw UsageError("no step rule applies to this selection of \(suite.week)")
    }
    var hasFailed = false
    try PatchBench.forEach(programs, of: suite) { program, course in
      let scenarios = try scenariosWithRules(for: program, suite)
      let configuration = scenarios.count < Self.minScenariosToOptimise ? .debug : configuration
      let runner = try WeekBuild(suite, in: course, configuration).runner(seed: base)
      return try scenarios.compactMap { try firstBrokenStep(in: $0, runner) }
    } tell: { program, broken in
      if broken.isEmpty { return Screen.say(verbatim: "✔ \(program.name)") }
      hasFailed = true
      for line in broken { Screen.say(verbatim: "✘ \(program.name): \(line)") }
    }
    if hasFailed { throw VerificationFailure() }
  }

  private func scenariosWithRules(for program: CourseProgram, _ suite: Suite) throws -> [Scenario] {
    try scenarios(for: program.patch, suite).filter { $0.descriptions.hasStepRules(for: $0.program) }
  }

  private func firstBrokenStep(in scenario: Scenario, _ runner: SuiteRunner) throws -> String? {
    let pool = runner.makePool()
    // Only a trace with source lines has the messages to provided nodes, and it is several times slower.
    let recording: Recording = GivenNodes.beside(scenario.program).isEmpty ? .trace : .traceWithSources
    for number in 0..<scenario.seeds(whereOthersRun: seeds ?? 100) {
      let seed = scenario.seed(number, base: runner.baseSeed)
      let result = runner.runSeed(scenario, seed, pool, recording: recording)
      let place = "\(scenario.id), seed \(Screen.seed(seed))"
      guard [.passed, .notExercised].contains(result.outcome) else {
        return "\(place): \((result.message ?? result.outcome.words).english)"
      }
      let run = try RunSteps(
        trace: result.trace, program: scenario.program,
        nodeCount: SuiteRunner.configuration(scenario, seed: seed, alterations: .none).nodes,
        requestBodies: result.requestBodies)
      if let step = scenario.descriptions.brokenSteps(in: run).first {
        return "\(place), event \(step.event + 1): \(step.seen.english) \(step.rule.english)"
      }
    }
    return nil
  }
}
