import Builds
import CourseFolder
import Curriculum
import Languages
import Platform
import Runner
import TerminalOutput

extension Verifier {
  /// Applies each stage's step patches in order, and checks that `lab next` moves on by exactly one step after each,
  /// and that each step's mutants fail at that step. With `design`, it runs the steps' visible tests on that instead.
  ///
  /// - Parameter isQuick: Whether a check that should pass runs only a few seeds, and only right after its own patch.
  package func verifySteps(
    _ suite: Suite, in languages: [any ProgrammingLanguage], _ base: UInt64, isQuick: Bool
  ) throws {
    var hasFailed = false
    for suite in languages.map(suite.written) {
      let design = try design.flatMap { _ in try designs(of: suite).first }
      for (stage, numbers) in try selectedSteps(of: suite) {
        let trial = StepTrial(of: stage, numbers: numbers, baseSeed: base, isQuick: isQuick)
        let problems = try design.map(trial.problems(in:)) ?? trial.problems()
        let name = "\(stage.id) in \(suite.language.name)"
        if problems.isEmpty { Screen.say(verbatim: "✔ \(name), steps: \(numbers.count)") }
        for problem in problems { Screen.say(verbatim: "✘ \(name): \(problem)") }
        hasFailed = hasFailed || !problems.isEmpty
      }
    }
    if hasFailed { throw VerificationFailure() }
  }

  /// The numbers of the steps that `--scenarios`, `--only` and `--shard` select, by stage.
  private func selectedSteps(of suite: Suite) throws -> [(stage: PatchedStage, numbers: Set<Int>)] {
    let handout = try Handout(suite, .english)
    let repository = try SolutionCourse.repository()
    let stages = try suite.selection(scenarioNames).map(\.stage).filter { try !handout.steps($0).isEmpty }
      .map { try PatchedStage($0, of: suite, in: repository) }
    guard !stages.isEmpty else {
      throw UsageError("no stage in this selection of \(suite.week) has checked steps")
    }
    let all = stages.flatMap { stage in
      // A design's scenarios are left to `--variants`.
      stage.steps.filter { design == nil || $0.check.scenarios.isEmpty }
        .map { (stage: stage.id, number: $0.number, name: stage.patchName(of: $0)) }
    }
    guard !all.isEmpty else {
      throw UsageError("--design runs the steps' visible tests, and this selection of \(suite.week) has none")
    }
    let chosen = try select(all, named: \.name, kind: "step", suite)
    return stages.map { stage in (stage, Set(chosen.filter { $0.stage == stage.id }.map(\.number))) }
      .filter { !$0.1.isEmpty }
  }
}
