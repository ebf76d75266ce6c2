import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import StudentCommands

/// Runs the checks of some of a stage's steps as `lab next` does, and lists what is wrong with them.
struct StepTrial {
  private let stage: PatchedStage
  private let chosen: [StageStep]
  private let baseSeed: UInt64
  private let isQuick: Bool

  init(of stage: PatchedStage, numbers: Set<Int>, baseSeed: UInt64, isQuick: Bool) {
    self.stage = stage
    chosen = stage.steps.filter { numbers.contains($0.number) }
    self.baseSeed = baseSeed
    self.isQuick = isQuick
  }

  /// The problems with the patches and the mutants.
  func problems() throws -> [String] {
    let doneCounts = Set(chosen.flatMap { [$0.number - 1, $0.number] }).sorted()
    let unknownStages = chosen.flatMap { step in
      step.rewrittenStages.subtracting(stage.prerequisites.map(\.id)).sorted().map {
        "step \(step.number) has rewrites:\($0) in steps.tsv, but \(stage.id) builds on no such stage"
      }
    }
    return try unknownStages + doneCounts.compactMap(problem(afterSteps:)) + chosen.flatMap(mutantProblems)
  }

  /// The checks that a design does not pass.
  func problems(in design: Design) throws -> [String] {
    var checker = try checker(in: CourseProgram(design: design).course(of: stage.suite), .debug)
    return try chosen.compactMap { step in
      try checker.check(step).map { "step \(step.number) fails with \(design.name): \(Self.reason($0))" }
    }
  }

  private func problem(afterSteps doneCount: Int) throws -> String? {
    let next = doneCount + 1
    let found: StepChecker.Finding?
    do {
      var checker = try checker(of: stage.versions[doneCount])
      checker.reachedStep = isQuick ? next : max(1, doneCount)
      found = try checker.firstFailure(among: stage.steps.filter { !isQuick || $0.number >= doneCount })
      // `lab next` would show that failure instead of the step.
      if let found, let broken = try checker.regression(among: stage.prerequisites, during: found.step) {
        return "\(broken.stage.id) fails after step \(doneCount): \(Self.reason(.scenario(broken.result)))"
      }
    } catch let failure as BuildFailure {
      return "the code after step \(doneCount) does not build:\n" + Self.text(of: failure)
    }
    if let found, found.step.number < next {
      return "step \(found.step.number) fails after step \(doneCount): \(Self.reason(found.failure))"
    }
    let isSkipped = next <= stage.steps.count && found?.step.number != next
    return isSkipped ? "step \(next) passes before its patch" : nil
  }

  private func mutantProblems(of step: StageStep) throws -> [String] {
    guard stage.hasMutant(step) else {
      return ["step \(step.number) has no mutant in \(stage.mutantFolder.path.pathFromCurrentFolder)"]
    }
    return try stage.mutants(of: step).compactMap { name, sources in
      do {
        var checker = try checker(of: sources)
        checker.reachedStep = step.number
        guard !isQuick else {
          return try checker.check(step) == nil ? "step \(step.number) passes with \(name)" : nil
        }
        let failing = try checker.firstFailure(among: stage.steps)?.step.number
        guard failing != step.number else { return nil }
        return failing.map { "\(name) fails at step \($0)" } ?? "the stage passes with \(name)"
      } catch let failure as BuildFailure {
        return "\(name) does not build:\n" + Self.text(of: failure)
      }
    }
  }

  private func checker(of sources: [String: Data]) throws -> StepChecker {
    try checker(
      in: SolutionCourse.make(stage.suite, replacingSourcesWith: sources), isQuick ? .debug : .release)
  }

  private func checker(in course: Course, _ configuration: WeekBuild.Configuration) throws -> StepChecker {
    let runner = try WeekBuild(stage.suite, in: course, configuration).runner(
      seed: baseSeed, mode: .student(isApart: false))
    return StepChecker(stage.suite, in: course, runner: runner)
  }

  private static func text(of failure: BuildFailure) -> String { Text(describing: failure).english }

  private static func reason(_ problem: StepChecker.Failure) -> String {
    switch problem {
    case .scenario(let result): Verifier.failure(result).english
    case .visibleTest(_, let message): message.english
    case .missingTest(let name): "there is no test \(name)"
    }
  }
}
