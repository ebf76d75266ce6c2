import Builds
import CourseFolder
import Curriculum
import Exercises
import Foundation
import Languages
import Platform
import Runner

/// The short run that a class's own exercise must pass before it is handed out.
package struct ExerciseTrial {
  private static let seedCount: Int = 3
  /// It is fixed, so that the same files always get the same answer.
  private static let baseSeed: UInt64 = 1

  private let exercise: ExerciseFolder

  /// Creates a trial of an exercise that is not installed.
  package init(of exercise: ExerciseFolder) {
    precondition(!exercise.isInstalled, "an installed exercise has no solution in its folder")
    self.exercise = exercise
  }

  /// A sentence for each reason not to hand it out in these languages.
  package func problems(in languages: [any ProgrammingLanguage]) throws -> [Text] {
    if let problem = exercise.problem { return [problem] }
    if let problem = try ExerciseOutline(of: exercise).outageProblem { return [problem] }
    let leaks = try ExerciseSecrets(of: exercise).leaks()
    guard leaks.isEmpty else { return leaks }
    let use = try ExerciseFileUse(of: exercise)
    for suite in languages.map(use.suite.written) {
      if let problem = try solutionProblem(suite) { return [problem] }
      let program = try build(suite, replacingSourcesWith: [:])
      let problems = Verifier.starterProblems(
        in: suite.stages.flatMap(\.scenarios), SuiteRunner(program: program, baseSeed: Self.baseSeed))
      if let problem = problems.first { return ["\(exercise.name) in \(suite.language.name): \(problem)."] }
    }
    return try use.misplacedFiles()
  }

  /// A sentence for each file that is in a public place, and should not be.
  func misplacedFiles(in language: any ProgrammingLanguage) throws -> [Text] {
    guard !(exercise.publicDataPaths + exercise.publicModulePaths).isEmpty else { return [] }
    let use = try ExerciseFileUse(of: exercise)
    return try solutionProblem(use.suite.written(in: language)).map { [$0] } ?? use.misplacedFiles()
  }

  private func solutionProblem(_ suite: Suite) throws -> Text? {
    let folder = solutionFolder(of: suite)
    guard FileManager.default.fileExists(atPath: folder.path) else {
      return "there is no solution in \(folder.path.pathFromCurrentFolder), so that starter cannot be tried."
    }
    do { _ = try suite.language.tools() } catch {
      return """
        \(exercise.name) cannot be tried in \(suite.language.name): \(Text(describing: error))
        If your course does not use that language, set programming_languages in course.yaml.
        """
    }
    let runner = SuiteRunner(program: try build(suite), baseSeed: Self.baseSeed)
    let scenarios = suite.stages.flatMap(\.scenarios)
    // Public scenarios run first, because checks may cache a file that both kinds use.
    for scenario in scenarios.filter({ !$0.isPrivate }) + scenarios.filter(\.isPrivate) {
      let result = runner.run(scenario, seeds: min(Self.seedCount, scenario.seeds))
      guard result.outcome != .passed else { continue }
      return """
        the solution of \(exercise.name) in \(suite.language.name) does not pass. \(Verifier.failure(result))
        To see more, type: lab verify \(exercise.name)
        """
    }
    return nil
  }

  private func build(_ suite: Suite, replacingSourcesWith replacement: [String: Data]? = nil) throws -> String
  {
    let course = try SolutionCourse.make(
      suite, design: solutionFolder(of: suite), replacingSourcesWith: replacement)
    return try WeekBuild(suite, in: course).build()
  }

  private func solutionFolder(of suite: Suite) -> URL {
    exercise.url.appendingPathComponent("solution/" + suite.language.id)
  }
}
