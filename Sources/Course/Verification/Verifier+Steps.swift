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
  /// Applies each stage's step patches in order, and checks that `lab next` moves on by exactly one step after each.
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
      var problems: [String] = []
      for (doneCount, sources) in try versions(of: stage, stepCount: steps.count, suite).enumerated() {
        let course = try SolutionCourse.make(suite, replacingSourcesWith: sources)
        let runner = SuiteRunner(
          program: try WeekBuild(suite, in: course).build(), baseSeed: base, mode: .student(isApart: false))
        var checker = StepChecker(suite, in: course, runner: runner)
        checker.isQuick = { $0.number < doneCount || isQuick && $0.number == doneCount }
        let found = try checker.firstFailure(among: steps.filter { !isQuick || $0.number >= doneCount })
        let next = doneCount + 1
        if let found, found.step.number < next {
          problems.append(
            "step \(found.step.number) fails after step \(doneCount): \(Self.reason(found.failure))")
        } else if next <= steps.count, found?.step.number != next {
          problems.append("step \(next) passes before its patch")
        }
      }
      if problems.isEmpty { Screen.say(verbatim: "✔ \(stage.id), steps: \(steps.count)") }
      for problem in problems { Screen.say(verbatim: "✘ \(stage.id): \(problem)") }
      hasFailed = hasFailed || !problems.isEmpty
    }
    if hasFailed { throw VerificationFailure() }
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
