import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import StudentCommands
import Submissions
import TerminalOutput

extension Verifier {
  /// Applies each stage's step patches in order, and checks that `lab next` moves on by exactly one step after each,
  /// and that each step's mutants fail at that step.
  ///
  /// - Parameter isQuick: Whether a check that should pass runs only a few seeds, and only right after its own patch.
  package func verifySteps(_ suite: Suite, _ base: UInt64, isQuick: Bool) throws {
    let handout = try Handout(suite, .english)
    let stages = try suite.selection(scenarioNames).map(\.stage).filter { try !handout.steps($0).isEmpty }
    guard !stages.isEmpty else {
      throw UsageError("no stage in this selection of \(suite.week) has checked steps")
    }
    var hasFailed = false
    for stage in stages {
      let steps = try handout.steps(stage)
      let versions = try versions(of: stage, stepCount: steps.count, suite)
      var problems: [String] = []
      for (doneCount, sources) in versions.enumerated() {
        var checker = try checker(of: sources, suite, base)
        let next = doneCount + 1
        checker.reachedStep = isQuick ? next : max(1, doneCount)
        let found = try checker.firstFailure(among: steps.filter { !isQuick || $0.number >= doneCount })
        if let found, found.step.number < next {
          problems.append(
            "step \(found.step.number) fails after step \(doneCount): \(Self.reason(found.failure))")
        } else if next <= steps.count, found?.step.number != next {
          problems.append("step \(next) passes before its patch")
        }
      }
      for step in steps {
        problems += try mutantProblems(
          of: step, in: stage, among: isQuick ? nil : steps, versions[step.number], suite, base)
      }
      if problems.isEmpty { Screen.say(verbatim: "✔ \(stage.id), steps: \(steps.count)") }
      for problem in problems { Screen.say(verbatim: "✘ \(stage.id): \(problem)") }
      hasFailed = hasFailed || !problems.isEmpty
    }
    if hasFailed { throw VerificationFailure() }
  }

  /// - Parameter steps: The stage's steps, to check that no earlier one fails too; nil to run only this one's check.
  private func mutantProblems(
    of step: StageStep, in stage: Stage, among steps: [StageStep]?, _ sources: [String: Data], _ suite: Suite,
    _ base: UInt64
  ) throws -> [String] {
    let folder = try SolutionCourse.repository().appendingPathComponent(
      "Solutions/StepMutants/\(suite.language.id)/\(stage.id)")
    let names = ((try? SourceFiles.all(in: folder)) ?? []).filter {
      Int($0.prefix(while: \.isNumber)) == step.number
    }
    guard !names.isEmpty else { return ["step \(step.number) has no mutant"] }
    return try names.compactMap { name in
      var mutant = sources
      try UnifiedPatch(file: folder.appendingPathComponent(name)).apply(to: &mutant)
      var checker = try checker(of: mutant, suite, base)
      checker.reachedStep = step.number
      guard let steps else {
        return try checker.check(step) == nil ? "step \(step.number) passes with \(name)" : nil
      }
      let failing = try checker.firstFailure(among: steps)?.step.number
      guard failing != step.number else { return nil }
      return failing.map { "\(name) fails at step \($0)" } ?? "the stage passes with \(name)"
    }
  }

  private func checker(of sources: [String: Data], _ suite: Suite, _ base: UInt64) throws -> StepChecker {
    let course = try SolutionCourse.make(suite, replacingSourcesWith: sources)
    let runner = SuiteRunner(
      program: try WeekBuild(suite, in: course).build(), baseSeed: base, mode: .student(isApart: false))
    return StepChecker(suite, in: course, runner: runner)
  }

  /// The student's sources before the first step, and after each.
  private func versions(of stage: Stage, stepCount: Int, _ suite: Suite) throws -> [[String: Data]] {
    let repository = try SolutionCourse.repository()
    let folder = CatchUpCode.folder(of: stage.id, suite, in: repository)
    let patches = ((try? SourceFiles.all(in: folder)) ?? []).filter { $0.hasSuffix(".patch") }.sorted()
    guard patches.count == stepCount else {
      throw UsageError(
        "\(stage.id) has \(stepCount) steps, but \(patches.count) patches in \(suite.language.name). See: lab read contributing"
      )
    }
    let previous = CatchUpCode.availableStages(of: suite, in: repository).last { $0 < stage.id }
    var sources =
      try previous.map { try CatchUpCode(suite, through: $0, in: repository).files }
      ?? GradedPackage.starter(of: suite)
    var versions = [sources]
    for patch in patches {
      try UnifiedPatch(file: folder.appendingPathComponent(patch)).apply(to: &sources)
      versions.append(sources)
    }
    return versions
  }

  private static func reason(_ problem: StepChecker.Failure) -> String {
    switch problem {
    case .scenario(let result): failure(result).english
    case .visibleTest(_, let message): message.english
    case .missingTest(let name): "there is no test \(name)"
    }
  }
}
